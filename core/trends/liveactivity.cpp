// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/liveactivity.h"

#include "families/lockrole.h"

#include <algorithm>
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

void LiveActivity::addStart(const HoldChange& change)
{
    const quint32 slot = change.held.lock;
    m_startsMs.resize(std::max(m_startsMs.size(), size_t(change.number) + 1));
    m_startsMs[change.number] = change.atMs;
    m_keys.resize(std::max(m_keys.size(), size_t(slot) + 1));

    HeldKey& key = m_keys[slot];
    if (key.holders == 0) {
        Group& joined = groupOf(change.cause);
        key = { &joined, change.atMs, KeyTimes::printOf(change.cause.key), 0, joined.newest };
        (joined.newest == noSlot ? joined.oldest : m_keys[joined.newest].newer) = slot;
        joined.newest = slot;
    }

    ++key.holders;
    ++key.group->holders;
    key.group->activity.sums.addStart(change.held);
    key.group->activity.sums.heldMs -= change.atMs;
}

void LiveActivity::addEnding(const HoldChange& change)
{
    const HeldInterval& held = change.held;
    const qint64 startMs = m_startsMs[change.number];
    HeldKey& key = m_keys[held.lock];
    GroupSums& sums = key.group->activity.sums;

    // Both changes have the time of a read, so only the hold's length excludes the network delay.
    const bool isSeenWhole = held.isUnread || (held.fromMs == startMs && !held.isPartlyUnobserved());
    const qint64 endMs = isSeenWhole ? startMs + held.lengthMs() : std::max(change.atMs, startMs);
    --key.group->holders;
    sums.addEnding(held);
    sums.heldMs += endMs;
    if (--key.holders > 0)
        return;

    // Time that countHeldKeys() has skipped belongs to earlier bars.
    const bool wasSkipped = key.group->skippedAtMs > key.countedUntilMs;
    const qint64 fromMs = wasSkipped ? std::min(key.group->skippedAtMs, endMs) : key.countedUntilMs;
    sums.keys.add(key.print, endMs - fromMs);
    unlink(key);
}

void LiveActivity::unlink(const HeldKey& key)
{
    (key.older == noSlot ? key.group->oldest : m_keys[key.older].newer) = key.newer;
    (key.newer == noSlot ? key.group->newest : m_keys[key.newer].older) = key.older;
}

/// A group can have a million held keys. The oldest ones stand for all, because no key can be busier than they are.
/// Brief holds are counted only when they end.
void LiveActivity::countHeldKeys(Group& group, qint64 nowMs)
{
    constexpr int mostCountedKeys = 8;
    constexpr qint64 leastCountedMs = 250;

    KeyTimes& times = group.activity.sums.keys;
    int counted = 0;
    for (quint32 slot = group.oldest; slot != noSlot; slot = m_keys[slot].newer) {
        HeldKey& key = m_keys[slot];
        const qint64 ms = nowMs - std::max(key.countedUntilMs, group.skippedAtMs);
        if (ms < leastCountedMs)
            return;
        if (counted++ == mostCountedKeys) {
            times.addUncounted(ms);
            group.skippedAtMs = nowMs;
            return;
        }
        times.add(key.print, ms);
        key.countedUntilMs = nowMs;
    }
}

void LiveActivity::take(const LockDelta& delta, const EvidenceMoment& now)
{
    m_holds.take(delta, now,
        [this](const HoldChange& change) { change.held.hasEnded() ? addEnding(change) : addStart(change); });

    // A census of the held locks would miss the waiters of brief holds.
    for (const SharedLock& lock : delta.changed) {
        const quint32 slot = lock->id.slot;
        if (lock->extras->waiters > 0 && slot < m_keys.size() && m_keys[slot].holders > 0) {
            qint64& waiting = m_keys[slot].group->activity.waiting;
            waiting = std::max<qint64>(waiting, lock->extras->waiters);
        }
    }
}

void LiveActivity::flushInto(GroupActivities& activities, SteadyTime now)
{
    const qint64 nowMs = m_holds.timeOf(now);
    for (auto& [place, group] : m_groups) {
        GroupSums& sums = group.activity.sums;
        sums.heldMs += group.holders * nowMs;
        countHeldKeys(group, nowMs);
        const bool hasRoom = activities.size() < 2 * LockAccount::mostGroups || activities.contains(place);
        activities[hasRoom ? place : LockPlace()].add(group.activity);

        sums = {};
        sums.heldMs = -group.holders * nowMs;
        group.activity.waiting = 0;
    }
    std::erase_if(m_groups, [](const auto& entry) { return entry.second.holders == 0; });
}

} // namespace lockscope
