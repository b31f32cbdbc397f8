// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/periodrules.h"

#include "assessment/thresholds.h"
#include "families/familyregistry.h"
#include "families/lockrole.h"

namespace lockscope::rules {

/// Threads wait for a lock that changes hands only by expiry. Nobody waits for a throttle like this: its value names no
/// holder, and a refused client moves on or tries again on its own schedule.
std::vector<Problem> neverReleased(const TraceReport& trace)
{
    const auto isEager = [](const TracedWaiter& waiter) {
        return waiter.isWaiting
            && (waiter.style != TracedWaiter::Style::Polling
                || Milliseconds(waiter.waitingMs) <= waiter.attempts * threshold::promptTakeover);
    };
    std::vector<Problem> problems;
    for (const TracedLock& lock : trace.locks) {
        // A diagnosis is too short for three leases that are blocking holds by themselves.
        const int needed
            = threshold::conclusiveExpiries - (Milliseconds(lock.leaseMs) >= threshold::blockingHold ? 1 : 0);
        if (lock.releases > 0 || lock.contendedExpiries < needed || !lock.hasHolderValue || lock.isUsedAsThrottle
            || std::ranges::none_of(lock.waiters, isEager)
            || knownRoleOf(lock.key, FamilyRegistry::instance().byName(lock.family.toUtf8())).role != LockRole::Mutex)
            continue;
        Problem& problem = problems.emplace_back(tracedProblem(Rule::NeverReleased, TraceSeverity::Warning, lock));
        problem.values = { .count = lock.expiries, .longestWaitMs = lock.waitMaxMs };
        problem.startedAtMs = trace.startedMs + trace.durationMs - lock.waitMaxMs;
    }
    return problems;
}

} // namespace lockscope::rules
