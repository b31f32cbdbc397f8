// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/periodrules.h"

#include "assessment/thresholds.h"

namespace lockscope::rules {

namespace {

/// Whether all holds of the trace together are too short to explain the longest wait. That is known only if the trace
/// saw each hold begin, and none expired.
bool hasWaitedOnFreeLock(const TracedLock& lock)
{
    const qint64 mostHeldMs = lock.releases * lock.longestReleasedHoldMs + lock.heldMs.value_or(0);
    return Milliseconds(lock.waitMaxMs) >= threshold::longWait && lock.expiries == 0 && lock.longestReleasedHoldMs > 0
        && lock.releases <= lock.acquisitions && lock.state != TracedLock::State::Unknown
        && lock.waitMaxMs > threshold::unusualHoldFactor * mostHeldMs;
}

/// How long the present waiters need to get their turns. The time between acquisitions also counts the periods in
/// which nobody wanted the lock, so a turn takes at most as long as the longest hold or wait.
Milliseconds timeToClearQueue(const TracedLock& lock, const TraceReport& trace)
{
    if (lock.acquisitions < 2)
        return {};

    const qint64 expiredHoldMs = lock.expiries > 0 ? lock.leaseMs : 0;
    const qint64 longestTurnMs
        = std::max({ lock.longestReleasedHoldMs, expiredHoldMs, lock.heldMs.value_or(0), lock.waitMaxMs });
    const qint64 turnMs = std::min(trace.durationMs / lock.acquisitions, longestTurnMs);
    return Milliseconds(lock.waitingCount * turnMs);
}

} // namespace

/// The lock changes hands, but a client has waited long, or the last in line will wait as long as for a blocking hold.
/// A wait beside tiny holds is no contention: the client missed its notification, or retries too rarely.
/// The locks of one group form one problem, with the values of the longest wait.
std::vector<Problem> longWaits(const TraceReport& trace)
{
    std::vector<Problem> problems;
    QHash<LockPlace, size_t> byGroup;
    for (const TracedLock& lock : trace.locks) {
        if (lock.acquisitions == 0 || lock.acquisitions + lock.releases < 2 || lock.isUsedAsThrottle)
            continue;
        const Milliseconds expected = timeToClearQueue(lock, trace);
        if ((Milliseconds(lock.waitMaxMs) < threshold::longWait && expected < threshold::blockingHold)
            || knownRoleOf(lock.key, FamilyId::None).role != LockRole::Mutex)
            continue;
        const bool wasFree = hasWaitedOnFreeLock(lock);
        Problem problem = tracedProblem(wasFree ? Rule::WaitersOnFreeLock : Rule::LongWaits, TraceSeverity::Info, lock);
        problem.values = { .count = lock.acquisitions, .longestWaitMs = lock.waitMaxMs };
        if (wasFree)
            problem.values.longestHoldMs = std::max(lock.longestReleasedHoldMs, lock.heldMs.value_or(0));
        problem.startedAtMs = trace.startedMs + trace.durationMs - lock.waitMaxMs;
        const LockPlace group(lock.database, groupPatternOf(lock.key));
        if (!byGroup.contains(group)) {
            byGroup.insert(group, problems.size());
            problems.push_back(std::move(problem));
            continue;
        }
        Problem& known = problems[byGroup.value(group)];
        if (lock.waitMaxMs > known.values.longestWaitMs)
            std::swap(known, problem);
        known.keys += problem.keys;
        known.isWaiterCountExact = false;
    }
    return problems;
}

} // namespace lockscope::rules
