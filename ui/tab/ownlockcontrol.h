// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tab/windowcontext.h"

#include <QTimer>

class QMenu;

namespace lockscope {

class HeldLocks;
class LockDetailsPanel;
class OwnLockBox;
class TableControl;

/// Shows the operator's own locks: as pinned rows of the list, and with their controls in the details. Warns when one
/// is lost. GUI thread.
class OwnLockControl final : public QObject {
    Q_OBJECT
public:
    /// All outlive it.
    OwnLockControl(const WindowContext& context, HeldLocks& held, const TableControl& table, LockDetailsPanel& details);

    /// Opens the list at the row of this HeldLock::id, and selects only that row.
    void select(quint64 id);
    /// Adds Extend and Release, if the only selected row is an own lock that is held.
    void addMenuActions(QMenu& menu) const;

private:
    void updateRow(quint64 id);
    void followMoment();
    void showControls();
    void showLoss(quint64 id);
    void selectNext();
    void verifyUnwatched();
    void forgetEnded();
    [[nodiscard]] quint64 controlledLock() const; ///< 0: none

    const WindowContext m_context;
    HeldLocks& m_held;
    const TableControl& m_table;
    LockDetailsPanel& m_details;
    OwnLockBox* m_box;
    QTimer m_review; // runs while there are own locks
};

} // namespace lockscope
