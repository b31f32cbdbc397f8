// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessment.h"

#include "families/leasedefaults.h"
#include "locks/names/leadername.h"
#include "locks/suspicion.h"

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

using namespace std::chrono_literals;

/// Deadlines and renewal times come from different reads, so they agree only to about this much.
constexpr Milliseconds evidenceSlack = 1s;
/// Common libraries renew at least this often, however long their lease is.
constexpr Milliseconds longestExpectedRenewal = 30s;
constexpr Milliseconds shortestSilence = 5s;
/// How long a single renewal shows that the holder is alive, if the lease is longer or unknown.
constexpr Milliseconds longestSignValidity = 60s;

/// A contended hold of this length is blocking. Shorter holds are ordinary contention.
constexpr Milliseconds blockingHold = 15s;
/// It takes less if the hold may be much older than the observation.
constexpr Milliseconds blockingHoldOfUnknownAge = 5s;
constexpr Milliseconds oldToken = 60s;
constexpr Milliseconds criticalBlockingHold = 5min;
/// After this, waiters that nothing has confirmed are only probable; after the second limit they are unknown.
constexpr Milliseconds freshWaiters = 60s;
constexpr Milliseconds oldestWaiters = 1h;
constexpr int lowestProblemScore = 76;

const HoldEvidence& evidenceIn(const LockRecord& record)
{
    static const HoldEvidence none;
    return record.extras->evidence ? *record.extras->evidence : none;
}

/// 0 for an unknown or future time.
Milliseconds elapsedSince(SteadyTime then, SteadyTime now)
{
    return then == unknownTime || then > now ? 0ms : std::chrono::duration_cast<Milliseconds>(now - then);
}

/// When the holder last set the TTL, assuming that it requests the same TTL as the lock's other clients.
SteadyTime inferredWriteTime(const LockRecord& record, SteadyTime now)
{
    const Milliseconds lease = evidenceIn(record).lease;
    if (!record.hasDeadline() || lease == 0ms || record.deadline - lease > now + evidenceSlack)
        return unknownTime;
    return std::min(record.deadline - lease, now);
}

void findLastSign(Assessment& verdict, const LockRecord& record, SteadyTime now)
{
    const HoldEvidence& evidence = evidenceIn(record);
    if (evidence.isExtendedByOthers) {
        verdict.quietFor = elapsedSince(evidence.quietSince, now);
        return;
    }
    verdict.lastSign = evidence.lastSign;
    verdict.wasRenewed = evidence.wasRenewed;
    verdict.renewalInterval = evidence.renewalInterval;
    SteadyTime renewedAt = unknownTime;
    if (const RenewalRhythm* rhythm = record.extras->rhythm.get()) {
        renewedAt = rhythm->lastBeat;
        if (rhythm->periodMs > 0)
            verdict.renewalInterval = Milliseconds(rhythm->periodMs);
    } else if (record.hasDeadline() && evidence.deadline != noDeadline
        && record.deadline > evidence.deadline + evidenceSlack) {
        // The deadline has moved since the evidence was collected, so the lock was renewed in between.
        renewedAt = std::max(evidence.observedUntil, inferredWriteTime(record, now));
    }
    if (renewedAt > verdict.lastSign) {
        verdict.lastSign = renewedAt;
        verdict.wasRenewed = true;
    }
    if (verdict.lastSign != unknownTime) {
        verdict.quietFor = elapsedSince(verdict.lastSign, now);
    } else if (record.renewals == 0) {
        verdict.quietFor = std::max({ elapsedSince(record.idleSince(), now), elapsedSince(evidence.quietSince, now),
            elapsedSince(inferredWriteTime(record, now), now) });
    }
}

/// The length of the current lease; 0 if the lock has no TTL.
Milliseconds currentLease(const Assessment& verdict, const LockRecord& record, SteadyTime now)
{
    if (!record.hasDeadline())
        return 0ms;
    const Milliseconds longest = std::max<Milliseconds>(record.lease, evidenceIn(record).lease);
    const Milliseconds sinceSign = verdict.quietFor + record.remaining(now);
    return verdict.lastSign == unknownTime ? sinceSign : std::min(longest, sinceSign);
}

/// The default lease of a library that always renews its locks, if this lock can have it.
std::optional<LeaseDefaults> mandatoryRenewalOf(const LockRecord& record)
{
    if (!record.hasDeadline())
        return {};
    const std::optional<LeaseDefaults> defaults = leaseDefaultsOf(record.family);
    const bool applies = defaults && !defaults->isRenewalOptional && Milliseconds(record.lease) <= defaults->ttl;
    return applies ? defaults : std::nullopt;
}

bool haveRenewalsStopped(const Assessment& verdict, const LockRecord& record, SteadyTime now)
{
    if (verdict.lastSign == unknownTime) {
        // The application may have chosen a shorter TTL, so a low TTL counts only after a period without renewals.
        const std::optional<LeaseDefaults> defaults = mandatoryRenewalOf(record);
        return defaults && record.remaining(now) < defaults->ttl / 2 && record.remaining(now) > 0ms
            && verdict.quietFor > std::max(defaults->renewalInterval * 3 / 2 + evidenceSlack, shortestSilence);
    }
    // The watch confirms a missed renewal by reading the lock, so its own reading decides.
    if (record.extras->rhythm && record.extras->rhythm->periodMs > 0)
        return isSuspectedOf(record, SuspicionKind::MissedBeats)
            && verdict.lastSign <= record.extras->rhythm->lastBeat + evidenceSlack;
    // A job that renews after each item has no fixed period. A pause matters once it has used half of the lease.
    return verdict.renewalInterval > 0ms && record.hasDeadline()
        && verdict.quietFor
        > std::max(verdict.renewalInterval * 3 / 2 + evidenceSlack, currentLease(verdict, record, now) / 2);
}

bool isHolderGone(const Assessment& verdict, const LockRecord& record)
{
    const HoldEvidence& evidence = evidenceIn(record);
    if (evidence.isHolderGone && verdict.lastSign <= evidence.observedUntil)
        return true;
    const LockDoubts* doubts = record.extras->doubts.get();
    return doubts && doubts->link == HolderLink::Gone && verdict.lastSign <= doubts->goneSince;
}

Liveness livenessOf(const Assessment& verdict, const LockRecord& record, SteadyTime now)
{
    if (isHolderGone(verdict, record))
        return Liveness::Gone;
    if (haveRenewalsStopped(verdict, record, now)) {
        // A closed connection alone may belong to a pool. It counts only if no other connection continues to renew.
        const QList<TracedHolder>& holders = evidenceIn(record).holders;
        const bool isClosed = holders.size() == 1 && holders.first().certainty == TraceCertainty::Observed
            && !holders.first().isConnected.value_or(true);
        return isClosed ? Liveness::Gone : Liveness::Silent;
    }
    const Milliseconds lease = currentLease(verdict, record, now);
    if (verdict.lastSign != unknownTime) {
        const bool isRegular = verdict.renewalInterval > 0ms;
        const Milliseconds usual = isRegular ? verdict.renewalInterval * 3 / 2 + evidenceSlack
            : lease > 0ms                    ? std::min(lease, longestSignValidity)
                                             : longestSignValidity;
        return verdict.quietFor <= usual ? Liveness::Alive : Liveness::Unknown;
    }
    // Some libraries renew only just before the lease ends.
    const Milliseconds expected
        = lease > 0ms ? std::clamp(lease * 9 / 10, shortestSilence, longestExpectedRenewal) : longestExpectedRenewal;
    return verdict.quietFor >= expected ? Liveness::Silent : Liveness::Unknown;
}

/// Whether the waiters in the evidence still count.
bool areEarlierWaitersValid(const LockRecord& record, SteadyTime now)
{
    const HoldEvidence& evidence = evidenceIn(record);
    const LockDoubts* doubts = record.extras->doubts.get();
    if (evidence.waitersSeenAt == unknownTime)
        return false;
    const Milliseconds age = elapsedSince(evidence.waitersSeenAt, now);
    if (evidence.waiterCount == 0 && !evidence.wasPolled)
        return age <= freshWaiters;
    if (doubts && doubts->isPolled())
        return true;
    const bool hasPollingStopped = doubts && doubts->isPollingKnown && (evidence.doWaitersPoll || evidence.wasPolled);
    return age <= (hasPollingStopped ? freshWaiters : oldestWaiters);
}

void countWaiters(Assessment& verdict, const LockRecord& record, SteadyTime now)
{
    const HoldEvidence& evidence = evidenceIn(record);
    const bool isValid = areEarlierWaitersValid(record, now);
    // The library's own queue is more recent than a trace, but it omits clients that poll.
    verdict.waiters = std::max(record.extras->waiters, isValid ? evidence.waiterCount : -1);
    // Any client that reads the key looks like polling. A trace can tell them apart, so its recent count prevails.
    const bool hasTraceSeenNone = evidence.waiterCount == 0 && evidence.isTraced()
        && elapsedSince(evidence.tracedUntil, now) <= freshWaiters
        && elapsedSince(evidence.quietSince, evidence.tracedUntil) >= blockingHold;
    const bool isPolled = !hasTraceSeenNone
        && ((record.extras->doubts && record.extras->doubts->isPolled()) || (isValid && evidence.wasPolled));
    verdict.isContended = verdict.waiters > 0 || isPolled;
    if (verdict.isContended && verdict.waiters == 0)
        verdict.waiters = -1;
}

void measureHold(Assessment& verdict, const LockRecord& record, SteadyTime now)
{
    const HoldEvidence& evidence = evidenceIn(record);
    verdict.heldFor = elapsedSince(evidence.heldSince, now);
    // The key of a shared lock outlives its holders, so only a trace can tell that they did not change.
    if (record.mode != LockMode::Exclusive && record.mode != LockMode::Write && evidence.isTraced())
        return;
    verdict.heldFor = std::max(verdict.heldFor, record.surelyHeldFor(now));
    const Milliseconds inferred = elapsedSince(inferredWriteTime(record, now), now);
    const bool isStartKnown = evidence.isStartKnown || record.heldBound(now) == HeldBound::Exact;
    // An observed acquisition or the token's timestamp disproves an older age.
    const bool isPlausible
        = record.heldBound(now) != HeldBound::AtMost || inferred <= record.heldFor(now) + evidenceSlack;
    if (!isStartKnown && isPlausible && inferred > verdict.heldFor + evidenceSlack) {
        verdict.heldFor = inferred;
        verdict.isAgeInferred = true;
    }
}

bool isBlocking(const Assessment& verdict, const LockRecord& record, SteadyTime now)
{
    const HoldEvidence& evidence = evidenceIn(record);
    const bool isUsual = record.extras->doubts && record.extras->doubts->holdLength() == HoldLength::LikePeers;
    if (!verdict.isContended || isUsual || verdict.heldFor < 2 * evidence.longestHold)
        return false;
    // A trace that has just begun sees every waiter as new, so it must not cancel the polling that the watch has seen.
    const bool isPolled = record.extras->doubts && record.extras->doubts->isPolled();
    if (!isPolled && evidence.waiterCount > 0 && elapsedSince(evidence.waitingSince, now) < evidenceSlack)
        return false;
    if (verdict.heldFor >= blockingHold)
        return true;
    if (verdict.heldFor < blockingHoldOfUnknownAge || evidence.isStartKnown)
        return false;
    if (record.heldBound(now) != HeldBound::AtLeast)
        return record.heldFor(now) >= oldToken;
    // Neither the holder nor the TTL says how long the lock was held before the trace.
    return evidence.waiterCount > 0 && verdict.lastSign == unknownTime && inferredWriteTime(record, now) == unknownTime;
}

Assessment::Cause abandonedCause(const Assessment& verdict, const LockRecord& record, SteadyTime now)
{
    using Cause = Assessment::Cause;
    if (verdict.liveness == Liveness::Gone)
        return Cause::HolderGone;
    if (verdict.liveness == Liveness::Alive)
        return Cause::None;
    if (haveRenewalsStopped(verdict, record, now))
        return Cause::RenewalsStopped;
    // A token's timestamp is only an upper bound on the age, so it counts only after a period of silence.
    if (now >= oldWithoutTtlFrom(record)
        && (record.heldBound(now) != HeldBound::AtMost || verdict.liveness == Liveness::Silent))
        return Cause::NoTtl;
    const LockDoubts* doubts = record.extras->doubts.get();
    const bool isOutlier = doubts && doubts->holdLength() == HoldLength::LongerThanPeers;
    return isOutlier && verdict.lastSign == unknownTime && verdict.quietFor >= blockingHold ? Cause::LongerThanPeers
                                                                                            : Cause::None;
}

/// Standby processes wait for a leader's lock for as long as the leader runs.
bool isHealthyLeader(const Assessment& verdict, const LockRecord& record)
{
    return verdict.liveness == Liveness::Alive && isLeaderName(record.key);
}

bool adoptFinding(Assessment& verdict, const LockRecord& record, ProblemKind kind)
{
    const QList<TraceFinding>& findings = evidenceIn(record).findings;
    const auto found = std::ranges::find_if(
        findings, [kind](const TraceFinding& finding) { return problemKindOf(finding) == kind; });
    if (found == findings.end())
        return false;
    verdict.problem = kind;
    verdict.finding = &*found;
    verdict.severity = found->severity;
    verdict.certainty = found->certainty;
    return true;
}

void findProblem(Assessment& verdict, const LockRecord& record, SteadyTime now)
{
    if (adoptFinding(verdict, record, ProblemKind::Deadlock))
        return;
    // A hold that is about to expire like those before it is part of the same problem.
    if (verdict.liveness != Liveness::Alive && adoptFinding(verdict, record, ProblemKind::LeaseTooShort))
        return;
    const HoldEvidence& evidence = evidenceIn(record);
    const Assessment::Cause cause = abandonedCause(verdict, record, now);
    if (cause != Assessment::Cause::HolderGone && isBlocking(verdict, record, now)) {
        verdict.problem = ProblemKind::Blocking;
        verdict.severity = isHealthyLeader(verdict, record) ? TraceSeverity::Info
            : verdict.heldFor >= criticalBlockingHold       ? TraceSeverity::Critical
                                                            : TraceSeverity::Warning;
        const bool areWaitersCertain = verdict.waiters > 0 && !evidence.doWaitersOnlyRead
            && (evidence.waiterCount <= 0 || elapsedSince(evidence.waitersSeenAt, now) <= freshWaiters);
        if (areWaitersCertain && verdict.heldFor >= blockingHold && !verdict.isAgeInferred)
            verdict.certainty = TraceCertainty::Observed;
    } else if (cause != Assessment::Cause::None) {
        verdict.problem = ProblemKind::Abandoned;
        verdict.cause = cause;
        verdict.severity = verdict.isContended ? TraceSeverity::Critical : TraceSeverity::Warning;
    } else if (!adoptFinding(verdict, record, ProblemKind::LeaseTooShort)) {
        adoptFinding(verdict, record, ProblemKind::Misuse);
    }
}

} // namespace

QLatin1StringView livenessName(Liveness liveness)
{
    static constexpr std::array names { "unknown", "alive", "silent", "gone" };
    static_assert(names.size() == size_t(Liveness::Gone) + 1);
    return QLatin1StringView(names[size_t(liveness)]);
}

QLatin1StringView problemKindName(ProblemKind kind)
{
    static constexpr std::array names { "deadlock", "blocking", "lease_too_short", "abandoned", "misuse" };
    static_assert(names.size() == problemKindCount);
    return QLatin1StringView(names[size_t(kind)]);
}

std::optional<ProblemKind> problemKindOf(const TraceFinding& finding)
{
    using Kind = TraceFinding::Kind;
    if (finding.severity == TraceSeverity::Info || finding.kind >= Kind::SilentHolder)
        return {};
    if (finding.kind == Kind::Deadlock)
        return ProblemKind::Deadlock;
    return finding.kind == Kind::WorkOutlastsTtl ? ProblemKind::LeaseTooShort : ProblemKind::Misuse;
}

Assessment assess(const LockRecord& record, SteadyTime now)
{
    const bool isConfirmed = record.state != LockState::Stale;
    const SteadyTime asOf = isConfirmed ? now : std::min(now, record.verifiedAt);
    Assessment verdict;
    findLastSign(verdict, record, asOf);
    verdict.liveness = livenessOf(verdict, record, asOf);
    countWaiters(verdict, record, asOf);
    measureHold(verdict, record, asOf);
    if (mayHaveProblem(record))
        findProblem(verdict, record, asOf);
    if (!isConfirmed)
        verdict.liveness = Liveness::Unknown;
    return verdict;
}

Assessment assess(const LockRecord& record)
{
    const SteadyTime polled = record.extras->doubts ? record.extras->doubts->lastPolled : unknownTime;
    return assess(record, std::max({ record.verifiedAt, polled, evidenceIn(record).reviewedAt }));
}

bool mayHaveProblem(const LockRecord& record)
{
    const LockExtras& extras = *record.extras;
    // A default lease is checked last, because it needs a lookup.
    const auto isUnrenewed = [&record] {
        return record.renewals == 0 && record.verifiedAt - record.firstSeen >= shortestSilence
            && mandatoryRenewalOf(record);
    };
    const bool hasEvidence = !record.hasDeadline() || extras.evidence || extras.waiters > 0
        || (extras.rhythm && extras.rhythm->overdue > 0)
        || (extras.doubts
            && (extras.doubts->isPolled() || extras.doubts->link == HolderLink::Gone
                || extras.doubts->holdLength() == HoldLength::LongerThanPeers))
        || isUnrenewed();
    return hasEvidence && record.state != LockState::Minority && (extras.evidence || !isPossible(record));
}

int stuckScore(const LockRecord& record)
{
    const int suspicion = std::min(suspicionScore(record), lowestBlockingScore - 1);
    if (!mayHaveProblem(record))
        return suspicion;
    const Assessment verdict = assess(record);
    if (!verdict.problem || verdict.severity == TraceSeverity::Info || verdict.problem == ProblemKind::Misuse)
        return suspicion;
    if (verdict.problem == ProblemKind::Deadlock)
        return 100;
    if (verdict.isContended)
        return lowestBlockingScore + std::clamp(verdict.waiters, 0, 9);
    // Weak suspicions keep their order when they are raised to the lowest score of a problem.
    return std::max(suspicion, lowestProblemScore + suspicion / 20);
}

bool isProbablyStuck(const LockRecord& record) { return stuckScore(record) > 0 && !isPossible(record); }

SteadyTime oldWithoutTtlFrom(const LockRecord& record)
{
    const LockDoubts* doubts = record.extras->doubts.get();
    if (record.hasDeadline() || !isSuspectedOf(record, SuspicionKind::NoTtl)
        || (doubts && doubts->holdLength() == HoldLength::LikePeers))
        return SteadyTime::max();
    // A holder that is known to be connected can still release the lock.
    const bool isConnected = doubts && doubts->link == HolderLink::Connected;
    return record.heldSince() + std::chrono::minutes(isConnected ? 60 : 1);
}

} // namespace lockscope
