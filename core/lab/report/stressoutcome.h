// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/report/comparison.h"

#include <optional>

namespace lockscope {

struct ProgramReport;

/// What the caller of a run has asked for. A value.
struct StressExpectation {
    std::optional<StressVerdict> verdict {}; ///< `--expect`
    bool isOwnExperiment = false; ///< the caller chose the hold time, a fault, the length, a verdict or a comparison
    bool failsOnFindings = false;
    bool isComparison = false; ///< `--compare`
};

/// What a run, or all runs of a comparison, came to. A value.
struct StressOutcome {
    StressVerdict load = StressVerdict::NotTested;
    QList<LockCheck> checks {};
    bool missedFaults = false; ///< a requested fault was not injected
    bool hasHabits = false;
    bool missedCheck = false; ///< see StressReport::missingCheck()

    [[nodiscard]] static StressOutcome of(const StressReport& report);
    [[nodiscard]] static StressOutcome of(const ComparedStrategy& strategy);
    [[nodiscard]] static StressOutcome of(const ComparisonReport& report);
};

/// The word with which a result begins, the worst first.
enum class TestResult : quint8 { Failed, Stalled, NotTested, Passed };

[[nodiscard]] TestResult testResultOf(StressVerdict load);
/// A failed check fails the run. A run that missed a requested fault or an essential check has not passed.
[[nodiscard]] TestResult testResultOf(const StressOutcome& outcome);
[[nodiscard]] TestResult testResultOf(const ProgramReport& report);

/// Whether the load had the expected verdict. An explicit `held` also requires that every fault was injected, and a
/// default run that no essential check is missing.
[[nodiscard]] bool isLoadAsExpected(const StressOutcome& outcome, const StressExpectation& expectation);

/// The exit code of `stress`: 0 as expected, 4 for a violation or a failed check that counts, 1 for any other
/// unexpected result, and 5 if there are only remarks or habits and the caller fails on findings.
[[nodiscard]] int stressExitCode(const StressOutcome& outcome, const StressExpectation& expectation);

/// The same for `stress --program`; 1 means that nothing could be judged.
[[nodiscard]] int programExitCode(const ProgramReport& report, const StressExpectation& expectation);

} // namespace lockscope
