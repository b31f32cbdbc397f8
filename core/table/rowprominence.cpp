// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/rowprominence.h"

#include "assessment/ledger/watchedevidence.h"
#include "base/heap.h"
#include "families/lockrole.h"

#include <limits>

namespace lockscope {

void RowProminence::add(const LockRecord& lock)
{
    const quint32 slot = lock.id.slot;
    if (slot >= m_slots.size())
        growSparingly(m_slots, slot + 1);
    m_groupSizes.resize(size_t(std::numeric_limits<quint16>::max()) + 1);

    const auto group = quint16(qHash(groupPatternOf(lock.key), size_t(lock.database)));
    m_slots[slot] = { .group = group };
    ++m_groupSizes[group];
    m_undecided.push_back(slot);
    update(lock);
}

void RowProminence::update(const LockRecord& lock)
{
    if (isWaitedFor(lock))
        m_slots[lock.id.slot].prominence = Prominence::WaitedFor;
}

void RowProminence::remove(quint32 slot) { --m_groupSizes[m_slots[slot].group]; }

void RowProminence::decide()
{
    constexpr quint32 largestSmallGroup = 5;
    for (const quint32 index : m_undecided) {
        Slot& slot = m_slots[index];
        if (slot.prominence == Prominence::Ordinary && m_groupSizes[slot.group] <= largestSmallGroup)
            slot.prominence = Prominence::OfSmallGroup;
    }
    clearFully(m_undecided);
}

} // namespace lockscope
