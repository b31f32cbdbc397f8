// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/laneframe.h"
#include "reports/diagnosis/holdperiod.h"
#include "reports/diagnosis/holdplot.h"

#include <QImage>

namespace lockscope {

/// The holds of one period, ready to paint in any theme. A value.
struct HoldPicture {
    SharedHoldChart chart {}; ///< null: there is no picture
    QList<StorySpan> traced {};
    HoldPlot plot {};
    double pixelRatio = 1;
    HoldPeriod figures {}; ///< of the selected period, or else of the whole picture
    std::array<QImage, holdMarkCount> layers {}; ///< a pixel's index is its opacity
};

/// Completes a picture that has its chart, traced spans, grid, pixel ratio and the period of its figures. Any thread.
void makeHoldPicture(HoldPicture& picture);

/// Where the lengths are drawn: above the lanes.
[[nodiscard]] QRect holdLengthArea(const LaneFrame& frame);

// These functions run in the GUI thread. They stretch a picture of another period until its successor is ready.

/// The scale and the TTL lines, with their labels in the gutter.
void paintHoldScale(QPainter& painter, const LaneFrame& frame, const HoldChart& chart);
void paintHoldLengths(QPainter& painter, const LaneFrame& frame, const HoldPicture& picture);
void paintHoldLanes(QPainter& painter, const LaneFrame& frame, const HoldPicture& picture);
/// Fills the columns that are set, between the top and the bottom of `band`.
void paintHoldColumns(QPainter& painter, const LaneFrame& frame, const HoldGrid& grid, const std::vector<bool>& columns,
    const QRect& band, const QBrush& brush);
/// One mark, for the legend.
void paintHoldMark(QPainter& painter, const QPoint& center, HoldMark mark);

} // namespace lockscope
