// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/holds/holdreview.h"

#include "assessment/rules/signs.h"
#include "assessment/thresholds.h"
#include "families/libraryhabits.h"
#include "families/lockrole.h"
#include "locks/jobstate.h"
#include "locks/names/leadername.h"

#include <algorithm>
#include <bit>

namespace lockscope {

namespace {

constexpr quint32 alwaysRepresentativeHolds = 200;
constexpr Milliseconds shortestUnrenewedHold = 1min;
/// A TTL of days protects no better than none, so nobody should have to wait for two thirds of it.
constexpr Milliseconds longestUnrenewedHold = 30min;

/// How many times longer than the p99 a hold must be. A small sample says little about the tail. 0: no comparison.
int suspectFactor(const LockRecord& record, const KnownRole& known, const HoldHistory::Usual& usual)
{
    const quint32 holds = usual.holds;
    const bool isRenewed = record.extras->rhythm && record.extras->rhythm->overdue == 0;
    if (isRenewed) {
        // A leader renews forever; its earlier terms, cut short by restarts, say nothing about this one.
        const bool isBusyGroup = holds >= threshold::mostLeaderTerms && usual.limit < threshold::blockingHold
            && usual.pattern != record.key;
        const bool isLeader = known.source == RoleSource::Observed ? !isBusyGroup && isLeaderName(record.key)
                                                                   : known.role == LockRole::Leader;
        if (holds < 5 || isLeader)
            return 0;
    }
    if (holds < HoldHistory::fewestHolds)
        return 0;
    return holds >= 20 ? 4 : holds >= 8 ? 10 : 20;
}

/// A TTL that its holder has not renewed.
struct UnrenewedLease {
    Milliseconds length { 0 };
    SteadyTime overdueAt = SteadyTime::max(); ///< when the holder has used too much of it
};

UnrenewedLease unrenewedLeaseOf(const LockRecord& record, LockRole role, SteadyTime now)
{
    // Each new reader or permit resets the TTL of a shared lock.
    if (!record.hasDeadline() || record.renewals > 0 || record.mode != LockMode::Exclusive
        || role == LockRole::QueuedJob)
        return {};
    // The age from a token does not count here: the lock may have been renewed before the watch began.
    const SteadyTime since = record.firstSeen - std::chrono::seconds(std::max<qint64>(record.idleSeconds(), 0));
    const Milliseconds length = std::chrono::duration_cast<Milliseconds>(now - since) + record.remaining(now);
    // A scheduler shortens the TTL after the job, and then lets the lock expire.
    const Milliseconds shortest = role == LockRole::Schedule ? longestUnrenewedHold : shortestUnrenewedHold;
    return { length, since + std::clamp(length * 2 / 3, shortest, longestUnrenewedHold) };
}

/// The longest hold that is known to be normal. One long hold may have been a stuck lock that an operator deleted, but
/// no operator reacts within a minute.
Milliseconds longestNormalHold(const HoldHistory::Usual& usual)
{
    return usual.holds == 1 && usual.limit < threshold::quickestOperator ? usual.limit : usual.secondLongest;
}

quint32 asUsualMs(Milliseconds time) { return quint32(std::clamp<qint64>(time.count(), 1, UINT32_MAX)); }

} // namespace

std::optional<HoldClass> holdClassOf(const LockRecord& record, SteadyTime end)
{
    const LockDoubts* doubts = record.extras->doubts.get();
    const bool hasStoppedRenewing = record.extras->rhythm && record.extras->rhythm->overdue >= 2;
    if (record.acquiredAt == unknownTime || (doubts && doubts->link == HolderLink::Gone && !record.extras->rhythm)
        || (hasStoppedRenewing && rules::missedRenewals(record)))
        return {};
    const HoldLength length = doubts ? doubts->holdLength() : HoldLength::Unknown;
    if (length == HoldLength::LongerThanPeers)
        return doubts->isPolled() || record.extras->waiters > 0 ? HoldClass::TooLong : HoldClass::Slow;
    const bool isOldWithoutTtl = !record.hasDeadline() && record.surelyHeldFor(end) >= shortestUnrenewedHold;
    const bool isDoubtful = length == HoldLength::LongForItsTtl || (isOldWithoutTtl && length != HoldLength::LikePeers);
    return isDoubtful ? HoldClass::Doubtful : HoldClass::Usual;
}

LockDoubts reviewedDoubts(
    const LockRecord& record, const std::optional<HoldHistory::Usual>& ofGroup, quint32 heldPeers, SteadyTime now)
{
    const bool hasPeers = !habitsOf(record).mixesJobs || jobStateOf(record) == JobState::AmongItsKind;
    const std::optional<HoldHistory::Usual> usual = hasPeers ? ofGroup : std::nullopt;
    const LockDoubts before = record.extras->doubts ? *record.extras->doubts : LockDoubts();
    LockDoubts doubts = before;
    doubts.usualHoldMs = doubts.usualHolds = 0;
    doubts.holdFactorLog2 = 0;
    doubts.pattern.clear();
    const KnownRole known = knownRoleOf(record.key, record.family);
    const bool isLeftToExpire
        = usual && usual->isLeftToExpire && record.renewals == 0 && known.source != RoleSource::Declared;
    // Only the rules about waiters and about a missing TTL need to know that a hold is usual.
    const bool isUsualWanted = !record.hasDeadline() || doubts.isPolled() || record.extras->waiters > 0;
    if (record.hasDeadline() && (isLeftToExpire || known.isLeftToExpire)) {
        doubts.usualHolds = doubts.isPolled() ? 1 : 0; // the attempts on a throttle look like polling
        return doubts;
    }
    const Milliseconds held = record.surelyHeldFor(now);
    if (known.usualHold > 0ms && held <= known.usualHold) {
        doubts.usualHolds = isUsualWanted ? 1 : 0;
        return doubts;
    }
    // Short holds end first. While most peers are still held, the few that have ended are not representative.
    const bool isRepresentative = usual && usual->holds >= std::min(heldPeers, alwaysRepresentativeHolds);
    // The key of a busy semaphore outlives its holders, each of which resets the TTL.
    const bool hasNewPermits = record.mode == LockMode::Semaphore && record.renewals > 0;
    const int factor = isRepresentative && !hasNewPermits ? suspectFactor(record, known, *usual) : 0;
    if (factor > 0 && held > usual->limit * factor) {
        doubts.usualHoldMs = asUsualMs(usual->limit);
        doubts.usualHolds = usual->holds;
        doubts.holdFactorLog2 = quint8(std::bit_width(quint64(held / usual->limit)) - 1);
        doubts.pattern = usual->pattern;
    } else if (usual && record.heldFor(now) <= 2 * longestNormalHold(*usual)) {
        doubts.usualHolds = isUsualWanted ? usual->holds : 0;
    } else if (const UnrenewedLease lease = unrenewedLeaseOf(record, known.role, now); lease.overdueAt <= now) {
        doubts.usualHoldMs = asUsualMs(lease.length);
    }
    // Counts and limits drift with every hold of a peer. Only another conclusion is worth a new record.
    const bool isSame = doubts.holdLength() == before.holdLength() && doubts.holdFactorLog2 == before.holdFactorLog2;
    return isSame ? before : doubts;
}

SteadyTime nextHoldReview(const LockRecord& record, const std::optional<HoldHistory::Usual>& ofGroup, SteadyTime now)
{
    const KnownRole known = knownRoleOf(record.key, record.family);
    const SteadyTime overdueAt = unrenewedLeaseOf(record, known.role, now).overdueAt;
    SteadyTime next = overdueAt > now ? overdueAt : SteadyTime::max();
    const auto reviewWhenPassed = [&next, now](Milliseconds age, Milliseconds limit) {
        if (age <= limit)
            next = std::min(next, now + (limit - age));
    };

    const Milliseconds held = record.surelyHeldFor(now);
    reviewWhenPassed(held, known.usualHold);
    if (!ofGroup)
        return next;

    reviewWhenPassed(record.heldFor(now), 2 * longestNormalHold(*ofGroup));
    if (const int factor = suspectFactor(record, known, *ofGroup); factor > 0) {
        // The doubts of a long hold say how often its length has doubled.
        const auto nextDoubling = qint64(std::bit_ceil(quint64(held / ofGroup->limit) + 1));
        const bool isSuspect = held > ofGroup->limit * factor;
        reviewWhenPassed(held, ofGroup->limit * (isSuspect ? nextDoubling : factor));
    }
    return next;
}

} // namespace lockscope
