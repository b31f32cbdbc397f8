// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/periodrules.h"

#include "assessment/rules/tracedfailures.h"
#include "assessment/thresholds.h"

namespace lockscope::rules {

namespace {

/// Whether a release has succeeded in the group, or a holder has shown that it was still working at the expiry.
bool doReleaseScriptsWork(const TraceReport& trace, const LockPlace& place)
{
    const auto isReleased = [&place](const TracedGroup& group) {
        return group.releases > 0 && LockPlace(group.database, group.pattern) == place;
    };
    const auto isOverrun = [&place](const TraceFinding& finding) {
        return finding.kind == TraceFinding::Kind::WorkOutlastsTtl && finding.certainty == TraceCertainty::Observed
            && LockPlace(finding.database, groupPatternOf(finding.keys.value(0))) == place;
    };
    return std::ranges::any_of(trace.groups, isReleased) || std::ranges::any_of(trace.findings, isOverrun);
}

} // namespace

/// MONITOR shows no errors, but it shows where a script stopped. A script fails if the key has another type. A release
/// that stops after comparing the token looks like an ownership check, so the server must also have counted an error
/// for each: the code is plain ERR if an ACL denies a command inside a script.
std::vector<Problem> failingScripts(const TraceReport& trace, const ErrorTrend& errors)
{
    const Problem pattern = Problem::of(Rule::CommandErrors, TraceSeverity::Warning, TraceCertainty::Probable);
    std::vector<Problem> problems;
    for (auto& [place, problem] : tracedFailuresByGroup(trace, &TracedLock::wrongTypeCalls, pattern)) {
        problem.values.errorCode = "WRONGTYPE";
        if (problem.values.count >= threshold::failingSamples)
            problems.push_back(std::move(problem));
    }
    const ErrorTrend::Failure failure = errors.recentErrors("ERR");
    for (auto& [place, problem] : tracedFailuresByGroup(trace, &TracedLock::checkedExpiries, pattern)) {
        // The server's counters are sampled, so they lag behind the trace.
        if (problem.values.count < threshold::conclusiveExpiries || 2 * failure.count < problem.values.count
            || doReleaseScriptsWork(trace, place))
            continue;
        problem.values = { .errorCode = failure.code, .count = failure.count };
        problems.push_back(std::move(problem));
    }
    return problems;
}

} // namespace lockscope::rules
