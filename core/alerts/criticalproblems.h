// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertrules.h"
#include "assessment/problemreport.h"

#include <map>

// Which default alert rule reports a critical problem. Pure functions.

namespace lockscope {

/// How long a problem that is an event, such as a loss or a finding of a trace, counts as news.
inline constexpr Milliseconds eventAlertKeep { 600'000 };

/// The condition of the default rule that reports this problem if it is critical. `Blocking` stands for all rules about
/// stuck holds. Every problem has one, so that a new problem rule cannot be critical without an alert.
[[nodiscard]] AlertCondition alertConditionOf(const Problem& problem);
/// Whether the watch of this report has itself found the problem, and finds it critical.
[[nodiscard]] bool isCriticalProblem(const Problem& problem);
/// When the problem was last observed, on the clock of `report.takenAt`.
[[nodiscard]] SteadyTime lastObservedAt(const Problem& problem, const ProblemReport& report);
/// The number of critical problems that last or are recent events, for each result of alertConditionOf(), even if 0.
[[nodiscard]] std::map<AlertCondition, qint64> criticalProblemCounts(const ProblemReport& report);
/// For each condition about stuck holds, when its latest current critical problem began, in ms of the wall clock; 0 if
/// it has none.
[[nodiscard]] std::map<AlertCondition, qint64> latestCriticalStarts(const ProblemReport& report);
/// Why the server refuses writes, as translated sentences; empty if it does not.
[[nodiscard]] QString refusedWritesText(const ProblemReport& report);

} // namespace lockscope
