// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/holdplot.h"

#include "families/familyregistry.h"
#include "families/model/lockfamily.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Adds each range of cells in constant time, however wide it is.
class PlotRanges {
public:
    explicit PlotRanges(size_t cells)
        : m_cells(cells)
    {
    }

    void add(size_t first, size_t last)
    {
        m_steps.resize(m_cells + 1);
        ++m_steps[first];
        --m_steps[last + 1];
    }

    void add(const HoldGrid& grid, qint64 fromMs, qint64 untilMs)
    {
        if (fromMs <= grid.period.untilMs && untilMs >= grid.period.fromMs && fromMs <= untilMs)
            add(size_t(grid.columnOf(fromMs)), size_t(grid.columnOf(untilMs)));
    }

    template <typename Count, typename Stored = Count> [[nodiscard]] std::vector<Stored> counts() const
    {
        std::vector<Stored> all(m_cells);
        int count = 0;
        for (size_t i = 0; i + 1 < m_steps.size(); ++i) {
            count += m_steps[i];
            if (count != 0)
                all[i] = Count(count);
        }
        return all;
    }

private:
    size_t m_cells;
    std::vector<int> m_steps;
};

void plotHoldLengths(const HoldChart& chart, HoldPlot& plot)
{
    constexpr int narrowestBar = 6; // columns
    const HoldGrid& grid = plot.grid;
    const size_t cells = grid.cell(grid.rows, 0);
    std::vector<PlotRanges> bars(holdMarkCount, PlotRanges(cells));
    for (size_t i = 0; i < chart.holds.size(); ++i) {
        const HeldInterval& held = chart.history->intervals[i];
        const qint64 endMs = held.fromMs + chart.holds[i].lengthMs;
        if (!grid.period.overlaps(held.fromMs, endMs))
            continue;

        const auto mark = size_t(chart.holds[i].mark);
        const int row = grid.rowOf(chart.holds[i].level);
        const size_t first = grid.cell(row, int(grid.columnOf(held.fromMs)));
        const size_t last = grid.cell(row, int(grid.columnOf(endMs)));
        const bool endsLater = endMs > grid.period.untilMs;
        if (endsLater || last - first >= narrowestBar)
            bars[mark].add(first, last);

        std::vector<quint8>& endings = plot.layers[mark].endings;
        endings.resize(cells);
        if (!endsLater && endings[last] < 255)
            ++endings[last];
        ++plot.holdCount;
    }

    for (size_t mark = 0; mark < holdMarkCount; ++mark) {
        if (!plot.layers[mark].endings.empty())
            plot.layers[mark].bars = bars[mark].counts<bool, quint8>(); // bytes are faster to draw than bits
    }
}

void plotHoldLanes(const HoldChart& chart, HoldPlot& plot)
{
    constexpr double leastLoad = 1e-6;
    const HoldGrid& grid = plot.grid;
    const auto columns = size_t(grid.columns);
    plot.lanes.assign(size_t(chart.lanes.size()), std::vector<HoldLaneColumn>(columns));
    std::vector<PlotRanges> filled(plot.lanes.size(), PlotRanges(columns));
    const auto add = [&](const LaneHold& hold, HoldMark mark) {
        const qint64 endMs = hold.fromMs + hold.lengthMs;
        if (!grid.period.overlaps(hold.fromMs, endMs))
            return;

        std::vector<HoldLaneColumn>& lane = plot.lanes[hold.lane];
        const double left = grid.columnOf(hold.fromMs);
        const double right = grid.columnOf(endMs);
        const auto first = size_t(left);
        const auto last = size_t(right);
        lane[last].load += float(std::max(right - std::max(left, double(last)), leastLoad));
        if (first < last) {
            lane[first].load += float(double(first + 1) - left);
            filled[hold.lane].add(first + 1, last - 1);
        }
        if (endMs <= grid.period.untilMs)
            lane[last].mark = std::max(lane[last].mark, mark);
    };
    for (size_t i = 0; i < chart.holds.size(); ++i) {
        if (const ChartedHold& hold = chart.holds[i]; !hold.isTraced)
            add({ chart.history->intervals[i].fromMs, hold.lengthMs, hold.lane }, hold.mark);
    }
    for (const LaneHold& hold : chart.traced)
        add(hold, HoldMark::Ordinary);

    for (size_t lane = 0; lane < plot.lanes.size(); ++lane) {
        const std::vector<float> loads = filled[lane].counts<float>();
        for (size_t column = 0; column < columns; ++column)
            plot.lanes[lane][column].load += loads[column];
    }
}

/// A recording keeps a trace's count of waiters until the hold ends. Unless Redis lists them, nothing saw them later.
qint64 seenWaitEndMs(const HoldChart& chart, const WaitingInterval& wait)
{
    if (wait.fromMs > chart.tracedPeriod.untilMs || wait.untilMs <= chart.tracedPeriod.untilMs)
        return wait.untilMs;

    const RecordedName& lock = chart.history->locks[wait.lock];
    const FamilyId id = FamilyRegistry::instance().byName(lock.family);
    const bool areListed = id != FamilyId::None
        && FamilyRegistry::instance().family(id).waiters(lock.key).kind != WaiterSource::Kind::None;
    return areListed ? wait.untilMs : chart.tracedPeriod.untilMs;
}

void plotHoldPeriods(const HoldChart& chart, const QList<StorySpan>& traced, HoldPlot& plot)
{
    const HoldGrid& grid = plot.grid;
    PlotRanges waits { size_t(grid.columns) };
    PlotRanges overlaps = waits;
    PlotRanges gaps = waits;
    for (const WaitingInterval& wait : chart.history->waits)
        waits.add(grid, wait.fromMs, seenWaitEndMs(chart, wait));
    for (const HoldOverlap& overlap : chart.history->overlaps)
        overlaps.add(grid, overlap.fromMs, overlap.untilMs);
    for (const StorySpan& span : traced)
        (span.kind == StorySpan::Kind::Waiting ? waits : overlaps).add(grid, span.fromMs, span.untilMs);
    for (const ChartPeriod& gap : chart.gaps) {
        if (gap.untilMs > grid.period.fromMs)
            gaps.add(grid, gap.fromMs, gap.untilMs);
    }

    plot.waits = waits.counts<bool>();
    plot.overlaps = overlaps.counts<bool>();
    plot.gaps = gaps.counts<bool>();
}

} // namespace

double HoldGrid::columnOf(qint64 ms) const
{
    const double column = (double(ms) - double(period.fromMs)) * columns / double(period.untilMs - period.fromMs);
    return std::clamp(column, 0.0, columns - 0.001);
}

HoldPlot plotHolds(const HoldChart& chart, const QList<StorySpan>& traced, const HoldGrid& grid)
{
    HoldPlot plot { grid };
    plotHoldLengths(chart, plot);
    plotHoldLanes(chart, plot);
    plotHoldPeriods(chart, traced, plot);
    return plot;
}

} // namespace lockscope
