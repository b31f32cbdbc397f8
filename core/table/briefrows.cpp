// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/briefrows.h"

#include "locks/renewedtoken.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Changes can wait for the next delta, but not for longer than this.
constexpr Milliseconds longestDeltaDelay { 500 };
constexpr quint32 detachedGenerationBit = 1U << 31U;

bool isBriefRowHandedOver(const BriefRows::Row& row, const LockRows& locks)
{
    const LockRecord* lock = locks.at(row.id.slot);
    if (!lock || lock == &*row.hold || lock->id != row.id)
        return false;
    return lock->firstSeen != row.hold->firstSeen || !continuesToken(*row.hold, *lock);
}

} // namespace

void BriefRows::refresh(std::vector<SharedLock> holds, const QSet<LockId>& selected, SteadyTime now)
{
    // A hold of 3 ms must not seem to be as old as the delta that brought it.
    const SteadyTime time = now - m_view.absorbedAt() < longestDeltaDelay ? m_view.absorbedAt() : now;
    const std::vector<Row> before = std::exchange(m_rows, {});
    m_rows.reserve(holds.size());
    for (SharedLock& hold : holds) {
        const LockId id = hold->id;
        m_rows.push_back({ id, std::move(hold), time });
    }

    m_endedCount = 0;
    for (size_t index = 0; index < before.size() && !selected.isEmpty(); ++index) {
        if (!selected.contains(before[index].id))
            continue;

        Row row = before[index];
        if (const LockRecord* held = m_view.record(row.id)) {
            row = { row.id, *held, time };
            std::erase_if(m_rows, [&row](const Row& other) { return other.id == row.id; });
        } else {
            row.ending = std::make_shared<const LockEnding>(LockEnding { *row.hold, LockEnd::Unknown, row.at });
            ++m_endedCount;
        }
        m_rows.insert(m_rows.begin() + std::min(qsizetype(index), count()), std::move(row));
    }
    m_peakCount = std::max(m_peakCount, count());
}

void BriefRows::clear()
{
    m_rows.clear();
    m_endedCount = m_peakCount = 0;
}

bool BriefRows::hasHandovers() const
{
    const std::shared_ptr<const LockRows> locks = m_view.rows();
    return std::ranges::any_of(m_rows, [&locks](const Row& row) { return isBriefRowHandedOver(row, *locks); });
}

void BriefRows::detachHandovers()
{
    const std::shared_ptr<const LockRows> locks = m_view.rows();
    for (Row& row : m_rows) {
        if (!isBriefRowHandedOver(row, *locks))
            continue;

        // Several selected rows can be earlier holds of one lock.
        row.id.generation = (row.id.generation ^ detachedGenerationBit) + (++m_detachments & 0xffffU);
        LockRecord hold = *row.hold;
        hold.id = row.id;
        row.hold = std::move(hold);
    }
}

bool BriefRows::hasPromoted() const
{
    return std::ranges::any_of(m_rows, [this](const Row& row) { return !row.ending && m_view.rowOf(row.id) >= 0; });
}

void BriefRows::removePromoted()
{
    std::erase_if(m_rows, [this](const Row& row) { return !row.ending && m_view.rowOf(row.id) >= 0; });
}

const BriefRows::Row* BriefRows::at(qsizetype index) const
{
    return index >= 0 && index < count() ? &m_rows[size_t(index)] : nullptr;
}

qsizetype BriefRows::indexOf(LockId id) const
{
    const auto found = std::ranges::find(m_rows, id, &Row::id);
    return found == m_rows.end() ? -1 : found - m_rows.begin();
}

} // namespace lockscope
