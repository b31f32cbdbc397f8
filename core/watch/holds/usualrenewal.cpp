// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/holds/usualrenewal.h"

#include "assessment/holdfacts.h"
#include "assessment/rules/rules.h"
#include "assessment/thresholds.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr quint8 fewestLearnedIntervals = 3;
/// Re-entries come in a burst, which is no rhythm.
constexpr Milliseconds shortestLearnedPeriod { 200 };
/// A lead may come sooner than silenceOf(), but must still outlast a garbage collection.
constexpr Milliseconds shortestInferredSilence { 10'000 };

bool hasRenewableLease(const LockRecord& lock)
{
    return lock.hasDeadline() && lock.mode == LockMode::Exclusive && !isCappedDeadline(lock.deadline, lock.verifiedAt);
}

} // namespace

bool UsualRenewal::hasOtherLease(const UsualRenewal& other) const
{
    return std::chrono::abs(lease - other.lease) > std::max(period, other.period) + threshold::slack;
}

bool UsualRenewal::covers(const UsualRenewal& seen) const
{
    return !hasOtherLease(seen) && seen.period <= period * 5 / 4 && seen.lease <= lease + threshold::slack;
}

std::optional<UsualRenewal> steadyRenewalOf(const LockRecord& lock)
{
    const RenewalRhythm* rhythm = lock.extras->rhythm.get();
    if (!rhythm || rhythm->intervalCount < fewestLearnedIntervals || rhythm->overdue > 0 || !rhythm->isSteady()
        || !hasRenewableLease(lock))
        return {};

    const UsualRenewal seen { Milliseconds(rhythm->periodMs),
        std::chrono::round<Milliseconds>(lock.deadline - rhythm->lastBeat) };
    const bool isPlausible
        = seen.period >= shortestLearnedPeriod && seen.lease > seen.period && seen.lease <= UsualRenewal::longestLease;
    return isPlausible ? std::optional(seen) : std::nullopt;
}

bool needsUsualRenewal(const LockRecord& lock)
{
    const RenewalRhythm* rhythm = lock.extras->rhythm.get();
    const bool isMeasured = rhythm && rhythm->periodMs > 0 && rhythm->intervalCount > 1;
    const bool isWatchedFromStart = lock.acquiredAt != unknownTime && !lock.isAcquiredAtEarliest
        && lock.acquiredAt + threshold::slack >= lock.firstSeen;
    return hasRenewableLease(lock) && !isMeasured && !(isWatchedFromStart && lock.renewals == 0);
}

std::optional<SteadyTime> inferredRenewalOf(const LockRecord& lock, const UsualRenewal& usual)
{
    if (!needsUsualRenewal(lock) || isHeartbeat(lock) || rules::isTakenOver(lock))
        return {};

    const SteadyTime renewedAt = lock.deadline - usual.lease;
    const Milliseconds tolerance = 2 * threshold::slack + Milliseconds(lock.extras->deadlineErrorMs);
    // A renewal is an access to the key, so it cannot be later than the last one.
    const bool hasLongerLease = Milliseconds(lock.lease) > usual.lease + tolerance
        || (lock.renewals == 0 && renewedAt > lock.idleSince() + tolerance);
    const bool hasShorterLease = lock.extras->rhythm && lock.extras->rhythm->lastBeat > renewedAt + tolerance;
    const bool wasNeverRenewed = lock.acquiredAt != unknownTime && renewedAt <= lock.acquiredAt + usual.period / 2;
    if (hasLongerLease || hasShorterLease || wasNeverRenewed)
        return {};
    return renewedAt;
}

std::optional<SteadyTime> renewalOverdueAt(const LockRecord& lock, const UsualRenewal& usual)
{
    if (!hasRenewableLease(lock) || Milliseconds(lock.lease) > usual.lease + usual.period + threshold::slack)
        return {};
    return lock.deadline - usual.lease + inferredSilenceOf(usual);
}

Milliseconds inferredSilenceOf(const UsualRenewal& usual)
{
    return std::max(2 * usual.period, shortestInferredSilence);
}

} // namespace lockscope
