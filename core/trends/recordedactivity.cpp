// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/recordedactivity.h"

#include "recording/holdsums.h"
#include "recording/recording.h"
#include "trends/activitytext.h"

#include <algorithm>
#include <array>
#include <map>
#include <vector>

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
        , m_heldUntilMs(history.locks.size(), 0)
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

        // Readers and permits overlap, but their key is held only once. Exclusive holds only seem to overlap,
        // because their ends are the times of reads.
        const bool isShared = hold.mode == LockMode::Semaphore || hold.mode == LockMode::Read;
        qint64& heldUntilMs = m_heldUntilMs[hold.lock];
        const qint64 keyFromMs = std::max(hold.untilMs - hold.lengthMs(), isShared ? heldUntilMs : 0);
        heldUntilMs = std::max(heldUntilMs, hold.untilMs);
        const quint32 print = KeyTimes::printOf(m_history.locks[hold.lock].key);

        for (size_t bar = barAt(std::max(startMs, m_fromMs)); bar <= lastBar; ++bar) {
            const SummedPeriod& period = periodOf(bar);
            bars[bar].add(hold, period);
            bars[bar].keys.add(print, period.observedMs(keyFromMs, hold.untilMs));
        }
    }

    void add(const WaitingInterval& wait)
    {
        if (Sums* sums = m_byLock[wait.lock]; sums && wait.fromMs < m_endMs)
            sums->group.waiting.see(wait.waiters, wait.fromMs, std::min(wait.untilMs, m_endMs));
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
        std::array<GroupSums, activityBarCount> bars {};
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
    std::vector<qint64> m_heldUntilMs; // by lock
};

/// Adds the ended holds of one group by the second, as a watch would have.
HoldPast replayedHoldPast(std::vector<const HeldInterval*>& holds, const SummedPeriod& observed, bool wasPolled)
{
    std::ranges::sort(holds, {}, &HeldInterval::untilMs);
    HoldPast past;
    qint64 passedMs = holds.front()->untilMs / 1000 * 1000;
    const auto passUntil = [&](qint64 untilMs, const HoldSums& sums) {
        // A history does not say when it was polled, but polling times no hold exactly.
        if (observed.observedMs(passedMs, untilMs) < untilMs - passedMs || (wasPolled && sums.isEstimated()))
            past.finder.interrupt();
        else if (untilMs > passedMs)
            past.finder.add(sums.lengths, untilMs, untilMs - passedMs);

        const bool wouldRunBeNoted = past.longHolds.holds.count() > 1;
        if (sums.lengths.count() > 0)
            past.longHolds.add(sums, 0, untilMs, wouldRunBeNoted);
        passedMs = untilMs;
    };

    for (auto hold = holds.cbegin(); hold != holds.cend();) {
        passUntil((*hold)->untilMs / 1000 * 1000, {});
        HoldSums second;
        for (; hold != holds.cend() && (*hold)->untilMs < passedMs + 1000; ++hold)
            second.addEnding(**hold);
        passUntil(std::min(passedMs + 1000, observed.endMs), second);
    }
    passUntil(observed.endMs, {});
    return past;
}

/// A slowdown may have begun long before a period. The traffic in that period's `history` decides how much is read to
/// find its beginning.
qint64 slowdownLookBackMs(const LockHistory& history, qint64 periodFromMs)
{
    constexpr qint64 longestLookBackMs = 70 * 60'000LL;
    constexpr qint64 mostHoldsToLookBack = 200'000;

    const qint64 recordedMs = history.intervals.back().fromMs - std::max(history.firstMs, periodFromMs);
    const qint64 affordableMs = std::max<qint64>(recordedMs, 1) * mostHoldsToLookBack / std::ssize(history.intervals);
    return std::min(affordableMs, longestLookBackMs);
}

LockHistory recordedHistoryBetween(Result<Recording>& recording, qint64 sinceMs, qint64 untilMs)
{
    HistoryQuery query;
    query.sinceMs = sinceMs;
    query.untilMs = untilMs;
    return recording ? historyOf(*recording, query) : LockHistory();
}

/// The holds of a history that ended from `sinceMs` until before `endMs`.
struct HistoryPart {
    const LockHistory* history = nullptr;
    qint64 sinceMs = 0;
    qint64 endMs = 0;
};

struct EndedGroupHolds {
    ActivityGroup group {};
    std::vector<const HeldInterval*> ended {};
};

void addEndedHolds(std::map<LockPlace, EndedGroupHolds>& byGroup, const HistoryPart& part)
{
    std::vector<EndedGroupHolds*> byLock;
    for (const RecordedName& name : part.history->locks) {
        const LockPlace place(name.database, groupPatternOf(name.key));
        EndedGroupHolds& holds = byGroup[place];
        if (holds.group.firstKey.isEmpty())
            holds.group = { place, name.key, false, knownRoleOf(name.key, FamilyId::None).role };
        holds.group.hasOtherKeys = holds.group.hasOtherKeys || name.key != holds.group.firstKey;
        byLock.push_back(&holds);
    }
    for (const HeldInterval& hold : part.history->intervals) {
        if (hold.hasEnded() && hold.untilMs >= part.sinceMs && hold.untilMs < part.endMs)
            byLock[hold.lock]->ended.push_back(&hold);
    }
}

QList<ChartPeriod> gapsOfParts(const std::vector<HistoryPart>& parts)
{
    LockHistory joined;
    for (const HistoryPart& part : parts) {
        if (joined.firstMs == 0)
            joined.firstMs = part.history->firstMs;
        for (RecordedGap gap : part.history->gaps) {
            if (gap.untilMs == 0 && &part != &parts.back()) // the next part knows when it ended
                gap.untilMs = part.endMs;
            joined.gaps.push_back(gap);
        }
    }
    return gapsOf(joined, joined.firstMs);
}

/// A row for each slowdown in these consecutive parts of one recording.
QList<ActivityRow> recordedSlowdownRows(const std::vector<HistoryPart>& parts)
{
    std::map<LockPlace, EndedGroupHolds> byGroup;
    bool wasPolled = false;
    for (const HistoryPart& part : parts) {
        addEndedHolds(byGroup, part);
        wasPolled = wasPolled || part.history->wasPolled;
    }

    QList<ActivityRow> rows;
    const SummedPeriod observed { .endMs = parts.back().endMs, .gaps = gapsOfParts(parts) };
    for (auto& [place, holds] : byGroup) {
        if (holds.ended.empty() || holds.group.role != LockRole::Mutex)
            continue;

        const QList<Slowdown> slowdowns = replayedHoldPast(holds.ended, observed, wasPolled).finder.slowdowns();
        for (const Slowdown& slowdown : slowdowns)
            rows.append({ .group = holds.group, .slowdown = slowdown });
    }
    return rows;
}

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
    for (const WaitingInterval& wait : history.waits)
        bars.add(wait);
    bars.writeTo(log);
    return log;
}

RecordedActivity withRecordedSlowdowns(ActivityLog log, const LockHistory& history)
{
    std::map<LockPlace, std::vector<const HeldInterval*>> byGroup;
    std::vector<std::vector<const HeldInterval*>*> byLock;
    for (const RecordedName& name : history.locks) {
        const LockPlace place(name.database, groupPatternOf(name.key));
        byLock.push_back(log.entries().contains(place) ? &byGroup[place] : nullptr);
    }
    for (const HeldInterval& hold : history.intervals) {
        if (byLock[hold.lock] && hold.hasEnded() && hold.untilMs < log.endMs())
            byLock[hold.lock]->push_back(&hold);
    }

    QHash<LockPlace, HoldPast> pasts;
    const SummedPeriod observed { .endMs = log.endMs(), .gaps = gapsOf(history, history.firstMs) };
    for (auto& [place, holds] : byGroup) {
        if (holds.empty())
            continue;
        ActivityGroup group = log.entries().value(place).group;
        group.slowdowns = pasts.insert(place, replayedHoldPast(holds, observed, history.wasPolled))->finder.slowdowns();
        log.add(group, log.lastBar(), {});
    }
    return { std::move(log), pasts };
}

RecordedActivity readRecordedActivity(const QString& file, ActivityPeriod period, qint64 endMs)
{
    Result<Recording> recording = Recording::open(file);
    const auto readSince = [&](qint64 spanMs) { return recordedHistoryBetween(recording, endMs - spanMs, endMs); };

    const qint64 periodMs = activityBarMs(period) * activityBarCount;
    const LockHistory history = readSince(periodMs);
    ActivityLog log = recordedActivityLog(history, period, endMs);
    if (history.intervals.empty())
        return { std::move(log) };

    const qint64 lookBackMs = slowdownLookBackMs(history, endMs - periodMs);
    if (lookBackMs <= periodMs)
        return withRecordedSlowdowns(std::move(log), history);
    return withRecordedSlowdowns(std::move(log), readSince(lookBackMs));
}

QList<ActivityRow> recordedSlowdowns(const QString& file, qint64 sinceMs, qint64 endMs)
{
    Result<Recording> recording = Recording::open(file);
    if (!recording)
        return {};

    HistoryQuery query;
    query.sinceMs = sinceMs;
    query.untilMs = endMs;
    return recordedSlowdowns(*recording, query, historyOf(*recording, query));
}

QList<ActivityRow> recordedSlowdowns(Recording& recording, const HistoryQuery& query, const LockHistory& history)
{
    // Even the busiest recording must show the usual holds before a slowdown at the start of the period.
    constexpr qint64 shortestLookBackMs = 60'000;
    if (history.intervals.empty())
        return {};

    HistoryQuery before = query;
    before.untilMs = query.sinceMs;
    before.sinceMs
        = std::min(query.sinceMs - shortestLookBackMs, query.untilMs - slowdownLookBackMs(history, query.sinceMs));
    const LockHistory earlier = recording.span().firstMs < query.sinceMs ? historyOf(recording, before) : LockHistory();
    return recordedSlowdownRows(
        { { &earlier, before.sinceMs, before.untilMs }, { &history, query.sinceMs, query.untilMs } });
}

} // namespace lockscope
