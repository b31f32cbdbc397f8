// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/activitytable.h"

#include <QRect>

class QColor;
class QFont;
class QPainter;

namespace lockscope {

/// The space on both sides of a cell's content in the Activity pane, in pixels.
inline constexpr int metricCellMargin = 8;
[[nodiscard]] QColor activityBarColor(bool isWarning);

/// The geometry and the painting of one chart cell, with the newest bar at the right. GUI thread.
class ActivityChart {
public:
    /// `table` outlives it.
    ActivityChart(const ActivityTable& table, const QRect& cell);

    [[nodiscard]] int barAt(int x) const; ///< the nearest one
    [[nodiscard]] QRect barRect(int bar) const; ///< at full height
    /// Round local times whose labels fit side by side, by their position.
    [[nodiscard]] QMap<int, QString> ticks(const QFont& font) const;

    void paintAxis(QPainter& painter) const;
    void paintRates(QPainter& painter, const ActivityRow& row) const;
    void paintHolds(QPainter& painter, const ActivityRow& row) const;

private:
    [[nodiscard]] int leftOf(int bar) const;
    void paintGround(QPainter& painter) const;
    void paintBar(QPainter& painter, int bar, double share, const QColor& color) const;

    const ActivityTable& m_table;
    const QRect m_cell;
    const QRect m_area;
};

} // namespace lockscope
