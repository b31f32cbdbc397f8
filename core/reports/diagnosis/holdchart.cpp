// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/holdchart.h"

#include "reports/diagnosis/lockclients.h"
#include "reports/diagnosis/mutexstory.h"
#include "reports/diagnosis/storyparties.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <map>
#include <span>
#include <tuple>
#include <utility>

namespace lockscope {

namespace {

HoldMark chartMarkOf(const HeldInterval& held)
{
    if (held.ended == HoldEnd::Expired && !held.wasShortened)
        return held.isUncertain ? HoldMark::InferredExpiry : HoldMark::Expiry;
    const bool isRemoved
        = held.ended == HoldEnd::Forced || held.ended == HoldEnd::Evicted || held.ended == HoldEnd::Lost;
    return isRemoved ? HoldMark::Removal : HoldMark::Ordinary;
}

/// The holders of a chart. The first party is that of unread and unidentified holds.
struct ChartParties {
    static constexpr quint32 replaced = std::numeric_limits<quint32>::max();

    QList<StoryParty> parties { StoryParty { StoryParty::Kind::Unidentified } };
    std::vector<qint64> counts { 0 };
    QHash<std::pair<int, QString>, quint32> byName { { { int(StoryParty::Kind::Unidentified), QString() }, 0 } };
    quint32 tracedCount = 0; ///< the parties from 1 to this are the trace's clients, in the order of its table
    std::vector<quint32> ofHold {}; ///< by LockHistory::intervals
    std::vector<quint32> ofTraced {}; ///< by HoldChart::traced
    QSet<std::pair<qint32, QByteArray>> tracedKeys {}; ///< of which the trace has every hold
    QHash<std::pair<qint32, QByteArray>, std::vector<size_t>> tracedByKey {}; ///< positions in HoldChart::traced

    quint32 numberOf(const StoryParty& party)
    {
        const quint32 number = byName.value({ int(party.kind), party.name }, quint32(counts.size()));
        if (number == counts.size()) {
            byName.insert({ int(party.kind), party.name }, number);
            parties += party;
            counts.push_back(0);
        }
        return number;
    }

    quint32 numberOf(const TracedClient& client)
    {
        return numberOf(StoryParty { StoryParty::Kind::Client, clientNameText(client, ClientDetail::Process) });
    }
};

void addTracedChartGroup(
    const ContentionGroup& group, const LockSelection& locks, ChartParties& found, HoldChart& chart)
{
    for (const ContentionClient& client : group.clients)
        found.numberOf(client.who);

    const ClientHolds& timeline = group.timeline;
    std::vector<quint32> partyOf;
    for (const TracedClient& client : timeline.clients)
        partyOf.push_back(found.numberOf(client));

    std::vector<bool> isSelected;
    for (const QByteArray& key : timeline.keys) {
        isSelected.push_back(locks.accepts(key, group.database, {}));
        if (timeline.isComplete)
            found.tracedKeys.insert({ group.database, key });
    }

    for (const ClientHold& hold : timeline.holds) {
        if (isSelected[size_t(hold.key)]) {
            found.tracedByKey[{ group.database, timeline.keys[hold.key] }].push_back(chart.traced.size());
            chart.traced.push_back({ hold.fromMs, hold.lengthMs });
            found.ofTraced.push_back(partyOf[size_t(hold.client)]);
        }
    }
    found.tracedCount = quint32(found.counts.size() - 1);
}

void addRecordedChartParties(const HoldChart& chart, const PartyFinder& finder, ChartParties& found)
{
    constexpr qsizetype mostCachedOwners = 65'536;
    QHash<const OwnerHint*, quint32> byHints; // the tokens of a process share their hints
    const auto numberOf = [&](const QList<OwnerHint>& hints) {
        if (const auto cached = byHints.constFind(hints.constData()); cached != byHints.constEnd())
            return *cached;

        const quint32 number = found.numberOf(finder.ofHolder(hints));
        if (byHints.size() < mostCachedOwners)
            byHints.insert(hints.constData(), number);
        return number;
    };

    const LockHistory& history = *chart.history;
    found.ofHold.reserve(history.intervals.size());
    for (const HeldInterval& held : history.intervals) {
        // The trace's holds have no marks, and do not continue after its end.
        const bool isWithinTrace
            = held.fromMs >= chart.tracedPeriod.fromMs && held.untilMs < chart.tracedPeriod.untilMs;
        if (isWithinTrace && chartMarkOf(held) == HoldMark::Ordinary
            && found.tracedKeys.contains({ history.locks[held.lock].database, history.locks[held.lock].key })) {
            found.ofHold.push_back(ChartParties::replaced);
            continue;
        }

        const QList<OwnerHint>* owner = history.owners.find(held.holder);
        found.ofHold.push_back(held.isUnread || !owner ? 0 : numberOf(*owner));
        ++found.counts[found.ofHold.back()];
    }
}

qint64 sharedChartMs(const HeldInterval& held, const LaneHold& traced)
{
    return std::min(held.untilMs, traced.fromMs + traced.lengthMs) - std::max(held.fromMs, traced.fromMs);
}

/// `meeting` are the traced holds of the same mutex that overlap a recorded hold. One of them may be that hold, whose
/// holder the trace knows better. The others are its neighbors, and yield to it.
void reconcileChartHold(size_t recorded, std::span<const size_t> meeting, ChartParties& found, HoldChart& chart)
{
    const HeldInterval& held = chart.history->intervals[recorded];
    quint32& party = found.ofHold[recorded];
    --found.counts[party];
    const bool isWithinTrace = held.fromMs >= chart.tracedPeriod.fromMs && held.untilMs < chart.tracedPeriod.untilMs;
    if (isWithinTrace && chartMarkOf(held) == HoldMark::Ordinary) {
        party = ChartParties::replaced;
        return;
    }

    const auto sharedMs = [&](size_t traced) { return sharedChartMs(held, chart.traced[traced]); };
    const size_t closest = *std::ranges::max_element(meeting, {}, sharedMs);
    if (2 * sharedMs(closest) >= std::min(chart.traced[closest].lengthMs, held.lengthMs()))
        party = found.ofTraced[closest];
    ++found.counts[party];

    for (const size_t other : meeting) {
        LaneHold& hold = chart.traced[other];
        const qint64 untilMs = hold.fromMs + hold.lengthMs;
        if (found.ofTraced[other] == party)
            continue;
        if (hold.fromMs < held.fromMs) {
            hold.lengthMs = held.fromMs - hold.fromMs;
        } else {
            hold.fromMs = held.untilMs;
            hold.lengthMs = std::max<qint64>(untilMs - held.untilMs, 0);
        }
    }
}

/// A hold that outlasts the trace, or has a mark, is drawn from both sources, but must not get two holders.
void reconcileChartHolds(ChartParties& found, HoldChart& chart)
{
    const LockHistory& history = *chart.history;
    const MutexKeys mutexes = mutexKeysOf(history);
    const auto startOf = [&chart](size_t traced) { return chart.traced[traced].fromMs; };
    const auto endOf = [&chart](size_t traced) { return chart.traced[traced].fromMs + chart.traced[traced].lengthMs; };
    for (std::vector<size_t>& holds : found.tracedByKey)
        std::ranges::sort(holds, {}, startOf);

    for (size_t i = 0; i < history.intervals.size(); ++i) {
        const HeldInterval& held = history.intervals[i];
        const std::pair lock(history.locks[held.lock].database, history.locks[held.lock].key);
        const auto traced = found.tracedByKey.constFind(lock);
        if (found.ofHold[i] == ChartParties::replaced || traced == found.tracedByKey.constEnd()
            || !mutexes.contains(lock))
            continue;
        const auto first = std::ranges::upper_bound(*traced, held.fromMs, {}, endOf);
        const auto last = std::find_if(first, traced->end(), [&](size_t one) { return startOf(one) >= held.untilMs; });
        if (first != last)
            reconcileChartHold(i, { first, last }, found, chart);
    }
}

/// Also sets `traced` and `tracedPeriod` of the chart.
ChartParties chartPartiesOf(HoldChart& chart, const TraceReport* trace, const LockSelection& locks)
{
    PartyFinder finder;
    finder.addPlaces(*chart.history);

    ChartParties found;
    const bool isTraced = trace && trace->contention && trace->stop != TraceStop::MonitorRefused
        && trace->startedMs + trace->durationMs >= chart.known.fromMs;
    if (isTraced) {
        finder.addPlaces(*trace);
        for (const QList<ContentionGroup> groups = contentionGroupsOf(*trace->contention, locks);
             const ContentionGroup& group : groups) {
            chart.tracedPeriod = { trace->startedMs, trace->startedMs + trace->durationMs };
            addTracedChartGroup(group, locks, found, chart);
        }
    }

    addRecordedChartParties(chart, finder, found);
    if (!chart.traced.empty())
        reconcileChartHolds(found, chart);
    return found;
}

/// Fills `lanes` and `clients`, and returns the lane of each party.
std::vector<quint8> arrangeChartLanes(const ChartParties& found, const QList<StoryParty>& previous, HoldChart& chart)
{
    constexpr size_t mostNamed = mostStoryLanes - 2;
    std::vector<quint32> named;
    for (quint32 party = 1; party < found.counts.size(); ++party) {
        if (party <= found.tracedCount || found.counts[party] > 0)
            named.push_back(party);
    }

    const bool hasOthers = named.size() > mostNamed;
    if (hasOthers) {
        std::ranges::partial_sort(named, named.begin() + mostNamed, std::greater(), [&](quint32 party) {
            const quint32 tracedRank = party <= found.tracedCount ? found.tracedCount + 1 - party : 0;
            return std::tuple(tracedRank, previous.contains(found.parties[party]), found.counts[party]);
        });
        named.resize(mostNamed);
    }
    std::ranges::sort(
        named, [&found](quint32 one, quint32 other) { return found.parties[one].name < found.parties[other].name; });

    QList<StoryParty>& lanes = chart.lanes;
    std::vector<quint8> laneOf(found.counts.size(), quint8(named.size()));
    for (const quint32 party : named) {
        laneOf[party] = quint8(lanes.size());
        lanes += found.parties[party];
        chart.clients += found.parties[party].name;
    }
    for (quint32 party = 1; party <= found.tracedCount; ++party)
        chart.clients += found.parties[party].name;
    chart.clients.removeDuplicates();

    if (hasOthers)
        lanes += StoryParty { StoryParty::Kind::Others };
    laneOf[0] = quint8(lanes.size());
    if (found.counts[0] > 0 || previous.contains(found.parties[0]))
        lanes += found.parties[0];
    return laneOf;
}

/// A reading is rounded up to this step, which must exceed the delay of the read.
qint64 chartedTtlStepMs(qint64 ttlMs)
{
    if (ttlMs > 60'000)
        return 1000;
    if (ttlMs > 4500)
        return 500;
    return ttlMs > 900 ? 100 : 10;
}

/// A TTL is read a moment after it was set, so the longest reading stands for those just below it.
QList<ChartedTtl> chartedTtlsOf(const LockHistory& history)
{
    constexpr size_t mostTtls = 3;
    struct Tally {
        ChartedTtl ttl {};
        qint64 count = 0;

        void add(const Tally& other)
        {
            if (count == 0)
                ttl = other.ttl;
            ttl.period = { std::min(ttl.period.fromMs, other.ttl.period.fromMs),
                std::max(ttl.period.untilMs, other.ttl.period.untilMs) };
            count += other.count;
        }
    };
    std::map<qint64, Tally, std::greater<>> readings;
    for (const HeldInterval& held : history.intervals) {
        const qint64 stepMs = chartedTtlStepMs(held.ttlMs);
        if (const qint64 ttlMs = (held.ttlMs + stepMs - 1) / stepMs * stepMs; ttlMs > 0)
            readings[ttlMs].add({ { ttlMs, { held.fromMs, held.untilMs } }, 1 });
    }

    std::vector<Tally> merged;
    for (const auto& [ttlMs, tally] : readings) {
        if (merged.empty() || ttlMs < merged.back().ttl.ttlMs * 4 / 5)
            merged.emplace_back();
        merged.back().add(tally);
    }
    std::ranges::stable_sort(merged, std::greater(), &Tally::count);

    QList<ChartedTtl> ttls;
    for (size_t i = 0; i < std::min(merged.size(), mostTtls); ++i)
        ttls += merged[i].ttl;
    return ttls;
}

/// An ending that is noticed after an outage may have happened at its start. Marked endings keep their own time.
qint64 chartedLengthMs(const HeldInterval& held, const QList<ChartPeriod>& gaps)
{
    if (chartMarkOf(held) != HoldMark::Ordinary)
        return held.lengthMs();

    const auto gap = std::ranges::lower_bound(gaps, held.untilMs, {}, &ChartPeriod::untilMs);
    const bool endsInGap = gap != gaps.end() && held.fromMs <= gap->fromMs && gap->fromMs <= held.untilMs;
    return endsInGap ? std::min(held.lengthMs(), gap->fromMs - held.fromMs) : held.lengthMs();
}

/// It takes more holds to become busy than to stay so, or the card would flicker at the limit.
bool isChartBusy(const LockHistory& history, bool wasBusy)
{
    constexpr qint64 countedMs = 30'000;
    constexpr qint64 fewestHolds = 6;
    constexpr qint64 longestPauseMs = 10'000;
    qint64 count = 0;
    qint64 latestMs = 0;
    for (const HeldInterval& held : history.intervals) {
        const bool isOpen = held.ended == HoldEnd::StillHeld;
        if (isOpen && held.lengthMs() > longestBusyHoldMs)
            return false;
        count += !isOpen && held.fromMs >= history.lastMs - countedMs ? 1 : 0;
        latestMs = std::max(latestMs, held.fromMs);
    }
    return latestMs >= history.lastMs - longestPauseMs && (wasBusy || count >= fewestHolds);
}

int computedHoldLevel(qint64 lengthMs)
{
    return int(std::lround(holdLevelsPerDecade * std::log10(double(std::max<qint64>(lengthMs, 1)))));
}

} // namespace

int holdLevelOf(qint64 lengthMs)
{
    // Only brief holds come by the million.
    static const std::array<int, 1000> briefLevels = [] {
        std::array<int, 1000> levels {};
        for (size_t ms = 0; ms < levels.size(); ++ms)
            levels[ms] = computedHoldLevel(qint64(ms));
        return levels;
    }();
    const bool isBrief = lengthMs >= 0 && lengthMs < std::ssize(briefLevels);
    return isBrief ? briefLevels[size_t(lengthMs)] : computedHoldLevel(lengthMs);
}

SharedHoldChart holdChart(const SharedHistory& history, qint64 sinceMs, const HoldChart* previous,
    const TraceReport* trace, const LockSelection& locks)
{
    HoldChart chart { history };
    chart.known = { std::min(std::max(history->firstMs, sinceMs), history->lastMs), history->lastMs };
    chart.gaps = gapsOf(*history, chart.known.fromMs);
    chart.ttls = chartedTtlsOf(*history);
    chart.isBusy = isChartBusy(*history, previous && previous->isBusy);

    const ChartParties parties = chartPartiesOf(chart, trace, locks);
    const std::vector<quint8> laneOf
        = arrangeChartLanes(parties, previous ? previous->lanes : QList<StoryParty>(), chart);
    for (size_t i = 0; i < chart.traced.size(); ++i)
        chart.traced[i].lane = laneOf[parties.ofTraced[i]];

    // The results of a trace reach the recording a moment after its end.
    constexpr qint64 reportDelayMs = 2000;
    const ChartPeriod reported { chart.tracedPeriod.fromMs, chart.tracedPeriod.untilMs + reportDelayMs };
    chart.hasOnlyTracedWaits = !chart.traced.empty()
        && std::ranges::all_of(history->waits,
            [&reported](const WaitingInterval& wait) { return reported.overlaps(wait.fromMs, wait.fromMs); });

    int highest = 2 * holdLevelsPerDecade;
    chart.holds.reserve(history->intervals.size());
    for (size_t i = 0; i < history->intervals.size(); ++i) {
        const HeldInterval& held = history->intervals[i];
        const qint64 lengthMs = chartedLengthMs(held, chart.gaps);
        const int level = holdLevelOf(lengthMs);
        const bool isTraced = parties.ofHold[i] == ChartParties::replaced;
        const quint8 lane = isTraced ? 0 : laneOf[parties.ofHold[i]];
        chart.holds.push_back({ quint16(level), lane, chartMarkOf(held), isTraced, lengthMs });
        highest = std::max(highest, level);
    }

    // The scale grows in steps, so that it stays still while a hold gets longer.
    constexpr int scaleStep = holdLevelsPerDecade / 4;
    for (const ChartedTtl& ttl : std::as_const(chart.ttls))
        highest = std::max(highest, holdLevelOf(ttl.ttlMs));
    chart.topLevel = (highest / scaleStep + 1) * scaleStep;
    return std::make_shared<const HoldChart>(std::move(chart));
}

} // namespace lockscope
