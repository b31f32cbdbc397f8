// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/state/slotcalendar.h"

#include <QHash>
#include <QSet>

#include <vector>

namespace lockscope {

/// Which slots of a LockStore have holds that are compared with each other, and which of these groups have changed.
/// A group is known only by a hash. Four bytes for each slot; one thread.
class PeerGroups {
public:
    using Id = quint32;
    static constexpr Id none = 0;

    /// `pattern` is a peerPatternOf(). Each database of each master has its own groups.
    [[nodiscard]] static Id idOf(QByteArrayView pattern, qint32 database, quint16 node);

    /// Moves the slot to `group`, which may be `none`. That changes the former group and the new one.
    void assign(quint32 slot, Id group);
    [[nodiscard]] quint32 sizeOf(Id group) const { return m_sizes.value(group); }
    void noteChanged(Id group) { m_changed.insert(group); }
    /// Wakes the slots of the groups that have changed since the previous call.
    void wakeChanged(SlotCalendar& calendar);

private:
    std::vector<Id> m_groups; // by slot
    QHash<Id, quint32> m_sizes;
    QSet<Id> m_changed;
};

} // namespace lockscope
