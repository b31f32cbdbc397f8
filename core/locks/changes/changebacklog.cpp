// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/changes/changebacklog.h"

#include <algorithm>
#include <utility>

namespace lockscope {

void ChangeBacklog::pace(LockDelta& delta, SteadyTime now)
{
    forgetRemoved(delta);
    if (!isEmpty() || delta.changed.size() > mostChanges) {
        holdBackUpdates(delta);
        addWaitingUpdates(delta);
    } else if (delta.changed.size() < leastUpdates) {
        // A busy list would soon need this memory again, but a quiet one gives it back.
        m_isInOrder.clear();
        m_waiting = std::vector<SharedLock>();
    }
    holdBackCompletion(delta.status);
    m_pacedAt = now;

    for (const SharedLock& lock : delta.changed) {
        if (lock->id.slot >= m_isDelivered.size())
            m_isDelivered.resize(size_t(lock->id.slot) + 1);
        m_isDelivered[lock->id.slot] = true;
    }
}

void ChangeBacklog::forgetRemoved(const LockDelta& delta)
{
    if (delta.reset) {
        m_isDelivered.clear();
        m_order.clear();
        m_isInOrder.clear();
        m_waiting.clear();
        m_beforeCompletion.reset();
    }

    for (const LockId id : delta.removed) {
        if (isDelivered(id.slot))
            m_isDelivered[id.slot] = false;
        std::ignore = takeWaiting(id.slot);
    }
}

void ChangeBacklog::holdBackUpdates(LockDelta& delta)
{
    std::vector<bool> hasEvent(m_isDelivered.size());
    for (const LockEvent& event : delta.events) {
        if (event.id.isValid() && isDelivered(event.id.slot))
            hasEvent[event.id.slot] = true;
    }

    // A dropped event can concern any lock that was read since the previous delta, or whose reply was being processed.
    constexpr Milliseconds replyProcessing { 250 };
    const SteadyTime droppedFrom = delta.eventsDropped > 0 ? m_pacedAt - replyProcessing : SteadyTime::max();

    for (SharedLock& lock : std::exchange(delta.changed, {})) {
        const quint32 slot = lock->id.slot;
        // An operator waits for the evidence of a trace, and the ledger limits the number of such locks.
        if (!isDelivered(slot) || hasEvent[slot] || lock->verifiedAt > droppedFrom || lock->extras->evidence) {
            std::ignore = takeWaiting(slot);
            delta.changed.push_back(std::move(lock));
        } else {
            holdBack(std::move(lock));
        }
    }

    // An event can concern a lock whose record has not changed again.
    for (const LockEvent& event : delta.events) {
        if (SharedLock lock = event.id.isValid() ? takeWaiting(event.id.slot) : SharedLock())
            delta.changed.push_back(std::move(lock));
    }
}

void ChangeBacklog::holdBack(SharedLock lock)
{
    const quint32 slot = lock->id.slot;
    if (slot >= m_waiting.size()) {
        m_waiting.resize(m_isDelivered.size());
        m_isInOrder.resize(m_isDelivered.size());
    }

    m_waiting[slot] = std::move(lock);
    if (!m_isInOrder[slot])
        m_order.push_back(slot);
    m_isInOrder[slot] = true;
}

SharedLock ChangeBacklog::takeWaiting(quint32 slot)
{
    const bool mayWait = slot < m_isInOrder.size() && m_isInOrder[slot];
    return mayWait ? std::exchange(m_waiting[slot], SharedLock()) : SharedLock();
}

void ChangeBacklog::addWaitingUpdates(LockDelta& delta)
{
    for (const LockId id : m_visible) {
        if (SharedLock lock = takeWaiting(id.slot))
            delta.changed.push_back(std::move(lock));
    }

    const size_t limit = std::max(mostChanges, delta.changed.size() + leastUpdates);
    while (!m_order.empty() && delta.changed.size() < limit) {
        if (SharedLock lock = takeWaiting(m_order.front()))
            delta.changed.push_back(std::move(lock));
        m_isInOrder[m_order.front()] = false;
        m_order.pop_front();
        if (m_beforeCompletion > 0U)
            --*m_beforeCompletion;
    }
}

void ChangeBacklog::holdBackCompletion(WatchStatus& status)
{
    if (!status.completeness.complete) {
        m_incomplete = { status.completeness, status.gapOpen, status.gapSinceMs };
        m_beforeCompletion.reset();
        return;
    }
    if (!m_incomplete)
        return;

    // Later updates do not count, or steady traffic could delay the completion forever.
    m_beforeCompletion = m_beforeCompletion.value_or(m_order.size());
    if (m_beforeCompletion == 0U) {
        m_incomplete.reset();
        m_beforeCompletion.reset();
        return;
    }
    status.completeness = m_incomplete->completeness;
    status.gapOpen = m_incomplete->gapOpen;
    status.gapSinceMs = m_incomplete->gapSinceMs;
}

} // namespace lockscope
