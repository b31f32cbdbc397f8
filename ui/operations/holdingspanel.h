// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/heldlocks.h"

#include <QWidget>

class QLabel;
class QPushButton;
class QTreeWidget;
class QTreeWidgetItem;

namespace lockscope {

class GrantPanel;

/// The locks that the operator holds: a list with what is left of each, and the one chosen in full below.
class HoldingsPanel final : public QWidget {
    Q_OBJECT
public:
    /// `locks` outlives it.
    explicit HoldingsPanel(HeldLocks* locks, QWidget* parent = nullptr);
    void select(quint64 id);
    /// False hides the chosen lock's token and buttons, while the acquire dialog shows them.
    void setShowsDetails(bool showsDetails);
    /// Null if no lock is chosen. Valid until the held locks change.
    [[nodiscard]] const HeldLock* chosenLock() const;

private:
    void build();
    void updateLock(quint64 id);
    void fill(QTreeWidgetItem& item, const HeldLock& lock) const;
    void tick();
    void updateState();

    HeldLocks* m_locks;
    QTreeWidget* m_list;
    QLabel* m_empty;
    GrantPanel* m_grant;
    QPushButton* m_releaseAll;
    QPushButton* m_forget;
    QTimer* m_timer;
    QHash<quint64, QTreeWidgetItem*> m_items; // by HeldLock::id
    bool m_showsDetails = true;
};

} // namespace lockscope
