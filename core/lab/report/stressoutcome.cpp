// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/report/stressoutcome.h"

#include "lab/model/stressprogram.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr int inconclusiveRunCode = 1;
constexpr int violatedRunCode = 4;
constexpr int remarkedRunCode = 5;

/// A caller that expects a verdict, or compares strategies, asks about the load. Its answer stands, unless the lock
/// does not even exclude a second client.
bool countsAsViolation(const LockCheck& check, const StressExpectation& expectation)
{
    const bool asksAboutLoad = expectation.verdict || expectation.isComparison;
    return check.result == CheckResult::Failed && (!asksAboutLoad || check.overlapsWithoutFault);
}

} // namespace

StressOutcome StressOutcome::of(const StressReport& report)
{
    return { report.verdict(), report.checks, !report.faultsNotInjected.isEmpty(), !report.habits.isEmpty(),
        report.missingCheck() != nullptr };
}

StressOutcome StressOutcome::of(const ComparedStrategy& strategy)
{
    return { strategy.verdict(), strategy.checks(), !strategy.faultsNotInjected().isEmpty(),
        std::ranges::any_of(strategy.runs, &RunFigures::hasHabits) };
}

StressOutcome StressOutcome::of(const ComparisonReport& report)
{
    StressOutcome all { report.verdict() };
    for (const ComparedStrategy& strategy : report.strategies) {
        const StressOutcome one = of(strategy);
        all.checks += one.checks;
        all.missedFaults = all.missedFaults || one.missedFaults;
        all.hasHabits = all.hasHabits || one.hasHabits;
    }
    return all;
}

TestResult testResultOf(StressVerdict load)
{
    switch (load) {
    case StressVerdict::Violated:
        return TestResult::Failed;
    case StressVerdict::Stalled:
        return TestResult::Stalled;
    case StressVerdict::Held:
        return TestResult::Passed;
    case StressVerdict::NotTested:
        break;
    }
    return TestResult::NotTested;
}

TestResult testResultOf(const StressOutcome& outcome)
{
    if (countChecks(outcome.checks, CheckResult::Failed) > 0)
        return TestResult::Failed;

    const bool isUnearned = outcome.load == StressVerdict::Held && (outcome.missedFaults || outcome.missedCheck);
    return isUnearned ? TestResult::NotTested : testResultOf(outcome.load);
}

TestResult testResultOf(const ProgramReport& report)
{
    if (report.result() == CheckResult::Failed)
        return TestResult::Failed;
    return report.result() == CheckResult::Passed ? TestResult::Passed : TestResult::NotTested;
}

bool isLoadAsExpected(const StressOutcome& outcome, const StressExpectation& expectation)
{
    const bool isUnearned = (expectation.verdict == StressVerdict::Held && outcome.missedFaults)
        || (outcome.missedCheck && !expectation.isOwnExperiment);
    return outcome.load == expectation.verdict.value_or(StressVerdict::Held) && !isUnearned;
}

int stressExitCode(const StressOutcome& outcome, const StressExpectation& expectation)
{
    if (expectation.failsOnFindings && countChecks(outcome.checks, CheckResult::Failed) > 0)
        return violatedRunCode;

    StressOutcome counted = outcome;
    const auto counts = [&expectation](const LockCheck& check) { return countsAsViolation(check, expectation); };
    if (std::ranges::any_of(outcome.checks, counts))
        counted.load = StressVerdict::Violated;
    if (!isLoadAsExpected(counted, expectation))
        return counted.load == StressVerdict::Violated ? violatedRunCode : inconclusiveRunCode;

    const bool hasRemarks = outcome.hasHabits || countChecks(outcome.checks, CheckResult::Remark) > 0;
    return expectation.failsOnFindings && hasRemarks ? remarkedRunCode : 0;
}

int programExitCode(const ProgramReport& report, const StressExpectation& expectation)
{
    if (report.result() != CheckResult::Passed)
        return report.result() == CheckResult::Failed ? violatedRunCode : inconclusiveRunCode;
    return expectation.failsOnFindings && countChecks(report.checks, CheckResult::Remark) > 0 ? remarkedRunCode : 0;
}

} // namespace lockscope
