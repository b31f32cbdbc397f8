// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/diagnosis/holdchart.h"

#include <array>

namespace lockscope {

/// The figures of one period of a chart. A value; times are in ms.
struct HoldPeriod {
    ChartPeriod period {};
    qint64 holds = 0;
    std::array<qint64, holdMarkCount> byMark {};
    qint64 shortened = 0; ///< ordinary holds that expired because their holder had shortened the TTL
    QList<qint64> byLane {}; ///< by HoldChart::lanes
    QList<qint64> ttlsMs {}; ///< those of HoldChart::ttls that were in use
    qint64 medianMs = -1; ///< of the holds that were seen from start to end; -1 if there is none
    qint64 longestMs = -1;
    qint64 longestFromMs = 0; ///< when the longest hold began
    qint64 observedMs = 0;
    qint64 inUseMs = 0; ///< the observed time with at least one hold
    qint64 observedStarts = 0;
    qint32 mostWaiters = -1; ///< -1: unknown
    bool isEstimated = false; ///< most lengths are estimates
    bool isIncomplete = false; ///< polling may have missed holds
};

/// Pure function, for any thread. Takes time in proportion to the holds.
[[nodiscard]] HoldPeriod holdPeriod(const HoldChart& chart, const ChartPeriod& period);

} // namespace lockscope
