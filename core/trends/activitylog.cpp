// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/activitylog.h"

#include <algorithm>
#include <array>
#include <utility>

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

/// Waiters are counted every one or two seconds, but only if the lock is held at that moment.
constexpr qint64 waiterCountLastsMs = 10'000;

/// The later description of a group, with the news from the earlier one.
ActivityGroup withEarlierNews(ActivityGroup group, const ActivityGroup& earlier)
{
    group.hasOtherKeys = group.hasOtherKeys || earlier.hasOtherKeys || group.firstKey != earlier.firstKey;
    if (group.waiting.clients == 0)
        group.waiting = earlier.waiting;

    QList<Slowdown> slowdowns;
    for (Slowdown slowdown : earlier.slowdowns) {
        slowdown.mayHaveEndedLater = std::exchange(slowdown.isOngoing, false) || slowdown.mayHaveEndedLater;
        if (group.slowdowns.isEmpty() || slowdown.untilMs < group.slowdowns.constFirst().fromMs)
            slowdowns += slowdown;
    }
    group.slowdowns = slowdowns + group.slowdowns;
    return group;
}

} // namespace

qint64 activityBarMs(ActivityPeriod period)
{
    constexpr std::array<qint64, activityPeriodCount> minutes { 2, 15, 120, 1440 };
    return minutes[size_t(period)] * 60'000 / activityBarCount;
}

void GroupSums::add(const GroupSums& other)
{
    HoldSums::add(other);
    keys.add(other.keys);
}

void WaitingSpell::see(qint64 count, qint64 startMs, qint64 endMs)
{
    if (count <= 0)
        return;

    const bool continues = clients > 0 && startMs >= fromMs && startMs - untilMs <= waiterCountLastsMs;
    if (!continues)
        *this = { count, startMs, endMs };
    else if (endMs >= untilMs)
        *this = { count, fromMs, endMs };
}

qint64 WaitingSpell::clientsAt(qint64 wallMs) const
{
    return wallMs >= fromMs && wallMs - untilMs <= waiterCountLastsMs ? clients : 0;
}

void GroupActivity::add(const GroupActivity& other)
{
    if (firstKey.isEmpty()) {
        firstKey = other.firstKey;
        family = other.family;
    }
    hasOtherKeys = hasOtherKeys || other.hasOtherKeys || firstKey != other.firstKey;
    sums.add(other.sums);
    waiting = std::max(waiting, other.waiting);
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

void ActivityLog::add(const ActivityGroup& group, qint64 bar, const GroupSums& sums)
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
        ActivityGroup later = entry.group;
        later.slowdowns.clear();
        const ActivityGroup group = withEarlierNews(m_entries.value(later.place, { later }).group, entry.group);
        for (auto bar = entry.bars.lowerBound(firstBar()); bar != entry.bars.cend(); ++bar)
            add(group, bar.key(), *bar);
    }
}

} // namespace lockscope
