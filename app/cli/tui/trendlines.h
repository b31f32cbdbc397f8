// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/activitytable.h"

#include <QStringList>

namespace lockscope::cli {

/// The lock groups as a menu with sparklines. A value.
struct TrendLines {
    QString header {};
    QStringList lines {};
    QStringList filters {}; ///< for each line, the filter that shows its locks; empty if there is none
    QList<LockPlace> places {}; ///< for each line
};

/// Omits the less important columns that do not fit into `width` cells. `order` has the `places` of the
/// previous lines, for orderActivityRows().
[[nodiscard]] TrendLines trendLines(ActivityTable table, const QList<LockPlace>& order, int width);

} // namespace lockscope::cli
