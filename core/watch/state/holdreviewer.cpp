// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/holdreviewer.h"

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

bool HoldReviewer::review(WatchedPlace place, quint32 count, std::optional<Milliseconds> timeLimit)
{
    // A whole group can become overdue at once. Part of a round must not change more rows than fit into a frame.
    constexpr quint32 mostChangesPerPart = 500;
    const quint32 slots = m_store.slotCount();
    const quint32 mostChanges = count < slots ? mostChangesPerPart : slots;
    quint32 changes = 0;
    const SteadyTime now = m_clock.now();

    // The places of a store run in one thread, so they share the time limit in proportion to their locks.
    quint32 locksOfAllPlaces = 0;
    quint32 locksOfPlace = 0;
    const auto hasUsedItsTime = [&] {
        const bool readsClock = timeLimit && locksOfPlace % holdsPerClockRead == 0;
        return readsClock && (m_clock.now() - now) * locksOfAllPlaces >= *timeLimit * locksOfPlace;
    };

    for (quint32 looked = 0; looked < std::min(slots, count) && changes < mostChanges; ++looked) {
        m_reviewed = (m_reviewed + 1) % slots;
        if (m_reviewed == 0)
            m_heldByPattern = std::exchange(m_heldInRound, {});
        m_store.prefetch(m_reviewed + LockStore::prefetchDistance);
        LockStore::Slot& slot = m_store.slot(m_reviewed);
        locksOfAllPlaces += slot.alive ? 1 : 0;
        if (!place.owns(slot) || slot.record().state == LockState::Stale)
            continue;

        ++locksOfPlace;
        const bool isRestored = restoreAge(slot);
        changes += reviewHold(slot, now) || isRestored ? 1 : 0;
        if (hasUsedItsTime())
            break;
    }
    return changes > 0;
}

void HoldReviewer::reviewAll(WatchedPlace place)
{
    review(place, m_store.slotCount());
    // The first round has counted the peers.
    if (!m_heldByPattern.isEmpty() || !m_heldInRound.isEmpty())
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
    const LockRecord& record = slot.record();
    if (record.heldFor(now) < shortestCountedHold)
        return false;
    const std::optional<HoldHistory::Usual> usual = holds().usual(record.key);
    if (usual)
        ++m_heldInRound[usual->pattern];
    if (record.heldFor(now) < shortestSuspectHold)
        return false;
    LockDoubts doubts = reviewedDoubts(record, usual, usual ? m_heldByPattern.value(usual->pattern) : 0, now);
    if (record.extras->doubts ? doubts == *record.extras->doubts : doubts.isEmpty())
        return false;
    setDoubts(m_store, slot, std::move(doubts));
    return true;
}

} // namespace lockscope
