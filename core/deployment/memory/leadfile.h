// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "base/result.h"

// `NAME.leads.json`: the leads of earlier diagnoses, as far as they are about past events. Every function blocks on
// I/O; any thread.

namespace lockscope {

struct StoredLeads {
    QList<ServerIdentity> servers; ///< on which they were seen
    QList<RememberedLead> leads; ///< the latest first
};

/// The leads that this diagnosis has found itself, and that a later one could not find again.
[[nodiscard]] QList<RememberedLead> memorableLeads(const ProblemReport& report);
/// Empty if the file does not exist. Skips leads that are invalid or older than a day. Errors: as readVersionedJson().
[[nodiscard]] Result<StoredLeads> readLeads(const QString& file, qint64 nowMs);
/// Each new lead replaces the stored one of its group. Errors: Storage, NotSupported.
[[nodiscard]] Status saveLeads(const QString& file, const StoredLeads& added, qint64 nowMs);

} // namespace lockscope
