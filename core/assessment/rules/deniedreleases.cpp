// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/periodrules.h"

#include "assessment/thresholds.h"

namespace lockscope::rules {

/// The server keeps denying commands, and locks that are meant to be released only expire. Neither is enough: other
/// applications are denied commands too, and a mutex can serve as a throttle.
std::vector<Problem> deniedReleases(const LockAccount& account, const ErrorTrend& errors)
{
    std::vector<Problem> problems;
    const ErrorTrend::Failure denials = errors.recentErrors("NOPERM");
    if (denials.count < threshold::conclusiveExpiries)
        return problems;
    for (auto group = account.totals().begin(); group != account.totals().end(); ++group) {
        if (group->releases > 0 || group->expiries < threshold::conclusiveExpiries || group->shortLease.keys.isEmpty()
            || group.key().second.isEmpty())
            continue;
        Problem& problem
            = problems.emplace_back(Problem::of(Rule::CommandErrors, TraceSeverity::Warning, TraceCertainty::Probable));
        problem.database = group.key().first;
        problem.keys = group->shortLease.keys;
        problem.isKeyCountExact = false;
        problem.values = { .errorCode = denials.code, .count = denials.count };
        problem.startedAtMs = group->shortLease.firstMs;
    }
    return problems;
}

} // namespace lockscope::rules
