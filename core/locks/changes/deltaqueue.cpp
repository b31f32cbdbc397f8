// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/changes/deltaqueue.h"

#include <utility>

namespace lockscope {

bool DeltaQueue::push(LockDelta delta)
{
    const std::lock_guard guard(m_mutex);
    const bool wasEmpty = m_deltas.empty();
    if (m_deltas.size() < mostDeltas && m_entries < mostEntries) {
        m_entries += delta.events.size() + delta.changed.size() + delta.removed.size();
        m_deltas.push_back(std::move(delta));
        return wasEmpty;
    }
    if (!std::exchange(m_isMerging, true))
        m_deltas.emplace_back();
    mergeIntoLast(std::move(delta));
    return false;
}

void DeltaQueue::mergeIntoLast(LockDelta delta)
{
    LockDelta& last = m_deltas.back();
    if (delta.reset) {
        last.reset = true;
        last.removed.clear();
        m_removedSlots.clear();
        m_changed.clear();
    }
    for (const LockId& id : delta.removed) {
        if (const auto changed = m_changed.constFind(id.slot); changed != m_changed.cend() && (*changed)->id == id)
            m_changed.erase(changed);
        // Only the first removal of a slot can concern a lock that the consumer knows.
        if (!last.reset && !m_removedSlots.contains(id.slot)) {
            m_removedSlots.insert(id.slot);
            last.removed.push_back(id);
        }
    }
    for (const SharedLock& lock : delta.changed)
        m_changed.insert(lock->id.slot, lock);
    const size_t kept = std::min(delta.events.size(), mostMergedEvents - last.events.size());
    last.events.insert(last.events.end(), delta.events.begin(), delta.events.begin() + ptrdiff_t(kept));
    last.eventsDropped += delta.eventsDropped + delta.events.size() - kept;
    last.status = std::move(delta.status);
}

std::vector<LockDelta> DeltaQueue::takeAll()
{
    const std::lock_guard guard(m_mutex);
    if (std::exchange(m_isMerging, false))
        m_deltas.back().changed.assign(m_changed.cbegin(), m_changed.cend());
    m_changed.clear();
    m_removedSlots.clear();
    m_entries = 0;
    return std::exchange(m_deltas, {});
}

} // namespace lockscope
