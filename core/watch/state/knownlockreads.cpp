// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/knownlockreads.h"

#include "assessment/assessment.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

/// A lock whose changes may go unheard is read once in this time, as far as the budget allows.
constexpr Milliseconds verifyRound = 1500ms;
constexpr Milliseconds visibleRound = 1000ms;
constexpr quint32 mostLooksPerTurn = 4096;
/// Only a few locks get an early check in each turn, so those behind this many others need no frequent look.
constexpr quint32 mostPromptLooks = 256;
constexpr Milliseconds crowdedLookRest = 10s;

} // namespace

KnownLockReads::KnownLockReads(
    LockTracker& tracker, VerifyQueue& queue, PollWatch& polls, const KnownNonLocks& nonLocks)
    : m_tracker(tracker)
    , m_queue(queue)
    , m_polls(polls)
    , m_nonLocks(nonLocks)
{
}

ChangeHints KnownLockReads::routineHints() const
{
    ChangeHints hints;
    hints.routine = m_polls.routine();
    return hints;
}

/// Where every change is heard, a lock that nobody doubts is read again only in case something went by unheard.
SteadyTime KnownLockReads::dueAt(const LockStore::Slot& slot, Milliseconds round) const
{
    const LockRecord& record = slot.record();
    const SteadyTime soonest = slot.verifiedAt + round;
    const bool isAtRest = m_nonLocks.isHeard() && (record.state == LockState::Held || record.state == LockState::NoTtl);
    if (!isAtRest)
        return soonest;

    const SteadyTime rested = slot.verifiedAt + KnownNonLocks::restOfLocks(m_tracker.store().size());
    return std::clamp(agesWithoutTtlAt(record), soonest, rested);
}

void KnownLockReads::requestVisible(SteadyTime now)
{
    for (const LockId id : m_visible) {
        const LockStore::Slot* slot = m_tracker.store().find(id);
        if (slot && m_tracker.owns(*slot) && dueAt(*slot, visibleRound) < now)
            m_queue.request(slot->record().key, VerifyQueue::Priority::Visible, routineHints());
    }
}

bool KnownLockReads::lookAt(const LockStore::Slot& slot, SteadyTime now)
{
    const LockRecord& record = slot.record();
    const SteadyTime due = dueAt(slot, verifyRound);
    const bool isDue = due < now || m_polls.takeEarlyCheck(slot, now);
    if (isDue)
        m_queue.request(record.key, VerifyQueue::Priority::Background, routineHints());

    // A reading that finds no change does not wake the slot, so the calendar asks again after a request.
    const bool looksAgainSoon = isDue || m_polls.mayCheckEarly(record);
    const SteadyTime soon = (isDue ? now : slot.verifiedAt) + verifyRound;
    m_tracker.store().reads().set(record.id.slot, looksAgainSoon ? soon : due);
    return isDue;
}

void KnownLockReads::requestDue(int most, SteadyTime now)
{
    if (now - m_lookedAt > verifyRound)
        requestSample(now);

    LockStore& store = m_tracker.store();
    int requested = 0;
    for (quint32 looked = 0; looked < mostLooksPerTurn && requested < most; ++looked) {
        const std::optional<quint32> index = store.reads().nextDue(m_nextSlot, now);
        m_nextSlot = index ? *index + 1 : 0;
        if (!index)
            return;

        const LockStore::Slot& slot = std::as_const(store).slot(*index);
        if (!slot.alive)
            store.reads().set(*index, SlotCalendar::never);
        if (!m_tracker.owns(slot))
            continue;

        if (lookAt(slot, now))
            ++requested;
        else if (looked >= mostPromptLooks && m_polls.mayCheckEarly(slot.record()))
            store.reads().set(*index, std::min(dueAt(slot, verifyRound), now + crowdedLookRest));
    }
}

/// A cluster that is down answers SCAN, refuses reads, and announces nothing. Only a read shows that.
void KnownLockReads::requestSample(SteadyTime now)
{
    const LockStore& store = m_tracker.store();
    for (quint32 looked = 0; looked < std::min(store.slotCount(), mostLooksPerTurn); ++looked) {
        m_sampledSlot = (m_sampledSlot + 1) % store.slotCount();
        if (const LockStore::Slot& slot = store.slot(m_sampledSlot); m_tracker.owns(slot)) {
            m_lookedAt = now;
            m_queue.request(slot.record().key, VerifyQueue::Priority::Background, routineHints());
            return;
        }
    }
}

} // namespace lockscope
