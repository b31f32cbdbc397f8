// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/recordedactivity.h"

#include "recording/holdsums.h"

#include <map>

namespace lockscope {

namespace {

/// Sums the recorded holds by group and bar.
class RecordedBars {
public:
    RecordedBars(const LockHistory& history, const ActivityLog& log)
        : m_history(history)
        , m_barMs(activityBarMs(log.period()))
        , m_fromMs(log.firstBar() * m_barMs)
        , m_endMs(log.endMs())
        , m_bar { .gaps = gapsOf(history, history.firstMs) }
        , m_byLock(history.locks.size(), nullptr)
    {
        chooseGroups();
    }

    void add(const HeldInterval& hold)
    {
        if (!covers(hold))
            return;

        auto& bars = groupOf(hold.lock).bars;
        const qint64 startMs = std::min(hold.fromMs, hold.untilMs - hold.lengthMs());
        const size_t lastBar = barAt(std::min(hold.untilMs, m_endMs - 1));
        for (size_t bar = barAt(std::max(startMs, m_fromMs)); bar <= lastBar; ++bar)
            bars[bar].add(hold, periodOf(bar));
    }

    void writeTo(ActivityLog& log)
    {
        for (size_t bar = 0; bar < activityBarCount; ++bar) {
            const qint64 observedMs = periodOf(bar).observedMs(m_history.firstMs, m_history.lastMs);
            if (observedMs <= 0)
                continue;
            log.observe(log.firstBar() + qint64(bar), { observedMs, m_history.wasPolled });
            for (const auto& [place, sums] : m_groups)
                log.add(sums.group, log.firstBar() + qint64(bar), sums.bars[bar]);
        }
    }

private:
    struct Sums {
        ActivityGroup group {};
        std::array<HoldSums, activityBarCount> bars {};
    };

    [[nodiscard]] bool covers(const HeldInterval& hold) const
    {
        return hold.untilMs >= m_fromMs && hold.fromMs < m_endMs;
    }

    /// Of too many groups, those with the most holds get the rows.
    void chooseGroups()
    {
        if (std::ssize(m_history.locks) <= LockAccount::mostGroups)
            return;

        std::vector<qint64> byLock(m_history.locks.size());
        for (const HeldInterval& hold : m_history.intervals)
            byLock[hold.lock] += covers(hold) ? 1 : 0;
        QHash<LockPlace, qint64> holds;
        for (size_t lock = 0; lock < byLock.size(); ++lock) {
            if (const RecordedName& name = m_history.locks[lock]; byLock[lock] > 0)
                holds[{ name.database, groupPatternOf(name.key) }] += byLock[lock];
        }

        QList<LockPlace> places = holds.keys();
        std::ranges::sort(
            places, {}, [&holds](const LockPlace& place) { return std::pair(-holds.value(place), place); });
        for (qsizetype i = 0; i < std::min(places.size(), LockAccount::mostGroups); ++i)
            m_groups.try_emplace(places.at(i));
    }

    [[nodiscard]] size_t barAt(qint64 ms) const { return size_t((ms - m_fromMs) / m_barMs); }

    const SummedPeriod& periodOf(size_t bar)
    {
        m_bar.fromMs = m_fromMs + qint64(bar) * m_barMs;
        m_bar.endMs = std::min(m_bar.fromMs + m_barMs, m_endMs);
        return m_bar;
    }

    Sums& groupOf(quint32 lock)
    {
        if (m_byLock[lock])
            return *m_byLock[lock];

        const RecordedName& name = m_history.locks[lock];
        LockPlace place(name.database, groupPatternOf(name.key));
        if (qsizetype(m_groups.size()) >= LockAccount::mostGroups && !m_groups.contains(place))
            place = {};

        Sums& sums = m_groups[place];
        if (sums.group.firstKey.isEmpty())
            sums.group = { place, name.key, false, knownRoleOf(name.key, FamilyId::None).role };
        sums.group.hasOtherKeys = sums.group.hasOtherKeys || name.key != sums.group.firstKey;
        m_byLock[lock] = &sums;
        return sums;
    }

    const LockHistory& m_history;
    const qint64 m_barMs;
    const qint64 m_fromMs;
    const qint64 m_endMs;
    SummedPeriod m_bar; // the latest result of periodOf()
    std::map<LockPlace, Sums> m_groups; // a map keeps the addresses of its values
    std::vector<Sums*> m_byLock;
};

} // namespace

ActivityLog recordedActivityLog(const LockHistory& history, ActivityPeriod period, qint64 endMs)
{
    ActivityLog log(period);
    log.moveTo(endMs);
    if (history.firstMs == 0)
        return log;

    RecordedBars bars(history, log);
    for (const HeldInterval& hold : history.intervals)
        bars.add(hold);
    bars.writeTo(log);
    return log;
}

} // namespace lockscope
