// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/inheritedholds.h"

#include "assessment/thresholds.h"
#include "base/config/typedbytes.h"

#include <algorithm>

namespace lockscope {

namespace {

/// The uptime is in whole seconds, and as old as the latest INFO reply.
constexpr Milliseconds startTolerance = 2 * threshold::slack;

bool hasIdentifyingToken(const LockRecord& lock)
{
    return lock.hasToken && lock.state != LockState::Stale
        && identifiesHold(tokenScopeOf(lock.token, lock.type, lock.family));
}

/// A server that was already running beside the stored one is not its restart, whatever keys the two have in common.
bool hasStartedSince(SteadyTime storedSeenAt, const PresentServers& present)
{
    return present.startedAt != unknownTime && present.startedAt + startTolerance >= storedSeenAt;
}

/// An unchanged hold may have been read long before its server was last seen, and each source has its own times.
SteadyTime lastSeenInAnySource(const QList<ServerIdentity>& servers, const std::vector<ServerHolds>& stored)
{
    const ServerLineage lineage { servers };
    SteadyTime latest = unknownTime;
    for (const ServerHolds& source : stored) {
        if (lineage.originOf(source.servers) == ServerOrigin::ThisServer)
            latest = std::max(latest, source.lastSeenRunning());
    }
    return latest;
}

bool isRestoredHold(const LockRecord& stored, SteadyTime serverSeenAt, const PresentServers& present)
{
    const SharedLock lock = present.find({ stored.database, stored.key });
    if (!lock || !lock->hasToken || lock->state == LockState::Stale || !hasFingerprint(lock->token, stored.token))
        return false;

    const bool hasSameDeadline = lock->hasDeadline() && stored.hasDeadline()
        && std::chrono::abs(lock->deadline - stored.deadline) <= holdTolerance;
    if (hasIdentifyingToken(*lock))
        return present.startedAt == unknownTime ? hasSameDeadline : hasStartedSince(serverSeenAt, present);

    // A holder can write its name again after an empty restart, but its new lease then ends later. Any client may set
    // a flag until a fixed time, such as midnight.
    const bool namesHolder = tokenScopeOf(lock->token, lock->type, lock->family) == TokenScope::Holder;
    return namesHolder && hasSameDeadline && hasStartedSince(serverSeenAt, present);
}

/// The same key could also be a copy, or have been written again after an empty restart.
LockRecord restoredHold(LockRecord stored, const PresentServers& present)
{
    stored.ageDoubt = AgeDoubt::Rewritten;
    stored.extras.set(&LockExtras::doubts, nullptr); // a restart closes every connection
    // Loading a key resets its idle time, which must not count as a new acquisition.
    if (!stored.hasDeadline() && hasStartedSince(stored.verifiedAt, present))
        stored.verifiedAt = std::max(stored.verifiedAt, present.startedAt);
    return stored;
}

} // namespace

bool hasSurvivedRestart(const LockRecord& lock, SteadyTime startedAt)
{
    return startedAt != unknownTime && lock.firstSeen + startTolerance < startedAt && lock.verifiedAt > startedAt
        && hasIdentifyingToken(lock);
}

std::vector<LockRecord> inheritedHolds(
    const std::vector<ServerHolds>& stored, const PresentServers& present, ServerLineage& lineage)
{
    for (const ServerHolds& one : stored) {
        const auto isRestored = [&present, seenAt = lastSeenInAnySource(one.servers, stored)](
                                    const LockRecord& hold) { return isRestoredHold(hold, seenAt, present); };
        const bool mayBeRestart
            = lineage.originOf(one.servers) == ServerOrigin::OtherServer && !lineage.isBackupOf(one.servers);
        if (mayBeRestart && std::ranges::any_of(one.holds, isRestored))
            lineage.predecessors = unitedServers(lineage.predecessors, one.servers);
        lineage.inherit(one.servers, one.predecessors);
    }

    std::vector<LockRecord> holds;
    for (const ServerHolds& one : stored) {
        if (lineage.originOf(one.servers) == ServerOrigin::OtherServer)
            continue;
        const bool wasRestarted = !isSameDeployment(one.servers, lineage.present);
        for (const LockRecord& hold : one.holds)
            holds.push_back(wasRestarted ? restoredHold(hold, present) : hold);
    }
    return holds;
}

} // namespace lockscope
