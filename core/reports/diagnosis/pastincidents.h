// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/nextsteps.h"
#include "base/text/jsonwriter.h"
#include "problems/recordedincident.h"

// Output for recorded incidents. Texts are translated; any thread.

namespace lockscope {

/// `Blocking: lock:billing:run`
[[nodiscard]] QString pastIncidentTitle(const RecordedIncident& incident);
/// Labels and texts: the period, the holders, the waiters and the operators' actions.
[[nodiscard]] QList<std::pair<QString, QString>> pastIncidentLines(const RecordedIncident& incident);
/// One object with the fields of a problem, and `ending`, `last_seen_at`, `waiter_clients` and `actions`.
void writePastIncident(JsonWriter& json, const RecordedIncident& incident);
/// The same for a problem with Problem::remembered, with its present state and its next steps.
void writeRememberedProblem(JsonWriter& json, const Problem& problem, const QList<NextStep>& steps);
/// The array `next`.
void writeNextSteps(JsonWriter& json, const QList<NextStep>& steps);
/// The array `actions`.
void writeIncidentActions(JsonWriter& json, const QList<AuditEntry>& actions);
/// How one of the incident's holds ended, and who ended it.
[[nodiscard]] QString incidentEndingText(const RecordedIncident& incident, const IncidentHold& hold);
/// The outcome in the audit log, or how far an announcement agrees with what the recorder saw.
[[nodiscard]] QString incidentOutcomeText(const AuditEntry& entry);
/// One line: when, who, what and why.
[[nodiscard]] QString incidentActionText(const AuditEntry& entry);
/// An incident names only some of its locks, and has only their actions. Empty if none can be missing.
[[nodiscard]] QString omittedActionsText(const RecordedIncident& incident);
/// The fields `state` and `resolution`.
void writeProblemState(JsonWriter& json, ProblemState state, Resolution resolution);

} // namespace lockscope
