// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/assessment.h"
#include "locks/lockrecord.h"
#include "table/lockcolumn.h"
#include "table/rowprominence.h"

#include <compare>

namespace lockscope {

/// Strict order of locks by a column, then by slot: no two rows are equal, so a row is found by binary search. Nothing
/// in it changes while time passes: what is left is ordered by deadline, and how long held by its beginning. Keys,
/// tokens and owners compare as bytes (who tells no owner, by its token), locks without TTL come behind all that have
/// one. States go by severity, then by Prominence, and then by how long they are held: descending, what is wrong comes
/// first and the youngest last, and no renewal moves a row. Thread-safe value.
class LockOrder {
public:
    LockOrder() = default;
    /// `prominence` may be null. Otherwise it outlives the order, and is read whenever a state is ranked.
    explicit LockOrder(LockSort sort, const RowProminence* prominence = nullptr)
        : m_sort(sort)
        , m_prominence(sort.column == LockColumn::State ? prominence : nullptr)
    {
    }
    [[nodiscard]] LockSort sort() const { return m_sort; }

    /// Whether the column is text: its rank is only the beginning of it.
    [[nodiscard]] bool isText() const { return m_spec->sortText != nullptr; }
    /// Orders locks by the column as far as 64 bits can, in ascending order.
    [[nodiscard]] quint64 rank(const LockRecord& record) const;
    /// The whole text of a text column, as bytes whose order is the column's.
    [[nodiscard]] QByteArray text(const LockRecord& record) const { return m_spec->sortText(record); }

    /// By the column alone; `equal` means that swapping the values moves no row.
    [[nodiscard]] std::strong_ordering compareColumn(const LockRecord& a, const LockRecord& b) const;
    [[nodiscard]] bool less(const LockRecord& a, const LockRecord& b) const
    {
        const auto ordering = compareColumn(a, b);
        return std::is_neq(ordering) ? std::is_lt(ordering) : a.id.slot < b.id.slot;
    }

private:
    LockSort m_sort;
    const RowProminence* m_prominence = nullptr;
    const LockColumnSpec* m_spec = &lockColumnSpec(m_sort.column);
};

/// 0 where nothing is wrong, up to 4; by the record alone, and in steps so wide that it seldom changes.
[[nodiscard]] int lockSeverity(const LockRecord& lock);
[[nodiscard]] int lockSeverity(const LockRecord& lock, int score); ///< for a caller that has its stuckScore()
/// The problem that the lock's row names as its state; empty if there is none, or if it is no reason to act on this
/// hold.
[[nodiscard]] std::optional<ProblemKind> lockProblem(const LockRecord& lock);
/// Whether the lock has a problem that keeps clients waiting.
[[nodiscard]] bool blocksClients(const LockRecord& lock);
/// The first eight bytes, big-endian, so that they compare like the text.
[[nodiscard]] quint64 textRank(QByteArrayView text);

} // namespace lockscope
