// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/evidenceledger.h"
#include "assessment/problemreport.h"
#include "assessment/results/urgency.h"
#include "problems/recordedincident.h"

// Between the problems of a diagnosis and the incidents of memory. No I/O; any thread.

namespace lockscope {

/// What the operator's own connection knows of the present.
struct PresentLocks {
    EvidenceLedger::Finder find; ///< the record of a key, with its evidence
    bool isComplete = false; ///< a key that is not found is free
    QList<ServerIdentity> servers {};
    EvidenceMoment now {}; ///< with the wall clock that dated the incidents
};

/// The problem that an incident stands for now. It is over if the present no longer confirms the incident. Only holds
/// that compareHolds() accepts are in Problem::locks, and they are presumed unless it is certain.
[[nodiscard]] Problem problemOfIncident(RecordedIncident incident, const PresentLocks& present);
/// How urgent the incident was at its worst.
[[nodiscard]] Urgency urgencyOf(const RecordedIncident& incident);
/// Orders the problems, the current and worst first, and keeps only the latest of those that recur in one group.
void rankRememberedProblems(std::vector<Problem>& problems);
/// What a diagnosis stores: its warnings, its vacant leaders, and the ends that it has found for the problems of
/// earlier diagnoses. IncidentSet adds them to the stored ones.
[[nodiscard]] QList<RecordedIncident> memorableIncidents(const ProblemReport& report);
/// Whether a diagnosis has found this remembered problem only because it was asked about a key that may be a permanent
/// claim, such as a unique name. Other commands do not take that key for a lock, so they cannot see the problem again.
[[nodiscard]] bool isAboutUnlistedClaim(const Problem& remembered, const PresentLocks& present);

} // namespace lockscope
