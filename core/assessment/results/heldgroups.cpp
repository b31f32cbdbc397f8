// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/heldgroups.h"

#include "assessment/results/groupresults.h"

namespace lockscope {

void HeldGroups::take(const LockDelta& delta)
{
    if (delta.reset)
        *this = {};
    for (const LockId id : delta.removed)
        remove(id.slot);
    for (const SharedLock& lock : delta.changed) {
        if (isPossible(*lock))
            remove(lock->id.slot);
        else
            put(lock);
    }
}

quint16 HeldGroups::numberOf(const LockRecord& lock)
{
    LockPlace place(lock.database, groupPatternOf(lock.key));
    if (const quint16 known = m_index.value(place); known != 0)
        return known;
    if (m_index.size() >= LockAccount::mostGroups)
        place = {};
    quint16& number = m_index[place];
    if (number == 0) {
        m_groups.push_back({ place });
        number = quint16(m_groups.size());
    }
    return number;
}

void HeldGroups::put(const SharedLock& lock)
{
    const quint32 slot = lock->id.slot;
    if (slot >= m_groupOfSlot.size())
        m_groupOfSlot.resize(size_t(slot) + 1);
    const bool isNew = m_groupOfSlot[slot] == 0;
    if (isNew)
        m_groupOfSlot[slot] = numberOf(*lock);
    Group& group = m_groups[m_groupOfSlot[slot] - 1];
    if (isNew)
        ++group.held;
    else
        dropKept(group, slot);
    const SteadyTime since = lock->extras->rhythm ? lock->extras->rhythm->lastBeat : lock->surelyHeldSince();
    if (group.kept.size() >= (m_keptSince.size() < mostKept ? mostKeptOfGroup : size_t(mostResultKeys))) {
        const Order youngest = group.kept.rbegin()->first;
        if (since >= youngest.first)
            return;
        dropKept(group, youngest.second);
    }
    group.kept.emplace(Order(since, slot), lock);
    m_keptSince.insert(slot, since);
}

void HeldGroups::remove(quint32 slot)
{
    if (slot >= m_groupOfSlot.size() || m_groupOfSlot[slot] == 0)
        return;
    Group& group = m_groups[std::exchange(m_groupOfSlot[slot], 0) - 1];
    --group.held;
    dropKept(group, slot);
}

void HeldGroups::dropKept(Group& group, quint32 slot)
{
    if (const auto found = m_keptSince.constFind(slot); found != m_keptSince.cend()) {
        group.kept.erase({ *found, slot });
        m_keptSince.erase(found);
    }
}

HeldGroups::Sample HeldGroups::sample() const
{
    Sample sample;
    for (const Group& group : m_groups) {
        if (group.held > 0)
            sample.counts.insert(group.place, group.held);
        qsizetype left = mostResultKeys;
        for (auto hold = group.kept.begin(); hold != group.kept.end() && left-- > 0; ++hold)
            sample.oldest.push_back(hold->second);
    }
    return sample;
}

} // namespace lockscope
