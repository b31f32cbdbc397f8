// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "monitor/locktreeitem.h"

namespace lockscope {

class TableFreeze;

/// Shows a LockOutline: problems, leads and groups with their locks, on one time axis. No row moves while the user
/// aims at one. It sends a LockRequest for a row's history and main action. GUI thread.
class LockTree final : public QTreeWidget {
    Q_OBJECT
public:
    LockTree(const LockTreeSources& sources, QWidget* parent);

    /// Call it after the report or the trends have changed.
    void refresh();
    void forget(); ///< for another deployment
    void setPeriod(const SelectedPeriod& period);
    [[nodiscard]] const SelectedPeriod& period() const { return m_sources.period; }

    [[nodiscard]] LockTreeItem* topRow(int index) const { return static_cast<LockTreeItem*>(topLevelItem(index)); }
    [[nodiscard]] LockTreeItem* selectedRow() const { return static_cast<LockTreeItem*>(selectedItems().value(0)); }
    /// Selects the row of this lock, or no row if it has none.
    void selectLock(const LockRecord& lock);
    [[nodiscard]] std::vector<LockId> visibleLocks() const;
    /// The worst problem that the user cannot see, because the tree is hidden or holds still; null if there is none.
    [[nodiscard]] const Problem* withheldProblem() const;

Q_SIGNALS:
    void refreshed();
    void groupChosen(const QByteArray& pattern); ///< the user wants all its locks; empty for the other groups
    void menuRequested(const QPoint& globalPosition); ///< for the selected row
    void periodSelected(const lockscope::SelectedPeriod& period); ///< by dragging across the lanes

protected:
    void drawRow(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    void resizeEvent(QResizeEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    void showRows(QTreeWidgetItem& parent, const QList<OutlineRow>& rows, bool isStill);
    void noteExpansion(QTreeWidgetItem* item);
    void open(const LockTreeItem& item);
    [[nodiscard]] const LockTreeItem* buttonAt(const QPoint& point) const; ///< a main action, or a More row
    [[nodiscard]] SelectedPeriod draggedPeriod(int x) const;

    LockTreeSources m_sources;
    LockOutline m_outline;
    TableFreeze* m_freeze;
    QHash<QByteArray, bool> m_chosenExpansions; // by the user
    QPersistentModelIndex m_pressedButton;
    std::optional<int> m_dragFromX;
    qint64 m_dragFromMs = 0;
    bool m_isStill = false;
    bool m_isArranging = false;
    mutable bool m_wasPainted = false;
};

} // namespace lockscope
