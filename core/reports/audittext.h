// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditentry.h"
#include "operations/model/restorerequest.h"

namespace lockscope {

// The audit log for programs and spreadsheets. Fingerprints of tokens, never tokens or old values.

/// One JSON object.
[[nodiscard]] QByteArray auditEntryToJson(const AuditEntry& entry);
[[nodiscard]] QByteArray auditVerdictToJson(const AuditVerdict& verdict);
[[nodiscard]] QByteArray restoreResultToJson(const RestoreResult& result);

/// A file of entries in its parts, for a log may be longer than what memory has room for.
struct AuditFileForm {
    QByteArray begin;
    QByteArray between; ///< two entries
    QByteArray (*entry)(const AuditEntry& entry);
    QByteArray end;
};
/// `{"entries":[…]}`
[[nodiscard]] AuditFileForm auditJsonForm();
/// RFC 4180 with a header line; fields as csvField() makes them.
[[nodiscard]] AuditFileForm auditCsvForm();

} // namespace lockscope
