// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/lockcolumn.h"

#include <QRect>
#include <QRegion>

#include <functional>

class QPainter;

// Paints what spans several columns of the lock list: groups, holders, notes, and matches without a lock. GUI thread.

namespace lockscope {

class LockTableModel;

/// The part of a group's Key cell that expands and collapses it.
[[nodiscard]] QRect groupArrowRect(const QRect& keyCell);
/// How far the text of a row's Key cell is indented, in pixels.
[[nodiscard]] int keyIndentOf(const LockTableModel& model, int row);

/// Where one row is painted, in the coordinates of the viewport.
struct WideRow {
    QRect rect {};
    std::function<QRect(LockColumn)> cellOf {}; ///< the row's part of a column; empty if that is hidden
    QRegion exposed {}; ///< most frames repaint only the columns that time changes
    bool isSelected = false;
};

/// Paints over the row's cells.
void paintWideRow(QPainter& painter, const WideRow& area, const LockTableModel& model, int row);

} // namespace lockscope
