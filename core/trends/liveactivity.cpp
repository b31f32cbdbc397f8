// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/liveactivity.h"

#include "families/lockrole.h"
#include "locks/ownholds.h"
#include "locks/verdict.h"

#include <algorithm>
#include <utility>

namespace lockscope {

LiveActivity::Group& LiveActivity::groupOf(qint32 database, const QByteArray& key, FamilyId family)
{
    // Held locks alone must not use up the room of the groups that are active.
    LockPlace place(database, groupPatternOf(key));
    if (std::ssize(m_groups) >= 2 * LockAccount::mostGroups && !m_groups.contains(place))
        place = {};

    m_hasChanges = true;
    Group& group = m_groups[place];
    group.activity.add({ .firstKey = key, .family = family });
    return group;
}

void LiveActivity::addDeferred(quint32 slot, const LockEvent& found, qint64 atMs)
{
    Group& group = groupOf(found.database, found.key, found.family);
    m_deferredIn.resize(std::max(m_deferredIn.size(), size_t(slot) + 1));
    m_deferredIn[slot] = &group;

    if (group.deferred++ == 0)
        group.deferredUntilMs = atMs;
    ++group.holders;
    group.activity.sums.heldMs -= atMs;
}

/// The deferred keys of a group are held without a pause, so one made-up key stands for them.
void LiveActivity::countDeferredKeys(Group& group, qint64 nowMs)
{
    if (group.deferred > 0 && nowMs > group.deferredUntilMs)
        group.activity.sums.keys.add(0, nowMs - std::exchange(group.deferredUntilMs, nowMs));
}

/// The time of a deferred lock is counted up to this start, and from then on like that of any other.
LiveActivity::Group& LiveActivity::groupOfStart(const HoldChange& change)
{
    Group* group = change.slot < m_deferredIn.size() ? std::exchange(m_deferredIn[change.slot], nullptr) : nullptr;
    if (!group)
        return groupOf(change.cause.database, change.cause.key, change.cause.family);

    countDeferredKeys(*group, change.atMs);
    --group->deferred;
    --group->holders;
    group->activity.sums.heldMs += change.atMs;
    return *group;
}

void LiveActivity::addStart(const HoldChange& change)
{
    const quint32 lock = change.held.lock;
    m_startsMs.resize(std::max(m_startsMs.size(), size_t(change.number) + 1));
    m_startsMs[change.number] = change.atMs;
    m_keys.resize(std::max(m_keys.size(), size_t(lock) + 1));

    HeldKey& key = m_keys[lock];
    if (key.holders == 0) {
        Group& joined = groupOfStart(change);
        key = { &joined, change.atMs, KeyTimes::printOf(change.cause.key), 0, joined.newest };
        (joined.newest == noKey ? joined.oldest : m_keys[joined.newest].newer) = lock;
        joined.newest = lock;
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
    // The time for which the operator has paused a job says nothing about the length of its holds.
    const LockEvent& cause = change.cause;
    sums.addEnding(
        held, !isOwnHoldToken(cause.kind == LockEventKind::HolderChanged ? cause.previousToken : cause.token));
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
    (key.older == noKey ? key.group->oldest : m_keys[key.older].newer) = key.newer;
    (key.newer == noKey ? key.group->newest : m_keys[key.newer].older) = key.older;
}

/// A group can have a million held keys. The oldest ones stand for all, because no key can be busier than they are.
/// Brief holds are counted only when they end.
void LiveActivity::countHeldKeys(Group& group, qint64 nowMs)
{
    constexpr int mostCountedKeys = 8;
    constexpr qint64 leastCountedMs = 250;

    KeyTimes& times = group.activity.sums.keys;
    int counted = 0;
    for (quint32 lock = group.oldest; lock != noKey; lock = m_keys[lock].newer) {
        HeldKey& key = m_keys[lock];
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
    const auto takeChange = [this](const HoldChange& change) {
        m_hasChanges = true;
        change.held.hasEnded() ? addEnding(change) : addStart(change);
    };
    m_holds.take(delta, now, takeChange, {},
        [this](quint32 slot, const LockEvent& found, qint64 atMs) { addDeferred(slot, found, atMs); });

    for (const SharedLock& lock : delta.changed) {
        if (isPossible(*lock))
            groupOf(lock->database, lock->key, lock->family).activity.hasPossibleLocks = true;
    }

    // A census of the held locks would miss the waiters of brief holds.
    for (const WaiterCount& count : delta.waiterCounts) {
        qint64& waiting = groupOf(count.database, count.key, count.family).activity.waiting;
        waiting = std::max<qint64>(waiting, count.clients);
    }
}

void LiveActivity::flushGroup(const LockPlace& place, Group& group, GroupActivities& activities, qint64 nowMs)
{
    GroupSums& sums = group.activity.sums;
    sums.heldMs += group.holders * nowMs;
    countHeldKeys(group, nowMs);
    countDeferredKeys(group, nowMs);
    const bool hasRoom = activities.size() < 2 * LockAccount::mostGroups || activities.contains(place);
    activities[hasRoom ? place : LockPlace()].add(group.activity);

    sums = {};
    sums.heldMs = -group.holders * nowMs;
    group.activity.waiting = -1;
}

void LiveActivity::flushInto(GroupActivities& activities, SteadyTime now)
{
    // The shortest period must have every bar of a group that it shows.
    const qint64 activeMs = activityBarCount * activityBarMs(ActivityPeriod::TwoMinutes);
    const qint64 nowMs = m_holds.timeOf(now);

    // Until the turn moves on, a pass over many resting groups would report nothing new.
    constexpr qint64 restingPassMs = 900;
    const bool areAllResting
        = !m_hasChanges && nowMs >= m_activeUntilMs && std::ssize(m_groups) > RestingTurns::groupsPerTurn;
    if (areAllResting && std::abs(nowMs - m_flushedAtMs) < restingPassMs)
        return;
    m_hasChanges = false;
    m_flushedAtMs = nowMs;

    m_turns.beginRound(now);
    for (auto entry = m_groups.begin(); entry != m_groups.end();) {
        auto& [place, group] = *entry;
        if (group.activity.sums.hasEvents() || group.activity.waiting >= 0)
            m_activeUntilMs = group.activeUntilMs = nowMs + activeMs;

        const bool isEmpty = group.holders == 0;
        if (isEmpty || nowMs < group.activeUntilMs || m_turns.takeTurn())
            flushGroup(place, group, activities, nowMs);
        entry = isEmpty ? m_groups.erase(entry) : std::next(entry);
    }
}

} // namespace lockscope
