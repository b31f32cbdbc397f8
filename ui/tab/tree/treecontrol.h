// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"
#include "tab/windowcontext.h"

class QMenu;

namespace lockscope {

class Connector;
class GroupDeclarer;
class LockDetailsPanel;
class LockTree;
class TableControl;

/// Keeps the tree's selection, the details and the lock actions on the same locks, and fills the menu of the selected
/// row. GUI thread.
class TreeControl final : public QObject {
    Q_OBJECT
public:
    /// All outlive the control.
    struct Parts {
        LockTree& tree;
        TableControl& table;
        LockDetailsPanel& details;
        GroupDeclarer& declarer;
        const Connector& connector;
    };
    TreeControl(const WindowContext& context, const Parts& parts);

    [[nodiscard]] QMenu* menu() const { return m_menu; }
    /// The menu of a row with a lock ends with the actions of `lockMenu`, which outlives this object.
    void setLockMenu(const QMenu* lockMenu) { m_lockMenu = lockMenu; }
    void followDetails(); ///< selects the row of the lock in the details

Q_SIGNALS:
    void lockShown(const lockscope::LockRecord& lock);

private:
    void followSelection(bool isNew);
    void publishSelection();
    void fillMenu();

    const WindowContext m_context;
    const Parts m_parts;
    QMenu* m_menu;
    const QMenu* m_lockMenu = nullptr;
    QList<LockRecord> m_problemLocks; // what a release of the selected problem takes
    std::pair<qint32, QByteArray> m_shown; // the database and key in the details
};

} // namespace lockscope
