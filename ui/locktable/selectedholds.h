// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/lockgrouper.h"

#include <QSet>

class QItemSelectionModel;

namespace lockscope {

class LockTableModel;
struct ListSection;

/// Remembers the hold of each selected row as it was when the user selected the row, so that no handover, sort, filter
/// or grouping can aim an action at another hold. A group stands for the locks that it had then, unless only some of
/// its other rows are selected. Only the user adds a hold. GUI thread.
class SelectedHolds {
public:
    static constexpr int mostLocks = 10'000; ///< nobody can review more before acting on them

    /// Both outlive it.
    SelectedHolds(const LockTableModel& model, const QItemSelectionModel& selection)
        : m_model(model)
        , m_selection(selection)
    {
    }

    /// The user has changed the selection. Rows that were selected before keep their holds. Returns false if a group
    /// has too many locks to stand for them.
    bool takeUserChoice();
    /// Rows have moved or vanished. A single hold that has lost its row becomes the rowless().
    void followRows();
    void forget(int row); ///< so that takeUserChoice() reads the row again
    void forgetAll();
    /// Replaces the hold of the selected row of this lock with an earlier one.
    void replace(LockId id, const SharedLock& hold);

    /// The selected hold that has no row, because it has ended or was never listed; may be null.
    [[nodiscard]] const SharedLock& rowless() const { return m_rowless; }
    void setRowless(const SharedLock& hold) { m_rowless = hold; }
    /// The remembered hold of this key, with or without a row; null if there is none.
    [[nodiscard]] SharedLock holdOfKey(const LockRecord& lock) const;

    /// Of the locks that are still held, in the order of their rows.
    [[nodiscard]] QList<SharedLock> holds() const;
    [[nodiscard]] bool hasHeldLock() const; ///< whether holds() has any
    [[nodiscard]] QList<LockId> lockRows() const { return m_locks.keys(); } ///< without the locks of groups
    [[nodiscard]] QSet<ListGroup> groupRows() const { return { m_groups.keyBegin(), m_groups.keyEnd() }; }
    [[nodiscard]] bool hasLockRow(LockId id) const { return m_locks.contains(id); }
    [[nodiscard]] QList<int> rows() const; ///< ascending; includes rows whose locks have ended

private:
    using GroupHolds = QHash<ListGroup, QList<SharedLock>>;

    [[nodiscard]] static bool isPartlySelected(const ListSection& section, const QList<int>& selected);
    [[nodiscard]] QList<SharedLock> unlistedLocksOf(const ListSection& section) const;
    [[nodiscard]] SharedLock latestOf(LockId id, const SharedLock& hold) const;

    const LockTableModel& m_model;
    const QItemSelectionModel& m_selection;
    QHash<LockId, SharedLock> m_locks; // by the lock that the row shows now
    GroupHolds m_groups;
    GroupHolds m_rests; // of the rows for the locks that a group does not list
    QSet<ListGroup> m_partlySelected; // deselecting their last lock must not select all their locks
    SharedLock m_rowless;
};

} // namespace lockscope
