// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/durationtext.h"
#include "deployment/search/filtersearch.h"
#include "reports/diagnosis/lockchronicle.h"
#include "reports/diagnosis/problemlist.h"
#include "support/chronicletext.h"

#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

class LockChronicleTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anOldExpiryIsFoundAmongManyHolds();
    void aStoredTraceShowsTheWorkWithoutTheLock();
    void aTracedHoldEndsBeforeALaterHistory();
    void aHealthyLockHasNoFix();
    void theFactsOfAGroupAreNotThoseOfOneKey();
    void anExportKeepsNamesAsText();
    void onlyPlainFiltersAreSearches();
    void aHoldDoesNotCoverAWait();
    void anEndedIncidentKeepsItsAlert();
    void aLargeIncidentKeepsItsResolvedAlert();
    void allAlertsOfAnIncidentAreMarksOnIt();
    void anAlertStandsBesideTheLockThatItDescribes();
    void aFinishedTraceHidesNoLaterRun();
    void aRememberedProblemHidesNoLaterExpiry();

private:
    static constexpr qint64 startMs = 1'700'000'000'000;
    static constexpr qint64 minuteMs = 60'000;

    /// A job that runs for 4 s every minute. Hold `expired` lasts 8 s and expires, and the next one follows at once.
    static LockHistory historyOfJob(int holds, int expired = -2)
    {
        LockHistory history;
        history.locks = { { 0, 0, KeyType::String, "lock:job", "plain" } };
        for (int i = 0; i < holds; ++i) {
            HeldInterval held;
            held.holder = TokenPrint(i + 1);
            held.isFromKnown = true;
            held.fromMs = startMs + (i == expired + 1 ? expired * minuteMs + 8010 : i * minuteMs);
            held.untilMs = held.fromMs + (i == expired ? 8000 : 4000);
            held.ended = i == expired ? HoldEnd::Expired : HoldEnd::Released;
            history.intervals.push_back(held);
        }
        history.firstMs = startMs;
        history.lastMs = startMs + holds * minuteMs;
        return history;
    }

    static ChronicleSources sourcesOf(const LockHistory& history)
    {
        ChronicleSources sources { .history = &history };
        sources.selection.key = "lock:job";
        return sources;
    }

    static QList<StorySpan> spansOf(const LockChronicle& chronicle, StorySpan::Kind kind)
    {
        QList<StorySpan> spans;
        for (const StoryLane& lane : chronicle.lanes)
            std::ranges::copy_if(
                lane.spans, std::back_inserter(spans), [kind](const StorySpan& span) { return span.kind == kind; });
        return spans;
    }
};

void LockChronicleTest::anOldExpiryIsFoundAmongManyHolds()
{
    const LockHistory history = historyOfJob(1000, 100);
    ChronicleSources sources = sourcesOf(history);
    const LockChronicle chronicle = lockChronicle(sources);
    const qint64 expiredMs = startMs + 100 * minuteMs + 8000;
    QVERIFY2(chronicle.sentence.contains(u"may have run twice"), qPrintable(chronicle.sentence));
    QCOMPARE(chronicle.urgency, Urgency::Warning);
    QVERIFY(chronicle.fix.contains(u"TTL") && chronicle.isExcerpt);
    QVERIFY(chronicle.fromMs < expiredMs - 8000 && chronicle.untilMs > expiredMs + 4000);
    QVERIFY(chronicle.untilMs - chronicle.fromMs < minuteMs);
    QCOMPARE(spansOf(chronicle, StorySpan::Kind::Expiry).value(0).fromMs, expiredMs);
    QCOMPARE(spansOf(chronicle, StorySpan::Kind::MayBeWorking).size(), 1);
    QVERIFY(spansOf(chronicle, StorySpan::Kind::Unprotected).isEmpty());

    // Tokens identify nobody, so the holds share lanes, apart from the one that may have overlapped another.
    QCOMPARE(chronicle.lanes.size(), 2);
    QCOMPARE(chronicle.lanes.last().spans.size(), 1);
    QCOMPARE(chronicle.lanes.last().spans.constFirst().fromMs, expiredMs + 10);

    sources.focusMs = startMs + 500 * minuteMs;
    QCOMPARE(lockChronicle(sources).urgency, Urgency::None);
}

void LockChronicleTest::aStoredTraceShowsTheWorkWithoutTheLock()
{
    const LockHistory history = historyOfJob(3, 0);
    const auto event = [](StoryStep step, qint64 atMs, const QString& client) {
        return StoryEvent {
            .step = step, .atMs = startMs + atMs, .key = "lock:job", .client = client, .isTraced = true
        };
    };
    RecordedIncident incident;
    incident.story = { event(StoryStep::Acquired, 0, u"a"_s), event(StoryStep::Refused, 2000, u"b"_s),
        event(StoryStep::Expired, 8000, u"a"_s), event(StoryStep::Acquired, 8010, u"b"_s),
        event(StoryStep::Deleted, 12'010, u"a"_s) };
    incident.story.last().other = u"b"_s;
    incident.story.last().overlapMs = 4000;
    ChronicleSources sources = sourcesOf(history);
    sources.incidents = { incident };
    const LockChronicle chronicle = lockChronicle(sources);
    QVERIFY2(chronicle.sentence.contains(u"a and b both relied on lock:job"), qPrintable(chronicle.sentence));
    QVERIFY(chronicle.fix.contains(traceKindFix(TraceFinding::Kind::ForeignRelease)));
    QCOMPARE(chronicle.lanes.size(), 3);
    QCOMPARE(spansOf(chronicle, StorySpan::Kind::Holding).size(), 3);
    QCOMPARE(spansOf(chronicle, StorySpan::Kind::Waiting).size(), 1);
    const StorySpan late = spansOf(chronicle, StorySpan::Kind::Unprotected).value(0);
    QCOMPARE(late.fromMs, startMs + 8000);
    QCOMPARE(late.untilMs, startMs + 12'010);
}

void LockChronicleTest::aTracedHoldEndsBeforeALaterHistory()
{
    const LockHistory history = historyOfJob(3);
    RecordedIncident incident;
    incident.story = { { .step = StoryStep::Acquired,
        .atMs = startMs - 5 * minuteMs,
        .key = "lock:job",
        .client = u"a"_s,
        .isTraced = true } };
    ChronicleSources sources = sourcesOf(history);
    sources.incidents = { incident };

    const QList<StorySpan> holds = spansOf(lockChronicle(sources), StorySpan::Kind::Holding);
    QCOMPARE(holds.size(), 4);
    for (const StorySpan& hold : holds)
        QVERIFY(hold.untilMs - hold.fromMs <= 4000);
}

void LockChronicleTest::aHealthyLockHasNoFix()
{
    const LockHistory history = historyOfJob(3);
    const LockChronicle chronicle = lockChronicle(sourcesOf(history));
    QVERIFY2(
        chronicle.sentence.startsWith(u"The history has 3 holds. lock:job was released at ") && chronicle.fix.isEmpty(),
        qPrintable(chronicle.sentence));
    QCOMPARE(chronicle.urgency, Urgency::None);
    QVERIFY(lockChronicle({}).lanes.isEmpty());
}

void LockChronicleTest::theFactsOfAGroupAreNotThoseOfOneKey()
{
    ProblemReport report;
    report.groups += GroupSummary {
        .pattern = "lock:doc:*", .result = GroupResult::Unverified, .keys = { "lock:doc:1", "lock:doc:2" }
    };
    ChronicleSources sources { .report = &report };
    sources.selection.key = "lock:doc:1";
    const QString lead = lockChronicle(sources).sentence;
    QVERIFY2(lead.startsWith(u"Lock group lock:doc:*: "), qPrintable(lead));

    Problem& problem = report.problems.emplace_back(
        Problem::of(Rule::RepeatedExpiry, TraceSeverity::Warning, TraceCertainty::Probable));
    problem.keys = { "lock:doc:1" };
    problem.values.lastSeenMs = startMs;
    const QString warning = lockChronicle(sources).sentence;
    QVERIFY2(warning.contains(u"; latest expiry in its lock group at "), qPrintable(warning));
}

void LockChronicleTest::anExportKeepsNamesAsText()
{
    const LockChronicle chronicle { .story = { { .atMs = startMs, .key = "k", .client = u"<script>"_s } },
        .sentence = u"<b>%2"_s };
    const QByteArray page
        = pageReportFile({ u"<i>"_s, { chronicle.sentence }, {}, { storySection(chronicle) } }, u"a.HTML"_s);
    QVERIFY(!page.contains("<script>") && !page.contains("<i>") && page.contains("&lt;b&gt;%2"));
    QVERIFY(chronicleText(chronicle).contains("<script>  already held"));
}

void LockChronicleTest::onlyPlainFiltersAreSearches()
{
    const auto textOf = [](const QString& filter) {
        return queryOfFilter(filter).value_or(LockQuery({}, LockQuery::Kind::Key)).text();
    };
    QCOMPARE(textOf(u"monthly close"_s), "monthly close");
    QCOMPARE(textOf(u"lock:order:*"_s), "lock:order:*");
    for (const QString& filter : { u"ab"_s, u"orders held>1m"_s, u"!orders"_s, u"holder:web-1"_s })
        QVERIFY2(!queryOfFilter(filter), qPrintable(filter));
}

void LockChronicleTest::aHoldDoesNotCoverAWait()
{
    const auto event = [](StoryStep step, qint64 atMs, const QByteArray& key, const QString& client) {
        return StoryEvent {
            .step = step, .atMs = atMs, .untilMs = step == StoryStep::Refused ? 900 : 0, .key = key, .client = client
        };
    };
    const LockStory story { event(StoryStep::Acquired, 100, "lock:a", u"a"_s),
        event(StoryStep::Acquired, 110, "lock:b", u"b"_s), event(StoryStep::Refused, 200, "lock:b", u"a"_s),
        event(StoryStep::Refused, 210, "lock:a", u"b"_s), event(StoryStep::Refused, 300, "lock:a", u"c"_s) };
    QStringList lanes;
    for (const QList<StoryLane> all = storyLanes(story, {}, 900, true); const StoryLane& lane : all) {
        QCOMPARE(lane.spans.size(), 1);
        lanes += lane.party.name + (lane.spans[0].kind == StorySpan::Kind::Waiting ? u" waits" : u" holds");
    }
    QCOMPARE(lanes.join(u", "), u"a holds, a waits, b holds, b waits, c waits"_s);
}

void LockChronicleTest::anEndedIncidentKeepsItsAlert()
{
    RecordedIncident incident;
    incident.keys = { "lock:job" };
    incident.startedMs = startMs;
    incident.endedMs = startMs + minuteMs;
    Notice alert;
    alert.locks.emplace_back().key = "lock:job";
    for (const NoticeState state : { NoticeState::Firing, NoticeState::Resolved }) {
        alert.state = state;
        for (const qint64 sinceMs : { startMs + 1000, incident.endedMs + 300, incident.endedMs + minuteMs }) {
            alert.sinceMs = sinceMs;
            alert.changedMs = sinceMs + minuteMs;
            QCOMPARE(problemList({}, { incident }, { alert }).size(), sinceMs < incident.endedMs + minuteMs ? 1 : 2);
        }
    }
    // An alert that outlasts one incident belongs to the next one.
    RecordedIncident later = incident;
    later.startedMs = incident.endedMs + 10'000;
    later.endedMs = 0;
    alert.state = NoticeState::Firing;
    alert.sinceMs = startMs;
    const QList<ProblemListEntry> entries = problemList({}, { incident, later }, { alert });
    QCOMPARE(entries.size(), 2);
    QVERIFY(entries[0].endedMs == 0 && entries[0].alerts.size() == 1 && entries[1].alerts.isEmpty());
}

void LockChronicleTest::aLargeIncidentKeepsItsResolvedAlert()
{
    Notice alert;
    alert.rule = QStringLiteral("no-ttl");
    alert.state = NoticeState::Resolved;
    alert.sinceMs = startMs;
    alert.changedMs = startMs + minuteMs;
    alert.locks.emplace_back().key = "lock:job:1133";

    RecordedIncident incident;
    incident.keys = { "lock:job:1000" };
    incident.keyCount = 200;
    incident.startedMs = alert.sinceMs;
    incident.endedMs = alert.changedMs;
    QCOMPARE(problemList({}, { incident }, { alert }).size(), 2);

    incident.alerts += alert.rule;
    QCOMPARE(problemList({}, { incident }, { alert }).size(), 1);

    alert.locks.first().key = "lock:mail:1133";
    QCOMPARE(problemList({}, { incident }, { alert }).size(), 2);
}

void LockChronicleTest::allAlertsOfAnIncidentAreMarksOnIt()
{
    RecordedIncident incident;
    incident.keys = { "lock:a", "lock:b" };
    QList<Notice> alerts;
    for (const char* key : { "lock:a", "lock:b", "lock:unrelated" }) {
        Notice& alert = alerts.emplace_back();
        alert.state = NoticeState::Firing;
        alert.locks.emplace_back().key = key;
    }
    alerts.first().silenced.emplace();

    const QList<ProblemListEntry> entries = problemList({}, { incident }, alerts);
    QCOMPARE(entries.size(), 2);
    QVERIFY(entries[0].incident && entries[0].alerts.size() == 2);
    QVERIFY(!entries[0].alerts.first().silenced); // the page offers to silence the first
    QVERIFY(!entries[1].incident && entries[1].alerts.size() == 1);
}

void LockChronicleTest::anAlertStandsBesideTheLockThatItDescribes()
{
    QList<RecordedIncident> incidents(2);
    incidents[0].keys = { "lock:a" };
    incidents[1].keys = { "lock:b" };
    Notice alert;
    alert.state = NoticeState::Firing;
    alert.locks.emplace_back().key = "lock:b";
    alert.locks.emplace_back().key = "lock:a";
    const QList<ProblemListEntry> entries = problemList({}, incidents, { alert });
    QCOMPARE(entries.size(), 2);
    QVERIFY(entries[0].alerts.isEmpty() && entries[1].alerts.size() == 1);
}

void LockChronicleTest::aFinishedTraceHidesNoLaterRun()
{
    const auto event = [](StoryStep step, qint64 atMs, const QString& client) {
        return StoryEvent {
            .step = step, .atMs = startMs + atMs, .key = "lock:job", .client = client, .isTraced = true
        };
    };
    TraceReport trace;
    trace.startedMs = startMs;
    trace.durationMs = 20'000;
    trace.story = { event(StoryStep::Acquired, 0, u"job-a"_s), event(StoryStep::Expired, 8000, u"job-a"_s),
        event(StoryStep::Acquired, 8010, u"job-b"_s), event(StoryStep::Deleted, 12'010, u"job-a"_s) };
    trace.story.last().other = u"job-b"_s;
    trace.story.last().overlapMs = 4000;
    for (const int minute : { 2, 30, 500 }) {
        LockHistory history = historyOfJob(minute + 2, minute);
        std::ranges::copy(historyOfJob(2, 0).intervals, history.intervals.begin());
        ChronicleSources sources = sourcesOf(history);
        sources.trace = &trace;
        const LockChronicle chronicle = lockChronicle(sources);
        const qint64 laterMs = startMs + minute * minuteMs;
        QVERIFY(chronicle.fromMs < laterMs && chronicle.untilMs > laterMs + 12'000);
        QCOMPARE(chronicle.fromMs < startMs, minute == 2); // both runs are drawn while they fit
        QVERIFY2(chronicle.sentence.contains(wallTimeText(laterMs + 8000))
                && chronicle.sentence.contains(u"a trace saw job-a and job-b"),
            qPrintable(chronicle.sentence));
        QVERIFY(chronicle.fix.contains(traceKindFix(TraceFinding::Kind::ForeignRelease)));
        sources.hidesClients = true;
        QVERIFY(!lockChronicle(sources).sentence.contains(u"job-a"));
    }
}

void LockChronicleTest::aRememberedProblemHidesNoLaterExpiry()
{
    LockHistory history = historyOfJob(10, 0);
    history.intervals[5].ended = history.intervals[7].ended = HoldEnd::Expired;
    const qint64 latestMs = history.intervals[7].untilMs;
    RecordedIncident incident;
    incident.lastSeenMs = startMs + 12'010;
    ProblemReport report;
    Problem& problem
        = report.problems.emplace_back(Problem::of(Rule::LostLock, TraceSeverity::Warning, TraceCertainty::Observed));
    problem.keys = { "lock:job" };
    problem.startedAtMs = startMs;
    problem.remembered = std::make_shared<const RecordedIncident>(incident);
    ChronicleSources sources = sourcesOf(history);
    sources.report = &report;
    for (const qint64 endedMs : { qint64(0), incident.lastSeenMs }) {
        problem.endedAtMs = endedMs;
        for (const qint64 focusMs : { qint64(0), incident.lastSeenMs }) {
            sources.focusMs = focusMs;
            const QString sentence = lockChronicle(sources).sentence;
            QVERIFY2(
                sentence.contains(u"expired: 2, most recently at " + wallTimeText(latestMs)), qPrintable(sentence));
        }
    }
    sources.focusMs = 0;
    problem.endedAtMs = latestMs;
    QVERIFY(!lockChronicle(sources).sentence.contains(u"Later"));

    // A later trace without a mishap does not extend the trace that saw a double run.
    incident.story
        = { { .step = StoryStep::Deleted, .atMs = incident.lastSeenMs, .key = "lock:job", .isTraced = true } };
    incident.story.last().overlapMs = 4000;
    problem.remembered = std::make_shared<const RecordedIncident>(incident);
    TraceReport trace;
    trace.story
        = { { .step = StoryStep::Acquired, .atMs = startMs + 9 * minuteMs, .key = "lock:job", .isTraced = true } };
    sources.trace = &trace;
    const LockChronicle chronicle = lockChronicle(sources);
    QVERIFY(chronicle.fromMs < latestMs && latestMs < chronicle.untilMs);
}

QTEST_GUILESS_MAIN(LockChronicleTest)
#include "tst_lockchronicle.moc"
