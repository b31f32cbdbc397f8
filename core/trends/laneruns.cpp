// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/laneruns.h"

namespace lockscope {

namespace {

TrendMark trendMarkAgo(const ActivityTrend& trend, qsizetype ago, bool showsVerdicts)
{
    const ActivitySecond* known = trend.secondAgo(ago);
    if (!known)
        return TrendMark::Before;
    const ActivitySecond& second = *known;
    if (!second.isObserved)
        return TrendMark::Unobserved;
    switch (showsVerdicts ? second.urgency : Urgency::None) {
    case Urgency::Blocking:
        return TrendMark::Blocking;
    case Urgency::Warning:
        return TrendMark::Warning;
    case Urgency::WorthChecking:
        return TrendMark::WorthChecking;
    case Urgency::None:
        break;
    }
    return second.isHeld || second.acquisitions > 0 ? TrendMark::Active : TrendMark::Idle;
}

} // namespace

QList<LaneRun> laneRuns(const ActivityTrend& trend, qsizetype span, int width, bool showsVerdicts)
{
    const auto xOf = [span, width](qsizetype ago) { return width - int(ago * width / span); };
    QList<LaneRun> runs;
    TrendMark pixel = TrendMark::Before;
    for (qsizetype ago = 0; ago < span; ++ago) {
        pixel = std::max(pixel, trendMarkAgo(trend, ago, showsVerdicts));
        const int left = xOf(ago + 1);
        if (left == xOf(ago))
            continue;
        if (runs.isEmpty() || runs.constLast().mark != pixel)
            runs += LaneRun { left, 0, pixel };
        runs.last().left = left;
        runs.last().width += xOf(ago) - left;
        pixel = TrendMark::Before;
    }
    return runs;
}

} // namespace lockscope
