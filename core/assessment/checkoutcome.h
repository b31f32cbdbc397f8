// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "locks/evidence/tracereport.h"

#include <optional>

// The one value from which a report gets both its first line and its exit code. Pure functions, for any thread.

namespace lockscope {

/// What the operator has asked a diagnosis to cover.
struct CheckScope {
    bool needsTrace = true; ///< false: the operator has declined MONITOR in advance
    /// Wall clock. A problem that was over before this time does not count. Empty: every problem counts.
    std::optional<qint64> sinceMs {};
};

struct CheckOutcome {
    /// The first that applies.
    enum class Result : quint8 { Problem, Incomplete, Passed };

    ProblemCounts problems; ///< the warnings that count
    bool hasEarlierProblems = false; ///< the report lists warnings that do not count
    QString gap {}; ///< the first thing that was not seen, translated and without a final period; empty: nothing

    [[nodiscard]] Result result() const;
    /// The exit code with `--fail-on-findings`: 5, 1 or 0.
    [[nodiscard]] int exitCode() const;
    /// `sentences`, followed by one that says so if the result is incomplete.
    [[nodiscard]] QString qualified(const QString& sentences) const;
};

[[nodiscard]] CheckOutcome outcomeOfDiagnosis(const ProblemReport& report, const CheckScope& scope);
/// `further` is the result of problemsBeyondFindings().
[[nodiscard]] CheckOutcome outcomeOfTrace(const TraceReport& trace, const ProblemReport& further);

} // namespace lockscope
