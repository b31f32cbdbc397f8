// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/lockaccount.h"
#include "locks/changes/lockdelta.h"

#include <map>

namespace lockscope {

/// Counts the current holds of each group of a watch, and keeps those that have been silent for longest. It lets a
/// continuous watch give each group a result in a time that does not depend on the number of locks. No I/O; one thread.
class HeldGroups {
public:
    /// A group with more holds keeps a sample, which prefers the older ones.
    static constexpr size_t mostKeptOfGroup = 256;
    static constexpr qsizetype mostKept = 20'000;

    struct Sample {
        std::vector<SharedLock> oldest; ///< at most `mostResultKeys` of each group
        QHash<LockPlace, qint64> counts; ///< of all holds, by database and glob
    };

    /// Every delta of one watch, in order.
    void take(const LockDelta& delta);
    [[nodiscard]] Sample sample() const;
    /// The number of groups that have had a hold.
    [[nodiscard]] qsizetype groupCount() const { return m_index.size(); }

private:
    using Order = std::pair<SteadyTime, quint32>; // the latest sign of the holder, and the slot
    struct Group {
        LockPlace place;
        qint64 held = 0;
        std::map<Order, SharedLock> kept {};
    };

    [[nodiscard]] quint16 numberOf(const LockRecord& lock);
    void put(const SharedLock& lock);
    void remove(quint32 slot);
    void dropKept(Group& group, quint32 slot);

    std::vector<Group> m_groups;
    QHash<LockPlace, quint16> m_index; // 1 + the position in m_groups
    std::vector<quint16> m_groupOfSlot; // as in m_index; 0: no lock
    QHash<quint32, SteadyTime> m_keptSince; // by slot
};

} // namespace lockscope
