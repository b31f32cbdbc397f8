// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/nextsteps.h"
#include "assessment/problemtext.h"
#include "assessment/results/leadtext.h"
#include "families/declared/familyfile.h"
#include "locks/ownholds.h"
#include "memory/incidenthistory.h"
#include "problems/incidentfile.h"
#include "problems/incidentstate.h"
#include "reports/diagnosis/pastincidents.h"
#include "support/replay/watchedsite.h"
#include "support/steppedclock.h"

#include <QScopeGuard>
#include <QTest>

using namespace lockscope;
using namespace lockscope::replay;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

void declare(const QByteArray& text)
{
    FamilyRegistry::install(FamilyRegistry::builtIn().withDeclared({}, {}, parseFamilyFile(text, {}).groups).value());
}

LockDelta flushOf(int locks, qint64 atMs)
{
    LockDelta delta;
    for (int i = 0; i < locks; ++i) {
        LockEvent& event = delta.events.emplace_back();
        event.kind = LockEventKind::Forgotten;
        event.loss = LossCause::Flush;
        event.atMs = atMs;
        event.key = "lock:order:" + QByteArray::number(i);
    }
    return delta;
}

/// The number of rows that have a problem of this kind.
qsizetype rowsWith(Site& site, const replay::Replay& process, ProblemKind kind)
{
    const LockSnapshot table = process.table().snapshot(site.workload.server());
    return std::ranges::count_if(
        table.locks, [&](const SharedLock& lock) { return assess(*lock, table.takenAt).problem == kind; });
}

constexpr ProblemCounts oneCurrent { .current = 1 };
constexpr ProblemCounts oneEnded { .ended = 1 };

} // namespace

/// What starts and ends a problem, in every view and across processes, on a virtual clock.
class ProblemLogTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { declare({}); }
    void aFinishedTraceHidesNoLaterExpiries();
    void reopeningTheWindowKeepsTheLocksOfADeadHolder();
    void reopeningTheWindowKeepsEachVerdict_data();
    void reopeningTheWindowKeepsEachVerdict();
    void aHolderThatHasReturnedIsNotRememberedAsGone();
    void anUndoneReleaseContinuesItsIncident_data();
    void anUndoneReleaseContinuesItsIncident();
    void anIncidentSaysThatItOmitsActions();
    void aStoppedFleetIsOneProblem();
    void aLeadDoesNotOutliveItsText();
    void aStoppedFleetIsOneLead();
    void groupsThatKeepExpiringStaySeparateLeads();
    void aRaisedTtlEndsTheShortLease();
    void theNextDiagnosisConfirmsARaisedTtl();
    void theNextDiagnosisConfirmsARelease();
    void theHistoryAndTheWindowAgreeAfterADiagnosis_data();
    void theHistoryAndTheWindowAgreeAfterADiagnosis();
    void anotherProcessDoesNotMakeAnOwnHoldAProblem();
    void departedWaitersEndNothing();
    void aDeclarationEndsTheWarning();
    void aServerThatAcceptsWritesHasRecovered();
    void aLossStaysInTheWindowWithoutARecording();
    void aFlushIsOneLoss();
    void aLossIsReportedAfterManyOthers();
    void aLossCountsTheLocksThatItDoesNotName();
    void aViewOmitsTheStoredLossOfAnEarlierProcess();
    void anOlderFileImpliesTheState();
};

void ProblemLogTest::aFinishedTraceHidesNoLaterExpiries()
{
    Site site({ "library=redisson key=lock:export:# ttl=2s work=3s pause=500ms start=60s" });
    Window window(site);
    window.traceFor(45s);
    window.watchFor(3min);
    QCOMPARE(window.window().counts(), oneCurrent);
    QCOMPARE(window.window().problems.at(0).kind, ProblemKind::LeaseTooShort);
    QCOMPARE(window.incidents().size(), 1);
    QCOMPARE(window.incidents().constFirst().endedMs, 0);
}

void ProblemLogTest::reopeningTheWindowKeepsTheLocksOfADeadHolder()
{
    constexpr int locks = 50;
    Site site(
        { "key=lock:render:# name=render-3 token=render-3:4121:% ttl=10m count=50 stagger=1ms start=1s dies=10s" });
    qint64 startedMs = 0;
    for (int opening = 0; opening < 3; ++opening) {
        site.skipTo(opening * 3min);
        Window window(site);
        window.watchFor(70s);
        QCOMPARE(window.window().counts(), oneCurrent);
        QCOMPARE(window.window().problems.at(0).locks.size(), size_t(locks));
        QCOMPARE(window.incidents().size(), 1);
        const RecordedIncident incident = window.incidents().constFirst();
        QCOMPARE(stateOfIncident(incident, site.workload.server().nowMs()), ProblemState::Current);
        QVERIFY(opening == 0 || incident.startedMs == startedMs);
        startedMs = incident.startedMs;
    }
    QCOMPARE(site.diagnose(false).counts(), oneCurrent);

    site.skipTo(11min);
    Window window(site);
    window.watchFor(5s);
    QCOMPARE(window.window().counts(), oneEnded);
    QCOMPARE(stateOfIncident(window.incidents().constFirst(), site.workload.server().nowMs()), ProblemState::Ended);
}

void ProblemLogTest::reopeningTheWindowKeepsEachVerdict_data()
{
    QTest::addColumn<QByteArray>("holder");
    QTest::newRow("closed connection") << QByteArray("name=render-3 token=render-3:4121:% ttl=1h");
    QTest::newRow("closed connection, no TTL") << QByteArray("name=render-3 token=render-3:4121:%");
    QTest::newRow("stopped renewals") << QByteArray("ttl=4m renew=2s");
}

void ProblemLogTest::reopeningTheWindowKeepsEachVerdict()
{
    QFETCH(const QByteArray, holder);
    Site site({ "key=lock:render start=1s dies=20s " + holder, "key=lock:render ttl=1h retry=500ms start=5s" });
    Window(site).watchFor(150s);

    for (int opening = 0; opening < 2; ++opening) {
        site.skipTo(160s + opening * 25s);
        Window window(site);
        window.watchFor(20s);
        QCOMPARE(rowsWith(site, window, ProblemKind::Abandoned), 1);
        QCOMPARE(window.window().counts(), oneCurrent);
        QCOMPARE(window.window().problems.at(0).kind, ProblemKind::Abandoned);
        QCOMPARE(window.incidents().size(), 1);
        QCOMPARE(window.incidents().constFirst().kind, ProblemKind::Abandoned);
    }
    QCOMPARE(site.diagnose(false).problems.at(0).kind, ProblemKind::Abandoned);
}

void ProblemLogTest::aHolderThatHasReturnedIsNotRememberedAsGone()
{
    const QByteArray renewal = "PEXPIRE lock:render 3600000";
    const QByteArray reconnection = "CLIENT SETNAME render-3";
    for (const QByteArray& sign : { renewal, reconnection }) {
        Site site({ "key=lock:render name=render-3 token=render-3:4121:% ttl=1h start=1s dies=10s" },
            { commandAt(1min, sign) });
        Window(site).watchFor(30s);

        site.skipTo(2min);
        Window window(site);
        window.watchFor(5s);
        QCOMPARE(rowsWith(site, window, ProblemKind::Abandoned), 0);
    }
}

void ProblemLogTest::anUndoneReleaseContinuesItsIncident_data()
{
    QTest::addColumn<int>("releasedFirst");
    QTest::newRow("before the others are released") << 5;
    QTest::newRow("after all were released") << 30;
}

void ProblemLogTest::anUndoneReleaseContinuesItsIncident()
{
    QFETCH(const int, releasedFirst);
    constexpr int locks = 30;
    const auto setLock = [](int i) {
        return QByteArray("SET lock:render:" + QByteArray::number(i) + " render-3:4121:8c1c2d1e9a7b4c38b1d6e4f2a9c077"
            + QByteArray::number(10 + i) + " NX");
    };
    QList<TimedCommand> commands;
    const auto asHolder = [&commands](Milliseconds time, const QByteArray& text) {
        commands.emplace_back(commandAt(time, text)).client = "10.1.1.1:1";
    };
    asHolder(1s, "CLIENT SETNAME render-3");
    for (int i = 0; i < locks; ++i)
        asHolder(2s, setLock(i));
    asHolder(10s, "!disconnect");
    for (int i = 0; i < locks; ++i)
        commands += commandAt(i < releasedFirst ? 30s : 50s, "DEL lock:render:" + QByteArray::number(i));
    commands += { commandAt(40s, setLock(0)), commandAt(65s, "DEL lock:render:0") };
    std::ranges::stable_sort(commands, {}, &TimedCommand::atMs);

    Site site({}, commands);
    Window window(site);
    window.watchFor(1min);
    QCOMPARE(window.window().counts(), oneCurrent);
    QCOMPARE(window.window().problems.at(0).keys, QByteArrayList { "lock:render:0" });
    QCOMPARE(window.incidents().size(), 1);
    QCOMPARE(window.incidents().constFirst().endedMs, 0);

    window.watchFor(10s);
    QCOMPARE(window.window().counts(), oneEnded);
    QCOMPARE(window.incidents().constFirst().keyCount, locks);
}

void ProblemLogTest::anIncidentSaysThatItOmitsActions()
{
    RecordedIncident incident;
    incident.holds.resize(RecordedIncident::mostNamed);
    incident.actions.resize(RecordedIncident::mostNamed);
    incident.keyCount = RecordedIncident::mostNamed;
    QVERIFY(omittedActionsText(incident).isEmpty());

    incident.keyCount = 200;
    const QList<std::pair<QString, QString>> lines = pastIncidentLines(incident);
    QVERIFY(lines.last().second.contains(u"20 of 200 locks"));
}

void ProblemLogTest::aStoppedFleetIsOneProblem()
{
    for (const int workers : { 2, 5 }) {
        QByteArrayList fleet;
        for (int i = 0; i < workers; ++i) {
            const QByteArray name = "render-" + QByteArray::number(i);
            fleet += "key=lock:" + QByteArray(1, char('a' + i)) + ":# name=" + name + " token=" + name
                + ":4121:% ttl=1h count=3 stagger=1ms start=1s dies=" + QByteArray::number(10 + 2 * i) + 's';
        }
        Site site(fleet);
        Window window(site);
        window.watchFor(1min);

        // Two holders can stop together by chance.
        const qsizetype problems = workers == 2 ? 2 : 1;
        QCOMPARE(window.window().counts(), ProblemCounts { .current = problems });
        QCOMPARE(window.incidents().size(), problems);
        QCOMPARE(window.incidents().constFirst().keyCount, 3 * workers / problems);
    }
}

void ProblemLogTest::aLeadDoesNotOutliveItsText()
{
    Site site({ "key=lock:leader:poller ttl=9s renew=2s dies=41s",
                  "key=lock:leader:poller ttl=9s retry=300ms start=-20s dies=40s" },
        { commandAt(41s, "DEL lock:leader:poller") });
    Window window(site);
    for (int second = 0; second < 60; ++second) {
        window.watchFor(1s);
        for (const QList<GroupSummary> leads = leadsOf(window.window(), 10); const GroupSummary& lead : leads)
            QVERIFY(!leadText(lead, window.window()).facts.isEmpty());
    }
}

void ProblemLogTest::aStoppedFleetIsOneLead()
{
    QByteArrayList workers;
    for (const char* group : { "mail", "order", "report", "stock", "sync", "video" })
        workers += "key=lock:" + QByteArray(group) + ":# ttl=5s work=1900ms pause=100ms start=0s dies=61s";
    Site site(workers);
    Window window(site);
    window.watchFor(2min);
    const ProblemReport& report = window.window();
    QCOMPARE(countResults(report).unverified, workers.size());
    const QList<GroupSummary> leads = leadsOf(report, workers.size());
    QCOMPARE(leads.size(), 1);
    const LeadText text = leadText(leads.constFirst(), report);
    QCOMPARE(text.subject, u"6 lock groups");
    QVERIFY2(text.facts.contains(u"stopped together"), qPrintable(text.facts));
    QVERIFY(std::abs(leads.constFirst().lead.commonStopMs - Scenario().originMs - 61'000) < 3000);
}

void ProblemLogTest::groupsThatKeepExpiringStaySeparateLeads()
{
    QByteArrayList workers;
    for (const char* group : { "mail", "order", "report" }) {
        workers += "key=lock:" + QByteArray(group) + ":# ttl=5s work=1900ms pause=100ms start=0s dies=61s";
        workers += "key=lock:" + QByteArray(group) + ":# ttl=5s work=1s pause=100ms start=0s";
    }
    Site site(workers);
    Window window(site);
    window.watchFor(2min);
    QCOMPARE(leadsOf(window.window(), workers.size()).size(), 3);
}

void ProblemLogTest::aRaisedTtlEndsTheShortLease()
{
    Site site({ "key=lock:invoice ttl=2s work=3s pause=200ms retry=200ms count=2 until=40s",
        "key=lock:invoice ttl=1m work=3s pause=200ms retry=200ms start=45s" });
    Window window(site);
    window.traceFor(20s);
    window.watchFor(20s);
    QCOMPARE(window.window().counts(), oneCurrent);

    window.watchFor(30s);
    QCOMPARE(window.window().counts(), oneEnded);
    QCOMPARE(rowsWith(site, window, ProblemKind::LeaseTooShort), 0);
    QCOMPARE(rowsWith(site, window, ProblemKind::Misuse), 0);
    QVERIFY(window.window().problems.empty() && countResults(window.window()).unverified == 0);
    QCOMPARE(window.incidents().size(), 1);
    const RecordedIncident incident = window.incidents().constFirst();
    QCOMPARE(incident.resolution, Resolution::ReleasedInTime);
    QVERIFY(std::abs(incident.endedMs - Scenario().originMs - 42'000) < 5000);
}

void ProblemLogTest::theNextDiagnosisConfirmsARaisedTtl()
{
    for (const bool isTraced : { true, false }) {
        Site site({ "key=lock:invoice ttl=2s work=3s pause=200ms retry=200ms count=2 until=50s",
            "key=lock:invoice ttl=1m work=3s pause=200ms retry=200ms start=55s" });
        QCOMPARE(site.diagnose(true).counts(), oneCurrent);
        site.skipTo(1min);
        const ProblemReport next = site.diagnose(isTraced);
        QCOMPARE(next.counts(), oneEnded);
        QCOMPARE(answerOf(next), Answer::Problem);
        QVERIFY2(answerText(next).startsWith(u"No current problems found"), qPrintable(answerText(next)));
        const Problem& problem = next.problems.at(0);
        QVERIFY2(problemSummary(problem).contains(u"released in time"), qPrintable(problemSummary(problem)));
        QVERIFY(nextSteps(problem, {}, 10).isEmpty());
        QCOMPARE(site.diagnosed().size(), 1);
        QCOMPARE(site.diagnosed().constFirst().resolution, Resolution::ReleasedInTime);

        replay::Replay list(site.workload, false, site.files);
        list.watchFor(1s);
        while (list.list().empty())
            list.watchFor(1s);
        QCOMPARE(rowsWith(site, list, ProblemKind::LeaseTooShort), 0);
    }
}

void ProblemLogTest::theNextDiagnosisConfirmsARelease()
{
    Site site({ "key=lock:billing ttl=1h", "key=lock:billing ttl=1h work=1s retry=500ms start=-20s" },
        { commandAt(2min, "DEL lock:billing") });
    for (int run = 0; run < 2; ++run)
        QCOMPARE(site.diagnose(true).counts(), oneCurrent);
    site.skipTo(3min);
    const ProblemReport next = site.diagnose(true);
    QCOMPARE(next.counts(), oneEnded);
    QCOMPARE(next.problems.at(0).keys, QByteArrayList { "lock:billing" });
    QCOMPARE(site.diagnosed().size(), 1);
    QCOMPARE(stateOfIncident(site.diagnosed().constFirst(), next.takenAtMs), ProblemState::Ended);
}

void ProblemLogTest::theHistoryAndTheWindowAgreeAfterADiagnosis_data()
{
    QTest::addColumn<QByteArrayList>("workers");
    QTest::addColumn<QString>("state");
    QTest::newRow("short lease") << QByteArrayList {
        "key=lock:invoice ttl=2s work=3s pause=200ms retry=200ms count=2 until=40s"
    } << u"not_seen_again"_s;
    QTest::newRow("blocking") << QByteArrayList { "key=lock:billing ttl=1h",
        "key=lock:billing ttl=1h retry=500ms start=-20s dies=40s" }
                              << u"current"_s;
    QTest::newRow("abandoned") << QByteArrayList {
        "key=lock:render name=render-3 token=render-3:4121:% ttl=1h start=1s dies=3s"
    } << u"current"_s;
}

void ProblemLogTest::theHistoryAndTheWindowAgreeAfterADiagnosis()
{
    QFETCH(const QByteArrayList, workers);
    QFETCH(const QString, state);
    Site site(workers);
    QCOMPARE(replay::Replay(site.workload, true, site.files).diagnose(30s).counts(), oneCurrent);

    site.skipTo(1min);
    Window window(site);
    window.watchFor(5s);
    const QString noAuditLog = site.files->folder.filePath(u"audit.sqlite"_s);
    const QList<RecordedIncident> history = diagnosedIncidents(site.files->events, noAuditLog, 0).value();
    QCOMPARE(history.size(), 1);
    QCOMPARE(problemStateName(stateOfIncident(history.constFirst(), site.workload.server().nowMs())), state);

    const ProblemCounts expected = state == u"current" ? oneCurrent : ProblemCounts { .notSeenAgain = 1 };
    QCOMPARE(window.window().counts(), expected);
}

void ProblemLogTest::anotherProcessDoesNotMakeAnOwnHoldAProblem()
{
    const QByteArray token = "maria@laptop:4711:0badcafe0badcafe";
    Site site({ "key=lock:billing ttl=1h token=" + token, "key=lock:billing ttl=1h retry=500ms start=-20s" });
    QCOMPARE(replay::Replay(site.workload, true, site.files).diagnose(30s).counts(), oneCurrent);

    noteOwnHold(token);
    const auto forget = qScopeGuard([&token] { forgetOwnHold(token); });
    Window window(site);
    window.watchFor(5s);
    QCOMPARE(window.window().counts(), ProblemCounts());
    const QString noAuditLog = site.files->folder.filePath(u"audit.sqlite"_s);
    QCOMPARE(diagnosedIncidents(site.files->events, noAuditLog, 0).value().size(), 0);
}

void ProblemLogTest::departedWaitersEndNothing()
{
    Site site({ "key=lock:billing ttl=1h", "key=lock:billing ttl=1h retry=500ms start=-20s dies=40s" });
    Window window(site);
    window.watchFor(35s);
    QCOMPARE(window.window().counts(), oneCurrent);
    window.watchFor(3min);
    QCOMPARE(window.window().counts(), ProblemCounts { .notSeenAgain = 1 });
    QCOMPARE(window.incidents().constFirst().resolution, Resolution::NotSeen);
}

void ProblemLogTest::aDeclarationEndsTheWarning()
{
    Site site({ "key=lock:poller ttl=9s renew=2s", "key=lock:poller ttl=9s retry=300ms count=2 start=-20s" });
    {
        Window window(site);
        window.traceFor(30s);
        QCOMPARE(window.window().counts(), oneCurrent);
        declare("[group poller]\nkey = lock:poller\nrole = leader\n");
        window.watchFor(3s);
        QVERIFY(window.incidents().constFirst().endedMs != 0);
        window.watchFor(1min);
        QCOMPARE(window.window().counts(), oneEnded);
        QCOMPARE(window.incidents().constFirst().resolution, Resolution::Declared);
    }
    const ProblemReport next = site.diagnose(true);
    QCOMPARE(answerOf(next), Answer::Working);
    QCOMPARE(next.counts(), oneEnded);
    QVERIFY(problemSummary(next.settled.at(0)).contains(u"declared role"));
}

void ProblemLogTest::aServerThatAcceptsWritesHasRecovered()
{
    Site site({},
        { commandAt(-5s, "!info maxmemory:1000000 used_memory:2000000 maxmemory_policy:noeviction"),
            commandAt(45s, "!info maxmemory:0 used_memory:2000000 maxmemory_policy:noeviction") });
    {
        Window window(site);
        window.watchFor(40s);
        QCOMPARE(window.window().counts(), oneCurrent);
    }
    site.skipTo(46s);
    const ProblemReport next = site.diagnose(false);
    QCOMPARE(next.counts(), oneEnded);
    QCOMPARE(next.problems.at(0).resolution, Resolution::Recovered);
}

void ProblemLogTest::aLossStaysInTheWindowWithoutARecording()
{
    SteppedClock clock;
    WatchedProblems watch(clock);
    watch.take(flushOf(3, EvidenceMoment::of(clock).wallMs));
    clock.advance(14min);
    watch.update(EvidenceMoment::of(clock), false);
    const ProblemReport report = watch.view();
    QCOMPARE(report.counts(), oneEnded);
    QCOMPARE(report.problems.at(0).keys.size(), 3);

    clock.advance(2min);
    watch.update(EvidenceMoment::of(clock), false);
    watch.update(EvidenceMoment::of(clock), false);
    QCOMPARE(watch.view().counts(), ProblemCounts());
}

void ProblemLogTest::aFlushIsOneLoss()
{
    SteppedClock clock;
    ProblemLog log(clock);
    log.take(flushOf(3, log.now().wallMs));

    const ProblemReport report = log.update(nullptr);
    QCOMPARE(report.counts(), oneEnded);
    const Problem& loss = report.problems.at(0);
    QCOMPARE(loss.rule, Rule::DroppedByServer);
    QCOMPARE(loss.severity, TraceSeverity::Critical);
    QCOMPARE(loss.keys.size(), 3);
    QCOMPARE(log.entries().incidents().constFirst().keyCount, 3);
}

void ProblemLogTest::aLossIsReportedAfterManyOthers()
{
    SteppedClock clock;
    ProblemLog log(clock);
    log.take(flushOf(int(LostLocks::mostNamed) + 1, log.now().wallMs));
    clock.advance(1min);
    log.take(flushOf(1, log.now().wallMs));

    const ProblemReport report = log.update(nullptr);
    QCOMPARE(report.problems.size(), size_t(2));
    QCOMPARE(report.problems.at(0).keyCount, LostLocks::mostNamed + 1);
    QCOMPARE(report.problems.at(1).endedAtMs, log.now().wallMs);
}

void ProblemLogTest::aLossCountsTheLocksThatItDoesNotName()
{
    SteppedClock clock;
    ProblemLog log(clock);
    log.take(flushOf(int(LostLocks::mostNamed) + 7, log.now().wallMs));
    QCOMPARE(log.update(nullptr).problems.at(0).keyCount, LostLocks::mostNamed + 7);
}

void ProblemLogTest::aViewOmitsTheStoredLossOfAnEarlierProcess()
{
    SteppedClock clock;
    const ModelFiles files;
    for (const bool isFirst : { true, false }) {
        WatchedProblems watch(clock);
        watch.startStoring(std::make_unique<IncidentWriter>(files.recording, RecordingLimits()));
        watch.setOwnsRecording(true);
        watch.take(flushOf(isFirst ? 3 : 0, EvidenceMoment::of(clock).wallMs));
        watch.update(EvidenceMoment::of(clock), false);

        // The metrics need the entry. Whether it concerns this server is for memory to tell.
        QCOMPARE(watch.report().counts(), oneEnded);
        QCOMPARE(watch.view().counts(), isFirst ? oneEnded : ProblemCounts());
        QVERIFY(watch.stopStoring());
        clock.advance(1min);
    }
}

void ProblemLogTest::anOlderFileImpliesTheState()
{
    const ModelFiles files;
    QFile file(files.events);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(R"({"version":1,"incidents":[{"kind":"blocking","ended_ms":9,"ending":"forced"},
        {"kind":"blocking","ended_ms":9,"ending":"unknown"},{"kind":"blocking","last_seen_ms":1000000},
        {"kind":"blocking","last_seen_ms":9}]})");
    file.close();
    QStringList states;
    for (const QList<RecordedIncident> all = readIncidents(files.events).value(); const RecordedIncident& one : all)
        states += problemStateName(stateOfIncident(one, 1'000'000));
    QCOMPARE(states.join(u' '), u"ended not_seen_again current not_seen_again"_s);
}

QTEST_GUILESS_MAIN(ProblemLogTest)
#include "tst_problemlog.moc"
