// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/activitytable.h"

#include "trends/activityorder.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Samples come about once a second, so a fully observed bar can lack one.
constexpr qint64 activitySampleJitterMs = 1500;
/// Usual holds fill a quarter of a chart, and slow ones reach at least three quarters.
constexpr qint64 holdChartHeadroom = 4;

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

/// A watch that falls behind takes a few consecutive holds with the same token for one, and marks it as an estimate.
bool isExplainedByEstimates(const Slowdown& slowdown, const ActivityLog::Entry& entry, qint64 barMs)
{
    constexpr double mostMergedHolds = 6;
    if (slowdown.oneIn == 1 || slowdown.factor() >= mostMergedHolds)
        return false;

    qint64 estimates = 0;
    qint64 holds = 0;
    for (auto bar = entry.bars.lowerBound(slowdown.fromMs / barMs);
         bar != entry.bars.cend() && bar.key() * barMs < slowdown.untilMs; ++bar) {
        estimates += bar->estimates;
        holds += bar->lengths.count();
    }
    return estimates * slowdown.oneIn > holds;
}

std::optional<Slowdown> slowdownOfRow(const ActivityLog::Entry& entry, const ActivityTable& table)
{
    const ActivityGroup& group = entry.group;
    if (group.role != LockRole::Mutex || group.place.second.isEmpty())
        return std::nullopt;

    std::optional<Slowdown> worst;
    for (const Slowdown& slowdown : group.slowdowns) {
        const bool isInPeriod = slowdown.untilMs > table.fromMs && slowdown.fromMs < table.endMs;
        const bool isWorse = !worst || slowdown.isOngoing || slowdown.costMs >= worst->costMs;
        if (isInPeriod && isWorse && !isExplainedByEstimates(slowdown, entry, table.barMs))
            worst = slowdown;
    }
    return worst;
}

/// The median would hide a slow minority.
qint64 chartedHoldMs(const HoldLengths& lengths, const std::optional<Slowdown>& slow, qint64 fromMs, qint64 untilMs)
{
    const bool hasSlowMinority = slow && slow->oneIn > 1 && fromMs < slow->untilMs && untilMs > slow->fromMs;
    if (!hasSlowMinority)
        return lengths.medianMs();
    const qint64 leastMs = std::max(slowHoldMs(slow->usualMs), slow->slowMs / 3);
    return std::max(lengths.medianMs(), lengths.atLeast(leastMs).medianMs());
}

ActivityRow activityRowOf(const ActivityLog::Entry& entry, const ActivityLog& log, const ActivityTable& table)
{
    ActivityRow row { .group = entry.group };
    row.slowdown = slowdownOfRow(entry, table);
    row.bars.resize(activityBarCount);
    const qint64 firstBar = log.firstBar();
    for (auto sums = entry.bars.cbegin(); sums != entry.bars.cend(); ++sums) {
        // One acquisition in a bar that has just begun must not dwarf the others.
        const qint64 observedMs = std::max(log.observed(sums.key()).ms, table.barMs / 2);
        const qint64 startMs = sums.key() * table.barMs;
        row.bars[sums.key() - firstBar] = { double(sums->acquisitions) * 1000 / double(observedMs),
            sums->lengths.medianMs(), sums->lengths.longestMs(), sums->expiries,
            chartedHoldMs(sums->lengths, row.slowdown, startMs, startMs + table.barMs) };
        row.total.add(*sums);
    }

    if (table.observedMs > 0) {
        row.rate = double(row.total.acquisitions) * 1000 / double(table.observedMs);
        row.use = double(std::max<qint64>(row.total.heldMs, 0)) / double(table.observedMs);
        row.busy = std::min(row.total.keys.leastMs() / double(table.observedMs), 1.0);
        row.busyAtMost = std::min({ row.total.keys.mostMs() / double(table.observedMs), row.use, 1.0 });
    }
    row.isEstimated = table.isIncomplete || row.total.isEstimated();

    const WaitingSpell& spell = row.group.waiting;
    row.waiting = spell.clientsAt(table.endMs);
    row.hadWaiters = spell.clients > 0 && spell.untilMs > table.fromMs && spell.fromMs <= table.endMs;
    return row;
}

} // namespace

QList<ActivityNote> ActivityRow::notes() const
{
    using Kind = ActivityNote::Kind;
    QList<ActivityNote> found;
    if (group.quietSinceMs != 0)
        found += ActivityNote { Kind::Quiet, true };
    if (slowdown)
        found += ActivityNote { Kind::Slowdown, slowdown->isOngoing };
    if (total.expiries > 0 && shouldRelease())
        found += ActivityNote { Kind::Expiries, true };

    // The standbys of a leader are meant to wait.
    if (group.role != LockRole::Leader) {
        // One note says that clients wait now, or else how long they have waited, or else when.
        const bool isWaitedFor = hadWaiters && waiting > 0;
        if (waitTotalMs > 0 && !isWaitedFor)
            found += ActivityNote { Kind::TracedWaits, false };
        else if (hadWaiters)
            found += ActivityNote { Kind::Waiters, isWaitedFor };
    }

    std::stable_partition(found.begin(), found.end(), [](const ActivityNote& note) { return note.isCurrent; });
    return found;
}

int ActivityRow::newsRank() const
{
    const QList<ActivityNote> all = notes();
    return all.isEmpty() ? 0 : all.constFirst().isCurrent ? 2 : 1;
}

double ActivityRow::rateScale() const
{
    const double highest = std::ranges::max(bars, {}, &ActivityBar::rate).rate;
    return highest > 0 ? highest : 1;
}

qint64 ActivityRow::holdScaleMs() const
{
    constexpr qint64 leastScaleMs = 20;
    const qint64 highest = std::ranges::max(bars, {}, &ActivityBar::chartedMs).chartedMs;
    const qint64 usualMs = slowdown ? slowdown->usualMs : usualHoldOfRow(*this);
    return std::max({ highest, usualMs * holdChartHeadroom, leastScaleMs });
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
    orderActivityRows(table.rows);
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
        row.waitBound = group.waitBound;
    }
}

} // namespace lockscope
