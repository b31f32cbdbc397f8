// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QAbstractItemDelegate;
class QHeaderView;

// The look of the Activity pane's table. `view` owns the results, and `groups` outlives them. GUI thread.
namespace lockscope {

class GroupMetricsModel;
class GroupMetricsView;

/// The column titles, with a time axis above each chart.
[[nodiscard]] QHeaderView* makeMetricsHeader(const GroupMetricsModel& groups, GroupMetricsView& view);
[[nodiscard]] QAbstractItemDelegate* makeMetricsDelegate(const GroupMetricsModel& groups, GroupMetricsView& view);

} // namespace lockscope
