// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/activitylog.h"

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

/// Bars after the last one exist if the clock has been set back.
template <typename Bars> void keepActivityBars(Bars& bars, qint64 first, qint64 last)
{
    while (!bars.isEmpty() && bars.firstKey() < first)
        bars.erase(bars.cbegin());
    while (!bars.isEmpty() && bars.lastKey() > last)
        bars.erase(std::prev(bars.cend()));
}

} // namespace

qint64 activityBarMs(ActivityPeriod period)
{
    constexpr std::array<qint64, activityPeriodCount> minutes { 2, 15, 120, 1440 };
    return minutes[size_t(period)] * 60'000 / activityBarCount;
}

ActivitySums ActivitySums::of(const LockAccount::Totals& totals)
{
    return { .acquisitions = totals.acquisitions,
        .endings = totals.releases + totals.expiries + totals.overwritten + totals.removed + totals.unknownEndings,
        .expiries = totals.lapses.count,
        .estimates = totals.ambiguousLengths,
        .lengths = totals.lengths };
}

ActivitySums ActivitySums::since(const ActivitySums& earlier) const
{
    const auto growth = [&](qint64 ActivitySums::*count) { return std::max<qint64>(this->*count - earlier.*count, 0); };
    return { growth(&ActivitySums::acquisitions), growth(&ActivitySums::endings), growth(&ActivitySums::expiries),
        growth(&ActivitySums::heldMs), growth(&ActivitySums::estimates), lengths.since(earlier.lengths) };
}

void ActivitySums::add(const ActivitySums& other)
{
    acquisitions += other.acquisitions;
    endings += other.endings;
    expiries += other.expiries;
    heldMs += other.heldMs;
    estimates += other.estimates;
    lengths.add(other.lengths);
}

void ActivityLog::moveTo(qint64 endMs)
{
    const qint64 before = lastBar();
    m_endMs = endMs;
    if (lastBar() == before)
        return;

    keepActivityBars(m_observed, firstBar(), lastBar());
    for (Entry& entry : m_entries)
        keepActivityBars(entry.bars, firstBar(), lastBar());
}

void ActivityLog::observe(qint64 bar, const ObservedTime& time)
{
    if (!covers(bar) || time.ms <= 0)
        return;

    ObservedTime& sum = m_observed[bar];
    sum.ms += time.ms;
    sum.isIncomplete = sum.isIncomplete || time.isIncomplete;
}

void ActivityLog::add(const ActivityGroup& group, qint64 bar, const ActivitySums& sums)
{
    Entry& entry = m_entries[group.place];
    entry.group = group;
    if ((sums.hasEvents() || sums.heldMs > 0) && covers(bar))
        entry.bars[bar].add(sums);
}

void ActivityLog::addEarlier(const ActivityLog& earlier)
{
    for (auto time = earlier.m_observed.cbegin(); time != earlier.m_observed.cend(); ++time)
        observe(time.key(), *time);

    for (const Entry& entry : earlier.m_entries) {
        ActivityGroup group = m_entries.value(entry.group.place, entry).group;
        group.hasOtherKeys = group.hasOtherKeys || entry.group.hasOtherKeys || group.firstKey != entry.group.firstKey;
        for (auto bar = entry.bars.lowerBound(firstBar()); bar != entry.bars.cend(); ++bar)
            add(group, bar.key(), *bar);
    }
}

ActivitySums ActivityLog::totalOf(const LockPlace& place) const
{
    ActivitySums total;
    for (const Entry entry = m_entries.value(place); const ActivitySums& sums : entry.bars)
        total.add(sums);
    return total;
}

} // namespace lockscope
