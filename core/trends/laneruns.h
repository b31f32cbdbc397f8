// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/activitytrend.h"

// Reduces the seconds of a lock group to the pixels of its lane. Pure functions and values, for any thread.
namespace lockscope {

/// In ascending order of what wins when several seconds share a pixel.
enum class TrendMark : quint8 { Before, Idle, Active, Unobserved, WorthChecking, Warning, Blocking };

/// Adjacent pixels with one mark.
struct LaneRun {
    int left = 0;
    int width = 0;
    TrendMark mark = TrendMark::Before;
};

/// The last `span` seconds on `width` pixels, with the present at the right, and the latest run first. Without
/// `showsVerdicts`, a second with a problem shows only its activity.
[[nodiscard]] QList<LaneRun> laneRuns(const ActivityTrend& trend, qsizetype span, int width, bool showsVerdicts);

} // namespace lockscope
