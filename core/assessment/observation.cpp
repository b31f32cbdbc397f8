// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/observation.h"

#include "assessment/assessment.h"
#include "assessment/holderconnection.h"
#include "assessment/thresholds.h"
#include "assessment/tracedevidence.h"
#include "families/libraryhabits.h"
#include "families/lockrole.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Long enough for two attempts of a client that retries every ten seconds.
constexpr Milliseconds slowWaiterTime = 22s;
/// Without MONITOR, polling is only noticed at the second probe after an attempt.
constexpr Milliseconds passiveSlowWaiterTime = 32s;
/// A key without a lock-like name shows that it is a lock only when a hold ends, or at a second renewal.
constexpr Milliseconds namelessLockTime = 32s;
constexpr Milliseconds deadlockTime = 12s;
/// A hold that began during the observation and is this young is part of the normal turnover.
constexpr Milliseconds youngHold = 5s;
/// A renewal can complete a wait cycle, which the trace reports only after the cycle has persisted.
constexpr Milliseconds afterRenewal = 3s;
/// Libraries renew after a third or half of the lease, so a longer lease is not renewed during a diagnosis.
constexpr Milliseconds longestAwaitedLease = 135s;

bool isDeadlockedInTrace(const TraceReport& report, const TracedLock& lock)
{
    return std::ranges::any_of(report.findings, [&lock](const TraceFinding& finding) {
        return finding.kind == TraceFinding::Kind::Deadlock && finding.names(lock.database, lock.key);
    });
}

/// Whether a finding says why this lock expires, or why its clients keep waiting. A finding lists only a sample of the
/// keys of its group.
bool isLossExplained(const TraceReport& report, const TracedLock& lock)
{
    return std::ranges::any_of(report.findings, [&lock](const TraceFinding& finding) {
        using enum TraceFinding::Kind;
        // A holder may still return, and show that its work is too long.
        if (finding.isReleaseUnseen)
            return false;

        // A hold that outlives a failed release may yet become blocking.
        const bool isOver = lock.state != TracedLock::State::Held || lock.expiries > 0;
        if (finding.kind != WorkOutlastsTtl && finding.kind != LostLock
            && !(isOver && (finding.kind == FailedRelease || finding.kind == MissedWakeup)))
            return false;
        return finding.names(lock.database, lock.key)
            || (finding.database == lock.database && finding.keyTotal() > finding.keys.size()
                && lock.state != TracedLock::State::Held
                && groupPatternOf(finding.keys.first()) == groupPatternOf(lock.key));
    });
}

} // namespace

bool hasObservedWarning(const ProblemReport& report, Milliseconds observed)
{
    if (std::ranges::any_of(report.problems, [](const Problem& problem) { return problem.values.awaitsHold; }))
        return false;

    return std::ranges::any_of(report.problems, [&](const Problem& problem) {
        const Assessment& verdict = problem.verdict;
        return problem.severity != TraceSeverity::Info && !problem.isHazard() && !verdict.isPresumed
            && !problem.remembered && std::max(verdict.evidenceAge, verdict.findingAge) <= observed
            && (!problem.hasEnded() || Milliseconds(report.takenAtMs - problem.endedAtMs) <= observed);
    });
}

bool mayFallSilent(const LockRecord& record, SteadyTime now)
{
    if (!record.extras->rhythm && !record.extras->evidence)
        return false;

    const HoldFacts facts = holdFactsOf(record, now);
    const bool isLate = facts.liveness == Liveness::Unknown && facts.mayStillRenew();
    const bool hasJustDisconnected = facts.liveness == Liveness::Alive && hasDisconnected(record, facts);
    return facts.wasRenewed && (isLate || hasJustDisconnected);
}

bool needsMoreObservation(const LockRecord& record, SteadyTime now, ObservationTime time, bool isTraced)
{
    const Assessment verdict = assess(record, now);
    if (verdict.problem == ProblemKind::Deadlock)
        return time.elapsed < deadlockTime;
    const Milliseconds observed
        = std::min(std::chrono::duration_cast<Milliseconds>(now - record.firstSeen), time.elapsed);
    if (observed + youngHold < time.elapsed && observed < youngHold)
        return false;
    // Nobody has accessed this key for a long time, so nobody is waiting for it.
    if (record.idleSeconds() >= 60 && !verdict.isContended && verdict.lastSign == unknownTime && record.renewals == 0)
        return false;
    if (observed < (isTraced || verdict.isContended ? slowWaiterTime : passiveSlowWaiterTime))
        return true;
    // The next refusal, or the release of an equally long hold, would decide whether refusals are a problem.
    if (verdict.isOnlyRefused() && verdict.rule == Rule::NoHandover && verdict.problem)
        return true;
    if (mayFallSilent(record, now))
        return true;
    // A holder that only checks its lock is about to lose it.
    if (verdict.liveness == Liveness::Alive && !verdict.wasRenewed && record.hasDeadline()
        && record.remaining(now) <= time.limit - time.elapsed)
        return true;
    if (verdict.liveness == Liveness::Alive)
        return verdict.isContended && verdict.renewalInterval == 0ms && verdict.quietFor < afterRenewal;
    if (verdict.liveness == Liveness::Gone || !record.hasDeadline())
        return false;
    // The holder must either renew the lock or lose it.
    if (record.remaining(now) <= time.limit - time.elapsed)
        return true;
    const bool isRenewalDue = verdict.isContended || verdict.renewalInterval > 0ms || habitsOf(record.family).lease;
    return isRenewalDue && verdict.liveness == Liveness::Unknown
        && verdict.quietFor + record.remaining(now) <= longestAwaitedLease;
}

bool needsMoreObservation(const TraceReport& report, Milliseconds limit)
{
    const ObservationTime time { Milliseconds(report.durationMs), limit };
    const EvidenceMoment end { SteadyTime() + 24h, report.startedMs + report.durationMs };
    // A subscribed waiter shows itself only when it retries, which it may do only once per TTL. Until then, a cycle
    // through two such locks cannot be seen. After the retry, the cycle must persist before the trace reports it.
    const auto hasHiddenWaiters = [&report](const TracedLock& lock) {
        const bool hasJustAppeared
            = lock.queued > 0 && std::ranges::any_of(lock.waiters, [](const TracedWaiter& waiter) {
                  return waiter.attempts == 1 && Milliseconds(waiter.waitingMs) < afterRenewal;
              });
        return lock.state == TracedLock::State::Held && (lock.queued > lock.waiters.size() || hasJustAppeared)
            && lock.releases == 0 && !isDeadlockedInTrace(report, lock);
    };
    const auto isContended = [](const TracedLock& lock) { return lock.queued > 0 || !lock.waiters.isEmpty(); };
    if (std::ranges::any_of(report.locks, hasHiddenWaiters) && std::ranges::count_if(report.locks, isContended) > 1)
        return true;
    const auto isOpen = [&](const TracedLock& lock) {
        if (isDeadlockedInTrace(report, lock))
            return time.elapsed < deadlockTime;
        if (isLossExplained(report, lock))
            return false;
        // A wait that is half as long as a long one may become one.
        if (lock.acquisitions > 0 && Milliseconds(lock.waitMaxMs) < threshold::longWait
            && 2 * Milliseconds(lock.waitMaxMs) >= threshold::longWait && time.elapsed < slowWaiterTime)
            return true;
        // The next hold of a lock that had to be taken over may be stuck too.
        if (lock.overwritten > 0 && lock.releases == 0 && lock.failedAttempts > 0
            && Milliseconds(lock.observedMs) < slowWaiterTime)
            return true;
        // A second renewal shows that the client still relies on a lock that is gone.
        if (lock.refusedRenewals > 0 && time.elapsed < slowWaiterTime)
            return true;
        // The holder of an expired lock may still return to it.
        if (lock.expiries > 0)
            return true;
        // A client that sleeps on a free lock may have missed its notification.
        if (lock.queuedWhileFreeMs >= 0)
            return Milliseconds(lock.queuedWhileFreeMs) < threshold::missedNotification;
        if (lock.state != TracedLock::State::Held) {
            return std::ranges::any_of(
                lock.waiters, [](const TracedWaiter& waiter) { return waiter.style != TracedWaiter::Style::Polling; });
        }
        LockRecord record = tracedRecord(lock, tracedEvidence(lock, end));
        record.setIdleSeconds(lock.isHeldExact ? -1 : lock.idleSeconds);
        return needsMoreObservation(record, end.steady, time, true);
    };
    const bool hasUndecidedKeys = report.undecidedKeys > 0 || !report.stalledKeys.isEmpty();
    return !time.isMinimumOver() || (hasUndecidedKeys && time.elapsed < namelessLockTime)
        || std::ranges::any_of(report.locks, isOpen);
}

} // namespace lockscope
