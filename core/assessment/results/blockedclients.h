// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/unconfirmedblocking.h"

// The one rule for counting blocked clients, which the totals and the rows share. Pure functions, for any thread.
namespace lockscope {

/// Whether a warning is known to block clients. Misuse is a risk: the clients that wait for such a lock are not blocked
/// by it.
[[nodiscard]] inline bool isKnownToBlock(const Problem& problem)
{
    return problem.severity != TraceSeverity::Info && !problem.hasEnded()
        && (problem.kind == ProblemKind::Deadlock || problem.rule == Rule::WritesRefused
            || (problem.isContended && problem.kind != ProblemKind::Misuse && !isBlockingUnconfirmed(problem)));
}

/// Whether an earlier trace counted the waiters, so that they may have left since.
[[nodiscard]] inline bool isWaiterCountOld(const Problem& problem)
{
    return problem.verdict.evidenceAge > threshold::freshWaiters;
}

/// Whether every counted client tried once and gave up. Its work was skipped, but it is not blocked now.
[[nodiscard]] inline bool areClientsOnlyRefused(const Problem& problem)
{
    return problem.kind != ProblemKind::Deadlock && problem.waiters > 0 && problem.waiting == 0;
}

/// A lower bound, for a problem that blocks clients. After a count has become old, only polling shows a client.
[[nodiscard]] inline qint32 currentlyBlocked(const Problem& problem)
{
    // Refused attempts look like polling too.
    if (areClientsOnlyRefused(problem))
        return 0;
    if (!isWaiterCountOld(problem))
        return std::max(problem.waiters, problem.isContended ? 1 : 0);
    const auto isPolled
        = [](const SharedLock& lock) { return lock->extras->doubts && lock->extras->doubts->isPolled(); };
    return std::ranges::any_of(problem.locks, isPolled) ? 1 : 0;
}

} // namespace lockscope
