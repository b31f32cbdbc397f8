// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/fittingrole.h"

#include "assessment/advice/applicationdata.h"
#include "families/model/valuekind.h"
#include "locks/names/leadername.h"

#include <algorithm>

namespace lockscope {

namespace {

/// A holder that comes back to renew or release its lock needs to be named in it. A throttle has no such holder.
bool namesItsHolder(const LockRecord& lock)
{
    const ValueSense sense = valueSenseOf(lock.token);
    return lock.type != KeyType::String || sense.isProcess || sense.namesHolder;
}

bool isRolePossibleFor(LockRole role, const LockRecord& lock, const Assessment& verdict)
{
    const HoldEvidence& evidence = evidenceIn(lock);
    const LockDoubts* doubts = lock.extras->doubts.get();
    if (holdsApplicationData(lock) || (doubts && doubts->holdLength() == HoldLength::LongerThanPeers))
        return false;
    if (role == LockRole::Leader)
        return verdict.mayStillRenew();
    if (isLeaderName(lock.key) || verdict.lastSign != unknownTime)
        return false;
    // A key without the TTL that its clients request has lost that TTL.
    if (role == LockRole::QueuedJob)
        return lock.hasDeadline() || evidence.lease.count() == 0;
    return lock.hasDeadline() && !namesItsHolder(lock) && evidence.longestHold.count() == 0;
}

/// Whether the hold also looks like one of that role, so that the role is a likely explanation.
bool isRoleLikelyFor(LockRole role, const LockRecord& lock)
{
    const HoldEvidence& evidence = evidenceIn(lock);
    if (roleOf(lock).source != RoleSource::Observed || mayHoldApplicationData(lock) || !evidence.findings.isEmpty()
        || (lock.hasDeadline() && isCappedDeadline(lock.deadline, lock.verifiedAt)))
        return false;
    const ValueSense sense = valueSenseOf(lock.token);
    if (role == LockRole::QueuedJob)
        return !sense.isProcess;
    // Neither leaders nor throttles are released in normal operation.
    if (evidence.longestHold.count() > 0 || evidence.longestHoldOfGroup.count() > 0)
        return false;
    return role == LockRole::Leader || (!sense.isGenerated() && sense.kind != ValueKind::Holder);
}

std::optional<LockRole> candidateRoleOf(const Problem& problem)
{
    const Assessment& verdict = problem.verdict;
    if (problem.rule == Rule::NoTtl)
        return LockRole::QueuedJob;
    if (problem.rule != Rule::NoHandover)
        return {};
    if (verdict.liveness == Liveness::Alive && !verdict.isOnlyRefused())
        return LockRole::Leader;
    // Without a trace, refused attempts look like polling.
    if (verdict.waiting > 0)
        return {};
    return problem.locks.front()->hasDeadline() ? LockRole::Throttle : LockRole::QueuedJob;
}

bool mayExpireByDesign(const Problem& problem)
{
    const auto mayBeThrottle = [](const QByteArray& key) {
        return knownRoleOf(key, FamilyId::None).source == RoleSource::Observed && !isLeaderName(key);
    };
    const bool areOthersReleased
        = problem.rule == Rule::RepeatedExpiry && problem.values.streak.evidence == ExpiryEvidence::UsuallyReleased;
    // A trace reports expiries only if their holders did not behave like the clients of a throttle.
    return !areOthersReleased && !problem.finding && std::ranges::all_of(problem.keys, mayBeThrottle);
}

} // namespace

bool isRolePossible(LockRole role, const Problem& problem)
{
    return problem.possibleCycle.isEmpty() && std::ranges::all_of(problem.locks, [&](const SharedLock& lock) {
        return isRolePossibleFor(role, *lock, problem.verdict);
    });
}

bool mayBeCooldown(const Problem& problem)
{
    const auto isUndecided = [](const SharedLock& lock) {
        return roleOf(*lock).source == RoleSource::Observed && evidenceIn(*lock).longestHoldOfGroup.count() == 0;
    };
    return !problem.locks.empty() && candidateRoleOf(problem) == LockRole::Throttle
        && isRolePossible(LockRole::Throttle, problem) && std::ranges::all_of(problem.locks, isUndecided);
}

std::optional<LockRole> fittingRoleOf(const Problem& problem)
{
    if (problem.severity == TraceSeverity::Info || problem.keys.isEmpty())
        return {};
    if (problem.rule == Rule::RepeatedExpiry || problem.rule == Rule::NeverReleased)
        return mayExpireByDesign(problem) ? std::optional(LockRole::Throttle) : std::nullopt;
    if (!problem.isAboutCurrentHolds() || problem.locks.empty())
        return {};
    const std::optional<LockRole> role = candidateRoleOf(problem);
    if (!role || !isRolePossible(*role, problem))
        return {};
    const auto isLikely = [kind = *role](const SharedLock& lock) { return isRoleLikelyFor(kind, *lock); };
    return std::ranges::all_of(problem.locks, isLikely) ? role : std::nullopt;
}

} // namespace lockscope
