// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/holdreviewer.h"

#include "assessment/thresholds.h"
#include "families/familyregistry.h"
#include "families/lockrole.h"
#include "watch/holds/holdreview.h"
#include "watch/state/lockannotations.h"
#include "watch/state/lockeventwriter.h"

#include <algorithm>

namespace lockscope {

namespace {

/// A lock that ends this close to its deadline counts as expired.
constexpr auto expiryTolerance = 20ms;
/// Held locks are counted by pattern from this age on, well before the first of them can be suspected.
constexpr auto shortestCountedHold = 2s;
/// How soon a lock that seems to have missed its renewals is reviewed again, until a reading confirms its TTL.
constexpr auto unreadTtlRetry = 2s;
/// A steady holder teaches nothing new with each renewal.
constexpr quint32 renewalsPerLesson = 8;
/// A review with a time limit reads the clock once for this many holds.
constexpr quint32 holdsPerClockRead = 8;

/// A scheduler keeps its lock for a while after the job and lets it expire, so that expiry ends a normal hold.
bool isKeptAfterJob(const LockRecord& record)
{
    const KnownRole known = knownRoleOf(record.key, record.family);
    return known.role == LockRole::Schedule && !known.isLeftToExpire;
}

} // namespace

HoldReviewer::HoldReviewer(const Clock& clock, LockStore& store, std::shared_ptr<HoldHistory> shared)
    : m_clock(clock)
    , m_store(store)
    , m_shared(std::move(shared))
{
}

void HoldReviewer::noteEnding(const LockRecord& record, const HoldEnding& ending, SteadyTime end)
{
    const bool isLost = ending.loss != LossCause::None || ending.kind == LockEventKind::Evicted;
    if (record.state == LockState::Stale || isLost)
        return;
    if (record.hasDeadline() && record.deadline <= end + expiryTolerance && !isKeptAfterJob(record)) {
        holds().noteExpiry(record.key);
        return;
    }

    m_orphans.noteEnding(record);
    // A hold that another client had to overwrite says nothing about how long the work takes.
    if (ending.kind == LockEventKind::HolderChanged && ending.certain && record.type == KeyType::String)
        return;
    if (const std::optional<HoldClass> kind = holdClassOf(record, end)) {
        holds().offer({ lockEventOf(record, LockEventKind::Released, LockEventSource::Verify, m_clock),
            record.surelyHeldFor(end), *kind });
    }
}

bool HoldReviewer::restoreAge(LockStore::Slot& slot)
{
    if (!m_shared || !m_shared->earlier().isPending(slot.record()))
        return false;
    LockRecord aged = slot.record();
    if (!m_shared->earlier().restore(aged))
        return false;
    m_store.edit(slot) = std::move(aged);
    m_store.touch(slot);
    return true;
}

void HoldReviewer::wakeChangedGroups(WatchedPlace place)
{
    const Basis basis { &holds(), &FamilyRegistry::instance(), m_shared ? m_shared->earlier().replacements() : 0 };
    const bool isNewBasis = std::exchange(m_basis, basis) != basis;

    PeerGroups& peers = m_store.peers();
    const auto groupOf = [place](QByteArrayView name) { return PeerGroups::idOf(name, place.database, place.node); };
    const HoldHistory::News news
        = holds().newsSince(m_historyRevision, [&](QByteArrayView name) { return peers.sizeOf(groupOf(name)) > 0; });
    m_historyRevision = news.revision;
    for (const QByteArray& pattern : news.patterns)
        peers.noteChanged(groupOf(pattern));

    peers.wakeChanged(m_store.reviews());
    if (isNewBasis || news.concernsAll)
        m_store.reviews().wakeAll();
}

bool HoldReviewer::review(WatchedPlace place, quint32 count, std::optional<Milliseconds> timeLimit)
{
    // A whole group can become overdue at once. Part of a round must not change more rows than fit into a frame.
    constexpr quint32 mostChangesPerPart = 500;
    const quint32 mostChanges = count < m_store.slotCount() ? mostChangesPerPart : count;
    quint32 changes = 0;
    const SteadyTime now = m_clock.now();
    if (m_nextSlot == 0)
        wakeChangedGroups(place);

    // The places of a store run in one thread, so they share the time limit in proportion to their locks.
    quint32 locksOfAllPlaces = 0;
    quint32 locksOfPlace = 0;
    const auto hasUsedItsTime = [&] {
        const bool readsClock = timeLimit && locksOfPlace % holdsPerClockRead == 0;
        return readsClock && (m_clock.now() - now) * locksOfAllPlaces >= *timeLimit * locksOfPlace;
    };

    SlotCalendar& calendar = m_store.reviews();
    std::optional<quint32> due = calendar.nextDue(m_nextSlot, now);
    for (bool hasTime = true; due && hasTime && locksOfAllPlaces < count && changes < mostChanges;
         due = calendar.nextDue(*due + 1, now)) {
        m_store.prefetch(*due + LockStore::prefetchDistance);
        LockStore::Slot& slot = m_store.slot(*due);
        if (!slot.alive || slot.record().state == LockState::Stale) {
            calendar.set(*due, SlotCalendar::never);
            m_store.peers().assign(*due, PeerGroups::none);
            continue;
        }
        ++locksOfAllPlaces;
        if (!place.owns(slot))
            continue;

        ++locksOfPlace;
        const bool isRestored = restoreAge(slot);
        changes += reviewHold(slot, now) || isRestored ? 1 : 0;
        hasTime = !hasUsedItsTime();
    }

    m_nextSlot = due.value_or(0);
    m_isBehind = due && locksOfPlace > 0;
    return changes > 0;
}

void HoldReviewer::reviewAll(WatchedPlace place)
{
    // The first round counts the peers, and the second one reviews the groups that have grown.
    m_nextSlot = 0;
    review(place, m_store.slotCount());
    review(place, m_store.slotCount());
}

void HoldReviewer::reviewAcquisition(LockStore::Slot& slot)
{
    if (m_orphans.contains(slot.record()) && m_orphans.recognize(m_store.edit(slot)))
        m_store.touch(slot);

    const LockRecord& record = slot.record();
    if (record.hasDeadline())
        return;
    LockDoubts doubts = reviewedDoubts(record, holds().usual(record.key), 0, record.heldSince());
    if (doubts.holdLength() == HoldLength::LikePeers && record.heldFor(m_clock.now()) < shortestSuspectHold)
        setDoubts(m_store, slot, std::move(doubts));
}

bool HoldReviewer::reviewHold(LockStore::Slot& slot, SteadyTime now)
{
    SteadyTime byLength = SteadyTime::max();
    SteadyTime byRenewals = SteadyTime::max();
    const bool hasNewLength = reviewLength(slot, now, byLength);
    const bool hasNewRenewals = reviewRenewals(slot, now, byRenewals);
    const bool hasNewWait = reviewFirstRenewal(slot);
    // A change has woken the slot, so the time is entered last.
    m_store.reviews().set(slot.record().id.slot, std::min(byLength, byRenewals));
    return hasNewLength || hasNewRenewals || hasNewWait;
}

bool HoldReviewer::reviewFirstRenewal(LockStore::Slot& slot)
{
    const LockRecord& record = slot.record();
    const bool mayAwait = record.renewals == 0 && record.hasDeadline() && holds().knowsRenewals();
    const std::optional<UsualRenewal> usual
        = mayAwait ? holds().usual(record.key).value_or(HoldHistory::Usual()).renewal : std::nullopt;
    // Also once the renewal is overdue, because the job's first item may be slow.
    const bool awaits = usual && renewalOverdueAt(record, *usual).has_value();

    const LockDoubts* known = record.extras->doubts.get();
    if (awaits == (known && known->awaitsRenewal))
        return false;

    LockDoubts doubts = known ? *known : LockDoubts();
    doubts.awaitsRenewal = awaits;
    setDoubts(m_store, slot, std::move(doubts));
    return true;
}

bool HoldReviewer::reviewRenewals(LockStore::Slot& slot, SteadyTime now, SteadyTime& nextReview)
{
    const LockRecord& record = slot.record();
    const bool isLesson = record.renewals <= renewalsPerLesson || record.renewals % renewalsPerLesson == 0;
    if (const std::optional<UsualRenewal> seen = isLesson ? steadyRenewalOf(record) : std::nullopt)
        holds().noteRenewal(record.key, *seen);

    const LockDoubts* known = record.extras->doubts.get();
    const bool mayInfer = holds().knowsRenewals() && needsUsualRenewal(record);
    if (!mayInfer && !(known && known->hasInferredStop()))
        return false;

    const std::optional<UsualRenewal> usual
        = mayInfer ? holds().usual(record.key).value_or(HoldHistory::Usual()).renewal : std::nullopt;
    const std::optional<SteadyTime> renewedAt = usual ? inferredRenewalOf(record, *usual) : std::nullopt;
    const SteadyTime overdueAt = renewedAt ? *renewedAt + inferredSilenceOf(*usual) : SteadyTime::max();
    // A watch that lags has not read the renewals yet.
    const bool hasStopped = slot.verifiedAt >= overdueAt;
    if (renewedAt && !hasStopped)
        nextReview = std::max(overdueAt, now + unreadTtlRetry);

    LockDoubts doubts = known ? *known : LockDoubts();
    const bool isSameStop = hasStopped && doubts.hasInferredStop()
        && std::chrono::abs(*renewedAt - doubts.inferredStopAt) <= threshold::slack;
    if (hasStopped ? isSameStop : !doubts.hasInferredStop())
        return false;

    doubts.inferredStopAt = hasStopped ? *renewedAt : SteadyTime();
    doubts.usualPeriodMs = hasStopped ? quint32(usual->period.count()) : 0;
    doubts.usualLeaseMs = hasStopped ? quint32(usual->lease.count()) : 0;
    setDoubts(m_store, slot, std::move(doubts));
    return true;
}

bool HoldReviewer::reviewLength(LockStore::Slot& slot, SteadyTime now, SteadyTime& nextReview)
{
    const LockRecord& record = slot.record();
    const quint32 index = record.id.slot;
    const Milliseconds held = record.heldFor(now);
    if (held < shortestCountedHold) {
        m_store.peers().assign(index, PeerGroups::none);
        nextReview = now + (shortestCountedHold - held);
        return false;
    }

    const PeerGroups::Id group = PeerGroups::idOf(peerPatternOf(record.key), record.database, record.node);
    m_store.peers().assign(index, group);
    if (held < shortestSuspectHold) {
        nextReview = now + (shortestSuspectHold - held);
        return false;
    }

    const std::optional<HoldHistory::Usual> usual = holds().usual(record.key);
    LockDoubts doubts = reviewedDoubts(record, usual, m_store.peers().sizeOf(group), now);
    const bool isChanged = record.extras->doubts ? doubts != *record.extras->doubts : !doubts.isEmpty();
    if (isChanged)
        setDoubts(m_store, slot, std::move(doubts));
    // The change may have replaced the record.
    nextReview = nextHoldReview(slot.record(), usual, now);
    return isChanged;
}

} // namespace lockscope
