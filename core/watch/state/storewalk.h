// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/state/lockstore.h"

#include <algorithm>

namespace lockscope {

/// A walk over all locks of a store, in steps whose cost does not depend on the number of locks. The store may change
/// between two steps: a lock that exists throughout the walk is visited exactly once. One thread.
class StoreWalk {
public:
    /// A step then takes at most a few milliseconds.
    static constexpr quint32 slotsPerStep = 4096;

    /// Calls `visit` with each live slot among the next `slotsPerStep`. Returns whether the walk has reached the end.
    template <typename Visit> bool step(LockStore& store, const Visit& visit)
    {
        const quint32 end = std::min(store.slotCount(), m_next + slotsPerStep);
        for (; m_next < end; ++m_next) {
            store.prefetch(m_next + LockStore::prefetchDistance);
            if (LockStore::Slot& slot = store.slot(m_next); slot.alive)
                visit(slot);
        }
        return m_next >= store.slotCount();
    }

private:
    quint32 m_next = 0;
};

} // namespace lockscope
