// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holdfacts.h"

#include "assessment/advice/applicationdata.h"
#include "assessment/deadlinereading.h"
#include "assessment/holdage.h"
#include "assessment/holderconnection.h"
#include "assessment/holdidentity.h"
#include "assessment/rules/signs.h"
#include "assessment/thresholds.h"
#include "families/familyregistry.h"
#include "families/libraryhabits.h"
#include "families/model/lockholders.h"
#include "locks/names/keypattern.h"
#include "locks/names/leadername.h"

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

/// 0 for an unknown or future time.
Milliseconds elapsedSince(SteadyTime then, SteadyTime now)
{
    return then == unknownTime || then > now ? 0ms : std::chrono::duration_cast<Milliseconds>(now - then);
}

/// When the holder last set the TTL, assuming that it requests the same TTL as the lock's other clients.
SteadyTime inferredWriteTime(const LockRecord& record, SteadyTime now)
{
    const Milliseconds lease = evidenceIn(record).lease;
    if (!record.hasDeadline() || isCappedDeadline(record.deadline, now) || lease == 0ms
        || record.deadline - lease > now + threshold::slack)
        return unknownTime;
    return std::min(record.deadline - lease, now);
}

void findLastSign(HoldFacts& facts, const LockRecord& record, SteadyTime now)
{
    const HoldEvidence& evidence = evidenceIn(record);
    if (evidence.isExtendedByOthers) {
        facts.quietFor = elapsedSince(evidence.quietSince, now);
        return;
    }
    facts.lastSign = evidence.lastSign;
    facts.isLastSignEstimated = evidence.isLastSignEstimated;
    facts.wasRenewed = evidence.wasRenewed;
    facts.renewalInterval = evidence.renewalInterval;
    SteadyTime renewedAt = unknownTime;
    bool isEstimated = false;
    if (const RenewalRhythm* rhythm = record.extras->rhythm.get()) {
        renewedAt = rhythm->lastBeat;
        if (rhythm->periodMs > 0)
            facts.renewalInterval = Milliseconds(rhythm->periodMs);
    } else if (showsRenewal(DeadlineReading::of(evidence), DeadlineReading::of(record), now)) {
        // The deadline has moved since the evidence was collected, so the lock was renewed in between.
        isEstimated = !evidence.isLeaseFromHolder;
        renewedAt = std::max(evidence.observedUntil, isEstimated ? unknownTime : inferredWriteTime(record, now));
    }
    // After a renewal at an unknown time, the known sign is only a lower bound.
    if (renewedAt > facts.lastSign || isEstimated) {
        facts.lastSign = std::max(facts.lastSign, renewedAt);
        facts.isLastSignEstimated = isEstimated;
        facts.wasRenewed = true;
    }
    if (facts.lastSign != unknownTime) {
        facts.quietFor = elapsedSince(facts.lastSign, now);
    } else if (record.renewals == 0) {
        facts.quietFor = std::max(elapsedSince(record.idleSince(), now), elapsedSince(evidence.quietSince, now));
    }
}

/// The length of the current lease; 0 if the lock has no TTL.
Milliseconds currentLease(const HoldFacts& facts, const LockRecord& record, SteadyTime now)
{
    if (!record.hasDeadline())
        return 0ms;
    const Milliseconds longest = std::max<Milliseconds>(record.lease, evidenceIn(record).lease);
    const Milliseconds sinceSign = facts.quietFor + record.remaining(now);
    return facts.lastSign == unknownTime ? sinceSign : std::min(longest, sinceSign);
}

/// The default lease of a library that always renews its locks, if this lock can have it.
std::optional<LeaseDefaults> mandatoryRenewalOf(const LockRecord& record)
{
    if (!record.hasDeadline())
        return {};
    const LibraryHabits& habits = habitsOf(record.family);
    const bool applies
        = habits.lease && habits.renewal == Renewal::Automatic && Milliseconds(record.lease) <= habits.lease->ttl;
    return applies ? habits.lease : std::nullopt;
}

bool mayMissRenewals(const HoldFacts& facts, const LockRecord& record, SteadyTime now)
{
    if (facts.wasRenewed && isHeartbeat(record))
        return false;
    // The renewals may be those of readers or permits that have left.
    return oldestHolderAge(record, now) + threshold::sameRead >= std::min(facts.quietFor, record.surelyHeldFor(now));
}

/// Whether the holder has given no sign since a renewal at that time, which may be unknown.
bool isLastSignBy(const HoldFacts& facts, SteadyTime renewal)
{
    return renewal != unknownTime && facts.lastSign != unknownTime && !facts.isLastSignEstimated
        && facts.lastSign <= renewal + threshold::slack;
}

/// Whether a holder that renewed regularly has missed the renewals of silenceOf().
bool hasMissedRegularRenewals(const HoldFacts& facts, const LockRecord& record)
{
    const RenewalRhythm* rhythm = record.extras->rhythm.get();
    if (!record.hasDeadline())
        return false;
    if (rhythm && rhythm->isSilent() && isLastSignBy(facts, rhythm->lastBeat))
        return true;
    // Only a watch knows when the server stalled or refused writes, so its own count prevails.
    const bool isCountedByWatch = rhythm && rhythm->intervalCount > 1;
    return !isCountedByWatch && isLastSignBy(facts, evidenceIn(record).silentAfter);
}

bool isHalfOfLeaseUnrenewed(const HoldFacts& facts, const LockRecord& record, SteadyTime now)
{
    if (facts.lastSign == unknownTime) {
        // The application may have chosen a shorter TTL, so a low TTL counts only after a period without renewals.
        const std::optional<LeaseDefaults> defaults = mandatoryRenewalOf(record);
        return defaults && record.remaining(now) < defaults->ttl / 2 && record.remaining(now) > 0ms
            && facts.quietFor
            > std::max(defaults->renewalInterval * 3 / 2 + threshold::slack, threshold::shortestSilence);
    }
    // The watch confirms a missed renewal by reading the lock, ever more rarely. A running trace knows it at once.
    if (const RenewalRhythm* rhythm = record.extras->rhythm.get(); rhythm && rhythm->periodMs > 0) {
        if (rules::missedRenewals(record) && facts.lastSign <= rhythm->lastBeat + threshold::slack)
            return true;
        if (!evidenceIn(record).isTraced() || now - evidenceIn(record).tracedUntil > threshold::slack)
            return false;
    }
    // A job that renews after each item has no fixed period. A pause matters once it has used half of the lease.
    return facts.renewalInterval > 0ms && record.hasDeadline() && !facts.isLastSignEstimated
        && facts.quietFor
        > std::max(facts.renewalInterval * 3 / 2 + threshold::slack, currentLease(facts, record, now) / 2);
}

/// How long a healthy holder with this lease can go without a renewal. A lease of 0 is unknown.
Milliseconds renewalExpectedAfter(const LockRecord& record, Milliseconds lease)
{
    if (lease <= 0ms)
        return threshold::longestExpectedRenewal;
    // Some libraries renew only just before the lease ends.
    const Milliseconds latest = std::max(lease * 9 / 10, threshold::shortestSilence);
    Milliseconds expected = threshold::longestExpectedRenewal;
    // A library's interval is a fixed share of its lease, and can be minutes.
    if (const std::optional<LeaseDefaults> defaults = mandatoryRenewalOf(record)) {
        const Milliseconds interval = std::min(lease, defaults->ttl) * defaults->renewalInterval.count()
            / std::max<qint64>(defaults->ttl.count(), 1);
        expected = std::max(expected, interval * 3 / 2 + threshold::slack);
    }
    return std::min(latest, expected);
}

/// For a holder that has missed no renewal that counts.
Liveness livenessBySigns(const HoldFacts& facts, const LockRecord& record, SteadyTime now)
{
    const Milliseconds lease = currentLease(facts, record, now);
    if (facts.lastSign != unknownTime) {
        const bool isRegular = facts.renewalInterval > 0ms;
        // Without a rhythm, nothing else would ever show that the holder has stopped.
        if (!isRegular && hasDisconnected(record, facts))
            return Liveness::Unknown;
        // A later reading reveals a renewal only once the deadline has moved by the slack, so a sign must outlast that.
        const Milliseconds usual = isRegular
            ? std::max(facts.renewalInterval * 3 / 2, threshold::slack) + threshold::slack
            : lease > 0ms ? std::min(lease, threshold::longestSignValidity)
                          : threshold::longestSignValidity;
        // An estimated sign is more recent if the holder requests the same TTL as the other clients.
        const SteadyTime probable = facts.isLastSignEstimated ? inferredWriteTime(record, now) : unknownTime;
        return elapsedSince(std::max(facts.lastSign, probable), now) <= usual ? Liveness::Alive : Liveness::Unknown;
    }
    // The estimate only says that a renewal is overdue. The silence itself must have been observed.
    const Milliseconds estimated = record.renewals == 0 ? elapsedSince(inferredWriteTime(record, now), now) : 0ms;
    const Milliseconds expected
        = renewalExpectedAfter(record, estimated > facts.quietFor ? evidenceIn(record).lease : lease);
    const bool isOverdue = facts.quietFor >= threshold::shortestSilence && estimated >= expected;
    return facts.quietFor >= expected || isOverdue ? Liveness::Silent : Liveness::Unknown;
}

/// For a holder that has missed no renewal by what was observed of this hold.
void judgeByUsualRenewal(HoldFacts& facts, const LockRecord& record)
{
    const LockDoubts* doubts = record.extras->doubts.get();
    if (!doubts || !doubts->hasInferredStop() || !record.hasDeadline())
        return;

    // The watch reviews a hold some time after it has changed.
    const Milliseconds lease(doubts->usualLeaseMs);
    const SteadyTime latest = doubts->inferredStopAt + 2 * threshold::slack;
    if (record.deadline - lease > latest || facts.lastSign > latest || evidenceIn(record).isExtendedByOthers)
        return;

    facts.inferredStopAt = doubts->inferredStopAt;
    facts.usualRenewalPeriod = Milliseconds(doubts->usualPeriodMs);
    facts.liveness = Liveness::Silent;
    // The TTL cannot confirm its own reading, so only a silence that was measured counts toward half of the lease.
    facts.haveRenewalsStopped = facts.isAgeProven && !facts.isLastSignEstimated
        && facts.quietFor > std::max(lease / 2, silenceOf(facts.usualRenewalPeriod));
}

/// The one decision about a holder's state.
void judgeHolder(HoldFacts& facts, const LockRecord& record, SteadyTime now)
{
    const bool mayMiss = mayMissRenewals(facts, record, now);
    const bool hasUsedHalfOfLease = mayMiss && isHalfOfLeaseUnrenewed(facts, record, now);
    const SteadyTime commonStopAt = evidenceIn(record).commonStopAt;
    if (mayMiss && record.hasDeadline() && isLastSignBy(facts, commonStopAt))
        facts.commonStopAt = commonStopAt;
    const bool isSilent
        = hasUsedHalfOfLease || facts.hasStoppedWithOthers() || (mayMiss && hasMissedRegularRenewals(facts, record));

    // A closed connection alone may belong to a pool. It counts only if no other connection continues to renew.
    const bool hasDied = (hasUsedHalfOfLease && hasDisconnectedByItself(record, facts))
        || (isSilent && (hasDisconnectedWithinPeriod(record, facts) || hasHostLeft(record, facts)));
    facts.haveRenewalsStopped = hasUsedHalfOfLease || facts.hasStoppedWithOthers() || hasDied;

    const bool hasVanished = hasHolderVanished(record, facts);
    facts.isStopEarly = facts.haveRenewalsStopped && !hasUsedHalfOfLease && !hasVanished;
    if (hasDied || hasVanished)
        facts.liveness = Liveness::Gone;
    else
        facts.liveness = isSilent ? Liveness::Silent : livenessBySigns(facts, record, now);
    facts.haveRenewalsPaused = isSilent && !facts.haveRenewalsStopped && facts.liveness == Liveness::Silent;
    if (!isSilent && facts.liveness != Liveness::Gone)
        judgeByUsualRenewal(facts, record);
}

/// Whether the waiters in the evidence still count.
bool areEarlierWaitersValid(const LockRecord& record, SteadyTime now)
{
    const HoldEvidence& evidence = evidenceIn(record);
    const LockDoubts* doubts = record.extras->doubts.get();
    if (evidence.waitersSeenAt == unknownTime)
        return false;
    const Milliseconds age = elapsedSince(evidence.waitersSeenAt, now);
    if (evidence.waiterCount == 0 && !evidence.wasPolled && evidence.refusals == 0)
        return age <= threshold::freshWaiters;
    if (doubts && doubts->isPolled())
        return true;
    const bool hasPollingStopped = doubts && doubts->isPollingKnown && (evidence.doWaitersPoll || evidence.wasPolled);
    return age <= (hasPollingStopped ? threshold::freshWaiters : threshold::oldestWaiters);
}

void countWaiters(HoldFacts& facts, const LockRecord& record, SteadyTime now)
{
    const HoldEvidence& evidence = evidenceIn(record);
    const bool isValid = areEarlierWaitersValid(record, now);
    // The library's own queue is more recent than a trace, but it omits clients that poll.
    const qint32 queued = record.extras->evidence ? evidence.queuedWaiters : record.extras->waiters;
    facts.waiters = std::max(queued, isValid ? evidence.waiterCount : -1);
    facts.waiting = queued > 0 ? queued : -1;
    if (isValid && evidence.waiterCount >= queued) {
        const Milliseconds age = elapsedSince(evidence.waitersSeenAt, now);
        facts.evidenceAge = age > threshold::currentEvidence ? age : 0ms;
        facts.isWaiterCountExact = evidence.isWaiterCountExact;
        facts.waiting = std::max(facts.waiting, evidence.waitingCount);
        facts.refusals = evidence.refusals;
    }
    // Any client that reads the key looks like polling. A trace can tell them apart, so its recent count prevails.
    const LockDoubts* doubts = record.extras->doubts.get();
    const bool areReadsExplained = doubts && doubts->isPolled()
        && (doubts->polledSince <= evidence.tracedUntil || evidence.hasOnlyReaders)
        && (facts.mayStillRenew()
            || (facts.wasRenewed && facts.quietFor < threshold::longestExpectedRenewal
                && facts.liveness == Liveness::Unknown));
    const bool isTraceRecent = evidence.isTraced()
        && elapsedSince(evidence.tracedUntil, now)
            <= (areReadsExplained ? threshold::explainedReads : threshold::freshWaiters);
    const Milliseconds tracedFor = isTraceRecent ? elapsedSince(evidence.quietSince, evidence.tracedUntil) : 0ms;
    const bool hasTraceSeenNone = evidence.waiterCount == 0 && tracedFor >= threshold::blockingHold;
    const bool isPolled = !hasTraceSeenNone && ((doubts && doubts->isPolled()) || (isValid && evidence.wasPolled));
    facts.isContended = facts.waiters > 0 || isPolled;
    if (facts.isContended && facts.waiters == 0) {
        facts.waiters = -1;
        // The polling is more recent than the trace that counted nobody.
        if (doubts && doubts->isPolled())
            facts.evidenceAge = 0ms;
    }
    // Polling has continued since the trace. That trace shows that nobody waits only if it was long enough to see one
    // more attempt than it did.
    const bool isPolledSinceTrace
        = doubts && doubts->isPolled() && doubts->lastPolled > evidence.tracedUntil + threshold::slack;
    const bool hasTraceSeenTooLittle
        = facts.refusals < threshold::blockingRefusals && tracedFor < threshold::blockingHold * (facts.refusals + 1);
    if (isPolledSinceTrace && hasTraceSeenTooLittle && facts.isOnlyRefused()) {
        facts.waiters = facts.waiting = -1;
        facts.evidenceAge = 0ms;
    }
    // A refused client may have moved on, but its work was skipped.
    if (!facts.isContended && facts.refusals > 0) {
        facts.isContended = true;
        facts.isWaiterCountExact = false;
        facts.waiters = 1;
        facts.waiting = 0;
    }
}

void measureHold(HoldFacts& facts, const LockRecord& record, SteadyTime now)
{
    const HoldEvidence& evidence = evidenceIn(record);
    facts.heldFor = timeWithoutHandover(record, now);
    if (isAgedOnlyByTrace(record))
        return;
    if (isRewrittenWithoutTtl(record)) {
        facts.quietFor = std::min(facts.quietFor, facts.heldFor);
        return;
    }

    // Memory moves `firstSeen` of a renewed lock to a time at which this watch did not see it.
    const bool isRemembered = record.ageDoubt == AgeDoubt::Rewritten && record.renewals > 0;
    facts.isAgeProven = record.ageDoubt == AgeDoubt::None || record.heldBound(now) == HeldBound::Exact
        || (!isRemembered && facts.heldFor <= elapsedSince(record.firstSeen, now) + threshold::currentEvidence);
    if (restsOnDoubtedEvidence(record) && !evidence.isPresumed())
        facts.isAgeProven = false;

    const Milliseconds inferred = elapsedSince(inferredWriteTime(record, now), now);
    const bool isStartKnown = evidence.isStartKnown || record.heldBound(now) == HeldBound::Exact;
    // An observed acquisition or the token's timestamp disproves an older age.
    const bool isPlausible
        = record.heldBound(now) != HeldBound::AtMost || inferred <= record.heldFor(now) + threshold::slack;
    if (!isStartKnown && isPlausible && inferred > facts.heldFor + threshold::slack)
        facts.estimatedAge = inferred;
}

/// Whether the present state of the lock speaks for a new hold, or for a holder that has resumed its work.
bool contradictsPresumedEvidence(const LockRecord& record)
{
    const HoldEvidence& evidence = evidenceIn(record);
    if (record.hasDeadline() != (evidence.deadline != noDeadline) || isRewrittenWithoutTtl(record))
        return true;

    // The evidence of a lock with a TTL is presumed only because its deadline has moved.
    const bool isDeadlocked
        = std::ranges::count(evidence.findings, TraceFinding::Kind::Deadlock, &TraceFinding::kind) > 0;
    if (record.hasDeadline())
        return !evidence.isExtendedByOthers && !isDeadlocked;

    // Waiters that have stopped polling since then have probably been served.
    return evidence.doWaitersPoll && std::chrono::seconds(record.idleSeconds()) >= threshold::slowestRetry
        && record.idleSince() > evidence.provenUntil + threshold::currentEvidence;
}

std::optional<Milliseconds> recentProofAgeOf(const LockRecord& record, SteadyTime now)
{
    const HoldEvidence& evidence = evidenceIn(record);
    if (!evidence.isPresumed() || evidence.provenUntil == unknownTime || contradictsPresumedEvidence(record))
        return {};

    const Milliseconds age = elapsedSince(evidence.provenUntil, now);
    return age < threshold::recentProof ? std::optional(age) : std::nullopt;
}

} // namespace

QLatin1StringView livenessName(Liveness liveness)
{
    static constexpr std::array names { "unknown", "alive", "silent", "gone" };
    static_assert(names.size() == size_t(Liveness::Gone) + 1);
    return QLatin1StringView(names[size_t(liveness)]);
}

const HoldEvidence& evidenceIn(const LockRecord& record)
{
    static const HoldEvidence none;
    return record.extras->evidence ? *record.extras->evidence : none;
}

bool mustBeRenewed(const LockRecord& record) { return mandatoryRenewalOf(record).has_value(); }

bool isInSlowStep(const LockRecord& record, const HoldFacts& facts)
{
    if (!facts.haveRenewalsStopped || facts.liveness != Liveness::Silent || facts.isContended
        || facts.hasStoppedWithOthers())
        return false;
    // A watchdog and a leader renew whatever their work does.
    if (habitsOf(record.family).renewal == Renewal::Automatic || roleOf(record).role == LockRole::Leader
        || isLeaderName(record.key))
        return false;
    return isHolderConnected(record);
}

bool isHeartbeat(const LockRecord& record)
{
    // The holder of a lock that is worth renewing usually writes a token of its own.
    constexpr qsizetype longestFlag = 8;
    if (!record.hasToken || !record.hasDeadline() || record.type != KeyType::String || record.token.size() > longestFlag
        || tokenScopeOf(record.token) != TokenScope::Shared)
        return false;
    return (Milliseconds(record.lease) < threshold::slack || isHeartbeatName(record.key))
        && knownRoleOf(record.key, record.family).source == RoleSource::Observed;
}

bool isQueueOfFreeLock(const LockRecord& record)
{
    return record.family != FamilyId::None
        && FamilyRegistry::instance().family(record.family).nextHolderKey(record.key) != record.key;
}

bool isOwnerActive(const LockRecord& record, const HoldFacts& facts, SteadyTime now)
{
    const SteadyTime seenAt = evidenceIn(record).ownerSeenAt;
    const bool hasStoppedSince = facts.haveRenewalsStopped && facts.lastSign != unknownTime
        && seenAt <= facts.lastSign + facts.renewalInterval + threshold::slack;
    return seenAt != unknownTime && !hasStoppedSince && now - seenAt <= threshold::longestSignValidity;
}

bool isProcessRenewingOthers(const LockRecord& record, const HoldFacts& facts, SteadyTime now)
{
    const SteadyTime renewedAt = evidenceIn(record).processRenewedAt;
    return renewedAt > facts.lastSign && now - renewedAt <= threshold::longestSignValidity;
}

HoldFacts holdFactsOf(const LockRecord& record, SteadyTime now)
{
    // The time since a trace is neither part of its hold nor a silence of the holder. It only dates the waiters.
    const SteadyTime observedUntil = isKnownOnlyToTrace(record) ? std::min(now, record.verifiedAt) : now;

    HoldFacts facts;
    findLastSign(facts, record, observedUntil);
    measureHold(facts, record, observedUntil);
    facts.expectsNoRenewal = facts.lastSign == unknownTime && record.renewals == 0
        && (!record.hasDeadline() || certainHabitsOf(record).renewal == Renewal::Manual);
    judgeHolder(facts, record, observedUntil);
    countWaiters(facts, record, now);
    facts.isPresumed = evidenceIn(record).isPresumed();
    facts.recentProofAge = recentProofAgeOf(record, now);
    facts.holdsData = holdsApplicationData(record);
    facts.isQueue = (record.type == KeyType::List || !record.hasToken) && isQueueOfFreeLock(record);
    return facts;
}

KnownRole roleOf(const LockRecord& record)
{
    KnownRole known = knownRoleOf(record.key, record.family);
    // A renewal shows that this holder returns to its key, whatever the others do.
    if (known.source == RoleSource::Observed && evidenceIn(record).isOfThrottle && record.renewals == 0)
        known.role = LockRole::Throttle;
    return known;
}

} // namespace lockscope
