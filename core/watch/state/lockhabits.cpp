// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/locktracker.h"

#include "watch/holds/holdreview.h"

#include <algorithm>

// What the tracker learns of a lock's holder beside token and deadline: how it renews, how long it usually holds, and
// whether its connection is still there.

namespace lockscope {

namespace {

using namespace std::chrono_literals;
using std::chrono::duration_cast;

/// So many histories of renewals are kept without asking: ten megabytes at most.
constexpr quint32 manyHistories = 20'000;
/// A lock that ends this close to its deadline counts as expired.
constexpr auto expiryTolerance = 20ms;
/// Held locks are counted by pattern from this age on, well before the first of them can be suspected.
constexpr auto shortestCountedHold = 2s;

qint32 boundedMs(SteadyTime::duration time)
{
    return qint32(std::clamp<qint64>(duration_cast<Milliseconds>(time).count(), 0, INT32_MAX));
}

std::shared_ptr<const LockDoubts> shared(LockDoubts doubts)
{
    return doubts.isEmpty() ? nullptr : std::make_shared<const LockDoubts>(std::move(doubts));
}

bool bySlot(LockId a, LockId b) { return a.slot < b.slot; }

} // namespace

void LockTracker::setCloselyWatched(std::vector<LockId> ids)
{
    std::sort(ids.begin(), ids.end(), bySlot);
    m_close = std::move(ids);
}

// Where nothing told of the renewal when it came, its time follows from the lease that it has set.
void LockTracker::noteBeat(LockStore::Slot& slot, const LeaseEnd& fresh, const ChangeHints& hints, SteadyTime now)
{
    LockRecord& record = m_store.edit(slot);
    SeenRenewal beat;
    beat.leaseMs = boundedMs(Milliseconds(record.lease));
    if (hints.written || hints.extended) {
        beat.at = hints.written && hints.writtenAt != SteadyTime() ? hints.writtenAt : now;
    } else {
        beat.at = std::clamp(fresh.at - Milliseconds(record.lease), std::min(record.verifiedAt, now), now);
    }
    const RenewalRhythm* before = record.extras->rhythm.get();
    if (before)
        beat.at = std::max(beat.at, before->lastBeat + 1ms);
    beat.leaseMs = boundedMs(fresh.at - beat.at);
    if (record.state != LockState::Stale)
        beat.leftMs = boundedMs(record.deadline - beat.at);
    const bool hadHistory = before && !before->beats.empty();
    const bool isClose = std::binary_search(m_close.begin(), m_close.end(), record.id, bySlot);
    quint32& histories = *m_watched.histories;
    const bool keep = isClose || (hadHistory ? histories <= manyHistories : histories < manyHistories);
    record.extras.set(&LockExtras::rhythm, rhythmWithBeat(before, beat, keep));
    histories += (keep ? 1 : 0) - (hadHistory ? 1 : 0);
}

void LockTracker::noteQuiet(LockStore::Slot& slot, SteadyTime now)
{
    if (!slot.record().extras->rhythm)
        return;
    if (auto rhythm = rhythmSeenUntil(*slot.record().extras->rhythm, now)) {
        m_store.edit(slot).extras.set(&LockExtras::rhythm, std::move(rhythm));
        m_store.touch(slot);
    }
}

void LockTracker::giveBackHistory(const LockRecord& record)
{
    if (record.extras->rhythm && !record.extras->rhythm->beats.empty())
        --*m_watched.histories;
}

HoldHistory& LockTracker::holds()
{
    // All masters of a quorum see the same holds. Only the first one shares them, so that each hold counts once.
    return m_options.holds && (m_node == 0 || m_options.keysMove) ? *m_options.holds : m_holds;
}

void LockTracker::noteHold(const LockRecord& record, const HoldEnding& ending, SteadyTime end)
{
    const bool isLost = ending.loss != LossCause::None || ending.kind == LockEventKind::Evicted;
    if (!m_options.keepDeadlines || record.state == LockState::Stale || isLost)
        return;
    if (record.hasDeadline() && record.deadline <= end + expiryTolerance) {
        holds().noteExpiry(record.key);
    } else if (const std::optional<HoldClass> kind = holdClassOf(record, end)) {
        holds().offer({ eventOf(record, LockEventKind::Released, LockEventSource::Verify, true),
            record.surelyHeldFor(end), *kind });
    }
}

bool LockTracker::restoreAge(LockStore::Slot& slot)
{
    const std::optional<LockRecord> earlier
        = m_options.holds ? m_options.holds->earlier().take(slot.record()) : std::nullopt;
    if (!earlier)
        return false;
    LockRecord& record = m_store.edit(slot);
    record.firstSeen = earlier->firstSeen;
    record.packedIdle = earlier->packedIdle;
    record.acquiredAt = earlier->acquiredAt;
    record.isAcquiredAtEarliest = earlier->isAcquiredAtEarliest;
    record.ageDoubt = earlier->idleSeconds() > 1 ? AgeDoubt::Unchecked : earlier->ageDoubt;
    record.renewals = earlier->renewals;
    record.lease = std::max<Milliseconds>(record.lease, earlier->lease);
    m_store.touch(slot);
    return true;
}

bool LockTracker::reviewHolds(quint32 count)
{
    bool isNews = false;
    const quint32 slots = m_store.slotCount();
    const SteadyTime now = m_clock.now();
    for (quint32 looked = 0; looked < std::min(slots, count); ++looked) {
        m_reviewed = (m_reviewed + 1) % slots;
        if (m_reviewed == 0)
            m_heldByPattern = std::exchange(m_heldInRound, {});
        m_store.prefetch(m_reviewed + LockStore::prefetchDistance);
        LockStore::Slot& slot = m_store.slot(m_reviewed);
        if (!owns(slot) || slot.record().state == LockState::Stale)
            continue;
        isNews = restoreAge(slot) || isNews;
        isNews = reviewHold(slot, now) || isNews;
    }
    return isNews;
}

bool LockTracker::reviewHold(LockStore::Slot& slot, SteadyTime now)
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
    m_store.edit(slot).extras.set(&LockExtras::doubts, shared(std::move(doubts)));
    m_store.touch(slot);
    return true;
}

bool LockTracker::setPolling(LockId id, SteadyTime since, SteadyTime last, bool isKnown)
{
    LockStore::Slot* slot = m_store.find(id);
    if (!slot)
        return false;
    LockDoubts doubts = slot->record().extras->doubts ? *slot->record().extras->doubts : LockDoubts();
    if (doubts.polledSince == since && doubts.lastPolled == last && doubts.isPollingKnown == isKnown)
        return false;
    doubts.polledSince = since;
    doubts.lastPolled = last;
    doubts.isPollingKnown = isKnown;
    m_store.edit(*slot).extras.set(&LockExtras::doubts, shared(std::move(doubts)));
    m_store.touch(*slot);
    return true;
}

bool LockTracker::setHolderLink(LockId id, const QByteArray& token, const LockDoubts& found)
{
    LockStore::Slot* slot = m_store.find(id);
    if (!slot || !slot->record().hasToken || slot->record().token != token)
        return false;
    LockDoubts doubts = slot->record().extras->doubts ? *slot->record().extras->doubts : LockDoubts();
    doubts.link = found.link;
    doubts.identity = found.identity;
    doubts.address = found.address;
    doubts.lastConnected = found.lastConnected;
    doubts.goneSince = found.goneSince;
    m_store.edit(*slot).extras.set(&LockExtras::doubts, shared(std::move(doubts)));
    m_store.touch(*slot);
    return true;
}

} // namespace lockscope
