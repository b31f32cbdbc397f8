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

void GroupActivity::add(const GroupActivity& other)
{
    if (firstKey.isEmpty()) {
        firstKey = other.firstKey;
        family = other.family;
    }
    hasOtherKeys = hasOtherKeys || other.hasOtherKeys || firstKey != other.firstKey;
    sums.add(other.sums);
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

void ActivityLog::add(const ActivityGroup& group, qint64 bar, const HoldSums& sums)
{
    Entry& entry = m_entries[group.place];
    entry.group = group;
    if ((sums.hasEvents() || sums.heldMs != 0) && covers(bar))
        entry.bars[bar].add(sums);
}

void ActivityLog::merge(const LockPlace& place, const LockPlace& heir)
{
    const Entry entry = m_entries.take(place);
    for (auto bar = entry.bars.cbegin(); bar != entry.bars.cend(); ++bar) {
        Entry& heirEntry = m_entries[heir];
        heirEntry.group.place = heir;
        heirEntry.bars[bar.key()].add(*bar);
    }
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

} // namespace lockscope
