// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/diagnosis/holdchart.h"

#include <array>

namespace lockscope {

struct LaneFigures {
    qint64 holds = 0;
    qint64 heldMs = 0; ///< the whole lengths of these holds
    qint64 medianMs = 0; ///< within 5%
};

/// The figures of one period of a chart. A value; times are in ms.
struct HoldPeriod : HoldSums {
    ChartPeriod period {};
    std::array<qint64, holdMarkCount> byMark {};
    QList<LaneFigures> byLane {}; ///< by HoldChart::lanes
    QList<qint64> ttlsMs {}; ///< those of HoldChart::ttls that were in use
    qint64 longestFromMs = 0; ///< when the longest hold began
    qint64 observedMs = 0;
    bool isIncomplete = false; ///< polling may have missed holds
};

/// Pure function, for any thread. Takes time in proportion to the holds.
[[nodiscard]] HoldPeriod holdPeriod(const HoldChart& chart, const ChartPeriod& period);

} // namespace lockscope
