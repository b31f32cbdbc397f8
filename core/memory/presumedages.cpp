// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/presumedages.h"

#include "assessment/assessment.h"
#include "assessment/earlierage.h"
#include "assessment/thresholds.h"

#include <algorithm>

namespace lockscope {

/// A diagnosis presumes an age through the hold's evidence, so that its advice asks for a check first.
SharedLock withPresumedAge(const SharedLock& lock, SteadyTime heldSince, SteadyTime now)
{
    const HoldEvidence& evidence = evidenceIn(*lock);
    const bool isAgeKnown = evidence.isStartKnown
        || (evidence.heldSince != unknownTime && evidence.heldSince <= heldSince + threshold::slack);
    const bool wasAcquiredAgain = !lock->hasDeadline() && lock->ageDoubt == AgeDoubt::Rewritten;
    if (wasAcquiredAgain || isAgeKnown || heldSince + threshold::slack >= lock->surelyHeldSince())
        return lock;

    // A presumption must not put in doubt a warning that the present proves, so only its age is then unproven.
    const Assessment own = assess(*lock, now);
    const bool isWarned = own.isWarning();
    const TokenScope scope = tokenScopeOf(lock->token, lock->type, lock->family);
    const bool mayPresume
        = lock->hasDeadline() ? isWarned && scope != TokenScope::Shared : !isWarned || identifiesHold(scope);
    if (!mayPresume)
        return lock;

    LockRecord aged = *lock;
    const AgeTrust trust = isWarned ? AgeTrust::SameToken : AgeTrust::Presumed;
    adoptEarlierAge(aged, observationSince(heldSince), trust, AgeCarrier::Evidence);

    // What an earlier command presumed must neither make a healthy lock look less certain, nor change a problem.
    const Assessment verdict = assess(aged, now);
    const bool isSameProblem = verdict.rule == own.rule && (!lock->hasDeadline() || verdict.liveness == own.liveness);
    return verdict.isWarning() && (!isWarned || isSameProblem) ? SharedLock(std::move(aged)) : lock;
}

LockRecord withTracedAge(LockRecord lock, const HoldEvidence& evidence)
{
    const bool wasJustTraced = lock.verifiedAt - threshold::currentEvidence <= evidence.observedUntil;
    const bool isOlder = evidence.heldSince != unknownTime && evidence.heldSince < lock.surelyHeldSince();
    if (wasJustTraced && isOlder && lock.heldBound(lock.verifiedAt) != HeldBound::Exact) {
        const AgeTrust trust = evidence.isPresumed() ? AgeTrust::Presumed : AgeTrust::Unchecked;
        adoptEarlierAge(lock, observationSince(evidence.heldSince), trust);
    }
    return lock;
}

std::vector<LockRecord> possiblyLoadedHolds(
    const std::vector<ServerHolds>& stored, const PresentServers& present, const ServerLineage& lineage)
{
    if (present.startedAt == unknownTime)
        return {};

    // A server that ran beside the present one is not its predecessor. The uptime is in whole seconds.
    QList<ServerIdentity> concurrent;
    for (const ServerHolds& one : stored) {
        if (one.lastSeenRunning() > present.startedAt + 2 * threshold::slack)
            concurrent += identifiedServers(one.servers);
    }

    std::vector<ServerHolds> stopped;
    ServerLineage presumed = lineage;
    for (const ServerHolds& one : stored) {
        const bool wasConcurrent
            = !concurrent.isEmpty() && ServerLineage { concurrent }.originOf(one.servers) == ServerOrigin::ThisServer;
        if (wasConcurrent || lineage.originOf(one.servers) != ServerOrigin::OtherServer)
            continue;
        ServerHolds& section = stopped.emplace_back(ServerHolds { .servers = one.servers });
        std::ranges::remove_copy_if(one.holds, std::back_inserter(section.holds), &LockRecord::hasDeadline);
        presumed.predecessors = unitedServers(presumed.predecessors, one.servers);
    }
    return inheritedHolds(stopped, present, presumed);
}

} // namespace lockscope
