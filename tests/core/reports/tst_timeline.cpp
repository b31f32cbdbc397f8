// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/leadtext.h"
#include "locks/ownholds.h"
#include "memory/timelinepast.h"
#include "reports/diagnosisreport.h"
#include "reports/timeline/timelinetext.h"
#include "support/nodestatuses.h"
#include "support/replay/watchedsite.h"
#include "trends/liveactivity.h"

#include <QRegularExpression>
#include <QScopeGuard>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace lockscope {

namespace {

const qint64 shiftStartMs = replay::Scenario().originMs;

/// The workers of 15 minutes. With `hasTrouble`, each has one of the events that an operator must find afterwards.
QByteArrayList shiftWorkers(bool hasTrouble)
{
    const auto either = [hasTrouble](const char* trouble, const char* health = "") {
        return QByteArray(hasTrouble ? trouble : health);
    };
    return {
        "key=settlement-lock library=redisson ttl=30s renew=10s start=5s" + either(" dies=100s", " work=40s"),
        "key=billing:invoice-run:lock ttl=8s work=1s pause=9s start=1s until=185s",
        "key=billing:invoice-run:lock ttl=8s start=200s" + either(" work=12s", " work=1s"),
        "key=billing:invoice-run:lock ttl=8s work=1s pause=9s start=209s",
        "key=mutex:scheduler-leader ttl=8s renew=2s start=2s" + either(" dies=301s", " work=300s"),
        "key=mutex:scheduler-leader ttl=8s renew=2s start=312s",
        "key=tenant:#:sync-lock ttl=1800s renew=20s count=5 start=3s host=10.0.0.23" + either(" dies=390s"),
        "key=lock:order:# ttl=10s work=40ms pause=460ms start=0s until=500s",
        "key=lock:order:# ttl=10s start=500s until=570s" + either(" work=900ms pause=100ms", " work=40ms pause=460ms"),
        "key=lock:order:# ttl=10s work=40ms pause=460ms start=570s",
    };
}

/// A window that records, and keeps what a tab keeps for its timeline.
class TimelineWindow {
public:
    /// `changeStatus` gets the seconds since the start of the scenario.
    explicit TimelineWindow(replay::Site& site, const std::function<void(WatchStatus&, qint64)>& changeStatus = {})
        : watch(site)
        , m_site(site)
        , m_startedMs(nowMs())
    {
        visit.atMs = m_startedMs;
        watch.followDeltas([this, changeStatus](LockDelta& delta) {
            if (changeStatus)
                changeStatus(delta.status, (nowMs() - shiftStartMs) / 1000);
            notes.take(delta, now());
            m_activity.take(delta, now());
        });
        watch.followWindow([this](const ProblemReport& report) { sample(report); });
    }

    [[nodiscard]] EvidenceMoment now() const { return EvidenceMoment::of(m_site.workload.server()); }
    [[nodiscard]] qint64 nowMs() const { return now().wallMs; }

    [[nodiscard]] QList<TimelineEntry> entries()
    {
        const TimelinePast past { .incidents = watch.incidents(),
            .recorded
            = m_startedMs == shiftStartMs ? RecordedPast() : readRecordedPast(m_site.files->recording, m_startedMs) };
        QList<TimelineEntry> all = buildTimeline(
            { .report = watch.window(), .notes = notes, .nowMs = nowMs(), .past = past, .visit = visit });
        all.removeIf([](const TimelineEntry& entry) { return entry.isConnected(); });
        return all;
    }

    [[nodiscard]] QString textOf(const TimelineEntry& entry) const
    {
        const TimelineRow row = timelineRow(entry, { .now = now().steady, .report = &watch.window() }, nowMs());
        return row.event + u": " + row.sentence + u" [" + row.duration + u']';
    }

    /// One line for each entry, with its second in the scenario.
    [[nodiscard]] QStringList lines()
    {
        QStringList all;
        for (const QList<TimelineEntry> listed = entries(); const TimelineEntry& entry : listed)
            all += QString(QString::number((entry.atMs - shiftStartMs) / 1000) + u' ' + textOf(entry));
        return all;
    }

    replay::Window watch;
    TimelineNotes notes;
    TimelineVisit visit;

private:
    void sample(const ProblemReport& report)
    {
        GroupActivities activities;
        m_activity.flushInto(activities, now().steady);
        m_trends.sample({ watch.account(), {}, report, {}, Health::Live, now().steady, nowMs(), false, activities });
        notes.followLeads(report, watch.account(), nowMs());
        notes.followSlowdowns(m_trends, nowMs());
    }

    replay::Site& m_site;
    const qint64 m_startedMs;
    LiveActivity m_activity;
    LockTrends m_trends;
};

/// The server stalls from second 640 to 646, and fails over from second 700 to 704.
void troubleTheServer(WatchStatus& status, qint64 second)
{
    NodeStatus& node = status.nodes.first();
    node.identity.replicationId = "first";
    if (second > 640 && second < 646)
        status.silentSince = node.silentSince = SteadyTime(Milliseconds(shiftStartMs + 640'000));
    if (second >= 700 && second < 704)
        status.link = node.link = LinkState::Lost;
    if (second >= 704) {
        node.name = u"node1"_s;
        node.identity = { {}, "replica", "second", "first" };
    }
}

struct ExpectedHappening {
    QString text;
    qint64 fromSecond = 0;
    qint64 untilSecond = 0;
};

/// Empty if `lines` are exactly these events, in this order, and each within its time.
QString happeningMismatch(const QStringList& lines, const QList<ExpectedHappening>& expected)
{
    bool isMatch = lines.size() == expected.size();
    for (qsizetype i = 0; isMatch && i < lines.size(); ++i) {
        const qint64 second = lines.at(i).section(u' ', 0, 0).toLongLong();
        isMatch = lines.at(i).contains(QRegularExpression(expected.at(i).text)) && second >= expected.at(i).fromSecond
            && second <= expected.at(i).untilSecond;
    }
    return isMatch ? QString() : QString(u"The timeline is:\n" + lines.join(u'\n'));
}

/// Four shards that one host renews, and another client that polls for them from `pollsFrom` on.
QByteArrayList polledShards(const QByteArray& holder, const QByteArray& pollsFrom)
{
    QByteArrayList workers;
    for (int i = 0; i < 4; ++i) {
        const QByteArray lock = "key=mutex:shard:" + QByteArray::number(i) + " ttl=10m ";
        workers << QByteArray(lock + "start=1s " + holder) << QByteArray(lock + "retry=500ms start=" + pollsFrom);
    }
    return workers;
}

/// Sources that a test makes up.
struct MadeUpTimeline {
    static constexpr qint64 nowMs = 1'700'010'000'000;

    void addIncident(const QByteArray& key, qint64 agoMs)
    {
        RecordedIncident& incident = past.incidents.emplace_back();
        incident.kind = ProblemKind::Abandoned;
        incident.rule = ruleName(Rule::RenewalsStopped);
        incident.keys = { key };
        incident.keyCount = 1;
        incident.startedMs = nowMs - agoMs;
        incident.lastSeenMs = incident.endedMs = incident.startedMs + 30'000;
    }
    void addProblem(const QByteArray& key, qint32 waiters, qint64 agoMs)
    {
        LockRecord lock;
        lock.key = key;
        Problem problem = Problem::of(
            waiters > 0 ? Rule::NoHandover : Rule::NoTtl, TraceSeverity::Warning, TraceCertainty::Observed);
        problem.keys = { key };
        problem.locks = { lock };
        problem.waiters = problem.waiting = waiters;
        problem.isContended = waiters > 0;
        problem.startedAtMs = nowMs - agoMs;
        report.problems.push_back(problem);
    }
    void take(const WatchStatus& status, qint64 agoMs)
    {
        notes.take({ .removed = {}, .changed = {}, .events = {}, .status = status },
            { SteadyTime(24h - Milliseconds(agoMs)), nowMs - agoMs });
    }

    [[nodiscard]] QList<TimelineEntry> entries() const
    {
        return buildTimeline(
            { report, notes, nowMs, past, {}, {}, visit, unfolded, disclosure == Disclosure::Nothing });
    }
    [[nodiscard]] CardContext context() const { return { .disclosure = disclosure, .report = &report }; }
    [[nodiscard]] QStringList sentences() const
    {
        QStringList all;
        for (const QList<TimelineEntry> listed = entries(); const TimelineEntry& entry : listed)
            all += timelineRow(entry, context(), nowMs).sentence;
        return all;
    }

    ProblemReport report;
    TimelineNotes notes;
    TimelinePast past;
    TimelineVisit visit;
    QSet<QByteArray> unfolded;
    Disclosure disclosure = Disclosure::Fingerprints;
};

} // namespace

class TimelineTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void eachEventOfAShiftIsListedOnceAndSurvivesARestart();
    void theHealthyTwinHasNoEntry();
    void aStoppedJobStaysOneEntry();
    void onlyAChangeIsASlowdown();
    void aSlowdownEndsWithItsLastSlowHold();
    void aDeadHolderIsDatedFromItsDeath();
    void aDeathReplacesTheGuessesAboutItsLocks();
    void aResumedStopIsNotCalledAbandoned();
    void aStandbyIsOneLead();
    void aStoredStandbyIsListedOnlyForItsAlert();
    void aRareExpiryKeepsItsTime();
    void jobsThatOutlastTheirTtlAreOneEntry();
    void aPauseDoesNotProlongASlowdown();
    void aSingleExpiryIsPast();
    void anEndedProblemKeepsItsProof();
    void tracesAreOneEntryAndAFailedActionSaysSo();
    void theDetailsOfADiagnosisHaveAllItsFindings();
    void currentEntriesComeFirstAndTheOthersByTime();
    void repetitionsAreOneEntry();
    void entriesSinceTheLastVisitAreMarked();
    void aSilentServerIsNotAGapOfTheWatch();
    void aRestartIncludesItsOutage();
    void presentationModeOmitsOperatorsAndServers();
    void anExportBeginsWithTheSelectedEntry();
    void aDiagnosisHasTheFindingsOfTheCli();
    void noAdviceRepeatsADiagnosisForFiveMinutes();
};

void TimelineTest::eachEventOfAShiftIsListedOnceAndSurvivesARestart()
{
    replay::Site site(shiftWorkers(true));
    const ExpectedHappening deadHost { u"Not renewed: .* 5 locks like tenant:.*so far"_s, 383, 390 };
    const ExpectedHappening failover { uR"(Failover: node1 replaced node0 as the master\..*\[4 s\])"_s, 700, 700 };
    const ExpectedHappening slowdown { uR"(Slowdown: Holds of lock:order:\* took 9.. ms instead of .*\[1 m)"_s, 499,
        503 };
    const ExpectedHappening leader { u"Abandoned: The holder of mutex:scheduler-leader stopped renewing"_s, 300, 301 };
    const ExpectedHappening killed { u"Abandoned: The holder of settlement-lock .* The hold expired"_s, 95, 100 };
    {
        TimelineWindow window(site, troubleTheServer);
        window.watch.watchFor(15min);
        const QString mismatch = happeningMismatch(window.lines(),
            { deadHost, failover, { uR"(No reply: node0 sent no reply for 6 s\. \[6 s\])"_s, 640, 640 }, slowdown,
                leader,
                { u"Expired: billing:invoice-run:lock expired instead of being released, .* within 1 s"_s, 208, 208 },
                killed });
        QVERIFY2(mismatch.isEmpty(), qPrintable(mismatch));
        QVERIFY(std::ranges::all_of(window.entries(), &TimelineEntry::isNew));
    }

    // A stall leaves nothing in a recording, and leads are kept only while the window runs.
    site.skipTo(17min);
    TimelineWindow next(site, troubleTheServer);
    next.watch.watchFor(2s);
    QStringList lines = next.lines();
    lines.removeIf([](const QString& line) { return line.contains(u"tenant:") || line.contains(u" Expired: "); });
    const QString mismatch = happeningMismatch(lines,
        { { u"Not watched: The locks were not watched for 2 m"_s, 899, 901 }, failover, slowdown, leader, killed });
    QVERIFY2(mismatch.isEmpty(), qPrintable(mismatch));
}

void TimelineTest::theHealthyTwinHasNoEntry()
{
    replay::Site site(shiftWorkers(false));
    TimelineWindow window(site);
    for (int minute = 0; minute < 15; ++minute) {
        window.watch.watchFor(1min);
        const QStringList lines = window.lines();
        QVERIFY2(lines.isEmpty(), qPrintable(lines.join(u'\n')));
    }
}

void TimelineTest::aStoppedJobStaysOneEntry()
{
    replay::Site site({ "key=lock:cron:sync ttl=10s work=100ms pause=6s start=0s until=300s",
        "key=lock:other ttl=10s work=100ms pause=6s start=0s" });
    TimelineWindow window(site);
    window.watch.watchFor(25min);
    const QList<TimelineEntry> lapsed = window.entries();
    QVERIFY2(lapsed.size() == 1 && !lapsed.first().isCurrent(), qPrintable(window.lines().join(u'\n')));

    AnswerEntry quiet { .rank = AnswerRank::Quiet };
    quiet.row.place = { 0, "lock:cron:sync" };
    quiet.note = { .sentence = u"lock:cron:sync has not been acquired."_s, .sinceMs = lapsed.first().atMs };
    QList<TimelineEntry> entries = buildTimeline(
        { .report = window.watch.window(), .notes = window.notes, .nowMs = window.nowMs(), .answers = { quiet } });
    entries.removeIf([](const TimelineEntry& entry) { return entry.isConnected(); });
    QCOMPARE(entries.size(), 1);
    QVERIFY(entries.at(0).isCurrent());
}

void TimelineTest::onlyAChangeIsASlowdown()
{
    for (const bool isChange : { false, true }) {
        replay::Site site({ "key=lock:pay ttl=10s work=40ms pause=400ms retry=100ms count=2 start=10s",
            "key=lock:pay ttl=10s work=2s pause=400ms retry=100ms start=" + QByteArray(isChange ? "70s" : "10s") });
        TimelineWindow window(site);
        window.watch.watchFor(150s);
        const QStringList lines = window.lines();
        QVERIFY2(lines.filter(u"Slowdown"_s).size() == (isChange ? 1 : 0), qPrintable(lines.join(u'\n')));
    }
}

void TimelineTest::aSlowdownEndsWithItsLastSlowHold()
{
    replay::Site site({ "key=lock:pay ttl=60s work=40ms pause=2s retry=100ms start=10s",
        "key=lock:pay ttl=60s work=3s pause=400ms retry=100ms start=70s until=130s" });
    TimelineWindow window(site);
    window.watch.watchFor(150s);

    // The entry must also keep its end after the logs have forgotten the slow holds.
    for (int minute = 0; minute < 4; ++minute) {
        window.watch.watchFor(1min);
        const QList<TimelineEntry> entries = window.entries();
        QVERIFY2(entries.size() == 1 && entries.first().slowdown, qPrintable(window.lines().join(u'\n')));
        QVERIFY(entries.first().slowdown->isSpell);
        const qint64 endedSecond = (entries.first().endedMs - shiftStartMs) / 1000;
        QVERIFY2(endedSecond >= 127 && endedSecond <= 134, QByteArray::number(endedSecond).constData());
    }
}

void TimelineTest::aDeadHolderIsDatedFromItsDeath()
{
    // The token names the holder's connection, so the watch sees that it closes.
    for (const char* renewal : { " renew=10s", "" }) {
        replay::Site site(
            { "key=lock:render name=render-3 token=render-3:4121:% ttl=1h start=1s dies=200s" + QByteArray(renewal) });
        TimelineWindow window(site);
        window.watch.watchFor(6min);
        const QString mismatch = happeningMismatch(window.lines(), { { u"Abandoned: .*lock:render"_s, 190, 215 } });
        QVERIFY2(mismatch.isEmpty(), qPrintable(mismatch));
    }
}

void TimelineTest::aDeathReplacesTheGuessesAboutItsLocks()
{
    // A standby polls before the death, and a replacement after it. Only a window spares a standby.
    for (const char* pollsFrom : { "5s", "102s" }) {
        for (const bool isWindow : { true, false }) {
            replay::Site site(polledShards("renew=4s dies=100s", pollsFrom));
            replay::Replay watch(site.workload, false, site.files);
            watch.record();
            if (isWindow)
                watch.openWindow();
            watch.watchFor(200s);

            const QList<RecordedIncident> incidents = watch.incidents();
            QCOMPARE(incidents.size(), 1);
            QCOMPARE(incidents.first().kind, ProblemKind::Abandoned);
            QCOMPARE(incidents.first().keyCount, 4);
            QCOMPARE_LE(std::abs(incidents.first().startedMs - shiftStartMs - 97'000), 2000);
        }

        replay::Site site(polledShards("renew=4s dies=100s", pollsFrom));
        TimelineWindow window(site);
        window.watch.watchFor(200s);
        const QString mismatch = happeningMismatch(window.lines(), { { u" Blocking: .*4 locks like"_s, 95, 99 } });
        QVERIFY2(mismatch.isEmpty(), qPrintable(mismatch));
        QCOMPARE(window.watch.window().counts(), ProblemCounts { .current = 1 });
    }
}

void TimelineTest::aResumedStopIsNotCalledAbandoned()
{
    MadeUpTimeline timeline;
    timeline.addIncident("lock:reindex", 60'000);
    timeline.past.incidents.first().isStopEarly = true;
    QCOMPARE(timelineRow(timeline.entries().at(0), timeline.context(), timeline.nowMs).event, u"Not renewed"_s);
}

void TimelineTest::aStandbyIsOneLead()
{
    // With the longer period, the holds look blocking before their first renewal.
    for (const char* holder : { "renew=4s", "renew=25s" }) {
        replay::Site site(polledShards(holder, "2s"));
        TimelineWindow window(site);
        window.watch.watchFor(100s);
        QCOMPARE(window.watch.window().counts(), ProblemCounts());
        QVERIFY(window.watch.incidents().isEmpty());
        const QString mismatch
            = happeningMismatch(window.lines(), { { uR"(Worth checking: mutex:shard:\* .*are on time)"_s, 0, 30 } });
        QVERIFY2(mismatch.isEmpty(), qPrintable(mismatch));
    }

    replay::Site site(polledShards("renew=4s", "2s"));
    replay::Window window(site);
    window.watchFor(200s);
    QVERIFY(std::ranges::count(window.alerts(), u"polled"_s, &Notice::rule) > 0);
    QVERIFY(!window.window().hasWarnings());
    window.traceFor(20s);
    QVERIFY(window.window().hasWarnings());
}

void TimelineTest::aStoredStandbyIsListedOnlyForItsAlert()
{
    MadeUpTimeline timeline;
    timeline.addIncident("mutex:shard:1", 60'000);
    RecordedIncident& incident = timeline.past.incidents.first();
    incident.kind = ProblemKind::Blocking;
    incident.rule = ruleName(Rule::NoHandover);
    incident.liveness = Liveness::Alive;
    QCOMPARE(timeline.sentences(), QStringList());

    incident.alerts = { u"polled"_s };
    QCOMPARE(timeline.sentences(), QStringList { u"The alert rule “polled” matched mutex:shard:1."_s });
}

void TimelineTest::aRareExpiryKeepsItsTime()
{
    MadeUpTimeline timeline;
    GroupSummary& group = timeline.report.groups.emplace_back();
    group.pattern = group.glob = "lock:invoice:*";
    group.result = GroupResult::Unverified;
    group.lead = { .cause = LeadCause::Expiries, .total = 500 };
    const auto expire = [&](qint64 agoMs) {
        group.keys.prepend("lock:invoice:" + QByteArray::number(++group.lead.count));
        group.lead.lastMs = timeline.nowMs - agoMs;
        for (const qint64 laterMs : { 0, 1000 })
            timeline.notes.followLeads(timeline.report, LockAccount(), group.lead.lastMs + laterMs);
    };

    expire(900'000);
    expire(870'000);
    expire(600'000);
    expire(598'000); // one event with the previous one
    QCOMPARE(timeline.sentences(),
        (QStringList { u"2 holds of lock:invoice:* expired instead of being released."_s,
            u"lock:invoice:2 expired instead of being released."_s,
            u"lock:invoice:1 expired instead of being released."_s }));
    QCOMPARE(timeline.entries().at(1).atMs, timeline.nowMs - 870'000);
    QCOMPARE(timeline.entries().at(2).atMs, timeline.nowMs - 900'000);

    for (const qint64 agoMs : { 500'000, 400'000, 300'000 })
        expire(agoMs);
    QCOMPARE(
        timeline.sentences(), QStringList { u"7 of 500 holds of lock:invoice:* expired instead of being released."_s });
}

void TimelineTest::jobsThatOutlastTheirTtlAreOneEntry()
{
    replay::Site site({ "key=lock:mail ttl=5s work=1s pause=2s retry=200ms count=2 start=1s until=100s",
        "key=lock:mail ttl=5s work=8s pause=2s retry=200ms count=2 start=103s until=140s",
        "key=lock:mail ttl=5s work=1s pause=2s retry=200ms count=2 start=150s" });
    TimelineWindow window(site);
    window.watch.watchFor(100s);
    for (int minute = 0; minute < 6; ++minute) {
        window.watch.watchFor(1min);
        const QString mismatch = happeningMismatch(window.lines(), { { u"Lease too short: .*lock:mail"_s, 103, 110 } });
        QVERIFY2(mismatch.isEmpty(), qPrintable(mismatch));
    }
}

void TimelineTest::aPauseDoesNotProlongASlowdown()
{
    const QByteArray token = "maria@laptop:4711:0badcafe0badcafe";
    noteOwnHold(token);
    const auto forget = qScopeGuard([&token] { forgetOwnHold(token); });
    replay::Site site({ "key=lock:pay ttl=10s work=40ms pause=400ms retry=100ms count=2 start=10s",
        "key=lock:pay ttl=10s work=2s pause=400ms retry=100ms start=70s until=128s",
        "key=lock:pay ttl=1h work=110s retry=10ms start=131s token=" + token });
    TimelineWindow window(site);
    window.watch.watchFor(220s);
    const Incident diagnosis { window.watch.window(), {}, {} };
    const QString headline
        = TimelineNotes(window.notes).addDiagnosis(diagnosis, window.nowMs(), window.nowMs()).headline;
    QVERIFY2(headline.contains(u"lock:pay took") && !headline.contains(u" since "), qPrintable(headline));

    window.watch.watchFor(2min);
    const QString mismatch = happeningMismatch(window.lines(), { { uR"(Slowdown: .*\[(5. s|1 m 0. s)\])"_s, 68, 74 } });
    QVERIFY2(mismatch.isEmpty(), qPrintable(mismatch));
}

void TimelineTest::aSingleExpiryIsPast()
{
    replay::Site site(
        { "key=lock:mail ttl=3s work=5s start=2s", "key=lock:mail ttl=3s work=300ms pause=2s start=10s" });
    TimelineWindow window(site);
    window.watch.traceFor(20s);
    QCOMPARE(window.watch.window().counts().current, 1);

    window.watch.watchFor(10s);
    QCOMPARE(window.watch.window().counts().current, 0);
    const QString text = window.lines().join(u'\n');
    QVERIFY2(text.contains(u"Lease too short") && !text.contains(u"so far"), qPrintable(text));
}

void TimelineTest::anEndedProblemKeepsItsProof()
{
    MadeUpTimeline timeline;
    timeline.addProblem("lock:export", 1, 60'000);
    Problem& problem = timeline.report.problems.front();
    problem.resolve(Resolution::HoldEnded, timeline.nowMs - 1000);

    RecordedIncident incident;
    incident.wasContended = true;
    for (const bool wasProven : { true, false }) {
        incident.isUnconfirmed = !wasProven;
        const TimelineEntry entry { .atMs = problem.startedAtMs,
            .endedMs = problem.endedAtMs,
            .finding = std::make_shared<const ProblemListEntry>(ProblemListEntry { problem, incident }) };
        QCOMPARE(timelineRow(entry, timeline.context(), timeline.nowMs).event,
            wasProven ? u"Blocking"_s : u"Possibly blocking"_s);
    }
}

void TimelineTest::tracesAreOneEntryAndAFailedActionSaysSo()
{
    MadeUpTimeline timeline;
    for (qint64 i = 1; i <= 4; ++i) {
        AuditEntry& action = timeline.past.actions.emplace_back();
        action.atMs = timeline.nowMs - i * 60'000;
        action.osUser = u"maria"_s;
        action.action = QString::fromLatin1(auditaction::trace);
        action.reason = QString::number(i);
        action.batch = -i;
    }
    AuditEntry& refused = timeline.past.actions.last();
    refused.action = QString::fromLatin1(auditaction::acquire);
    refused.key = "lock:pay";
    refused.outcome = u"taken"_s;
    refused.reason.clear();

    QCOMPARE(timeline.entries().value(0).count, 3);
    QCOMPARE(
        timeline.sentences().mid(1), QStringList { u"maria tried to acquire lock:pay (held by another client)."_s });
}

void TimelineTest::theDetailsOfADiagnosisHaveAllItsFindings()
{
    replay::Site site({ "key=lock:pay ttl=10s work=500ms pause=100ms retry=100ms count=3", "key=lock:job start=5s" });
    replay::Window window(site);
    window.traceFor(15s);

    Incident incident { window.window(), {}, {} };
    Problem& ended = incident.diagnosis.settled.emplace_back(
        Problem::of(Rule::NoTtl, TraceSeverity::Warning, TraceCertainty::Probable));
    ended.keys = { "lock:nightly" };
    ended.resolve(Resolution::HoldEnded, shiftStartMs);

    MadeUpTimeline timeline;
    timeline.notes.addDiagnosis(incident, timeline.nowMs - 18'000, timeline.nowMs);
    const TimelineEntry entry = timeline.entries().value(0);
    QString text;
    for (const LockCard card = timelineCard(entry, timeline.context(), timeline.nowMs);
         const CardEvidence& line : card.evidence)
        text += line.label + u'|' + line.text + u'\n';
    QVERIFY2(text.contains(u"Waits|Waits for lock:pay"), qPrintable(text));
    QVERIFY2(text.contains(u"Earlier|Abandoned: lock:nightly"), qPrintable(text));
    QVERIFY2(
        text.contains(u"Note|lock:job has no TTL, but was not observed long enough for a verdict."), qPrintable(text));

    const TimelineRow row = timelineRow(entry, timeline.context(), timeline.nowMs);
    QVERIFY2(row.sentence.contains(QString(u"Observation: " + row.duration)), qPrintable(row.sentence));
}

void TimelineTest::currentEntriesComeFirstAndTheOthersByTime()
{
    MadeUpTimeline timeline;
    timeline.addIncident("lock:older", 600'000);
    timeline.addIncident("lock:newer", 60'000);
    timeline.addProblem("lock:unwanted", 0, 1000);
    timeline.addProblem("lock:wanted", 2, 900'000);

    const QStringList sentences = timeline.sentences();
    const QStringList order { u"lock:wanted"_s, u"lock:unwanted"_s, u"lock:newer"_s, u"lock:older"_s };
    QCOMPARE(sentences.size(), order.size());
    for (qsizetype i = 0; i < order.size(); ++i)
        QVERIFY2(sentences.at(i).contains(order.at(i)), qPrintable(sentences.join(u'\n')));

    const QList<TimelineEntry> entries = timeline.entries();
    QCOMPARE(timelineHeading(entries.at(1), timeline.nowMs), u"Now"_s);
    QCOMPARE(timelineRow(entries.at(0), timeline.context(), timeline.nowMs).duration, u"≥ 15 m 00 s so far"_s);
    QCOMPARE(timelineRow(entries.at(2), timeline.context(), timeline.nowMs).duration, u"≥ 30 s"_s);
}

void TimelineTest::repetitionsAreOneEntry()
{
    MadeUpTimeline timeline;
    timeline.addIncident("lock:order:1", 9'000'000);
    timeline.addIncident("lock:order:2", 900'000);
    timeline.addIncident("lock:order:3", 600'000);
    timeline.addIncident("lock:export", 400'000);
    timeline.addIncident("lock:order:4", 300'000);
    timeline.addIncident("lock:order:4", 300'000); // as it is stored again after a failover
    timeline.past.incidents.last().endedMs += 5000;

    const QList<TimelineEntry> entries = timeline.entries();
    QCOMPARE(entries.size(), 3);
    QCOMPARE(entries.at(0).count, 3);
    QCOMPARE(entries.at(0).atMs, timeline.nowMs - 300'000);
    QCOMPARE(entries.at(0).endedMs, timeline.nowMs - 265'000);
    QCOMPARE(entries.at(0).firstMs, timeline.nowMs - 900'000);
    QCOMPARE(timelineRow(entries.at(0), timeline.context(), timeline.nowMs).event, u"Abandoned ×3"_s);
    QCOMPARE(entries.at(2).count, 1); // hours earlier

    timeline.past.incidents.removeLast();
    timeline.unfolded += entries.at(0).id;
    QCOMPARE(timeline.entries().size(), 5);
}

void TimelineTest::entriesSinceTheLastVisitAreMarked()
{
    MadeUpTimeline timeline;
    timeline.addIncident("lock:old", 600'000);
    timeline.addProblem("lock:seen", 2, 500'000);
    timeline.visit = TimelineVisit::of(timeline.entries(), timeline.nowMs - 120'000);
    QVERIFY(std::ranges::none_of(timeline.entries(), &TimelineEntry::isNew));

    // A problem can be found long after it began.
    timeline.addProblem("lock:late", 0, 400'000);
    timeline.addIncident("lock:recent", 60'000);
    QList<bool> marks;
    for (const QList<TimelineEntry> entries = timeline.entries(); const TimelineEntry& entry : entries)
        marks += entry.isNew;
    QCOMPARE(marks, (QList<bool> { false, true, true, false }));
}

void TimelineTest::aSilentServerIsNotAGapOfTheWatch()
{
    MadeUpTimeline timeline;
    const WatchStatus whole = statusOfNodes({ true, true });
    const auto silentFor = [&](qint64 agoMs, qint64 lengthMs) {
        WatchStatus silent = whole;
        silent.silentSince = silent.nodes.last().silentSince = SteadyTime(24h - Milliseconds(agoMs));
        timeline.take(silent, agoMs - 900);
        timeline.take(whole, agoMs - lengthMs);
    };
    timeline.take(whole, 900'000);
    silentFor(800'000, 1000); // a slow connection
    silentFor(700'000, 6000);

    // A laptop wakes up, and finds its connection closed.
    WatchStatus asleep = whole;
    asleep.gapOpen = true;
    asleep.gapSinceMs = timeline.nowMs - 600'000;
    timeline.take(asleep, 300'000);
    asleep.nodes.first().link = LinkState::Lost;
    timeline.take(asleep, 300'000);
    timeline.take(whole, 299'500);

    WatchStatus down = whole;
    down.nodes.first().link = LinkState::Lost;
    timeline.take(down, 20'000);
    QCOMPARE(timeline.sentences(),
        (QStringList { u"node0 has sent no reply for 20 s."_s, u"The locks were not watched for 5 m 00 s."_s,
            u"node1 sent no reply for 6 s."_s, u"Lockscope began to watch the locks."_s }));
}

void TimelineTest::aRestartIncludesItsOutage()
{
    MadeUpTimeline timeline;
    WatchStatus status = statusOfNodes({ true });
    status.nodes.first().identity.runId = "before";
    timeline.take(status, 900'000);
    timeline.take(statusOfNodes({ false }), 60'000);
    timeline.take(status, 52'000); // its identity has not been read again yet
    status.nodes.first().identity.runId = "after";
    timeline.take(status, 51'900);

    QCOMPARE(timeline.sentences().mid(0, 2),
        (QStringList { u"node0 was restarted or replaced. There was no reply for 8 s."_s,
            u"Lockscope began to watch the locks."_s }));
}

void TimelineTest::presentationModeOmitsOperatorsAndServers()
{
    MadeUpTimeline timeline;
    timeline.take(statusOfNodes({ true }), 900'000);
    timeline.take(statusOfNodes({ false }), 10'000);
    AuditEntry& action = timeline.past.actions.emplace_back();
    action.atMs = timeline.nowMs - 60'000;
    action.osUser = u"maria"_s;
    action.action = QString::fromLatin1(auditaction::forceRelease);
    action.key = "lock:export";
    action.outcome = u"released"_s;
    action.reason = u"worker was killed"_s;

    // The window also receives the announcement of its own action.
    Announcement& announced = timeline.past.announcements.emplace_back();
    announced.id = u"1"_s;
    announced.locks = { { "lock:export" } };
    announced.receivedMs = action.atMs + 20;

    QCOMPARE(timeline.sentences().size(), 3);
    QCOMPARE(timeline.sentences().at(1), u"maria force-released lock:export. Reason: “worker was killed”"_s);
    timeline.disclosure = Disclosure::Nothing;
    QCOMPARE(timeline.sentences(),
        (QStringList { u"The server has sent no reply for 10 s."_s, u"Lockscope began to watch the locks."_s }));
}

void TimelineTest::anExportBeginsWithTheSelectedEntry()
{
    MadeUpTimeline timeline;
    timeline.addIncident("lock:export", 60'000);
    timeline.addIncident("session:k7q2m9x4v8b3n6c1z5l0p7w2e9r4t6y8:lock", 600'000);
    const QList<TimelineEntry> entries = timeline.entries();
    const LockCard card = timelineCard(entries.at(1), timeline.context(), timeline.nowMs);

    const QString text
        = pageReportText(timelineReport(entries, entries.at(1), card, timeline.context(), 30, timeline.nowMs));
    QVERIFY2(text.section(u'\n', 2, 2).startsWith(u"Abandoned: The holder of session:k7q2"), qPrintable(text));
    QVERIFY2(text.contains(u"The holder of lock:export stopped renewing."), qPrintable(text));
    QVERIFY2(!text.contains(u"k7q2m9x4v8b3n6c1z5l0p7w2e9r4t6y8"), qPrintable(text));
}

void TimelineTest::aDiagnosisHasTheFindingsOfTheCli()
{
    replay::Site site({ "key=lock:export start=-200s", "key=lock:export retry=200ms start=-5s",
        "key=lock:mail ttl=3s work=10s start=2s" });
    const Incident incident { site.diagnose(true), {}, {} };
    const QString printed = incidentToText(incident, true);

    const NotedDiagnosis noted = TimelineNotes().addDiagnosis(incident, shiftStartMs, incident.diagnosis.takenAtMs);
    QCOMPARE(noted.headline, printed.section(u'\n', 0, 0));
    QVERIFY2(noted.currentProblems == 2 && noted.problems.value(0).startsWith(u"lock:export "), qPrintable(printed));
    QCOMPARE(noted.problems.size(), incident.diagnosis.counts().current + incident.diagnosis.counts().past());
    QCOMPARE(noted.leads.size(), countResults(incident.diagnosis).unverified);
    QVERIFY2((noted.problems + noted.leads).join(u'\n').contains(u"lock:mail"), qPrintable(printed));
}

void TimelineTest::noAdviceRepeatsADiagnosisForFiveMinutes()
{
    replay::Site site({ "key=lock:quiet ttl=3600s start=1s", "key=lock:export ttl=3600s start=1s",
        "key=lock:export retry=200ms start=2s", "key=lock:mail ttl=3s work=10s start=2s",
        "key=lock:later ttl=3600s start=70s" });
    replay::Window window(site);
    window.watchFor(60s);
    const SteadyTime endedAt = site.workload.server().now();
    window.watchFor(20s);

    const auto advised = [&](const QList<CompleteDiagnosis>& diagnoses, Milliseconds later) {
        CardContext context { .now = site.workload.server().now(), .report = &window.window() };
        context.target.setRecentDiagnoses(diagnoses, endedAt + later);
        QList<LockCard> cards;
        for (const char* key : { "lock:quiet", "lock:export", "lock:later" })
            cards += lockCard(window.show(key), context);
        for (const QList<GroupSummary> leads = leadsOf(window.window(), 10); const GroupSummary& lead : leads)
            cards += leadCard(lead, {}, context);

        QStringList keys;
        for (const LockCard& card : std::as_const(cards)) {
            if (card.next.action == StepAction::Diagnose || card.next.text.contains(u"diagnos", Qt::CaseInsensitive))
                keys += card.subject;
        }
        return keys;
    };
    const QStringList all { u"lock:quiet"_s, u"lock:export"_s, u"lock:later"_s, u"lock:mail"_s };
    QCOMPARE(advised({}, 0s), all);
    QCOMPARE(advised({ { endedAt } }, 299s), QStringList { u"lock:later"_s });
    QCOMPARE(advised({ { endedAt, QByteArray("lock:quiet") } }, 20s), all.mid(1));
    QCOMPARE(advised({ { endedAt } }, 300s), all);
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::TimelineTest)
#include "tst_timeline.moc"
