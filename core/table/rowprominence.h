// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <vector>

namespace lockscope {

/// Orders locks of equal severity, in ascending order.
enum class Prominence : quint8 { Ordinary, OfSmallGroup, WaitedFor };

/// Decides which rows come before the crowd. A lock is of a small group if its group has at most five locks when it
/// appears, and is waited for from its first waiter until it ends. Neither is withdrawn, so that rows hold still. Its
/// owner synchronizes access.
class RowProminence {
public:
    /// A lock has appeared. It stays ordinary until decide().
    void add(const LockRecord& lock);
    /// Any later record of a lock.
    void update(const LockRecord& lock);
    void remove(quint32 slot);
    /// Call it after a batch of add(), whose locks count as having appeared together.
    void decide();

    [[nodiscard]] Prominence of(quint32 slot) const
    {
        return slot < m_slots.size() ? m_slots[slot].prominence : Prominence::Ordinary;
    }

private:
    struct Slot {
        quint16 group = 0;
        Prominence prominence = Prominence::Ordinary;
    };

    std::vector<Slot> m_slots;
    /// By a hash of the group, which bounds the memory. A collision only makes a small group count as a large one.
    std::vector<quint32> m_groupSizes;
    std::vector<quint32> m_undecided;
};

} // namespace lockscope
