// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/peergroups.h"

#include <algorithm>
#include <array>
#include <utility>

namespace lockscope {

PeerGroups::Id PeerGroups::idOf(QByteArrayView pattern, qint32 database, quint16 node)
{
    return std::max(Id(qHashMulti(0, pattern, database, node)), none + 1);
}

void PeerGroups::assign(quint32 slot, Id group)
{
    if (slot >= m_groups.size() && group == none)
        return;
    if (slot >= m_groups.size())
        m_groups.resize(size_t(slot) + 1, none);

    const Id former = std::exchange(m_groups[slot], group);
    if (former == group)
        return;
    if (former != none) {
        if (--m_sizes[former] == 0)
            m_sizes.remove(former);
        else
            noteChanged(former);
    }
    if (group != none && ++m_sizes[group] > 1)
        noteChanged(group);
}

void PeerGroups::wakeChanged(SlotCalendar& calendar)
{
    if (m_changed.isEmpty())
        return;

    // Most slots are ruled out by a flag, which costs far less than a lookup.
    const QSet<Id> changed = std::exchange(m_changed, {});
    std::array<bool, 4096> mayBeChanged {};
    for (const Id group : changed)
        mayBeChanged[group % mayBeChanged.size()] = true;

    for (quint32 slot = 0; slot < m_groups.size(); ++slot) {
        const Id group = m_groups[slot];
        if (mayBeChanged[group % mayBeChanged.size()] && changed.contains(group))
            calendar.wake(slot);
    }
}

} // namespace lockscope
