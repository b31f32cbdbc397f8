// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/watchedlocks.h"

#include <algorithm>

namespace lockscope {

void LockEventLog::push(LockEvent event)
{
    if (m_events.size() >= m_most) {
        m_events.pop_front();
        ++m_dropped;
    }
    m_events.push_back(std::move(event));
}

void LockEventLog::noteWaiters(WaiterCount count)
{
    constexpr size_t mostWaiterCounts = 500;
    if (m_waiterCounts.size() < mostWaiterCounts)
        m_waiterCounts.push_back(std::move(count));
}

bool LockEventLog::retract(LockId id)
{
    const auto isOwn = [id](const LockEvent& event) { return event.id == id; };
    const auto isFirst = [id](const LockEvent& event) {
        return event.id == id && (event.kind == LockEventKind::Found || event.kind == LockEventKind::Acquired);
    };
    const auto first = std::find_if(m_events.rbegin(), m_events.rend(), isFirst);
    if (first == m_events.rend())
        return false;
    m_events.erase(std::remove_if(std::prev(first.base()), m_events.end(), isOwn), m_events.end());
    return true;
}

void LockEventLog::takeInto(LockDelta& delta)
{
    delta.events.assign(std::make_move_iterator(m_events.begin()), std::make_move_iterator(m_events.end()));
    m_events.clear();
    delta.eventsDropped = std::exchange(m_dropped, 0);
    delta.waiterCounts = std::exchange(m_waiterCounts, {});
}

} // namespace lockscope
