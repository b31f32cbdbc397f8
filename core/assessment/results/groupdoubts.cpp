// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/groupdoubts.h"

#include "assessment/closedhosts.h"
#include "assessment/holdage.h"
#include "assessment/ledger/watchedevidence.h"
#include "assessment/results/groupresults.h"
#include "assessment/rules/rules.h"
#include "assessment/thresholds.h"
#include "base/text/bytetext.h"
#include "families/heuristics/plainfamily.h"
#include "families/libraryhabits.h"
#include "families/lockrole.h"
#include "families/model/lockholders.h"
#include "families/separatelocks.h"
#include "locks/evidence/contention.h"
#include "locks/jobstate.h"
#include "locks/names/keypattern.h"
#include "locks/names/leadername.h"
#include "locks/names/namewords.h"
#include "locks/ownholds.h"

#include <QSet>

#include <algorithm>
#include <array>
#include <span>

namespace lockscope {

namespace {

using MaybeDoubt = std::optional<GroupDoubt>;

qint64 releasesOfCase(const GroupCase& group)
{
    return std::max<qint64>(group.summary.releases, 0) + (group.remembered ? group.remembered->releases : 0);
}

/// Whether the acquirer of such a lock is expected to release it.
bool isHeldAsMutex(const GroupCase& group)
{
    return group.summary.role == LockRole::Mutex || group.summary.role == LockRole::Leader;
}

FamilyId familyOfCase(const GroupCase& group)
{
    return group.watched ? group.watched->family : group.remembered ? group.remembered->family : FamilyId::None;
}

/// Adds up one counter of the group's traced locks. `longestMs` may be null.
MaybeDoubt doubtOfTrace(
    LeadCause cause, const GroupCase& group, qint64 TracedLock::*count, qint64 TracedLock::*longestMs = nullptr)
{
    GroupDoubt doubt { { .cause = cause } };
    for (const TracedLock* lock : group.tracedLocks) {
        if (lock->*count == 0)
            continue;
        doubt.lead.count += lock->*count;
        doubt.lead.durationMs = std::max(doubt.lead.durationMs, longestMs ? lock->*longestMs : 0);
        doubt.keys += lock->key;
    }
    return doubt.lead.count > 0 ? MaybeDoubt(doubt) : std::nullopt;
}

MaybeDoubt failingDoubt(const GroupCase& group)
{
    if (MaybeDoubt rejected = doubtOfTrace(LeadCause::RejectedAttempts, group, &TracedLock::rejectedAttempts))
        return rejected;
    if (MaybeDoubt failed = doubtOfTrace(LeadCause::RejectedAttempts, group, &TracedLock::wrongTypeCalls)) {
        failed->lead.errorCode = "WRONGTYPE";
        return failed;
    }
    return {};
}

/// The server's error counters name no key, and other applications cause errors too. A lead about expiries mentions the
/// errors if they could be the failed releases of a group in which no release succeeds. They become its cause only if a
/// trace links them to the group: a holder's script read the key and changed nothing, and its hold then expired.
void addErrorReplies(Lead& lead, const GroupCase& group, const ProblemReport& report, const ErrorTrend::Failure& errors)
{
    const GroupSummary& seen = group.summary;
    const Milliseconds observed = std::max(report.duration, threshold::oldHold);
    const bool isRecent = lead.lastMs == 0 || Milliseconds(report.takenAtMs - lead.lastMs) <= observed;
    // The counters are sampled, so they lag behind the expiries.
    if (lead.cause != LeadCause::Expiries || seen.role != LockRole::Mutex || seen.releases != 0 || seen.expiries <= 0
        || !isRecent || 2 * errors.count < seen.expiries)
        return;
    lead.errorCode = errors.code;
    if (doubtOfTrace(LeadCause::ErrorReplies, group, &TracedLock::checkedExpiries)) {
        lead.cause = LeadCause::ErrorReplies;
        lead.total = std::exchange(lead.count, errors.count);
    }
}

/// If the longest wait for a free lock was a sleep, `Lead::usualMs` is the TTL that the sleeper had read.
MaybeDoubt unservedDoubt(const GroupCase& group, const ProblemReport& report)
{
    GroupDoubt waited { { .cause = LeadCause::WaitedWhileFree } };
    for (const TracedLock* lock : group.tracedLocks) {
        const qint64 waitMs = std::max(lock->queuedWhileFreeMs, lock->sleptWhileFreeMs);
        if (Milliseconds(waitMs) < threshold::lateWakeup)
            continue;
        waited.lead.lacksPermits = lock->isExhaustedCounter && (waited.lead.count == 0 || waited.lead.lacksPermits);
        ++waited.lead.count;
        waited.keys += lock->key;
        if (waitMs <= waited.lead.durationMs)
            continue;

        const TtlSleep sleep = report.contention ? report.contention->sleeps.value(lock->id) : TtlSleep();
        waited.lead.durationMs = waitMs;
        waited.lead.usualMs = sleep.freeMs >= waitMs ? sleep.ttlMs : 0;
    }
    if (waited.lead.count > 0)
        return waited;
    // Every other role refuses clients on purpose.
    if (group.summary.role != LockRole::Mutex)
        return {};
    if (MaybeDoubt refused = doubtOfTrace(LeadCause::RefusedWhileFree, group, &TracedLock::refusalsWhileFree);
        refused && refused->lead.count >= threshold::blockingRefusals)
        return refused;
    return doubtOfTrace(LeadCause::GaveUp, group, &TracedLock::departures, &TracedLock::longestDepartureMs);
}

/// A hold that began before the observation may already have had its TTL shortened, as the group's later holds did.
bool mayLapsesBeShortened(const LockAccount::Totals& watched)
{
    const LockAccount::Lapses& lapses = watched.lapses;
    const bool wasLeaseSeen = lapses.leaseMs > 0 || lapses.wasRenewed;
    const qint64 shortened = watched.expiries - lapses.count;
    return !wasLeaseSeen && shortened >= lapses.count;
}

/// The holds that expired without their holder shortening the TTL, from the watch, the trace and memory.
GroupDoubt expiriesOfCase(const GroupCase& group, qint64 nowMs)
{
    GroupDoubt doubt { { .cause = LeadCause::Expiries } };
    Lead& lead = doubt.lead;
    if (const LockAccount::Totals* watched = group.watched; watched && watched->expiries > 0) {
        // The account of the window covers days.
        if (const LockAccount::Lapses& lapses = watched->lapses;
            Milliseconds(nowMs - lapses.lastMs) <= threshold::mistakeLifetime && !mayLapsesBeShortened(*watched)) {
            lead = { .cause = lead.cause, .count = lapses.count, .usualMs = lapses.leaseMs, .lastMs = lapses.lastMs };
            doubt.keys = lapses.keys;
        }
    } else {
        for (const TracedLock* lock : group.tracedLocks) {
            if (lock->expiries == 0 || lock->isUsedAsThrottle)
                continue;
            lead.count += lock->expiries;
            lead.usualMs = std::max(lead.usualMs, lock->leaseMs);
            doubt.keys += lock->key;
        }
    }
    if (const RememberedGroup* earlier = group.remembered; earlier && earlier->expiries > 0) {
        lead.count += earlier->expiries;
        lead.lastMs = std::max(lead.lastMs, earlier->lastExpiredMs);
        doubt.keys += earlier->expiredKeys;
    }
    lead.total = lead.count + releasesOfCase(group);
    lead.setting = habitsOf(familyOfCase(group), doubt.keys.value(0)).ttlSetting;
    return doubt;
}

bool areWaitersUnseen(const ProblemReport& report) { return report.coverage.has(BlindSpot::Kind::WaitersUnseen); }

bool isGroupMeantToBeReleased(const GroupCase& group, const GroupDoubt& expired, const ProblemReport& report)
{
    const GroupSummary& seen = group.summary;
    const bool isRoleKnown = seen.roleSource != RoleSource::Observed;
    if (isRoleKnown && seen.role != LockRole::QueuedJob)
        return isHeldAsMutex(group);
    if (expired.lead.count > releasesOfCase(group) && isHeartbeatName(expired.keys.value(0)))
        return false;
    if (releasesOfCase(group) * threshold::throttleExpiriesPerRelease >= expired.lead.count)
        return true;
    // A busy throttle shows itself within one observation. Memory must not excuse a job that never releases its lock.
    const qint64 remembered = group.remembered ? group.remembered->expiries : 0;
    const QByteArray key = expired.keys.value(0);
    if (isRoleKnown || nameSenseOf(key).ofOutcome)
        return false;
    // Only its waiters tell a lock whose every hold overruns from a throttle.
    if (areWaitersUnseen(report) && hasLockLikeName(key))
        return true;
    // Nobody renews a throttle or sleeps until it ends.
    const auto wasAwaited
        = [](const TracedLock* lock) { return lock->contendedExpiries > 0 && !lock->isUsedAsThrottle; };
    return habitsOf(familyOfCase(group)).expectsRelease || (group.watched && group.watched->lapses.wasRenewed)
        || (seen.role != LockRole::Throttle && std::ranges::any_of(group.tracedLocks, wasAwaited))
        || expired.lead.count - remembered < threshold::conclusiveExpiries;
}

MaybeDoubt unbalancedDoubt(const GroupCase& group, const ProblemReport& report)
{
    if (GroupDoubt expired = expiriesOfCase(group, report.takenAtMs);
        expired.lead.count > 0 && isGroupMeantToBeReleased(group, expired, report))
        return expired;
    const GroupSummary& seen = group.summary;
    if (seen.role == LockRole::Throttle || seen.role == LockRole::None)
        return {};
    const bool wasHeld = seen.held + seen.acquisitions + seen.releases + seen.expiries != 0
        || (group.remembered && group.remembered->acquisitions > 0);
    if (!wasHeld && group.deletes)
        return GroupDoubt { { .cause = LeadCause::NeverAcquired, .count = group.deletes->count },
            { group.deletes->key } };
    return doubtOfTrace(
        wasHeld ? LeadCause::StrayReleases : LeadCause::NeverAcquired, group, &TracedLock::strayReleases);
}

MaybeDoubt earlyReleaseDoubt(const GroupCase& group)
{
    if (group.earlyReleases.isEmpty())
        return {};
    const NestedHolds::EarlyRelease& latest
        = *std::ranges::max_element(group.earlyReleases, {}, &NestedHolds::EarlyRelease::atMs);
    return GroupDoubt { { .cause = LeadCause::ReleasedEarly,
                            .count = group.earlyReleases.size(),
                            .durationMs = latest.outerHeldMs,
                            .lastMs = latest.atMs,
                            .name = displayText(latest.inner) },
        { latest.outer } };
}

MaybeDoubt stalledJobDoubt(const GroupCase& group)
{
    if (group.stalledJobs.empty())
        return {};
    std::vector<const StalledJob*> jobs = group.stalledJobs;
    std::ranges::sort(jobs, [](const StalledJob* one, const StalledJob* other) {
        return std::tie(one->kind, other->atMs, one->key) < std::tie(other->kind, one->atMs, other->key);
    });
    constexpr std::array causes { LeadCause::JobFailed, LeadCause::JobUnlocked, LeadCause::JobRepeated,
        LeadCause::JobUnclaimed };
    const StalledJob& worst = *jobs.front();
    GroupDoubt doubt { { .cause = causes[size_t(worst.kind)],
        .count = std::ssize(jobs),
        .lastMs = worst.atMs,
        .name = worst.name,
        .setting = worst.ttlSetting } };
    for (const StalledJob* job : jobs)
        doubt.keys += job->key;
    return doubt;
}

MaybeDoubt stoppedDoubt(const GroupCase& group, const ProblemReport& report)
{
    const RememberedGroup* earlier = group.remembered;
    const GroupSummary& seen = group.summary;
    if (!earlier || earlier->periodMs <= 0 || seen.acquisitions != 0 || seen.held + seen.releases + seen.expiries > 0)
        return {};
    const qint64 startMs = report.takenAtMs - report.duration.count();
    // An acquisition may have been missed between the end of memory and the start of the observation.
    const bool isContinuous = Milliseconds(startMs - earlier->watchedUntilMs) <= threshold::currentEvidence;
    const qint64 quietMs = isContinuous
        ? report.takenAtMs - earlier->lastAcquiredMs
        : std::max<qint64>(earlier->watchedUntilMs - earlier->lastAcquiredMs, report.duration.count());
    if (quietMs <= earlier->periodMs + std::max<qint64>(earlier->periodMs / 2, threshold::blockingHold.count()))
        return {};
    return GroupDoubt { { .cause = LeadCause::Overdue,
                            .durationMs = quietMs,
                            .usualMs = earlier->periodMs,
                            .lastMs = earlier->lastAcquiredMs },
        earlier->keys };
}

/// The longest hold of the group that is known to have ended by release; 0 if there is none.
Milliseconds usualHoldOfCase(const GroupCase& group, const LockRecord& lock)
{
    const HoldEvidence& evidence = evidenceIn(lock);
    const bool hasOtherJob = group.watched && peerPatternOf(group.watched->firstKey) != peerPatternOf(lock.key);
    if (habitsOf(lock).mixesJobs || hasOtherJob)
        return evidence.longestHold;
    const Milliseconds earlier
        = std::max(evidence.longestHold, Milliseconds(group.remembered ? group.remembered->longestReleasedMs : 0));
    // Nothing ends a stuck hold without a TTL, so only holds that were seen from their start excuse one.
    if (!lock.hasDeadline() && group.summary.holdMaxMs > 0 && group.summary.overwritten == 0)
        return std::max(earlier, Milliseconds(group.summary.holdMaxMs));
    return std::max(
        { earlier, evidence.longestHoldOfGroup, Milliseconds(group.watched ? group.watched->longestReleasedMs : 0) });
}

/// For a library that always renews its locks: whether the remaining TTL shows a recent renewal. Else nothing.
std::optional<bool> isTtlFresh(const LockRecord& lock, SteadyTime now)
{
    const std::optional<LeaseDefaults> defaults = mustBeRenewed(lock) ? habitsOf(lock.family).lease : std::nullopt;
    if (!defaults)
        return {};
    return lock.remaining(now) + defaults->renewalInterval * 3 / 2 + threshold::slack >= defaults->ttl;
}

/// Whether a scheduled job has not finished, while one client had to skip several runs. A job that finishes and keeps
/// its lock shortens the TTL, so its lock expires earlier than the lease that the clients request.
bool makesRunsSkip(const GroupCase& group, const LockRecord& lock, SteadyTime now)
{
    const KnownRole role = roleOf(lock);
    const Milliseconds lease = evidenceIn(lock).lease;
    if (role.role != LockRole::Schedule || role.source != RoleSource::Family || role.isLeftToExpire
        || role.usualHold > 0ms || rules::isTakenOver(lock) || !lock.hasDeadline() || lease <= 0ms
        || lock.heldFor(now) + lock.remaining(now) + threshold::slack < lease)
        return false;
    // The first attempt may have lost the race for this hold.
    const auto skipsRuns = [](const TracedWaiter& client) { return client.attempts > threshold::blockingRefusals; };
    return std::ranges::any_of(group.tracedLocks, [&](const TracedLock* traced) {
        return traced->key == lock.key && std::ranges::any_of(traced->waiters, skipsRuns);
    });
}

bool isHoldExcused(const GroupCase& group, const LockRecord& lock, const Lead& hold, SteadyTime now)
{
    if (isOwnHold(lock))
        return true;
    if (makesRunsSkip(group, lock, now))
        return false;
    const KnownRole role = roleOf(lock);
    if (role.role == LockRole::Leader)
        return rules::isTakenOver(lock);
    // The lock of a lost job stays forever unless it has a TTL.
    if (role.role == LockRole::QueuedJob && role.source == RoleSource::Family && !lock.hasDeadline()
        && jobStateOf(lock) != JobState::Found) {
        return hold.durationMs
            < std::max<qint64>(threshold::oldQueuedJob.count(), threshold::unusualJobFactor * hold.usualMs);
    }
    return isLongHoldNormal(lock, now) || (group.summary.role == LockRole::Throttle && lock.hasDeadline());
}

Milliseconds youngestOpenHold(const LockRecord& lock)
{
    return lock.hasDeadline() ? threshold::blockingHold : threshold::shortestSilence;
}

/// Whether regular renewals were seen to pause for longer than any usual interval. No rule reports that while most of
/// the lease is left, but it is no sign of progress either.
bool haveRenewalsPaused(const LockRecord& lock, const HoldFacts& facts)
{
    if (facts.haveRenewalsPaused || facts.hasInferredStop())
        return true;
    if (facts.liveness != Liveness::Unknown || !facts.mayStillRenew() || !facts.wasRenewed || facts.isLastSignEstimated
        || !lock.hasDeadline() || isHeartbeat(lock))
        return false;

    const SteadyTime observedUntil = std::max(lock.verifiedAt, evidenceIn(lock).tracedUntil);
    return observedUntil >= facts.lastSign
        + std::max(threshold::longestExpectedRenewal, threshold::unusualHoldFactor * facts.renewalInterval);
}

/// The age of the oldest permit whose start the key stores, and that has no TTL of its own to renew; else 0.
Milliseconds oldestStoredPermit(const LockRecord& lock, SteadyTime now)
{
    Milliseconds oldest = 0ms;
    if (lock.mode != LockMode::Semaphore || !lock.extras->holders)
        return oldest;

    for (const LockHolder& holder : *lock.extras->holders) {
        if (const std::optional<HoldAge> age = holdAgeOf(lock, holder, now);
            age && holder.storedMs > 0 && holder.ttlMs < 0)
            oldest = std::max(oldest, age->length);
    }
    return oldest;
}

/// The lead that this hold alone would give.
std::optional<Lead> leadOfHold(const GroupCase& group, const LockRecord& lock, SteadyTime now)
{
    const SteadyTime asOf = lock.state == LockState::Stale ? std::min(now, lock.verifiedAt) : now;
    const HoldFacts facts = holdFactsOf(lock, asOf);
    Milliseconds age = facts.lastSign != unknownTime ? facts.quietFor : std::max(facts.heldFor, facts.estimatedAge);
    // The key of a semaphore is older than its permits, and may only count the free ones.
    if (lock.mode == LockMode::Semaphore && !facts.isContended)
        age = lock.extras->holders ? std::min(age, oldestHolderAge(lock, asOf)) : 0ms;
    // The writes to a hash make the rules doubt the age of its fields, although each reading has shown this one.
    const bool isPresent = hasSeparateLocks(lock) && !evidenceIn(lock).isStartKnown;
    // The activity of other holders says nothing about one old permit.
    const Milliseconds permit = oldestStoredPermit(lock, asOf);
    const Milliseconds present = isPresent ? lock.surelyHeldFor(asOf) : permit;
    age = std::max(age, present);
    const Milliseconds usual = usualHoldOfCase(group, lock);
    Lead lead { .cause = LeadCause::JobMissing,
        .count = 1,
        .total = facts.refusals,
        .durationMs = std::min(age, std::max({ facts.heldFor, facts.quietFor, present })).count(),
        .usualMs = usual.count(),
        .ttlMs = lock.hasDeadline() ? lock.remaining(now).count() : -1,
        .name = lock.extras->job.isEmpty() ? separateLockName(lock) : lock.extras->job,
        .isAgeProven = facts.isAgeProven };
    if (jobStateOf(lock) == JobState::Missing)
        return lead;
    const bool isPaused = haveRenewalsPaused(lock, facts);
    if ((facts.mayStillRenew() && !isPaused && permit < threshold::oldHold) || lock.state == LockState::Minority)
        return {};
    // The watch's record has the refusals of only one field, so this field may also be refusing clients.
    const bool mayRefuse = isPresent && group.summary.refusals >= threshold::blockingRefusals;
    const Milliseconds old = usual > 0ms || makesRunsSkip(group, lock, now)
        ? std::max(youngestOpenHold(lock), threshold::unusualHoldFactor * usual)
        : (mayRefuse ? threshold::blockingHold : threshold::oldHold);
    const std::optional<bool> isFresh = isTtlFresh(lock, asOf);
    // The application may have chosen a shorter TTL than its library's default.
    const bool isOverdue = isPaused || facts.haveRenewalsStopped || facts.liveness == Liveness::Gone
        || (!isFresh.value_or(true) && age >= threshold::longestExpectedRenewal);
    if ((!isOverdue && (age < old || isFresh.value_or(false))) || isHoldExcused(group, lock, lead, now))
        return {};
    lead.cause = isOverdue  ? LeadCause::RenewalOverdue
        : facts.isContended ? LeadCause::RefusingHold
                            : LeadCause::SilentHold;
    if (facts.hasInferredStop()) {
        lead.durationMs = std::chrono::duration_cast<Milliseconds>(now - facts.inferredStopAt).count();
        lead.inferredPeriodMs = facts.usualRenewalPeriod.count();
    }
    return lead;
}

/// Nearly all holds are too young for any doubt, and this test is cheap.
bool mayBeOpenHold(const LockRecord& lock, SteadyTime now)
{
    return lock.extras->evidence || lock.extras->doubts || lock.extras->rhythm
        || lock.surelyHeldFor(now) >= youngestOpenHold(lock);
}

MaybeDoubt openHoldDoubt(const GroupCase& group, const ProblemReport& report)
{
    const SteadyTime now = report.takenAt;
    std::vector<std::pair<Lead, const LockRecord*>> open;
    QSet<QByteArray> hashes;
    for (const LockRecord* lock : group.holds) {
        // The watch and the trace can each have a record of one key.
        if (std::optional<Lead> lead = mayBeOpenHold(*lock, now) ? leadOfHold(group, *lock, now) : std::nullopt;
            lead && (lock->id.isValid() || !hashes.contains(lock->key)))
            open.emplace_back(std::move(*lead), lock);
        if (lock->type == KeyType::Hash && !open.empty() && open.back().second == lock)
            hashes += lock->key;
    }
    if (open.empty())
        return {};
    const std::span listed = std::span(open).first(std::min(open.size(), size_t(mostResultKeys)));
    std::ranges::partial_sort(open, open.begin() + std::ssize(listed), {}, [](const auto& hold) {
        return std::tuple<LeadCause, qint64, const QByteArray&>(
            hold.first.cause, -hold.first.durationMs / 1000, hold.second->key);
    });
    GroupDoubt doubt { open.front().first };
    doubt.lead.count = std::ssize(open);
    if (doubt.lead.cause == LeadCause::SilentHold && doubt.lead.count > threshold::fewOpenHolds)
        doubt.lead.cause = LeadCause::ManySilentHolds;
    std::vector<const LockRecord*> alike;
    for (const auto& [lead, lock] : listed) {
        doubt.keys += lock->key;
        if (lead.cause == open.front().first.cause)
            alike.push_back(lock);
    }
    doubt.lead.closed = closedConnectionsOf(alike, now, &report);
    if (doubt.lead.inferredPeriodMs > 0) {
        doubt.lead.count
            = std::ranges::count_if(open, [](const auto& hold) { return hold.first.inferredPeriodMs > 0; });
        doubt.lead.lastMs = report.takenAtMs - doubt.lead.durationMs;
    }
    return doubt;
}

/// A renewal shows that the holder runs, but not that its work makes progress.
std::optional<Lead> leadOfRenewedHold(const GroupCase& group, const LockRecord& lock, const ProblemReport& report)
{
    const SteadyTime now = report.takenAt;
    const HoldFacts facts = holdFactsOf(lock, now);
    if (facts.heldFor < threshold::blockingHold || lock.mode == LockMode::Semaphore)
        return {};
    Lead lead { .cause = LeadCause::RenewedBeyondPeers,
        .count = 1,
        .durationMs = facts.heldFor.count(),
        .ttlMs = lock.hasDeadline() ? lock.remaining(now).count() : -1,
        .isAgeProven = facts.isAgeProven };

    // The heartbeat of a waiter lasts for as long as its wait.
    if (isHeartbeat(lock)) {
        // A trace does not count plain writes as holds.
        const qint64 ended = group.watched ? group.watched->expiries + group.watched->releases : 0;
        lead.usualMs = group.summary.longestEndedMs;
        const bool isOutlier = ended >= threshold::conclusiveAcquisitions && lead.usualMs > 0
            && lead.durationMs > threshold::unusualHoldFactor * lead.usualMs;
        return isOutlier ? std::optional(lead) : std::nullopt;
    }

    lead.cause = LeadCause::WaitersUnseen;
    lead.usualMs = usualHoldOfCase(group, lock).count();
    const bool isExpected = facts.waiters >= 0 || lead.durationMs <= threshold::unusualHoldFactor * lead.usualMs
        || isLeaderName(lock.key) || isLongHoldNormal(lock, now);
    return areWaitersUnseen(report) && facts.mayStillRenew() && !isExpected ? std::optional(lead) : std::nullopt;
}

MaybeDoubt renewedHoldDoubt(const GroupCase& group, const ProblemReport& report)
{
    MaybeDoubt doubt;
    for (const LockRecord* lock : group.holds) {
        const std::optional<Lead> lead = lock->extras->rhythm ? leadOfRenewedHold(group, *lock, report) : std::nullopt;
        if (lead && !doubt) {
            doubt = GroupDoubt { *lead, { lock->key } };
        } else if (lead) {
            ++doubt->lead.count;
            doubt->keys += lock->key;
        }
    }
    return doubt;
}

MaybeDoubt standbyDoubt(const GroupCase& group, SteadyTime now)
{
    if (!group.standbys)
        return {};
    const LockRecord& lock = *group.standbys->locks.front();
    return GroupDoubt { { .cause = LeadCause::Standbys,
                            .count = group.standbyKeys.size(),
                            .durationMs = group.standbys->verdict.heldFor.count(),
                            .ttlMs = lock.hasDeadline() ? lock.remaining(now).count() : -1 },
        group.standbyKeys };
}

/// A hold that has only just begun is ordinary turnover. One that fills most of the observation was not seen to work.
bool fillsObservation(Milliseconds held, const ProblemReport& report)
{
    return report.duration > 0ms && held >= std::max(report.duration / 2, threshold::longWait);
}

std::optional<Lead> leadOfRefusingHold(const GroupCase& group, const LockRecord& lock, const ProblemReport& report)
{
    const SteadyTime now = report.takenAt;
    const HoldFacts facts = holdFactsOf(lock, now);
    const rules::Hold hold { lock, facts, roleOf(lock), now };
    if (!hold.keepsClientsOut() || !fillsObservation(facts.heldFor, report))
        return {};

    const Milliseconds usual = usualHoldOfCase(group, lock);
    const bool isUsual
        = hold.length() == HoldLength::LikePeers || facts.heldFor <= threshold::unusualHoldFactor * usual;
    const bool isRenewed = facts.wasRenewed && facts.mayStillRenew();
    const bool fitsRole
        = rules::isLongHoldNormal(hold) || (group.summary.role == LockRole::Throttle && lock.hasDeadline());
    if (isUsual || isRenewed || fitsRole)
        return {};

    return Lead { .cause = LeadCause::RefusingHold,
        .count = 1,
        .total = facts.refusals,
        .durationMs = facts.heldFor.count(),
        .usualMs = usual.count(),
        .ttlMs = lock.hasDeadline() ? lock.remaining(now).count() : -1,
        .name = lock.extras->job.isEmpty() ? separateLockName(lock) : lock.extras->job,
        .isAgeProven = facts.isAgeProven };
}

/// Whether a trace saw the key refuse clients for much of the observation, and saw no hold end but by being
/// overwritten.
bool servesNobody(const GroupCase& group, const TracedLock& key, const ProblemReport& report)
{
    const bool refuses = key.failedAttempts >= threshold::blockingRefusals && !key.onlyChecked
        && fillsObservation(Milliseconds(key.refusalSpanMs), report);
    const bool hasChangedHands = key.releases + key.expiries > 0 || key.acquisitions > key.overwritten + 1;
    const bool isReleasedSince
        = group.watched && !group.watched->hasOtherKeys && group.watched->lastReleasedMs > key.lastRefusalMs;
    const bool isMutex = group.summary.role == LockRole::Mutex && !key.holdsData && !key.isUsedAsThrottle;
    return isMutex && refuses && !hasChangedHands && !isReleasedSince;
}

/// Whatever resets the hold also resets the evidence of the rules, so this lead rests on the key's refusals.
std::optional<Lead> leadOfUnservedKey(const GroupCase& group, const TracedLock& key, const ProblemReport& report)
{
    const auto held = std::ranges::find(group.holds, key.key, &LockRecord::key);
    if (held == group.holds.end() || !servesNobody(group, key, report))
        return {};

    const LockRecord& lock = **held;
    const HoldFacts facts = holdFactsOf(lock, report.takenAt);
    const rules::Hold hold { lock, facts, roleOf(lock), report.takenAt };
    const Milliseconds usual = std::max(usualHoldOfCase(group, lock), hold.role.usualHold);
    const bool isOneHold = key.overwritten == 0;
    const bool isUsual = Milliseconds(key.refusalSpanMs) <= threshold::unusualHoldFactor * usual
        || (isOneHold && hold.length() == HoldLength::LikePeers);
    // Some leaders renew by writing a new time.
    const bool isRenewed = (facts.wasRenewed && facts.mayStillRenew()) || (!isOneHold && isLeaderName(key.key));
    const bool fitsRole
        = rules::isTakenOver(lock) || (hold.role.usualHold > 0ms && isOneHold && rules::isLongHoldNormal(hold));
    if (isUsual || isRenewed || fitsRole)
        return {};

    return Lead { .cause = LeadCause::NobodyServed,
        .count = 1,
        .total = key.failedAttempts,
        .durationMs = key.refusalSpanMs,
        .usualMs = usual.count(),
        .ttlMs = lock.hasDeadline() ? lock.remaining(report.takenAt).count() : -1 };
}

/// The rules need a long hold. If the observation ends before that, a key that keeps its clients out is still not known
/// to work.
MaybeDoubt refusalDoubt(const GroupCase& group, const ProblemReport& report)
{
    MaybeDoubt doubt;
    const auto add = [&doubt](const Lead& lead, const QByteArray& key) {
        if (!doubt)
            doubt = GroupDoubt { lead };
        if (doubt->keys.size() < mostResultKeys && !doubt->keys.contains(key))
            doubt->keys += key;
    };

    for (const LockRecord* lock : group.holds) {
        const bool isHeld = lock->state != LockState::Stale && lock->state != LockState::Minority;
        const bool mayRefuse = isHeld && (lock->extras->evidence || isWaitedFor(*lock));
        if (const std::optional<Lead> lead = mayRefuse ? leadOfRefusingHold(group, *lock, report) : std::nullopt)
            add(*lead, lock->key);
    }

    for (const TracedLock* key : group.stalledKeys) {
        const Milliseconds stalled(key->observedMs);
        const bool isUsual = stalled <= threshold::unusualHoldFactor * knownRoleOf(key->key, FamilyId::None).usualHold;
        if (isUsual || !fillsObservation(stalled, report))
            continue;

        add({ .cause = key->isExhaustedCounter ? LeadCause::RefusingHold : LeadCause::PossibleLock,
                .count = 1,
                .total = key->refusalsOnHold,
                .durationMs = key->observedMs,
                .ttlMs = key->ttlMs.value_or(-1) },
            key->key);
    }

    for (const TracedLock* key : group.tracedLocks) {
        if (const std::optional<Lead> lead = leadOfUnservedKey(group, *key, report))
            add(*lead, key->key);
    }
    return doubt;
}

/// The operator may have answered the lead by declaring the group's role.
MaybeDoubt earlierDoubt(const GroupCase& group)
{
    if (!group.earlierLead || (group.summary.roleSource == RoleSource::Declared && !isHeldAsMutex(group)))
        return {};
    return GroupDoubt { group.earlierLead->lead, group.earlierLead->keys };
}

/// Many similar keys with mixed evidence are data.
MaybeDoubt possibleLockDoubt(const GroupCase& group, SteadyTime now)
{
    if (group.possible.empty() || std::ssize(group.possible) > threshold::fewOpenHolds)
        return {};
    const PossibleLock& oldest = **std::ranges::min_element(group.possible, {}, &PossibleLock::unchangedSince);
    const auto until = [](SteadyTime from, SteadyTime to) { return std::chrono::floor<Milliseconds>(to - from); };
    if (until(oldest.unchangedSince, now) < threshold::oldHold || oldest.deadline <= now)
        return {};
    // The key of a flag or a counter remains after its release.
    const auto isReleased = [&oldest](const TracedLock* lock) {
        return lock->key == oldest.key && lock->state == TracedLock::State::Free;
    };
    if (std::ranges::any_of(group.tracedLocks, isReleased))
        return {};
    return GroupDoubt { { .cause = LeadCause::PossibleLock,
                            .count = 1,
                            .durationMs = until(oldest.unchangedSince, now).count(),
                            .ttlMs = oldest.deadline == noDeadline ? -1 : until(now, oldest.deadline).count(),
                            .isOfCrowd = oldest.crowd != 0 },
        { oldest.key } };
}

} // namespace

std::optional<GroupDoubt> doubtAbout(
    const GroupCase& group, const ProblemReport& report, const ErrorTrend::Failure& errors)
{
    MaybeDoubt strongest;
    if (!group.remarkedKeys.isEmpty())
        strongest = GroupDoubt { { .cause = LeadCause::Remark }, group.remarkedKeys };
    for (const MaybeDoubt& doubt : { failingDoubt(group), unservedDoubt(group, report), unbalancedDoubt(group, report),
             earlyReleaseDoubt(group), stalledJobDoubt(group), stoppedDoubt(group, report),
             openHoldDoubt(group, report), possibleLockDoubt(group, report.takenAt), renewedHoldDoubt(group, report),
             standbyDoubt(group, report.takenAt) }) {
        if (doubt && (!strongest || doubt->lead.cause < strongest->lead.cause))
            strongest = doubt;
    }
    if (strongest)
        addErrorReplies(strongest->lead, group, report, errors);
    else
        strongest = refusalDoubt(group, report);
    return strongest ? strongest : earlierDoubt(group);
}

bool isSeenWorking(const GroupCase& group, const ProblemReport& report)
{
    return releasesOfCase(group) > 0 || std::ranges::any_of(group.holds, [&report](const LockRecord* lock) {
        if (!lock->extras->rhythm && !lock->extras->evidence)
            return false;
        const HoldFacts facts = holdFactsOf(*lock, report.takenAt);
        return facts.mayStillRenew() && (facts.waiters >= 0 || !areWaitersUnseen(report));
    });
}

} // namespace lockscope
