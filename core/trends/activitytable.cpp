// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/activitytable.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Samples come about once a second, so a fully observed bar can lack one.
constexpr qint64 activitySampleJitterMs = 1500;
/// Usual holds fill a quarter of a chart, and slow ones reach at least three quarters.
constexpr qint64 holdChartHeadroom = 4;
constexpr qint64 leastSlowdownFactor = 3;
/// The scheduler of a busy computer alone can lengthen holds by this much.
constexpr qint64 leastSlowdownMs = 20;
/// Fewer long holds in a row occur by chance.
constexpr qint64 leastSlowHolds = 8;

/// A slowdown can contain most of the bars or most of the holds, but rarely both.
qint64 usualHoldOfRow(const ActivityRow& row)
{
    std::vector<qint64> medians;
    for (const ActivityBar& bar : row.bars) {
        if (bar.medianMs >= 0)
            medians.push_back(bar.medianMs);
    }
    if (medians.empty())
        return 1;

    const auto middle = medians.begin() + qsizetype((medians.size() - 1) / 2);
    std::ranges::nth_element(medians, middle);
    return std::max<qint64>(std::min(*middle, row.total.lengths.medianMs()), 1);
}

/// In the bars in which a slowdown begins and ends, the many fast holds decide the median.
Slowdown withPartlySlowBars(Slowdown slowdown, const QList<ActivityBar>& bars)
{
    const auto isPartlySlow = [&](int bar) { return bars.value(bar).longestMs >= slowdown.medianMs * 3 / 4; };
    slowdown.firstBar -= isPartlySlow(slowdown.firstBar - 1) ? 1 : 0;
    slowdown.lastBar += isPartlySlow(slowdown.lastBar + 1) ? 1 : 0;
    return slowdown;
}

std::optional<Slowdown> slowdownOfRow(const ActivityRow& row, const ActivityLog::Entry& entry, qint64 firstBar)
{
    const qint64 usualMs = usualHoldOfRow(row);
    const qint64 slowMs = std::max(usualMs * leastSlowdownFactor, usualMs + leastSlowdownMs);
    const auto continuesRun = [&](int bar) {
        return bar < activityBarCount && (row.bars[bar].medianMs < 0 || row.bars[bar].medianMs >= slowMs);
    };

    std::optional<Slowdown> worst;
    qint64 worstCostMs = 0;
    for (int bar = 0; bar < activityBarCount; ++bar) {
        if (row.bars[bar].medianMs < slowMs)
            continue;

        Slowdown run { bar, bar, usualMs };
        HoldLengths lengths;
        for (; continuesRun(bar); ++bar) {
            lengths.add(entry.bars.value(firstBar + bar).lengths);
            run.lastBar = row.bars[bar].medianMs < 0 ? run.lastBar : bar;
        }
        run.medianMs = lengths.medianMs();

        const qint64 costMs = lengths.count() * run.medianMs;
        if (lengths.count() >= leastSlowHolds && costMs >= worstCostMs) {
            worst = run;
            worstCostMs = costMs;
        }
    }
    return worst ? std::optional(withPartlySlowBars(*worst, row.bars)) : worst;
}

bool isSlowdownAtGap(const Slowdown& slowdown, const ActivityTable& table)
{
    const std::array edges { slowdown.firstBar - 1, slowdown.firstBar, slowdown.lastBar, slowdown.lastBar + 1 };
    return std::ranges::any_of(
        edges, [&table](int bar) { return bar < 0 || (bar < activityBarCount && table.hasGap[size_t(bar)]); });
}

ActivityRow activityRowOf(const ActivityLog::Entry& entry, const ActivityLog& log, const ActivityTable& table)
{
    ActivityRow row { .group = entry.group };
    row.bars.resize(activityBarCount);
    const qint64 firstBar = log.firstBar();
    for (auto sums = entry.bars.cbegin(); sums != entry.bars.cend(); ++sums) {
        // One acquisition in a bar that has just begun must not dwarf the others.
        const qint64 observedMs = std::max(log.observed(sums.key()).ms, table.barMs / 2);
        row.bars[sums.key() - firstBar] = { double(sums->acquisitions) * 1000 / double(observedMs),
            sums->lengths.medianMs(), sums->lengths.longestMs(), sums->expiries };
        row.total.add(*sums);
    }

    if (table.observedMs > 0) {
        row.rate = double(row.total.acquisitions) * 1000 / double(table.observedMs);
        row.use = double(std::max<qint64>(row.total.heldMs, 0)) / double(table.observedMs);
    }
    row.isEstimated = table.isIncomplete || row.total.isEstimated();
    if (row.group.role == LockRole::Mutex && !row.group.place.second.isEmpty())
        row.slowdown = slowdownOfRow(row, entry, firstBar);
    if (row.slowdown)
        row.slowdown->bordersGap = isSlowdownAtGap(*row.slowdown, table);
    return row;
}

} // namespace

double ActivityRow::rateScale() const
{
    const double highest = std::ranges::max(bars, {}, &ActivityBar::rate).rate;
    return highest > 0 ? highest : 1;
}

qint64 ActivityRow::holdScaleMs() const
{
    const qint64 highest = std::ranges::max(bars, {}, &ActivityBar::medianMs).medianMs;
    return std::max({ highest, usualHoldOfRow(*this) * holdChartHeadroom, leastSlowdownMs });
}

ActivityTable activityTableOf(const ActivityLog& log)
{
    const qint64 barMs = activityBarMs(log.period());
    ActivityTable table { log.firstBar() * barMs, log.endMs(), barMs };
    for (int bar = 0; bar < activityBarCount; ++bar) {
        const ObservedTime time = log.observed(log.firstBar() + bar);
        const qint64 elapsedMs = std::min(barMs, table.endMs - table.startOf(bar));
        table.hasGap[size_t(bar)] = time.ms == 0 || time.ms + activitySampleJitterMs < elapsedMs;
        table.observedMs += time.ms;
        table.isIncomplete = table.isIncomplete || time.isIncomplete;
    }

    for (const ActivityLog::Entry& entry : log.entries())
        table.rows.append(activityRowOf(entry, log, table));
    std::ranges::sort(table.rows, [](const ActivityRow& one, const ActivityRow& other) {
        return std::tie(other.total.acquisitions, other.group.held, one.group.place)
            < std::tie(one.total.acquisitions, one.group.held, other.group.place);
    });
    return table;
}

void addTracedWaits(ActivityTable& table, const LockAccount& account, const TraceReport& trace)
{
    const bool isOutdated = trace.isFinal && trace.startedMs + trace.durationMs < table.fromMs;
    if (isOutdated || trace.stop == TraceStop::MonitorRefused)
        return;

    QHash<LockPlace, GroupSummary> traced;
    for (const QList<GroupSummary> groups = account.groups({}, &trace, {}); const GroupSummary& group : groups)
        traced.insert({ group.database, group.glob }, group);

    table.hasWaits = true;
    for (ActivityRow& row : table.rows) {
        const GroupSummary group = traced.value(row.group.place);
        row.refusals = group.refusals;
        row.waitTotalMs = group.waitTotalMs;
        row.waitMaxMs = group.waitMaxMs;
    }
}

} // namespace lockscope
