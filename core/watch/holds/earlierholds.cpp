// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/holds/earlierholds.h"

#include "assessment/deadlinereading.h"
#include "assessment/earlierage.h"
#include "assessment/holdidentity.h"
#include "assessment/thresholds.h"
#include "base/config/typedbytes.h"
#include "families/guessablevalue.h"
#include "watch/holds/presumedgap.h"
#include "watch/holds/stoppedholders.h"

namespace lockscope {

namespace {

bool hasEarlierToken(const LockRecord& lock, const LockRecord& earlier)
{
    const bool mayBeAnyNumber = !earlier.hasToken || earlier.token == anyShortNumberPrint;
    return mayBeAnyNumber ? isShortNumber(lock.token) : hasFingerprint(lock.token, earlier.token);
}

/// Whether the earlier record knows a greater age, or the exact start of the hold.
bool knowsMoreOfAge(const LockRecord& earlier, const LockRecord& lock)
{
    if (lock.heldBound(lock.verifiedAt) == HeldBound::Exact)
        return false;
    const bool isExact = earlier.acquiredAt != unknownTime && !earlier.isAcquiredAtEarliest;
    return earlier.surelyHeldSince() + (isExact ? -threshold::slack : threshold::slack) < lock.surelyHeldSince();
}

HoldIdentity earlierIdentityOf(const LockRecord& earlier, const HoldIdentity& current)
{
    // The idle time cannot rule out a release and an acquisition right after the earlier read, so it proves nothing.
    return { .database = current.database,
        .key = current.key,
        .tokenIds = current.tokenIds,
        .observedAt = earlier.verifiedAt,
        .deadline = earlier.deadline,
        .wasContended = true,
        .isRenewed = earlier.renewals > 0 };
}

/// `record` is the source of `earlier`.
bool hasProbablyContinued(const HoldIdentity& earlier, const HoldIdentity& current, const LockRecord& record)
{
    if (isUntouchedSince(earlier, current))
        return true;
    const auto gap = current.observedAt - earlier.observedAt;
    const bool namesHolder = current.scope != TokenScope::Shared;
    const Milliseconds renewedGap = longestRenewedGap(record);
    if (namesHolder && current.deadline != noDeadline && renewedGap.count() > 0 && gap <= renewedGap)
        return true;

    const Milliseconds heldFor = record.surelyHeldFor(record.verifiedAt);
    const bool isWithoutTtl = earlier.deadline == noDeadline && current.deadline == noDeadline;
    // Waiters reset the idle time, so without a TTL, a generated token is all that remains of the hold's age.
    if (identifiesHold(current.scope))
        return isWithoutTtl || gap <= threshold::longestPresumedGap;
    // A flag such as `1` has no idle time, so nothing else could ever show that a lock without a TTL stays.
    if (isWithoutTtl && current.touchedAt == unknownTime && !current.wasRewritten && heldFor >= threshold::blockingHold)
        return gap <= threshold::longestPresumption;
    // Waiters reset the idle time, and the lock that they want must not look younger than the idle ones beside it.
    if (isWithoutTtl && !current.wasRewritten && heldFor >= threshold::oldWithoutTtl)
        return gap <= threshold::longestPresumedGap;
    // Only a running recorder leaves so short a gap.
    return gap <= threshold::currentEvidence && mayContinue(earlier, current)
        && (current.deadline == noDeadline || earlier.isRenewed);
}

/// Without its renewals, an old hold would seem to have been silent from its start.
void takeEarlierRenewals(LockRecord& lock, const LockRecord& earlier)
{
    const bool hasMoved = showsRenewal(DeadlineReading::of(earlier), DeadlineReading::of(lock), lock.verifiedAt);
    lock.renewals = std::max<quint32>(lock.renewals, earlier.renewals + (hasMoved ? 1 : 0));
    if (lock.extras->rhythm)
        return;
    if (!hasMoved)
        return lock.extras.set(&LockExtras::rhythm, earlier.extras->rhythm);
    RenewalRhythm rhythm = earlier.extras->rhythm ? *earlier.extras->rhythm : RenewalRhythm();
    rhythm.lastBeat = std::min(std::max(lock.deadline - Milliseconds(lock.lease), earlier.verifiedAt), lock.verifiedAt);
    rhythm.overdue = 0;
    lock.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>(std::move(rhythm)));
}

/// Whether a release and a new acquisition could not have gone unnoticed during the earlier hold. Some clients write
/// one random token for each hold, so only an unchanged TTL tells their holds apart.
bool provesEarlierAge(const LockRecord& lock, const LockRecord& earlier, const HoldIdentity& current)
{
    if (current.scope == TokenScope::Timed || current.storedMs > 0)
        return true;
    if (lock.ageDoubt == AgeDoubt::None && lock.surelyHeldSince() <= earlier.surelyHeldSince() + threshold::slack)
        return true;
    return identifiesHold(current.scope) && lock.hasDeadline() && lock.renewals == 0 && earlier.renewals == 0;
}

bool takeEarlierHold(LockRecord& lock, const LockRecord& earlier, RememberedAges accepted)
{
    if (!lock.hasToken || !knowsMoreOfAge(earlier, lock) || !hasEarlierToken(lock, earlier))
        return false;
    const HoldIdentity current = holdIdentityOf(lock);
    const HoldIdentity before = earlierIdentityOf(earlier, current);
    const Sameness sameness = compareHolds(before, current);
    if (sameness == Sameness::Different
        || (sameness == Sameness::CannotTell && !hasProbablyContinued(before, current, earlier)))
        return false;
    // Without a TTL, an age that was presumed once stays presumed. With a TTL, it stays unproven.
    const bool isDoubted = earlier.ageDoubt == AgeDoubt::Rewritten;
    const bool isPresumed = sameness == Sameness::CannotTell || (isDoubted && !lock.hasDeadline());
    const bool isProven = !isPresumed && !isDoubted && provesEarlierAge(lock, earlier, current);
    if (isPresumed ? accepted != RememberedAges::Presumed : !isProven && accepted == RememberedAges::Proven)
        return false;

    const AgeTrust unprovenTrust = isPresumed ? AgeTrust::Presumed : AgeTrust::SameToken;
    adoptEarlierAge(lock, earlier, isProven ? AgeTrust::Proven : unprovenTrust);
    lock.lease = std::max<Milliseconds>(lock.lease, earlier.lease);
    takeEarlierRenewals(lock, earlier);
    return true;
}

/// Keeps for display an age that `lock` may not adopt. `own` is the lock before it took an earlier age.
bool takePresumedStart(LockRecord& lock, LockRecord own, const LockRecord& earlier)
{
    if (!takeEarlierHold(own, earlier, RememberedAges::Presumed) || !knowsMoreOfAge(own, lock))
        return false;

    const SteadyTime known = lock.extras->presumedSince;
    const SteadyTime start = own.surelyHeldSince();
    lock.extras.set(&LockExtras::presumedSince, known == unknownTime ? start : std::min(known, start));
    return true;
}

SteadyTime linkChangeTime(const LockDoubts& link)
{
    return link.link == HolderLink::Gone ? link.goneSince : link.lastConnected;
}

/// Whether the holder of the earlier hold has this one, and has given no sign of life in between.
bool hasUnchangedHolder(const LockRecord& lock, const LockRecord& earlier)
{
    if (!lock.hasToken || !hasSameExpiry(lock, earlier) || !hasEarlierToken(lock, earlier))
        return false;

    const HoldIdentity current = holdIdentityOf(lock);
    const HoldIdentity before = earlierIdentityOf(earlier, current);
    const Sameness sameness = compareHolds(before, current);
    // Waiters reset the idle time, but a generated token still names the same client.
    return sameness == Sameness::CannotTell ? identifiesHold(current.scope) || isUntouchedSince(before, current)
                                            : sameness == Sameness::Same;
}

} // namespace

/// `own` is the lock before it took an earlier age. The caller has locked the mutex.
bool EarlierHolds::takeStoppedHolder(LockRecord& lock, const LockRecord& own) const
{
    if (m_restored == RememberedAges::Proven)
        return false;

    bool hasChanged = false;
    const LockRecord* latestLink = nullptr;
    for (auto [earlier, end] = m_holds.equal_range({ lock.database, lock.key }); earlier != end; ++earlier) {
        const LockExtras& seen = *earlier->lock.extras;
        const bool hasEvidence = seen.doubts || (seen.rhythm && seen.rhythm->overdue > 0);
        if (!hasEvidence || !hasUnchangedHolder(own, earlier->lock))
            continue;

        hasChanged = takeMissedRenewals(lock, earlier->lock) || hasChanged;
        // Another source may have seen the holder connect again.
        if (seen.doubts && (!latestLink || linkChangeTime(*seen.doubts) > linkChangeTime(*latestLink->extras->doubts)))
            latestLink = &earlier->lock;
    }
    return (latestLink && takeClosedConnection(lock, *latestLink)) || hasChanged;
}

void EarlierHolds::replace(std::vector<LockRecord> holds, bool needsProof)
{
    decltype(m_holds) table;
    table.reserve(std::min<qsizetype>(std::ssize(holds), mostHolds));
    for (size_t i = 0; i < holds.size() && table.size() < mostHolds; ++i) {
        const std::pair place(holds[i].database, holds[i].key);
        // A recording has no token of a string that is a short number.
        if (holds[i].hasToken || holds[i].type == KeyType::String)
            table.insert(place, { std::move(holds[i]) });
    }
    const std::lock_guard guard(m_mutex);
    m_holds.swap(table);
    m_restored = needsProof ? RememberedAges::Proven : RememberedAges::OfSameHold;
    m_isEmpty = m_holds.isEmpty();
    m_pending = m_holds.size();
    ++m_replacements;
}

bool EarlierHolds::isPending(const LockRecord& lock) const
{
    if (m_pending == 0)
        return false;
    const std::lock_guard guard(m_mutex);
    const auto found = m_holds.constFind({ lock.database, lock.key });
    return found != m_holds.cend() && !found->wasCompared;
}

bool EarlierHolds::restore(LockRecord& lock)
{
    const std::lock_guard guard(m_mutex);
    const LockRecord own = lock;
    const qsizetype pending = m_pending;
    bool hasChanged = false;
    for (auto [earlier, end] = m_holds.equal_range({ lock.database, lock.key }); earlier != end; ++earlier) {
        if (std::exchange(earlier->wasCompared, true))
            continue;
        --m_pending;
        if (takeEarlierHold(lock, earlier->lock, m_restored)
            || (m_restored != RememberedAges::Proven && takePresumedStart(lock, own, earlier->lock)))
            hasChanged = true;
    }
    return (m_pending != pending && takeStoppedHolder(lock, own)) || hasChanged;
}

bool EarlierHolds::recognize(LockRecord& lock, bool mayPresume) const
{
    const std::lock_guard guard(m_mutex);
    auto [earlier, end] = m_holds.equal_range({ lock.database, lock.key });
    if (earlier == end)
        return false;

    // A presumed age must not help to identify the hold for the next source.
    const LockRecord own = lock;
    const RememberedAges accepted = mayPresume ? RememberedAges::Presumed : m_restored;
    bool hasChanged = false;
    for (; earlier != end; ++earlier) {
        LockRecord aged = own;
        if (takeEarlierHold(aged, earlier->lock, accepted) && (!hasChanged || knowsMoreOfAge(aged, lock))) {
            lock = std::move(aged);
            hasChanged = true;
        }
    }
    return takeStoppedHolder(lock, own) || hasChanged;
}

} // namespace lockscope
