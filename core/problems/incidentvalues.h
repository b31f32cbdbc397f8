// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "problems/recordedincident.h"

// What an incident keeps of a problem and its locks. The functions have no state, cannot fail, and run in any thread.
// Times are wall clock, in milliseconds.

namespace lockscope {

/// IncidentHold::fingerprint of a lock. A remembered lock has its fingerprint in place of the token.
[[nodiscard]] QString fingerprintOfHold(const LockRecord& lock);
/// Adds what the record tells about the holder. What `hold` has stays, unless a trace names the client.
void describeIncidentHolder(IncidentHold& hold, const LockRecord& lock);
/// A hold that has not ended, with its holder.
[[nodiscard]] IncidentHold incidentHoldOf(const LockRecord& lock);

/// When evidence last confirmed a current problem of a report of `nowMs`.
[[nodiscard]] qint64 lastEvidenceMs(const Problem& problem, qint64 nowMs);
/// Adds the keys, waiters, times and traced story of a current problem of a report of `nowMs`. The rule and the holds
/// of the incident do not change.
void addProblemMeasurements(RecordedIncident& incident, const Problem& problem, qint64 nowMs);
/// The incident of a problem with an end time.
[[nodiscard]] RecordedIncident endedIncidentOf(const Problem& problem, const QList<ServerIdentity>& servers);
/// The incident with only the holds that are stored.
[[nodiscard]] RecordedIncident withNamedHolds(RecordedIncident incident);

} // namespace lockscope
