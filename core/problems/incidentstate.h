// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/results/sameproblem.h"
#include "problems/recordedincident.h"

// What an incident says by itself, without a look at the server. Pure functions, for any thread. Times are wall clock.

namespace lockscope {

/// What a view knows about the holds of an incident now.
enum class HoldProof : quint8 {
    NotRead, ///< the view has only the stored incident
    Unproven, ///< the locks were read, and do not prove that a hold continues
    Continues,
};

/// Whether a watch that still had the problem would have confirmed the open incident by `nowMs`.
[[nodiscard]] bool isIncidentStale(const RecordedIncident& incident, qint64 nowMs);
/// Whether an incident without an end is current. If it is not, it was not seen again. Every view decides this here.
[[nodiscard]] bool isOpenIncidentCurrent(const RecordedIncident& incident, qint64 nowMs, HoldProof holds);
[[nodiscard]] ProblemState stateOfIncident(const RecordedIncident& incident, qint64 nowMs);
[[nodiscard]] ProblemIdentity identityOfIncident(const RecordedIncident& incident);
/// The incident as a problem with Problem::remembered, and without locks.
[[nodiscard]] Problem rememberedProblemOf(RecordedIncident incident);
/// The incident of a remembered problem, with the end that the problem has been given since.
[[nodiscard]] RecordedIncident incidentOfRemembered(const Problem& problem);
/// Whether a declared role explains the incident now.
[[nodiscard]] bool isIncidentDeclared(const RecordedIncident& incident);

/// Whether both incidents were seen on one server, or on the servers of `lineage` before and after a restart.
[[nodiscard]] bool areOfOneServer(
    const RecordedIncident& one, const RecordedIncident& other, const ServerLineage& lineage);

/// Whether nothing but untraced accesses speaks against a holder that was renewing on time when it was last seen.
[[nodiscard]] bool isOnlyOfStandbys(const RecordedIncident& incident);
/// Whether the incident rests on the age of its holds, and their holder was not seen to work while it blocked clients.
/// If the renewals of these holds stop, that stop replaces the incident.
[[nodiscard]] bool isBlockingGuess(const RecordedIncident& incident);

} // namespace lockscope
