// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/liveactivity.h"

#include "families/lockrole.h"
#include "locks/holdend.h"
#include "recording/lockhistory.h"

#include <utility>

namespace lockscope {

namespace {

qint64 activitySteadyMs(SteadyTime time)
{
    return std::chrono::duration_cast<Milliseconds>(time.time_since_epoch()).count();
}

HeldInterval intervalEndedBy(const LockEvent& event, HoldEnd ending)
{
    return { .ended = ending,
        .isFromKnown = event.hold.isStartKnown && event.hold.heldMs >= 0,
        .isUncertain = event.inGap,
        .wasShortened = event.hold.wasShortened,
        .isLengthEstimated = event.hold.isAmbiguous,
        .measuredMs = qint32(std::min<qint64>(event.hold.heldMs, INT32_MAX)) };
}

} // namespace

LiveActivity::Group& LiveActivity::groupOf(qint32 database, const QByteArray& key, FamilyId family)
{
    // Held locks alone must not use up the room of the groups that are active.
    LockPlace place(database, groupPatternOf(key));
    if (std::ssize(m_groups) >= 2 * LockAccount::mostGroups && !m_groups.contains(place))
        place = {};

    Group& group = m_groups[place];
    group.activity.add({ .firstKey = key, .family = family });
    return group;
}

LiveActivity::Hold& LiveActivity::holdIn(quint32 slot)
{
    if (slot >= m_holds.size())
        m_holds.resize(size_t(slot) + 1);
    return m_holds[slot];
}

void LiveActivity::begin(Hold& hold, const Hold& next)
{
    end(hold, next.sinceMs);
    hold = next;
    ++hold.group->holders;
    hold.group->activity.sums.heldMs -= hold.sinceMs;
}

void LiveActivity::end(Hold& hold, qint64 untilMs)
{
    if (Group* group = std::exchange(hold.group, nullptr)) {
        --group->holders;
        group->activity.sums.heldMs += std::max(untilMs, hold.sinceMs);
    }
}

/// `offsetMs` converts the wall clock to the steady clock.
void LiveActivity::takeEvent(const LockEvent& event, qint64 offsetMs)
{
    Hold& hold = holdIn(event.id.slot);
    if (const std::optional<HoldEnd> ending = holdEndOf(event)) {
        const HeldInterval ended = intervalEndedBy(event, *ending);
        const bool isOpen = hold.group && hold.generation == event.id.generation;
        Group& group = isOpen ? *hold.group : groupOf(event.database, event.key, event.family);
        group.activity.sums.addEnding(ended);

        // The start has the time of a read, so only the measured length excludes the network delay.
        const bool isMeasured = isOpen && hold.isStartKnown && ended.isFromKnown && !m_permits.isShared(event.id.slot);
        end(hold, isMeasured ? hold.sinceMs + ended.lengthMs() : event.holdEndMs() + offsetMs);
    }

    const bool isAcquired = event.kind == LockEventKind::Acquired || event.kind == LockEventKind::HolderChanged;
    if (!isAcquired && event.kind != LockEventKind::Found)
        return;

    Group& group = groupOf(event.database, event.key, event.family);
    group.activity.sums.acquisitions += isAcquired ? 1 : 0;
    begin(hold, { &group, event.atMs + offsetMs, event.id.generation, isAcquired });
}

void LiveActivity::takePermit(const LockEvent& event, qint64 offsetMs)
{
    const std::optional<HoldEnd> ending = holdEndOf(event);
    const int change = ending ? -1 : 1;

    // A permit ends in the group in which it began, even if a declaration has regrouped its key since.
    auto& [group, count] = m_furtherHolders[event.id];
    if (!group)
        group = &groupOf(event.database, event.key, event.family);
    group->holders += change;

    ActivitySums& sums = group->activity.sums;
    sums.isShared = true;
    sums.heldMs -= change * (event.atMs + offsetMs);
    sums.acquisitions += event.kind == LockEventKind::Acquired ? 1 : 0;
    if (ending)
        sums.addEnding(intervalEndedBy(event, *ending));

    count += change;
    if (count == 0)
        m_furtherHolders.remove(event.id);
}

void LiveActivity::take(const LockDelta& delta, const EvidenceMoment& now)
{
    const qint64 nowMs = activitySteadyMs(now.steady);
    const qint64 offsetMs = nowMs - now.wallMs;
    for (const LockEvent& event : delta.events)
        takeEvent(event, offsetMs);

    for (const LockEvent& event : m_permits.take(delta, now))
        takePermit(event, offsetMs);

    // The table also changes without events, and events can be dropped.
    for (size_t slot = 0; delta.reset && slot < m_holds.size(); ++slot)
        end(m_holds[slot], nowMs);
    for (const LockId id : delta.removed) {
        if (Hold& hold = holdIn(id.slot); hold.generation == id.generation)
            end(hold, nowMs);
    }
    for (const SharedLock& lock : delta.changed) {
        if (Hold& hold = holdIn(lock->id.slot); !hold.group || hold.generation != lock->id.generation)
            begin(hold, { &groupOf(lock->database, lock->key, lock->family), nowMs, lock->id.generation });
    }
}

void LiveActivity::flushInto(GroupActivities& activities, SteadyTime now)
{
    const qint64 nowMs = activitySteadyMs(now);
    for (auto& [place, group] : m_groups) {
        ActivitySums& sums = group.activity.sums;
        sums.heldMs += group.holders * nowMs;
        const bool hasRoom = activities.size() < 2 * LockAccount::mostGroups || activities.contains(place);
        activities[hasRoom ? place : LockPlace()].add(group.activity);
        sums = { .heldMs = -group.holders * nowMs };
    }
    std::erase_if(m_groups, [](const auto& entry) { return entry.second.holders == 0; });
}

} // namespace lockscope
