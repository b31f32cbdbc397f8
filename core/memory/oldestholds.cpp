// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/oldestholds.h"

#include "memory/agefile.h"

#include <algorithm>

namespace lockscope {

void OldestHolds::offer(const LockRecord& lock)
{
    const SteadyTime start = lock.surelyHeldSince();
    const bool isFull = m_holds.size() >= mostStoredAges;
    if ((isFull && start >= m_holds.front().start) || !isAgeWorthStoring(lock))
        return;

    if (isFull) {
        std::ranges::pop_heap(m_holds, {}, &Hold::start);
        m_holds.pop_back();
    }
    m_holds.push_back({ start, lock });
    std::ranges::push_heap(m_holds, {}, &Hold::start);
}

std::vector<SharedLock> OldestHolds::take()
{
    std::vector<SharedLock> locks;
    locks.reserve(m_holds.size());
    for (Hold& hold : std::exchange(m_holds, {}))
        locks.push_back(std::move(hold.lock));
    return locks;
}

} // namespace lockscope
