// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/holdperiod.h"

#include <algorithm>
#include <vector>

namespace lockscope {

HoldPeriod holdPeriod(const HoldChart& chart, const ChartPeriod& period)
{
    const SummedPeriod summed { period.fromMs, period.untilMs + 1, chart.gaps };
    HoldPeriod result;
    result.period = period;
    std::vector lanes(size_t(chart.lanes.size()), HoldLengths(HoldLengths::Resolution::Fine));
    result.observedMs = summed.observedMs(period.fromMs, std::min(period.untilMs, chart.known.untilMs));
    result.isIncomplete = chart.history->wasPolled;

    for (size_t i = 0; i < chart.holds.size(); ++i) {
        const ChartedHold& charted = chart.holds[i];
        HeldInterval held = chart.history->intervals[i];
        if (!period.overlaps(held.fromMs, held.fromMs + charted.lengthMs))
            continue;

        if (charted.lengthMs < held.lengthMs()) { // it was not seen again after a gap
            held.untilMs = held.fromMs + charted.lengthMs;
            held.measuredMs = -1;
            held.isUncertain = true;
            held.isOnlyEndingUncertain = false;
        }
        if (result.holds == 0 || held.lengthMs() > result.longestMs)
            result.longestFromMs = held.fromMs;
        result.add(held, summed);
        ++result.byMark[size_t(charted.mark)];
        if (!charted.isTraced)
            lanes[charted.lane].add(charted.lengthMs);
    }

    for (const LaneHold& hold : chart.traced) {
        if (period.overlaps(hold.fromMs, hold.fromMs + hold.lengthMs))
            lanes[hold.lane].add(hold.lengthMs);
    }
    for (const HoldLengths& lane : lanes)
        result.byLane += LaneFigures { lane.count(), lane.totalMs(), std::max<qint64>(lane.medianMs(), 0) };

    for (const ChartedTtl& ttl : chart.ttls) {
        if (ttl.period.fromMs <= period.untilMs && ttl.period.untilMs >= period.fromMs)
            result.ttlsMs += ttl.ttlMs;
    }
    return result;
}

} // namespace lockscope
