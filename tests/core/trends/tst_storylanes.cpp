// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/overruledfinding.h"
#include "reports/diagnosis/holdplot.h"
#include "reports/diagnosis/lockchronicle.h"
#include "support/chronicletext.h"
#include "support/testseed.h"
#include "support/tracedcapture.h"

#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// The rules of trends/storylanes.h.
class StoryLanesTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void holdsBehindOneConnectionAreSeparate();
    void aLateReleaseBelongsToTheHoldOfItsToken();
    void theClientsOfAViolationKeepTheirLanes();
    void theFieldsOfAHashAreLocks();
    void aTraceFindsNoFurtherHolderOfASharedLock();
    void aHolderIsAProcess();
    void tokensAreNotClients();
    void theDiagnosisOverrulesATrace();
    void randomStoriesKeepTheRules();
    void aMutexHasOneHolderAtATime();
    void tracedWaitersEndWithTheirTrace();

private:
    using Kind = StorySpan::Kind;
    static constexpr qint64 startMs = 1'700'000'000'000;

    static StoryEvent traced(StoryStep step, qint64 afterMs, quint64 token = 0)
    {
        return { .step = step,
            .atMs = startMs + afterMs,
            .key = "lock:job",
            .client = u"10.0.0.7:57646"_s,
            .tokenId = token,
            .isTraced = true };
    }

    static void addHold(LockHistory& history, TokenPrint token, qint64 fromMs, qint64 untilMs, HoldEnd end)
    {
        history.locks = { { 0, 0, KeyType::String, "lock:job", "plain" } };
        HeldInterval held;
        held.holder = token;
        held.isFromKnown = true;
        held.fromMs = startMs + fromMs;
        held.untilMs = startMs + untilMs;
        held.ended = end;
        history.intervals.push_back(held);
        history.firstMs = startMs;
        history.lastMs = std::max(history.lastMs, held.untilMs);
    }

    static ChronicleSources sourcesOf(const LockHistory& history)
    {
        ChronicleSources sources { .history = &history };
        sources.selection.key = "lock:job";
        return sources;
    }

    static QList<StorySpan> spansOf(const StoryLane& lane, Kind kind)
    {
        QList<StorySpan> spans = lane.spans;
        spans.removeIf([kind](const StorySpan& span) { return span.kind != kind; });
        return spans;
    }

    static QStringList namesOf(const QList<StoryLane>& lanes)
    {
        QStringList names;
        for (const StoryLane& lane : lanes)
            names += lane.party.name;
        return names;
    }

    static LockStory randomStory(QRandomGenerator& random);
    static bool coversNothing(const StoryLane& lane);
    static void checkFolding(const QList<StoryLane>& lanes, const StoryPeriod& period);
};

void StoryLanesTest::holdsBehindOneConnectionAreSeparate()
{
    using enum StoryStep;
    LockStory story { traced(Acquired, 0), traced(Refused, 1000), traced(Expired, 5000), traced(Acquired, 5090),
        traced(UsedLate, 7000), traced(Expired, 10'090) };
    story[1].untilMs = startMs + 4990;
    const QList<StoryLane> lanes = storyLanes(story, {}, startMs + 11'000, true);
    QCOMPARE(namesOf(lanes), QStringList(2, u"10.0.0.7:57646"_s));

    const StorySpan late = spansOf(lanes[0], Kind::Unprotected).value(0);
    QCOMPARE(late.fromMs, startMs + 5000);
    QCOMPARE(late.untilMs, startMs + 7000);
    QCOMPARE(spansOf(lanes[1], Kind::Holding).value(0).fromMs, startMs + 5090);
    QCOMPARE(spansOf(lanes[1], Kind::Waiting).size(), 1);

    // Two readers of a shared lock.
    const LockStory readers { traced(Acquired, 0, 1), traced(Acquired, 100, 2), traced(Released, 300, 1),
        traced(Released, 900, 2) };
    const QList<StoryLane> shared = storyLanes(readers, {}, startMs + 1000, true);
    QCOMPARE(shared.size(), 2);
    QCOMPARE(shared[0].spans[0].untilMs, startMs + 300);
    QCOMPARE(shared[1].spans[0].untilMs, startMs + 900);
}

void StoryLanesTest::aLateReleaseBelongsToTheHoldOfItsToken()
{
    using enum StoryStep;
    const LockStory story { traced(Acquired, 0, 1), traced(Expired, 1000, 1), traced(Acquired, 1010, 2),
        traced(Expired, 2010, 2), traced(Acquired, 2020, 3), traced(Released, 2100, 3), traced(UsedLate, 2500, 1) };
    const QList<StoryLane> lanes = storyLanes(story, {}, startMs + 3000, true);
    QCOMPARE(spansOf(lanes[0], Kind::Unprotected).value(0).fromMs, startMs + 1000);
    QCOMPARE(spansOf(lanes[1], Kind::Holding).size(), 2);
}

void StoryLanesTest::theClientsOfAViolationKeepTheirLanes()
{
    // Client 10 is paused in its critical section, and all others take turns meanwhile and afterwards.
    LockHistory history;
    addHold(history, 10, 0, 450, HoldEnd::Released);
    for (TokenPrint client = 11; client < 40; ++client) {
        const qint64 fromMs = 320 + (qint64(client) - 11) * 22;
        addHold(history, client, fromMs, fromMs + 20, HoldEnd::Released);
        if (fromMs < 450)
            history.overlaps.push_back({ 0, 10, client, startMs + fromMs, startMs + fromMs + 20 });
    }
    for (TokenPrint client = 10; client < 40; ++client)
        history.owners.insert(client, { { "owner", u"client %1"_s.arg(client) } });

    ChronicleSources sources = sourcesOf(history);
    sources.focusMs = startMs + 320;
    const LockChronicle chronicle = lockChronicle(sources);
    QVERIFY2(chronicle.sentence.contains(u"first client 10, then client 11"), qPrintable(chronicle.sentence));
    for (const qint64 untilMs : { chronicle.untilMs, startMs + 1000 }) {
        const StoryPeriod period { chronicle.fromMs, untilMs, chronicle.focusMs };
        const QList<StoryLane> shown = foldedStoryLanes(chronicle.lanes, period);
        QCOMPARE(namesOf(shown).mid(0, 2), (QStringList { u"client 10"_s, u"client 11"_s }));
        QVERIFY(!spansOf(shown[0], Kind::Overlap).isEmpty());
        checkFolding(chronicle.lanes, period);
    }
}

void StoryLanesTest::theFieldsOfAHashAreLocks()
{
    LockHistory history;
    addHold(history, 1, 0, 120'000, HoldEnd::StillHeld);
    addHold(history, 2, 10'000, 11'000, HoldEnd::Released);
    addHold(history, 2, 70'000, 71'000, HoldEnd::Released);
    history.owners.insert(1, { { "lock", u"sync-invoices"_s } });
    history.owners.insert(2, { { "lock", u"refresh-prices"_s } });

    // The trace finds the hold that the recording already has, and sees only the end of the other lock's hold.
    TraceReport trace;
    trace.startedMs = startMs + 65'000;
    trace.durationMs = 10'000;
    trace.story
        = { traced(StoryStep::Found, 65'000), traced(StoryStep::Refused, 70'050), traced(StoryStep::Released, 71'000) };
    trace.story.last().field = "shop.lock.refresh-prices";
    trace.story.first().client.clear();
    trace.story.first().field = "shop.lock.sync-invoices";
    ChronicleSources sources = sourcesOf(history);
    sources.trace = &trace;

    const QList<StoryLane> lanes = lockChronicle(sources).lanes;
    QCOMPARE(namesOf(lanes), (QStringList { u"sync-invoices"_s, u"refresh-prices"_s, u"10.0.0.7"_s }));
    QVERIFY(lanes[0].party.kind == StoryParty::Kind::Lock && lanes[0].spans.size() == 1);
    QCOMPARE(lanes[0].spans[0].untilMs, startMs + 120'000);
    QCOMPARE(lanes[1].spans.size(), 2);
    QVERIFY(lanes[2].spans.size() == 1 && lanes[2].spans[0].kind == Kind::Waiting);
}

void StoryLanesTest::aTraceFindsNoFurtherHolderOfASharedLock()
{
    LockHistory history;
    addHold(history, 1, 0, 120'000, HoldEnd::StillHeld);
    addHold(history, 2, 10'000, 11'000, HoldEnd::Released);
    TraceReport trace;
    trace.story = { traced(StoryStep::Found, 30'000) };
    ChronicleSources sources = sourcesOf(history);
    sources.trace = &trace;

    const QList<StoryLane> lanes = lockChronicle(sources).lanes;
    QCOMPARE(namesOf(lanes), (QStringList { u"10.0.0.7"_s, QString() }));
    QCOMPARE(lanes[0].spans[0].fromMs, startMs);
}

void StoryLanesTest::aHolderIsAProcess()
{
    LockHistory history;
    for (TokenPrint token = 1; token <= 33; ++token) {
        addHold(history, token, qint64(token) * 1000, qint64(token) * 1000 + 500, HoldEnd::Released);
        history.owners.insert(token,
            { { "host", u"zebra"_s }, { "pid", QString::number(token % 3) }, { "thread", QString::number(token) } });
    }
    ChronicleSources sources = sourcesOf(history);
    QCOMPARE(namesOf(lockChronicle(sources).lanes).join(u", "), u"zebra · pid 1, zebra · pid 2, zebra · pid 0"_s);

    sources.hidesClients = true;
    const LockChronicle hidden = lockChronicle(sources);
    QCOMPARE(namesOf(hidden.lanes).join(u", "), u"client 1, client 2, client 3"_s);
    QVERIFY(!chronicleText(hidden).contains("zebra"));
}

void StoryLanesTest::tokensAreNotClients()
{
    LockHistory history;
    for (TokenPrint token = 1; token <= 33; ++token)
        addHold(history, token, qint64(token) * 5000, qint64(token) * 5000 + 4900, HoldEnd::Expired);
    const auto isUnidentified = [](const StoryLane& lane) { return lane.party.kind == StoryParty::Kind::Unidentified; };
    ChronicleSources sources = sourcesOf(history);
    const QList<StoryLane> anonymous = lockChronicle(sources).lanes;
    QCOMPARE(namesOf(anonymous), QStringList(2, QString())); // each may still work while the next one holds the lock
    QVERIFY(std::ranges::all_of(anonymous, isUnidentified));

    // A version 1 UUID names its machine.
    for (TokenPrint token = 1; token <= 33; ++token)
        history.owners.insert(token, { { "node", u"02:fc:00:00:00:0%1"_s.arg(token % 3) } });
    const QList<StoryLane> byNode = lockChronicle(sources).lanes;
    QVERIFY(byNode.size() == 3 && std::ranges::all_of(byNode, isUnidentified));

    sources.hidesClients = true;
    const LockChronicle hidden = lockChronicle(sources);
    const QByteArray text = chronicleText(hidden) + namesOf(hidden.lanes).join(u' ').toUtf8();
    QVERIFY2(!text.contains("02:fc") && !text.contains("client 1"), text.constData());
}

void StoryLanesTest::theDiagnosisOverrulesATrace()
{
    TraceFinding finding;
    finding.kind = TraceFinding::Kind::Abandoned;
    finding.severity = TraceSeverity::Warning;
    finding.keys = { "lock:job" };
    ProblemReport diagnosis;
    QVERIFY(isOverruled(finding, diagnosis));

    Problem& problem = diagnosis.problems.emplace_back();
    problem.keys = finding.keys;
    QVERIFY(!isOverruled(finding, diagnosis));
    problem.severity = TraceSeverity::Info;
    QVERIFY(isOverruled(finding, diagnosis));

    // What a trace saw a client do remains true.
    finding.kind = TraceFinding::Kind::WorkOutlastsTtl;
    QVERIFY(!isOverruled(finding, diagnosis));
}

/// Any steps in any order, because a story can have gaps and comes from several sources.
LockStory StoryLanesTest::randomStory(QRandomGenerator& random)
{
    const int clients = random.bounded(1, 16);
    const auto anyClient = [&] {
        const int client = random.bounded(clients + 1);
        return client == 0 ? QString() : QString::number(client);
    };

    LockStory story;
    qint64 nowMs = 0;
    for (int count = random.bounded(1, 80); count > 0; --count) {
        nowMs += random.bounded(50);
        const auto step = random.bounded(3) == 0 ? StoryStep::Acquired : StoryStep(random.bounded(storyStepCount));
        StoryEvent event = traced(step, nowMs, random.bounded(4U));
        event.key += QByteArray::number(random.bounded(2));
        event.client = anyClient();
        event.other = anyClient();
        event.untilMs = random.bounded(2) == 0 ? 0 : event.atMs + random.bounded(200);
        event.overlapMs = random.bounded(6) == 0 ? random.bounded(100) : 0;
        story += event;
    }
    return story;
}

bool StoryLanesTest::coversNothing(const StoryLane& lane)
{
    for (const StorySpan& one : lane.spans) {
        for (const StorySpan& other : lane.spans) {
            const bool areBars = one.kind <= Kind::Unprotected && other.kind <= Kind::Unprotected;
            const bool areWaits = one.kind == Kind::Waiting && other.kind == Kind::Waiting;
            const bool isSimultaneous = one.fromMs < other.untilMs && other.fromMs < one.untilMs;
            if (&one != &other && areBars && !areWaits && isSimultaneous)
                return false;
        }
    }
    return true;
}

void StoryLanesTest::checkFolding(const QList<StoryLane>& lanes, const StoryPeriod& period)
{
    const auto spanCount = [](const QList<StoryLane>& some) {
        qsizetype count = 0;
        for (const StoryLane& lane : some)
            count += lane.spans.size();
        return count;
    };
    const QList<StoryLane> shown = foldedStoryLanes(lanes, period);
    QVERIFY(shown.size() <= mostStoryLanes);
    QCOMPARE(spanCount(shown), spanCount(lanes));
    if (lanes.size() <= mostStoryLanes)
        return;

    const auto isVisible = [&period](const StoryLane& lane) {
        return std::ranges::any_of(lane.spans, [&period](const StorySpan& span) {
            return span.untilMs >= period.fromMs && span.fromMs <= period.untilMs;
        });
    };
    const auto isAtFocus
        = [&](const StoryLane& lane) { return isVisible(lane) && lane.mistakesMs.contains(period.focusMs); };
    const QList<StoryLane> own = shown.first(shown.size() - 1);
    const std::ptrdiff_t room = mostStoryLanes - 1;
    QVERIFY(shown.last().party.kind == StoryParty::Kind::Others && std::ranges::all_of(own, isVisible));
    QCOMPARE(std::ptrdiff_t(own.size()), std::min<std::ptrdiff_t>(std::ranges::count_if(lanes, isVisible), room));
    QCOMPARE(std::ptrdiff_t(std::ranges::count_if(own, isAtFocus)),
        std::min<std::ptrdiff_t>(std::ranges::count_if(lanes, isAtFocus), room));
}

void StoryLanesTest::randomStoriesKeepTheRules()
{
    QRandomGenerator random(testSeed());
    const StoryParties parties { { u"1"_s, { StoryParty::Kind::Client, u"process"_s } },
        { u"2"_s, { StoryParty::Kind::Client, u"process"_s } }, { u"3"_s, { StoryParty::Kind::Unidentified } } };
    for (int round = 0; round < 500 && !QTest::currentTestFailed(); ++round) {
        const LockStory story = randomStory(random);
        const QList<StoryLane> lanes = storyLanes(story, parties, story.last().atMs + 200, random.bounded(2) == 0);

        QList<int> drawn(story.size(), 0);
        QList<StoryParty> order;
        for (const StoryLane& lane : lanes) {
            QVERIFY(!lane.spans.isEmpty() && coversNothing(lane));
            QVERIFY(!order.contains(lane.party) || order.constLast() == lane.party);
            order += lane.party;
            for (const QList<StorySpan> holds = spansOf(lane, Kind::Holding); const StorySpan& hold : holds) {
                const QString& client = story[hold.event].client;
                QCOMPARE(lane.party.kind == StoryParty::Kind::Unidentified, client.isEmpty() || client == u"3");
                ++drawn[hold.event];
            }
        }
        for (qsizetype i = 0; i < story.size(); ++i)
            QCOMPARE(drawn.at(i), story[i].step <= StoryStep::Acquired ? 1 : 0);

        const qint64 focusMs = story[random.bounded(story.size())].atMs;
        checkFolding(lanes, { focusMs - random.bounded(500), focusMs + random.bounded(500), focusMs });
    }
}

namespace {

/// Three workers take turns at one mutex. A trace sees a part of that, and a recording sees all of it a little later.
struct TakenTurns {
    explicit TakenTurns(QRandomGenerator& random)
    {
        const int count = random.bounded(4, 12);
        const int firstTraced = random.bounded(count - 1);
        const int lastTraced = random.bounded(firstTraced + 1, count);
        TracedCapture capture;
        history->locks = { { 0, 0, KeyType::String, key, "plain" } };
        history->firstMs = capture.nowMs();

        for (int turn = 0; turn < count; ++turn) {
            const QByteArray worker = TracedCapture::client(21 + turn % 3);
            HeldInterval held;
            held.holder = TokenPrint(turn + 1);
            held.isFromKnown = true;
            held.fromMs = std::max(capture.nowMs() + random.bounded(300), history->lastMs);
            capture.setNx(worker, key, TracedCapture::token(turn), 3'600'000);
            capture.wait(random.bounded(2000, longestMs / 2));
            if (turn == firstTraced) {
                (void)capture.take();
                history->owners.insert(held.holder, { { "owner", u"probably 10.0.0.41:7"_s } });
            }
            capture.setNx(TracedCapture::client(21 + (turn + 1) % 3), key, TracedCapture::token(turn + 1), 3'600'000);
            if (turn == lastTraced)
                trace = capture.report();

            capture.wait(random.bounded(2000, longestMs / 2));
            capture.release(worker, key, TracedCapture::token(turn));
            held.untilMs = history->lastMs = capture.nowMs() + random.bounded(300);
            held.ended = turn + 1 < count ? HoldEnd::Released : HoldEnd::StillHeld;
            history->intervals.push_back(held);
            capture.wait(random.bounded(1, 100));
        }
        if (random.bounded(2) == 0)
            trace.story.clear(); // as after a trace of all locks
    }

    static constexpr int longestMs = 20'000;
    const QByteArray key = "lock:job";
    std::shared_ptr<LockHistory> history = std::make_shared<LockHistory>();
    TraceReport trace;
};

/// Empty if no hold is too long, and none overlaps a hold in another lane.
QString faultOfMutexLanes(const std::vector<LaneHold>& holds)
{
    for (const LaneHold& one : holds) {
        if (one.lengthMs > TakenTurns::longestMs + 1000)
            return u"the hold from %1 lasts %2 ms"_s.arg(one.fromMs).arg(one.lengthMs);
        for (const LaneHold& other : holds) {
            const qint64 untilMs = std::min(one.fromMs + one.lengthMs, other.fromMs + other.lengthMs);
            if (one.lane != other.lane && std::max(one.fromMs, other.fromMs) < untilMs)
                return u"the holds from %1 and %2 overlap until %3"_s.arg(one.fromMs).arg(other.fromMs).arg(untilMs);
        }
    }
    return {};
}

} // namespace

void StoryLanesTest::aMutexHasOneHolderAtATime()
{
    QRandomGenerator random(testSeed());
    for (int round = 0; round < 200; ++round) {
        const TakenTurns turns(random);
        ChronicleSources sources = sourcesOf(*turns.history);
        sources.trace = &turns.trace;

        const SharedHoldChart chart = holdChart(turns.history, 0, nullptr, &turns.trace, sources.selection);
        QVERIFY(!chart->traced.empty());
        std::vector<LaneHold> drawn = chart->traced;
        for (size_t i = 0; i < chart->holds.size(); ++i) {
            if (const ChartedHold& hold = chart->holds[i]; !hold.isTraced)
                drawn.push_back({ turns.history->intervals[i].fromMs, hold.lengthMs, hold.lane });
        }
        QCOMPARE(faultOfMutexLanes(drawn), QString());

        drawn.clear();
        const QList<StoryLane> lanes = lockChronicle(sources).lanes;
        for (qsizetype lane = 0; lane < lanes.size(); ++lane) {
            for (const QList<StorySpan> spans = spansOf(lanes[lane], Kind::Holding); const StorySpan& span : spans)
                drawn.push_back({ span.fromMs, span.untilMs - span.fromMs, quint8(lane) });
        }
        QVERIFY(drawn.size() >= turns.history->intervals.size());
        QCOMPARE(faultOfMutexLanes(drawn), QString());
    }
}

void StoryLanesTest::tracedWaitersEndWithTheirTrace()
{
    // Each column is one second. Redis lists Redisson's waiters, so the watch sees them without a trace.
    const auto waitingSeconds = [](const QByteArray& family) {
        LockHistory history;
        history.locks = { { .key = "lock:export", .family = family } };
        history.waits = { { .waiters = 1, .fromMs = 10'000, .untilMs = 89'500 } };

        const HoldChart chart { .history = shareHistory(history), .tracedPeriod = { 5000, 19'500 } };
        return std::ranges::count(plotHolds(chart, {}, { .period = { 0, 100'000 }, .columns = 100 }).waits, true);
    };
    QCOMPARE(waitingSeconds({}), 10);
    QCOMPARE(waitingSeconds("redisson"), 80);
}

QTEST_GUILESS_MAIN(StoryLanesTest)
#include "tst_storylanes.moc"
