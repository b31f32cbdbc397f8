// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "connections/suggestedcommand.h"

// Translated plain text for problems. Keys and client names have their control characters escaped, and tokens appear
// only as fingerprints. `now` is ProblemReport::takenAt.

namespace lockscope {

/// `lock:billing:run`, `lock:a, lock:b` or `30 locks lock:import:chunk:*`
[[nodiscard]] QString problemSubject(const Problem& problem);
/// What is wrong, for one line: `5 clients waiting, no handover for at least 14 m 05 s`.
[[nodiscard]] QString problemSummary(const Problem& problem);
/// The holder's name, if it is known, and whether the holder is alive. Empty if no one holder stands for the problem.
[[nodiscard]] QString problemHolderText(const Problem& problem, SteadyTime now);
/// Further evidence, each item as complete sentences.
[[nodiscard]] QStringList problemEvidence(const Problem& problem, SteadyTime now);
/// One line for a diagnosis: the number of problems, or that none was found. It says "No problems" without
/// qualification only if the coverage is complete.
[[nodiscard]] QString diagnosisSummary(const ProblemReport& diagnosis);

struct NextStep {
    QString text;
    QString command; ///< valid as printed; empty if there is none
};
/// What to do, in order. A release command is bound to the holds shown, names at most `batchSize` locks, and never
/// skips the confirmation or enables writes.
[[nodiscard]] QList<NextStep> nextSteps(const Problem& problem, const CommandTarget& target, int batchSize);

} // namespace lockscope
