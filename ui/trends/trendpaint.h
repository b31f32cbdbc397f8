// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"
#include "trends/activitytrend.h"

#include <QColor>
#include <QRect>

#include <functional>

class QPainter;

// The small charts of the monitor. Each shows the last `span` seconds, with the present at the right. GUI thread.
namespace lockscope {

/// The color of a tone in a chart, which is no heavier than a badge of that tone.
[[nodiscard]] QColor laneColor(Tone tone);
/// `secondAgo` returns the value and tone of the second that ended so many seconds ago. A negative value is unknown.
void paintSparkline(QPainter& painter, const QRect& area, qsizetype span,
    const std::function<std::pair<float, Tone>(qsizetype)>& secondAgo);
/// A bar whose color and height show the verdict of each second, or only its activity. Unobserved time is hatched.
void paintVerdictTimeline(
    QPainter& painter, const QRect& area, qsizetype span, const ActivityTrend& trend, bool showsVerdicts);

} // namespace lockscope
