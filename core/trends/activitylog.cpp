// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/activitylog.h"

#include <algorithm>
#include <array>
#include <bit>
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
    if (continues && endMs < untilMs)
        return;

    clients = count;
    fromMs = continues ? fromMs : startMs;
    untilMs = endMs;
}

void WaitingSpell::addCount(qint64 counted, qint64 listed, bool wasMostlyHeld, qint64 wallMs)
{
    constexpr quint32 lastTwentySeconds = (1U << 20) - 1;
    // The watch counts every two seconds, and can miss a busy lock between two of its holds.
    constexpr qint64 longestCountGapMs = 4000;

    countedMs = counted >= 0 ? wallMs : countedMs;
    const bool isBetweenCounts = wasMostlyHeld && counted < 0 && wallMs - countedMs <= longestCountGapMs;
    const bool hadWaiters = wasMostlyHeld && std::max(counted, listed) > 0;
    withWaiters = (withWaiters << 1 | quint32(!isBetweenCounts && hadWaiters)) & lastTwentySeconds;
    withoutWaiters = (withoutWaiters << 1 | quint32(!isBetweenCounts && !hadWaiters)) & lastTwentySeconds;

    // So few counts vary widely by chance, so the limits for the start and for the end are far apart.
    const int with = std::popcount(withWaiters);
    const int all = with + std::popcount(withoutWaiters);
    if (5 * with < all)
        sustainedFromMs = 0;
    else if (sustainedFromMs == 0 && 4 * with >= 3 * all)
        sustainedFromMs = wallMs - 1000 * (qint64(std::bit_width(withWaiters)) - 1);
}

void WaitingSpell::endHold(qint64 heldMs, qint64 wallMs)
{
    constexpr qint64 countedSpanMs = 20'000;
    // The list of held locks and the events can show the same end in different seconds.
    if (4 * heldMs < 3 * countedSpanMs || wallMs - longHoldEndMs < heldMs / 2)
        return;

    // Where one long hold follows another, the waiting belongs to the lock, and would return with each of them.
    if (wallMs - heldMs - std::exchange(longHoldEndMs, wallMs) > countedSpanMs)
        *this = { .clients = clients, .fromMs = fromMs, .untilMs = untilMs, .longHoldEndMs = wallMs };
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
    hasPossibleLocks = hasPossibleLocks || other.hasPossibleLocks;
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

ActivityLog::Latest ActivityLog::latest(const LockPlace& place, qint64 spanMs) const
{
    Latest part;
    const qint64 before = (m_endMs - spanMs - 1) / activityBarMs(m_period);
    for (auto time = m_observed.upperBound(before); time != m_observed.cend(); ++time)
        part.observedMs += time->ms;

    if (const auto entry = m_entries.constFind(place); entry != m_entries.cend()) {
        for (auto bar = entry->bars.upperBound(before); bar != entry->bars.cend(); ++bar)
            part.sums.add(*bar);
    }
    return part;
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
