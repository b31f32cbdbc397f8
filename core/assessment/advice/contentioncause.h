// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/contention.h"

// Explains why clients wait for a lock that works. An explanation is no finding: it has no severity, and never suggests
// a release. Pure functions, for any thread.

namespace lockscope {

struct ProblemReport;
struct TraceReport;

/// The contention of a trace, with the cause of each group whose figures show one. A group with a problem has none,
/// because the problem explains its waits. `further`: see problemsBeyondFindings(). Empty if MONITOR did not run.
[[nodiscard]] Contention explainedContention(const TraceReport& trace, const ProblemReport& further);
/// The same for a diagnosis.
[[nodiscard]] Contention explainedContention(const ProblemReport& diagnosis);

/// The row of the client that the explanation names: the culprit, or else the only client with slow holds; -1: none.
[[nodiscard]] qsizetype namedClientOf(const ContentionGroup& group);
/// Whether the cause of an explained group matters enough to lead a report without problems.
[[nodiscard]] bool isLeadingCause(const ContentionGroup& group, const Contention& all);
/// Whether an explained group has waits that would make a cause lead, but neither a cause nor a problem.
[[nodiscard]] bool hasUnexplainedWaits(const ContentionGroup& group, const Contention& all);
/// The sentence of the first leading cause, with the name of its lock; empty if there is none.
[[nodiscard]] QString leadingCauseText(const Contention& explained);

} // namespace lockscope
