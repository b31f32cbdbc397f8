// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/diagnosis/holdchart.h"

#include <array>

// Reduces the holds of a chart to pixels. Pure functions, for any thread.
namespace lockscope {

/// A period and a scale of lengths, divided into pixels. Row 0 is at the top.
struct HoldGrid {
    ChartPeriod period { 0, 1 }; ///< not empty
    int columns = 1;
    int rows = 1;
    int topLevel = 1;

    /// Limited to the range from 0 to just below `columns`.
    [[nodiscard]] double columnOf(qint64 ms) const;
    [[nodiscard]] int rowOf(int level) const { return (rows - 1) * (topLevel - level) / topLevel; }
    [[nodiscard]] size_t cell(int row, int column) const { return size_t(row) * size_t(columns) + size_t(column); }
};

/// The holds with one mark. Both vectors are by HoldGrid::cell(), and empty if there is no such hold.
struct HoldLayer {
    std::vector<quint8> endings {}; ///< how many holds end in a cell, up to 255
    std::vector<quint8> bars {}; ///< whether a wide hold, or one that ends after the period, passes through it
};

struct HoldLaneColumn {
    float load = 0; ///< the mean number of holds; above 0 if there was any
    HoldMark mark = HoldMark::Ordinary; ///< the highest of the holds that end here
};

/// A value. Nothing is sampled: each hold of the period leaves a trace in its layer and in its lane.
struct HoldPlot {
    HoldGrid grid {};
    qint64 holdCount = 0;
    std::array<HoldLayer, holdMarkCount> layers {};
    std::vector<std::vector<HoldLaneColumn>> lanes {}; ///< by HoldChart::lanes
    // By column.
    std::vector<bool> waits {};
    std::vector<bool> overlaps {};
    std::vector<bool> gaps {};
};

/// `traced` is LockChronicle::tracedSpans. Takes time in proportion to the holds and the cells.
[[nodiscard]] HoldPlot plotHolds(const HoldChart& chart, const QList<StorySpan>& traced, const HoldGrid& grid);

} // namespace lockscope
