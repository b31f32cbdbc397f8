// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/recentgroups.h"

#include <algorithm>
#include <vector>

namespace lockscope {

bool RecentGroups::set(const QList<GroupPast>& groups)
{
    QHash<ListGroup, Standing> standings;
    std::vector<const GroupPast*> recurring;
    for (const GroupPast& past : groups) {
        // A group that is near the limit must not fold and unfold by itself.
        const bool startsFolded = past.hasBriefHolds || m_standings.value(past.group).startsFolded;
        standings.insert(past.group,
            { .staysWhileFree = past.hasOtherKeys && past.acquisitions > 0,
                .hasOtherKeys = past.hasOtherKeys,
                .startsFolded = startsFolded,
                .hadWaiters = past.hadWaiters,
                .hasNote = past.hasNote });
        if (!past.hasOtherKeys && past.acquisitions > 1)
            recurring.push_back(&past);
    }

    // A lock that has its row keeps it, and the busiest of the others get the remaining ones.
    std::ranges::stable_sort(recurring, std::greater(), [this](const GroupPast* past) {
        return std::pair(m_standings.value(past->group).staysWhileFree, past->acquisitions);
    });
    recurring.resize(std::min(recurring.size(), size_t(mostFreeLocks)));
    for (const GroupPast* past : recurring)
        standings[past->group].staysWhileFree = true;

    return std::exchange(m_standings, standings) != standings;
}

} // namespace lockscope
