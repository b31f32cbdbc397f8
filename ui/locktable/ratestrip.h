// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QCoreApplication>
#include <QRect>

class QLabel;
class QPainter;
class QTableView;

namespace lockscope {

class LockTableModel;
struct ActivityRow;

/// The chart and the rate of each group's acquisitions, to the right of the list's columns. It is no column, because
/// those are properties of a lock, which the CLI has too. GUI thread.
class RateStrip {
    Q_DECLARE_TR_FUNCTIONS(lockscope::RateStrip)

public:
    /// `view` shows `model`, and both outlive it.
    RateStrip(QTableView& view, const LockTableModel& model);

    /// In pixels; 0 unless the list is by lock group.
    [[nodiscard]] int wantedWidth() const;
    /// In the coordinates of the viewport. Empty if the columns leave too little room.
    [[nodiscard]] QRect rect() const;
    void placeTitle(); ///< call it when the columns or the grouping have changed
    void paintRow(QPainter& painter, int row, bool isSelected) const;

private:
    [[nodiscard]] const ActivityRow* activityAt(int row) const;

    QTableView& m_view;
    const LockTableModel& m_model;
    QLabel* m_title;
};

} // namespace lockscope
