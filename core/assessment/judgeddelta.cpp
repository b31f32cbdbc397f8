// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/judgeddelta.h"

#include "families/selectedkey.h"

#include <algorithm>

namespace lockscope {

JudgedDelta::JudgedDelta(const LockDelta& delta)
    : m_whole(&delta)
{
    const auto isSelected = [](const SharedLock& lock) { return isOnlySelected(*lock); };
    if (std::ranges::none_of(delta.events, &LockEvent::isOfPossibleLock)
        && std::ranges::none_of(delta.changed, isSelected))
        return;

    LockDelta& filtered = m_filtered.emplace(delta);
    for (const SharedLock& lock : delta.changed) {
        if (isSelected(lock))
            filtered.removed.push_back(lock->id);
    }
    std::erase_if(filtered.changed, isSelected);
    std::erase_if(filtered.events, [](const LockEvent& event) { return event.isOfPossibleLock; });
}

} // namespace lockscope
