// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/heldchanges.h"

#include "assessment/assessment.h"

#include <algorithm>
#include <utility>

namespace lockscope {

void HeldChanges::take(const LockDelta& delta)
{
    const bool isNewCount = std::exchange(m_locks, delta.status.locks) != delta.status.locks;
    const bool hasEvents = !delta.events.empty() || delta.eventsDropped > 0 || !delta.waiterCounts.empty();
    const auto isMoreThanConfirmed = [](const SharedLock& lock) {
        return lock->state != LockState::Held || lock->renewals > 0 || mayHaveProblem(*lock);
    };
    m_hasAny = m_hasAny || delta.reset || !delta.removed.empty() || isNewCount || hasEvents
        || std::ranges::any_of(delta.changed, isMoreThanConfirmed);
}

} // namespace lockscope
