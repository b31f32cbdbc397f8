// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/periodrules.h"

#include "assessment/thresholds.h"

#include <algorithm>

namespace lockscope::rules {

/// A holder that renews its lock makes the group a problem only by keeping others waiting. That must not hide that an
/// earlier holder let the same lock expire: it had either died, or was stalled and went on working.
std::vector<Problem> expiredPredecessor(const std::vector<Problem>& known, const Recollection& memory)
{
    std::vector<Problem> problems;
    for (const RememberedGroup& group : memory.groups) {
        if (group.expiredKeys.isEmpty())
            continue;
        const QByteArray& key = group.expiredKeys.constFirst();
        const auto concerns
            = [&](const Problem& problem) { return problem.database == group.database && problem.keys.contains(key); };
        const auto isRenewingSuccessor = [&](const Problem& problem) {
            return problem.kind == ProblemKind::Blocking && problem.severity != TraceSeverity::Info
                && !problem.hasEnded() && problem.verdict.mayStillRenew()
                && problem.startedAtMs + threshold::currentEvidence.count() >= group.lastExpiredMs;
        };
        const auto first = std::ranges::find_if(known, concerns);
        if (std::ranges::count_if(known, concerns) != 1 || !isRenewingSuccessor(*first))
            continue;
        Problem& problem
            = problems.emplace_back(Problem::of(Rule::LostLock, TraceSeverity::Info, TraceCertainty::Probable));
        problem.database = group.database;
        problem.keys = { key };
        problem.startedAtMs = problem.endedAtMs = group.lastExpiredMs;
        problem.ending = HoldEnd::Expired;
        problem.values.count = 1;
    }
    return problems;
}

} // namespace lockscope::rules
