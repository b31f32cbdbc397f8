// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/heldchanges.h"

#include "assessment/assessment.h"

#include <algorithm>
#include <utility>

namespace lockscope {

void HeldChanges::take(const LockDelta& delta)
{
    const std::pair<quint64, quint64> counts(delta.status.locks, delta.status.possible);
    const bool isNewCount = std::exchange(m_counts, counts) != counts;
    const bool hasEvents = !delta.events.empty() || delta.eventsDropped > 0 || !delta.waiterCounts.empty();
    const auto isMoreThanConfirmed = [](const SharedLock& lock) {
        return lock->state != LockState::Held || lock->renewals > 0 || mayHaveProblem(*lock);
    };
    m_hasAny = m_hasAny || delta.reset || !delta.removed.empty() || isNewCount || hasEvents
        || std::ranges::any_of(delta.changed, isMoreThanConfirmed);
}

} // namespace lockscope
