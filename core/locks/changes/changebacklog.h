// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"

#include <deque>

namespace lockscope {

/// Spreads mass updates over several deltas, so that a window can apply each delta within a frame. A lost connection,
/// for example, marks every lock as unconfirmed at once.
///
/// Only updates of locks that the consumer already has can wait. Resets, removals, new locks, events and the locks that
/// have an event are never delayed. The status becomes complete only after the updates that preceded it. One thread.
class ChangeBacklog {
public:
    /// Waiting updates fill a delta up to this number of changed locks.
    static constexpr size_t mostChanges = 1000;
    /// Even a full delta gets this many, so that the backlog drains under any traffic.
    static constexpr size_t leastUpdates = 250;

    /// Moves surplus updates out of `delta`, or waiting ones into it. Call it for every delta of one watch, in order.
    void pace(LockDelta& delta, SteadyTime now);
    /// The updates of these locks never wait.
    void setVisibleLocks(std::vector<LockId> ids) { m_visible = std::move(ids); }
    /// While this is false, further deltas are needed even if nothing changes.
    [[nodiscard]] bool isEmpty() const { return m_order.empty(); }

private:
    struct IncompleteStatus {
        Completeness completeness;
        bool gapOpen = false;
        qint64 gapSinceMs = 0;
    };

    void forgetRemoved(const LockDelta& delta);
    void holdBackUpdates(LockDelta& delta);
    void holdBack(SharedLock lock);
    [[nodiscard]] SharedLock takeWaiting(quint32 slot);
    void addWaitingUpdates(LockDelta& delta);
    void holdBackCompletion(WatchStatus& status);
    [[nodiscard]] bool isDelivered(quint32 slot) const { return slot < m_isDelivered.size() && m_isDelivered[slot]; }

    std::vector<bool> m_isDelivered; // by slot: the consumer has a record of its present lock
    std::vector<LockId> m_visible;
    SteadyTime m_pacedAt {};
    std::deque<quint32> m_order; // the slots whose updates have been held back, oldest first
    std::vector<bool> m_isInOrder; // by slot
    std::vector<SharedLock> m_waiting; // by slot; null if the update was superseded or delivered out of turn
    std::optional<IncompleteStatus> m_incomplete; // what the consumer was last told, unless that was "complete"
    std::optional<size_t> m_beforeCompletion; // entries of m_order that precede a completion
};

} // namespace lockscope
