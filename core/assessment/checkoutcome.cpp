// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/checkoutcome.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

QString firstGapOf(const Coverage& coverage, bool needsTrace)
{
    for (const QList<BlindSpot> spots = coverage.blindSpots(); const BlindSpot& spot : spots) {
        const bool isForLackOfTrace
            = spot.kind == BlindSpot::Kind::TraceNotRun || spot.kind == BlindSpot::Kind::WaitersUnseen;
        if (spot.couldChangeAnswer && (needsTrace || !isForLackOfTrace))
            return spot.message.isEmpty() ? QString(blindSpotName(spot.kind)) : spot.message;
    }
    return {};
}

bool wasOverBefore(const Problem& problem, qint64 sinceMs)
{
    const bool wasFixed = problem.resolution == Resolution::ReleasedInTime && problem.endedAtMs < sinceMs;
    return problem.hasEnded() && (problem.remembered || wasFixed);
}

} // namespace

CheckOutcome::Result CheckOutcome::result() const
{
    if (problems.current + problems.past() > 0)
        return Result::Problem;
    return gap.isEmpty() ? Result::Passed : Result::Incomplete;
}

int CheckOutcome::exitCode() const
{
    constexpr int incompleteCode = 1;
    constexpr int problemCode = 5;
    switch (result()) {
    case Result::Problem:
        return problemCode;
    case Result::Incomplete:
        return incompleteCode;
    case Result::Passed:
        break;
    }
    return 0;
}

QString CheckOutcome::qualified(const QString& sentences) const
{
    if (result() != Result::Incomplete)
        return sentences;
    return sentences + u' ' + QCoreApplication::translate("lockscope::Assessment", "The result is incomplete.");
}

CheckOutcome outcomeOfDiagnosis(const ProblemReport& report, const CheckScope& scope)
{
    ProblemReport counted;
    std::ranges::copy_if(report.problems, std::back_inserter(counted.problems),
        [&scope](const Problem& problem) { return !scope.sinceMs || !wasOverBefore(problem, *scope.sinceMs); });

    const ProblemCounts problems = counted.counts();
    return { problems, problems != report.counts(), firstGapOf(report.coverage, scope.needsTrace) };
}

CheckOutcome outcomeOfTrace(const TraceReport& trace, const ProblemReport& further)
{
    const auto warnings = std::ranges::count_if(
        trace.findings, [](const TraceFinding& finding) { return finding.severity != TraceSeverity::Info; });
    const auto count = qsizetype(warnings + trace.omittedWarnings + std::ssize(further.problems));
    return { .problems = { .current = count }, .gap = firstGapOf(trace.coverage, true) };
}

} // namespace lockscope
