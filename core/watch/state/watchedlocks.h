// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/state/fieldowners.h"
#include "watch/state/lockstore.h"

#include <deque>

namespace lockscope {

/// Transitions on their way to the consumer, in the order in which they were noticed: the newest few thousand.
class LockEventLog {
public:
    void push(LockEvent event);
    /// Removes all events of a lock. False, and no change, if its first event has been taken already.
    [[nodiscard]] bool retract(LockId id);
    void noteMissed(quint64 events) { m_dropped += events; } ///< counted in LockDelta::eventsDropped
    void noteWaiters(WaiterCount count); ///< ignored if several hundred counts have not been taken
    void setMost(size_t events) { m_most = events; }
    [[nodiscard]] bool isEmpty() const { return m_events.empty() && m_waiterCounts.empty(); }
    /// Everything since the last call.
    [[nodiscard]] std::deque<LockEvent> take() { return std::exchange(m_events, {}); }
    /// Fills events, eventsDropped and waiterCounts.
    void takeInto(LockDelta& delta);

private:
    std::deque<LockEvent> m_events;
    std::vector<WaiterCount> m_waiterCounts;
    quint64 m_dropped = 0;
    size_t m_most = 5000;
};

/// Where the trackers of several places write: one table and one row of events.
struct WatchedLocks {
    std::shared_ptr<LockStore> store = std::make_shared<LockStore>();
    std::shared_ptr<LockEventLog> events = std::make_shared<LockEventLog>();
    std::shared_ptr<FieldOwners> owners = std::make_shared<FieldOwners>();
    std::shared_ptr<quint32> histories = std::make_shared<quint32>(0); ///< locks of the table whose beats are kept
};

} // namespace lockscope
