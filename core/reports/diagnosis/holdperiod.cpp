// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/holdperiod.h"

#include <algorithm>
#include <cmath>

namespace lockscope {

namespace {

/// Counts the holds of one lane by their levels.
class LaneTally {
public:
    void add(qint64 lengthMs, int level)
    {
        if (size_t(level) >= m_byLevel.size())
            m_byLevel.resize(size_t(level) + 1);
        ++m_byLevel[size_t(level)];
        ++m_figures.holds;
        m_figures.heldMs += lengthMs;
    }

    [[nodiscard]] LaneFigures figures() const
    {
        LaneFigures result = m_figures;
        qint64 shorter = 0;
        for (size_t level = 0; level < m_byLevel.size() && 2 * shorter < result.holds; ++level) {
            shorter += m_byLevel[level];
            result.medianMs = std::llround(std::pow(10, double(level) / holdLevelsPerDecade));
        }
        return result;
    }

private:
    LaneFigures m_figures;
    std::vector<quint32> m_byLevel;
};

} // namespace

HoldPeriod holdPeriod(const HoldChart& chart, const ChartPeriod& period)
{
    const SummedPeriod summed { period.fromMs, period.untilMs + 1, chart.gaps };
    HoldPeriod result;
    result.period = period;
    std::vector<LaneTally> lanes(size_t(chart.lanes.size()));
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
            lanes[charted.lane].add(charted.lengthMs, charted.level);
    }

    for (const LaneHold& hold : chart.traced) {
        if (period.overlaps(hold.fromMs, hold.fromMs + hold.lengthMs))
            lanes[hold.lane].add(hold.lengthMs, holdLevelOf(hold.lengthMs));
    }
    for (const LaneTally& lane : lanes)
        result.byLane += lane.figures();

    for (const ChartedTtl& ttl : chart.ttls) {
        if (ttl.period.fromMs <= period.untilMs && ttl.period.untilMs >= period.fromMs)
            result.ttlsMs += ttl.ttlMs;
    }
    return result;
}

} // namespace lockscope
