// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/tracedevidence.h"

#include "assessment/deadlinereading.h"
#include "families/familyregistry.h"

#include <algorithm>

namespace lockscope {

namespace {

/// A trace must last this long to see two attempts of a client that retries every ten seconds.
constexpr Milliseconds traceThatSeesSlowWaiters = 21s;
constexpr Milliseconds traceThatSeesPolling = 8s;
constexpr qint64 longestPollingIntervalMs = 2000;

SteadyTime earliestKnown(SteadyTime one, SteadyTime other)
{
    return one == unknownTime || other == unknownTime ? std::max(one, other) : std::min(one, other);
}

void addTracedSigns(HoldEvidence& evidence, const TracedLock& lock, const EvidenceMoment& end)
{
    for (const TracedHolder& holder : lock.holders) {
        const SteadyTime renewed = end.steadyOf(holder.lastRenewedMs);
        const SteadyTime active = end.steadyOf(holder.lastActiveMs);
        // A holder can die right after the acquisition, and often checks its lock at once.
        const bool isCheck = active != unknownTime && (!evidence.isStartKnown || active > evidence.heldSince + 1s);
        evidence.lastSign = std::max({ evidence.lastSign, renewed, isCheck ? active : unknownTime });
        evidence.wasRenewed = evidence.wasRenewed || (renewed != unknownTime && renewed + 1s >= evidence.lastSign);
        // One write after the acquisition is no rhythm: some libraries shorten the TTL instead of releasing the lock.
        const Milliseconds interval(holder.renewalIntervalMs);
        if (!evidence.isStartKnown || (renewed != unknownTime && renewed - evidence.heldSince >= interval * 3 / 2))
            evidence.renewalInterval = std::max(evidence.renewalInterval, interval);
    }

    constexpr qint64 fewestRegularRenewals = 3;
    const bool hasRhythm = lock.renewals >= fewestRegularRenewals && evidence.renewalInterval > 0ms;
    if (hasRhythm && evidence.wasRenewed && end.steady - evidence.lastSign >= silenceOf(evidence.renewalInterval))
        evidence.silentAfter = evidence.lastSign;
}

void addTracedWaiters(HoldEvidence& evidence, const TracedLock& lock, SteadyTime end)
{
    evidence.waiterCount = qint32(std::max<qint64>({ lock.waiters.size(), lock.waiterCount, lock.queued }));
    evidence.isWaiterCountExact = lock.isWaiterCountExact;
    evidence.waitingCount = qint32(lock.queued > 0 ? std::max(lock.waitingCount, lock.queued) : lock.waitingCount);
    evidence.refusals = lock.refusalsOnHold;
    evidence.waitersSeenAt = end;
    evidence.doWaitersOnlyRead = lock.onlyChecked;
    evidence.isExhaustedCounter = lock.isExhaustedCounter;
    evidence.doWaitersPoll = !lock.onlyChecked && !lock.waiters.isEmpty()
        && std::ranges::all_of(lock.waiters, [](const TracedWaiter& waiter) {
               return waiter.style == TracedWaiter::Style::Polling
                   && waiter.waitingMs < waiter.attempts * longestPollingIntervalMs;
           });
    evidence.waiters.reserve(std::min(lock.waiters.size(), HoldEvidence::mostNamedClients));
    for (const TracedWaiter& waiter : lock.waiters.mid(0, HoldEvidence::mostNamedClients))
        evidence.waiters.append(waiter.client);
    if (evidence.waiterCount > 0)
        evidence.waitingSince
            = end - Milliseconds(lock.waiters.isEmpty() ? lock.observedMs : lock.waiters.first().waitingMs);
}

void keepEarlierWaiters(HoldEvidence& later, const HoldEvidence& earlier)
{
    later.waiters = earlier.waiters;
    later.waiterCount = earlier.waiterCount;
    later.isWaiterCountExact = earlier.isWaiterCountExact;
    later.waitingCount = earlier.waitingCount;
    later.doWaitersOnlyRead = earlier.doWaitersOnlyRead;
    later.doWaitersPoll = earlier.doWaitersPoll;
    later.wasPolled = earlier.wasPolled;
    later.waitingSince = earlier.waitingSince;
    later.waitersSeenAt = earlier.waitersSeenAt;
}

void keepEarlierGroupFacts(HoldEvidence& later, const HoldEvidence& earlier)
{
    later.longestHoldOfGroup = std::max(later.longestHoldOfGroup, earlier.longestHoldOfGroup);
    later.longestExpiredLeaseOfGroup = std::max(later.longestExpiredLeaseOfGroup, earlier.longestExpiredLeaseOfGroup);
    later.isOfThrottle = later.isOfThrottle || earlier.isOfThrottle;

    if (!later.areTimesOffered.has_value())
        later.areTimesOffered = earlier.areTimesOffered;
    if (later.comparedHolds == 0) {
        later.exceededUsualHold = earlier.exceededUsualHold;
        later.comparedHolds = earlier.comparedHolds;
    }
}

void keepEarlierSignOfLife(HoldEvidence& later, const HoldEvidence& earlier)
{
    const bool hasTracedSign = later.quietSince != unknownTime && later.lastSign != unknownTime;
    if (!hasTracedSign && (later.isExtendedByOthers || earlier.isExtendedByOthers)) {
        later.isExtendedByOthers = true;
        later.lastSign = unknownTime;
        later.quietSince = earliestKnown(later.quietSince, earlier.quietSince);
    }

    // A renewal does not change how long the trace has looked for waiters.
    if (later.quietSince == unknownTime && later.lastSign != unknownTime && later.hasOnlyReaders)
        later.quietSince = earlier.quietSince;
    if (later.lastSign != unknownTime || later.isExtendedByOthers)
        return;

    if (!showsRenewal(DeadlineReading::of(earlier), DeadlineReading::of(later), later.observedUntil)) {
        later.lastSign = earlier.lastSign;
        later.isLastSignEstimated = earlier.isLastSignEstimated;
        later.wasRenewed = earlier.wasRenewed;
        later.quietSince = earliestKnown(later.quietSince, earlier.quietSince);
    } else {
        // The lock was renewed between the two observations.
        const SteadyTime byLease = later.isLeaseFromHolder ? later.deadline - later.lease : unknownTime;
        later.lastSign = std::min(std::max(byLease, earlier.observedUntil), later.observedUntil);
        later.isLastSignEstimated = !later.isLeaseFromHolder;
        later.wasRenewed = true;
    }
}

void keepEarlierHolders(HoldEvidence& later, const HoldEvidence& earlier)
{
    for (const TracedHolder& holder : earlier.holders) {
        const auto current = std::ranges::find(later.holders, holder.tokenId, &TracedHolder::tokenId);
        // Whether the connection was open at that time says nothing about the present.
        TracedHolder kept = holder;
        if (later.isTraced() && kept.isConnected.value_or(false))
            kept.isConnected.reset();
        if (current != later.holders.end()) {
            const bool isRenewedSinceClose = holder.closedAt != unknownTime && later.lastSign > holder.closedAt;
            kept.hasOutlivedConnection = kept.hasOutlivedConnection || isRenewedSinceClose;
            current->hasOutlivedConnection = current->hasOutlivedConnection || kept.hasOutlivedConnection;
        }
        if (current == later.holders.end() && later.holders.size() < HoldEvidence::mostNamedClients)
            later.holders.append(kept);
        else if (current != later.holders.end() && holder.certainty < current->certainty)
            *current = kept;
    }
    later.isHolderGone = later.isHolderGone || (earlier.isHolderGone && later.lastSign == unknownTime);
}

} // namespace

HoldEvidence tracedEvidence(const TracedLock& lock, const EvidenceMoment& end, bool sawCommands)
{
    HoldEvidence evidence;
    evidence.holders = lock.holders.mid(0, HoldEvidence::mostNamedClients);
    for (TracedHolder& holder : evidence.holders)
        holder.closedAt = end.steadyOf(holder.closedMs);
    evidence.blockedClients = lock.blockedClients;
    evidence.observedUntil = evidence.reviewedAt = end.steady;
    evidence.heldSince = end.steady - Milliseconds(std::max(lock.heldMs.value_or(0), lock.observedMs));
    evidence.isStartKnown = lock.heldMs && lock.isHeldExact;
    // The oldest reader or permit says nothing about handovers among the others.
    if (lock.tokenIds.size() > 1 || (!evidence.isStartKnown && lock.acquisitions + lock.releases > 0))
        evidence.heldSince = end.steady - Milliseconds(lock.observedMs);
    evidence.lease = Milliseconds(std::clamp<qint64>(lock.leaseMs, 0, maximumTtlMs));
    evidence.isLeaseFromHolder = lock.isLeaseFromHolder;
    evidence.holdsData = lock.holdsData;
    evidence.areTimesOffered = lock.areTimesOffered;
    evidence.longestHold = Milliseconds(lock.longestReleasedHoldMs);
    if (lock.ttlMs)
        evidence.deadline = end.steady + Milliseconds(std::min(*lock.ttlMs, maximumTtlMs));
    evidence.deadlineError = Milliseconds(lock.ttlErrorMs);
    if (!sawCommands)
        return evidence;
    evidence.tracedUntil = end.steady;
    evidence.quietSince = end.steady - Milliseconds(lock.observedMs);
    addTracedSigns(evidence, lock, end);
    addTracedWaiters(evidence, lock, end.steady);
    // A trace that has just begun has not had the chance to see a waiter.
    const bool isTooEarly = Milliseconds(lock.observedMs) < 2s;
    if (evidence.waiterCount == 0 && lock.onlyChecked) {
        // Its readers may be waiters or status pages.
        evidence.waiterCount = evidence.waitingCount = -1;
        evidence.wasPolled = true;
    } else if (evidence.waiterCount == 0 && (isTooEarly || lock.hasUnexplainedReads)) {
        evidence.waitingCount = isTooEarly ? evidence.waitingCount : -1;
        evidence.waiterCount = -1;
        evidence.waitersSeenAt = unknownTime;
    }
    return evidence;
}

HoldEvidence accumulated(HoldEvidence later, const HoldEvidence& earlier)
{
    keepEarlierHolders(later, earlier);
    if (!later.isTraced() && later.blockedClients.isEmpty())
        later.blockedClients = earlier.blockedClients;

    const Milliseconds observed
        = later.isTraced() ? std::chrono::duration_cast<Milliseconds>(later.tracedUntil - later.quietSince) : 0ms;
    const bool isConclusive = observed >= (earlier.doWaitersPoll ? traceThatSeesPolling : traceThatSeesSlowWaiters);
    if (later.waiterCount > 0) {
        later.waitingSince = earliestKnown(later.waitingSince, earlier.waitingSince);
    } else if (!isConclusive && (earlier.waiterCount > 0 || (later.waiterCount < 0 && !later.doWaitersOnlyRead))) {
        keepEarlierWaiters(later, earlier);
    }
    if (later.findings.isEmpty() && later.waiterCount != 0)
        later.findings = earlier.findings;
    later.deadlockBrokenAt = std::max(later.deadlockBrokenAt, earlier.deadlockBrokenAt);
    later.heldSince = earliestKnown(later.heldSince, earlier.heldSince);
    later.isStartKnown = later.isStartKnown || earlier.isStartKnown;
    later.isAgeDoubted = later.isAgeDoubted || earlier.isAgeDoubted;
    // Traces that overlap have seen the same attempts.
    if (later.isTraced() && later.quietSince < earlier.tracedUntil)
        later.refusals = std::max(later.refusals, earlier.refusals);
    else
        later.refusals += earlier.refusals;
    keepEarlierGroupFacts(later, earlier);
    later.hasOnlyReaders = (later.hasOnlyReaders || earlier.hasOnlyReaders) && later.waiterCount <= 0;
    later.ownerSeenAt = std::max(later.ownerSeenAt, earlier.ownerSeenAt);
    later.holdsData = later.holdsData || earlier.holdsData;
    later.presumedFrom = std::max(later.presumedFrom, earlier.presumedFrom);
    later.provenUntil = std::max(later.provenUntil, earlier.provenUntil);
    if (later.lease == 0ms || (earlier.isLeaseFromHolder && !later.isLeaseFromHolder)) {
        later.lease = earlier.lease;
        later.isLeaseFromHolder = earlier.isLeaseFromHolder;
    }
    later.longestHold = std::max(later.longestHold, earlier.longestHold);
    later.renewalInterval = later.renewalInterval > 0ms ? later.renewalInterval : earlier.renewalInterval;
    later.tracedUntil = std::max(later.tracedUntil, earlier.tracedUntil);
    later.silentAfter = std::max(later.silentAfter, earlier.silentAfter);
    later.commonStopAt = std::max(later.commonStopAt, earlier.commonStopAt);
    later.hostLeftAt = std::max(later.hostLeftAt, earlier.hostLeftAt);
    if (!later.closed.isKnown()) {
        later.closed = earlier.closed;
        later.closedAfter = earlier.closedAfter;
    }
    keepEarlierSignOfLife(later, earlier);
    return later;
}

LockRecord tracedRecord(const TracedLock& lock, const HoldEvidence& evidence)
{
    LockRecord record;
    record.key = lock.key;
    record.database = lock.database;
    record.hasToken = false;
    record.family = FamilyRegistry::instance().byName(lock.family.toUtf8());
    record.confidence = 1.0F;
    record.mode = lock.tokenIds.size() > 1 ? LockMode::Semaphore : LockMode::Exclusive;
    record.deadline = evidence.deadline;
    record.state = lock.ttlMs ? LockState::Held : LockState::NoTtl;
    record.lease = Milliseconds(std::clamp<qint64>(lock.ttlMs.value_or(0), 0, maximumTtlMs));
    record.firstSeen = evidence.observedUntil - Milliseconds(lock.observedMs);
    record.verifiedAt = evidence.observedUntil;
    record.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(evidence));
    return record;
}

} // namespace lockscope
