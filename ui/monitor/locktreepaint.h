// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "monitor/locktreeitem.h"

// Paints the rows and the header of a LockTree. GUI thread.
namespace lockscope {

/// The wall time at `x` in the tree's viewport, limited to the time axis.
[[nodiscard]] qint64 treeTimeAt(const QTreeWidget& tree, const LockTrends& trends, int x);
void paintTreeRow(QPainter& painter, const QRect& rect, const LockTreeItem& item);
/// A header with the time axis that all lanes share. `trends` outlives `tree`, which owns the header.
[[nodiscard]] QHeaderView* makeTreeHeader(QTreeWidget& tree, const LockTrends& trends);

} // namespace lockscope
