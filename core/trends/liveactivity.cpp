// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/liveactivity.h"

#include "families/lockrole.h"

#include <utility>

namespace lockscope {

LiveActivity::Group& LiveActivity::groupOf(const LockEvent& event)
{
    // Held locks alone must not use up the room of the groups that are active.
    LockPlace place(event.database, groupPatternOf(event.key));
    if (std::ssize(m_groups) >= 2 * LockAccount::mostGroups && !m_groups.contains(place))
        place = {};

    Group& group = m_groups[place];
    group.activity.add({ .firstKey = event.key, .family = event.family });
    return group;
}

void LiveActivity::add(const HoldChange& change)
{
    const HeldInterval& held = change.held;
    m_starts.resize(std::max(m_starts.size(), size_t(change.number) + 1));
    Start& start = m_starts[change.number];
    if (!held.hasEnded()) {
        start = { &groupOf(change.cause), change.atMs };
        ++start.group->holders;
        start.group->activity.sums.addStart(held);
        start.group->activity.sums.heldMs -= start.atMs;
        return;
    }

    // Both changes have the time of a read, so only the hold's length excludes the network delay.
    const bool isSeenWhole = held.isUnread || (held.fromMs == start.atMs && !held.isPartlyUnobserved());
    --start.group->holders;
    start.group->activity.sums.addEnding(held);
    start.group->activity.sums.heldMs += isSeenWhole ? start.atMs + held.lengthMs() : std::max(change.atMs, start.atMs);
}

void LiveActivity::take(const LockDelta& delta, const EvidenceMoment& now)
{
    m_holds.take(delta, now, [this](const HoldChange& change) { add(change); });
}

void LiveActivity::flushInto(GroupActivities& activities, SteadyTime now)
{
    const qint64 nowMs = m_holds.timeOf(now);
    for (auto& [place, group] : m_groups) {
        HoldSums& sums = group.activity.sums;
        sums.heldMs += group.holders * nowMs;
        const bool hasRoom = activities.size() < 2 * LockAccount::mostGroups || activities.contains(place);
        activities[hasRoom ? place : LockPlace()].add(group.activity);
        sums = { .heldMs = -group.holders * nowMs };
    }
    std::erase_if(m_groups, [](const auto& entry) { return entry.second.holders == 0; });
}

} // namespace lockscope
