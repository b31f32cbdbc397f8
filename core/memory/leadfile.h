// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "base/result.h"

// `NAME.leads.json`: the leads of earlier diagnoses, as far as they are about past events. Every function blocks on
// I/O; any thread.

namespace lockscope {

struct ServerLeads {
    QList<ServerIdentity> servers {}; ///< on which they were seen
    QList<RememberedLead> leads {}; ///< the latest first
};

struct StoredLeads {
    QList<ServerIdentity> servers {}; ///< that the latest diagnosis at this address has seen
    QList<RememberedLead> leads {}; ///< of those servers, the latest first
    QList<ServerLeads> others {}; ///< of the servers that had the address before

    [[nodiscard]] QList<ServerLeads> all() const { return QList<ServerLeads> { { servers, leads } } + others; }
};

/// The leads that this diagnosis has found itself, and that a later one could not find again.
[[nodiscard]] QList<RememberedLead> memorableLeads(const ProblemReport& report);
/// Empty if the file does not exist. Skips leads that are invalid or older than a day. Errors: as readVersionedJson().
[[nodiscard]] Result<StoredLeads> readLeads(const QString& file, qint64 nowMs);
/// Each new lead replaces the stored one of its group on the same server. Errors: Storage, NotSupported.
[[nodiscard]] Status saveLeads(const QString& file, const StoredLeads& added, qint64 nowMs);

} // namespace lockscope
