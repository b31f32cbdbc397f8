// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/lockcolumn.h"

#include <QColor>
#include <QRect>

#include <functional>

class QPainter;

// Paints the rows of the lock list that span all columns: groups, and matches without a lock. GUI thread.

namespace lockscope {

class LockTableModel;

/// The part of a group's row that expands and collapses it.
[[nodiscard]] QRect groupArrowRect(const QRect& row);

/// Where and how one row is painted, in the coordinates of the viewport.
struct WideRow {
    QRect rect {};
    std::function<QRect(LockColumn)> cellOf {}; ///< the row's part of a column; empty if that is hidden
    QColor selectedText {}; ///< the text color of a selected row; invalid for any other
};

/// Paints over the row's background, and paints nothing for the row of a lock.
void paintWideRow(QPainter& painter, const WideRow& area, const LockTableModel& model, int row);

} // namespace lockscope
