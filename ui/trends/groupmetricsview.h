// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTableView>

class QMenu;

namespace lockscope {

class GroupMetricsModel;

/// The table of the Activity pane. A row is a link: a click or Enter sends a LockRequest for the group's page. A narrow
/// table omits its less important columns. GUI thread.
class GroupMetricsView final : public QTableView {
    Q_OBJECT
public:
    /// `groups` outlives it.
    GroupMetricsView(GroupMetricsModel& groups, QWidget* parent);

    [[nodiscard]] int hoveredRow() const { return m_hoveredRow; } ///< -1: none

protected:
    bool viewportEvent(QEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;

private:
    void fitColumns();
    void cycleSort(int column);
    void hover(int row);
    void openGroup(int row, qint64 atMs);
    [[nodiscard]] int barAt(const QPoint& position) const; ///< -1 outside the charts

    GroupMetricsModel& m_groups;
    QMenu* m_menu;
    QPersistentModelIndex m_pressed;
    int m_fittedWidth = 0; // of the viewport
    int m_hoveredRow = -1;
    int m_sortColumn = -1;
    bool m_isSortReversed = false;
};

} // namespace lockscope
