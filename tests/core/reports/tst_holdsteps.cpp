// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/evidence/holdsteps.h"
#include "reports/diagnosisreport.h"
#include "reports/facts/holdsteptext.h"
#include "reports/tracetext.h"
#include "support/buildpaths.h"
#include "support/holdsteptables.h"
#include "support/testseed.h"
#include "trace/commands/holdrecorder.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

constexpr const char* firstWorker = "10.0.0.1:1";
constexpr const char* secondWorker = "10.0.0.2:1";
constexpr const char* overrunScenario
    = "worker key=lock:invoice:42 ttl=8s work=12s release=del start=1s name=billing-1 host=10.0.3.7\n"
      "worker key=lock:invoice:42 ttl=8s work=6s release=del retry=100ms start=3s name=billing-2 host=10.0.3.8\n";

/// What is wrong with the steps of a problem or group; empty if nothing is.
QString faultOfJsonSteps(const QJsonArray& steps)
{
    static const QRegularExpression command(u"^([A-Z_.]{2,}( [A-Z]{2,})*( [A-H])?)?$"_s);
    if (steps.size() > mostHoldSteps)
        return u"too many steps"_s;

    qint64 previousMs = 0;
    for (const auto& entry : steps) {
        const QJsonObject step = entry.toObject();
        if (!step[u"command"].toString().contains(command))
            return u"a command has other words than options and a letter"_s;
        if (step[u"at_ms"].toInteger() < std::exchange(previousMs, step[u"at_ms"].toInteger()))
            return u"the steps are out of order"_s;
    }
    return {};
}

} // namespace

/// From MONITOR output to the steps of one hold, in each output format.
class HoldStepsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theStepsOfADeadlockNameTheirLock();
    void aLateDeleteFollowsTheExpiry();
    void theExceptionKeepsItsRow();
    void aHolderIsFollowedThroughLaterHolds();
    void aShortenedLeaseIsNoRepetition();
    void aDoubtfulOutcomeSaysSo();
    void aSuccessorAtTheExpiryIsSettled();
    void aForceReleaseIsNoUsualHold();
    void similarKeysSupplyTheUsualHold();
    void anEarlierHoldSaysWhatTheConnectionsProve();
    void randomCommandsStayWithinTheLimits();
    void everyFormatHasTheStepsButNoValue();
    void onlyProblemsAndLeadsHaveSteps();
    void aTerminalOmitsWhatTheStepsTell();
    void aLockHasOneEntryOnATerminal();
    void aFurtherProblemKeepsItsEvidence();
    void theTreeOmitsLocksThatBlockNobody();
};

void HoldStepsTest::theStepsOfADeadlockNameTheirLock()
{
    Incident incident
        = incidentWithSteps(QByteArray("worker library=redisson key=lock:a then=lock:b ttl=30s renew=2s retry=250ms "
                                       "name=holder-a host=10.0.3.7\n"
                                       "worker library=redisson key=lock:b then=lock:a ttl=30s renew=2s retry=250ms "
                                       "name=holder-b host=10.0.3.8\n"));
    QVERIFY(incident.diagnosis.problems.size() == 1);

    // The heading can begin with either lock. The client that renews in the steps must be the named lock's holder.
    static const QRegularExpression steps(u" Hold lock:([ab]) .*?holder-([ab]) [A-Z: ]+renewed"_s);
    for (int order = 0; order < 2; ++order) {
        std::ranges::reverse(incident.diagnosis.problems.front().keys);
        const QString report = shortReportOf(incident);
        const QRegularExpressionMatch match = steps.match(report.simplified());
        QVERIFY2(match.hasMatch() && match.captured(1) == match.captured(2), qPrintable(report));
    }
}

void HoldStepsTest::aLateDeleteFollowsTheExpiry()
{
    MonitorCapture capture = overlappingWorkers();
    capture.command(firstWorker, { "DEL", storyKey });
    const HoldStepTable table = stepTableOf(storyReportOf(capture), ShownHold::Odd);
    QCOMPARE(stepsWithoutTimes(table),
        QStringList({ u"a SET NX A acquired, TTL 8.0 s"_s, u"b SET NX B refused 80 times"_s, u"expired"_s,
            u"b SET NX B acquired, TTL 8.0 s (next holder)"_s, u"a DEL released another's hold"_s }));
    QCOMPARE(table.rows.at(2).time, u"+8.0 s");
    QCOMPARE(table.rows.at(4).tone, CardTone::Critical);
    QVERIFY(table.showsMistake);
}

void HoldStepsTest::theExceptionKeepsItsRow()
{
    MonitorCapture capture = namedWorkers();
    capture.setNx(firstWorker, storyKey, storyToken(1), 60'000);
    for (int waiter = 10; waiter < 70; ++waiter, capture.wait(50)) {
        // Each waiter cleans up with its own token, except one that has the holder's.
        capture.setNx(TracedCapture::client(waiter), storyKey, storyToken(waiter), 60'000);
        if (waiter == 50)
            capture.extend(secondWorker, storyKey, storyToken(1));
        capture.release(TracedCapture::client(waiter), storyKey, storyToken(waiter), false);
    }

    const QStringList steps = stepsWithoutTimes(stepTableOf(storyReportOf(capture), ShownHold::Current));
    QCOMPARE(steps.size(), 4);
    QVERIFY2(steps.at(1).endsWith(u"refused 60 times") && steps.at(2).contains(u"had no effect 60 times"),
        qPrintable(steps.join(u';')));
    QVERIFY2(steps.at(3).startsWith(u"b EVALSHA A renewed"), qPrintable(steps.at(3)));
}

void HoldStepsTest::aHolderIsFollowedThroughLaterHolds()
{
    MonitorCapture capture = namedWorkers();
    capture.setNx(firstWorker, storyKey, storyToken(1));
    capture.wait(9000);
    for (int hold = 2; hold < 1000; ++hold) {
        capture.setNx(secondWorker, storyKey, storyToken(hold));
        capture.wait(5);
        capture.release(secondWorker, storyKey, storyToken(hold));
        if (hold == 500)
            capture.release(firstWorker, storyKey, storyToken(1), false);
    }

    const HoldStepTable table = stepTableOf(storyReportOf(capture), ShownHold::Odd);
    const QStringList steps = stepsWithoutTimes(table);
    QCOMPARE(steps.mid(0, 3),
        QStringList(
            { u"a SET NX A acquired, TTL 8.0 s"_s, u"expired"_s, u"b SET NX B acquired, TTL 8.0 s (next holder)"_s }));
    QCOMPARE(steps.constLast(), u"a EVALSHA A had no effect (its hold had ended)");
    QVERIFY2(table.usual.startsWith(u"SET NX, then EVALSHA after 5 ms (998 of "), qPrintable(table.usual));
}

void HoldStepsTest::aShortenedLeaseIsNoRepetition()
{
    MonitorCapture capture = namedWorkers();
    capture.setNx(firstWorker, storyKey, storyToken(1));
    for (const char* ttl : { "8000", "8000", "8000", "2000" }) {
        capture.wait(1000);
        capture.script(
            firstWorker, { storyKey }, { storyToken(1), ttl }, { { "get", storyKey }, { "pexpire", storyKey, ttl } });
    }
    capture.wait(3000);
    QCOMPARE(oddStepsOf(capture).mid(1),
        QStringList(
            { u"a EVALSHA A renewed 3 times, TTL 8.0 s"_s, u"a EVALSHA A renewed, TTL 2.0 s"_s, u"expired"_s }));

    QStringList brief;
    for (const HoldStepTable table = stepTableOf(storyReportOf(capture), ShownHold::Odd);
         const HoldStepRow& row : table.rows)
        brief += row.briefOutcome;
    QCOMPARE(brief.join(u';'), u"acquired;renewed 3 times;renewed, TTL 2.0 s;expired");
}

void HoldStepsTest::aDoubtfulOutcomeSaysSo()
{
    // Nothing shows whether the key was free.
    MonitorCapture capture;
    capture.setNx(firstWorker, storyKey, storyToken(1));
    capture.wait(100);
    capture.setNx(secondWorker, storyKey, storyToken(2));
    const auto outcomes = [](const MonitorCapture& commands) {
        QStringList all;
        for (const HoldStepTable table = stepTableOf(storyReportOf(commands), ShownHold::Current);
             const HoldStepRow& row : table.rows)
            all += row.outcome.section(u',', 0, 0);
        return all.join(u';');
    };
    QCOMPARE(outcomes(capture), u"probably acquired;probably refused");

    MonitorCapture confirmed = capture;
    confirmed.extend(firstWorker, storyKey, storyToken(1));
    QCOMPARE(outcomes(confirmed), u"acquired;refused;renewed");

    capture.setNx(firstWorker, storyKey, storyToken(1));
    QVERIFY2(outcomes(capture).startsWith(u"already held;probably refused"), qPrintable(outcomes(capture)));
}

void HoldStepsTest::aSuccessorAtTheExpiryIsSettled()
{
    // The attempt is so close to the expiry that only the next command shows its outcome.
    MonitorCapture confirmed = namedWorkers();
    confirmed.setNx(firstWorker, storyKey, storyToken(1));
    confirmed.wait(8001);
    confirmed.setNx(secondWorker, storyKey, storyToken(2));
    confirmed.wait(5);

    MonitorCapture retracted = confirmed;
    retracted.setNx(secondWorker, storyKey, storyToken(2));
    for (MonitorCapture* capture : { &confirmed, &retracted }) {
        capture->wait(1000);
        capture->extend(secondWorker, storyKey, storyToken(2));
        capture->release(firstWorker, storyKey, storyToken(1), false);
    }

    QCOMPARE(oddStepsOf(confirmed).value(2), u"b SET NX B acquired, TTL 8.0 s (next holder)");
    QCOMPARE(oddStepsOf(retracted).mid(2, 2),
        QStringList({ u"b SET NX B probably refused"_s, u"b SET NX B acquired, TTL 8.0 s (next holder)"_s }));
}

void HoldStepsTest::aForceReleaseIsNoUsualHold()
{
    MonitorCapture capture = namedWorkers();
    capture.command("10.0.0.9:1", { "CLIENT", "SETNAME", "lockscope-cli" });
    for (int hold = 1; hold <= 3; ++hold) {
        capture.setNx(firstWorker, storyKey, storyToken(hold));
        capture.wait(hold == 1 ? 200 : 5000);
        capture.release(hold == 1 ? firstWorker : "10.0.0.9:1", storyKey, storyToken(hold));
    }

    const QString usual = stepTableOf(storyReportOf(capture), ShownHold::Odd).usual;
    QVERIFY2(usual.contains(u"after 200 ms (1 of "), qPrintable(usual));
}

void HoldStepsTest::similarKeysSupplyTheUsualHold()
{
    TracedCapture capture;
    for (int order = 1000; order < 1010; ++order) {
        const QByteArray key = "lock:order:" + QByteArray::number(order);
        capture.setNx(firstWorker, key, storyToken(order));
        capture.wait(order == 1005 ? 9000 : 200);
        capture.release(firstWorker, key, storyToken(order), order != 1005);
    }
    QCOMPARE(stepTableOf(capture.report(), ShownHold::Odd, "lock:order:1005").usual,
        u"SET NX, then EVALSHA after 200 ms (9 of 10 ended holds)");
}

void HoldStepsTest::anEarlierHoldSaysWhatTheConnectionsProve()
{
    const auto firstRowWith = [](const std::optional<std::vector<ListedClient>>& clients, bool renews = false) {
        TracedCapture capture(u"node"_s);
        capture.read(storyKey, storyToken(1), 600'000);
        for (int attempt = 0; attempt < 100; ++attempt, capture.wait(200))
            capture.setNx(secondWorker, storyKey, storyToken(2));
        if (renews)
            capture.extend(firstWorker, storyKey, storyToken(1));
        if (clients)
            capture.node().setClients(*clients);
        return stepTableOf(capture.report(), ShownHold::Current).rows.value(0).outcome;
    };
    const ListedClient young {
        .address = "10.0.0.5:1", .name = {}, .library = {}, .lastCommand = "get", .ageSeconds = 5
    };
    ListedClient old = young;
    old.ageSeconds = 500;
    ListedClient waiter = old;
    waiter.address = secondWorker;
    ListedClient own = old;
    own.name = "lockscope-monitor";

    QCOMPARE(firstRowWith({}), u"already held");
    QCOMPARE(firstRowWith({ { young, own } }), u"already held; no open connection can have acquired it");
    QVERIFY(
        firstRowWith({ { young, waiter } }).startsWith(u"already held; apart from its waiters, no open connection"));
    QCOMPARE(firstRowWith({ { old, waiter } }), u"already held");
    QCOMPARE(firstRowWith({ { old, waiter } }, true), u"already held");
}

void HoldStepsTest::randomCommandsStayWithinTheLimits()
{
    QRandomGenerator random(testSeed());
    HoldRecorder recorder;
    size_t mostBytes = 0;
    for (qint64 nowUs = 1; nowUs < 200'000'000; nowUs += 10'000) {
        std::vector<HoldEvent> events;
        while (random.bounded(20) == 0) {
            events.push_back({ .kind = TracedEvent::Kind(random.bounded(int(TracedEvent::Kind::ReleasedUnseen))),
                .ending = TracedEnding(random.bounded(int(TracedEnding::Unseen) + 1)),
                .hasCommand = random.bounded(2) == 0,
                .isCertain = random.bounded(4) > 0,
                .atUs = nowUs,
                .tokenId = quint64(random.bounded(3)) });
        }
        recorder.take(events,
            { .atUs = nowUs,
                .untilUs = nowUs,
                .address = TracedCapture::client(random.bounded(20)),
                .shape = random.bounded(1000U) },
            { .token = { quint64(random.bounded(9)) },
                .outcome = StepOutcome(random.bounded(2, int(StepOutcome::Acquired))),
                .isStep = true,
                .isMistake = random.bounded(100) == 0 });
        mostBytes = std::max(mostBytes, recorder.approximateBytes());
    }
    QCOMPARE_LE(mostBytes, size_t(16'384));

    recorder.finish(nullptr, 0);
    HoldCourse odd = recorder.oddest(ShownHold::Odd);
    odd.shorten(mostHoldSteps);
    QVERIFY(!odd.steps().empty() && std::ssize(odd.steps()) <= mostHoldSteps);
}

void HoldStepsTest::everyFormatHasTheStepsButNoValue()
{
    const Incident incident
        = incidentWithSteps(QByteArray(overrunScenario).replace("release=del", "release=del token=hunter2-%"));
    for (const QString& text : { shortReportOf(incident), incidentToText(incident, false),
             incidentToText(incident, true), QString::fromUtf8(incidentFileContents(incident, u"a.html"_s)),
             QString::fromUtf8(incidentFileContents(incident, u"a.md"_s)) }) {
        QVERIFY2(text.contains(QRegularExpression(u"\\+0 ms +billing-1 +SET NX A +acquired"_s)), qPrintable(text));
        QVERIFY2(text.contains(QRegularExpression(u"\\+12.0 s +billing-1 +DEL +released another"_s)), qPrintable(text));
        QVERIFY2(!text.contains(u"hunter2"), qPrintable(text));
    }

    QVERIFY(!incidentToJson(incident).contains("hunter2"));
    const QJsonArray steps = jsonListOf(incident, u"problems").at(0)[u"hold_steps"].toArray();
    QStringList outcomes;
    for (const auto& step : steps)
        outcomes += step[u"outcome"].toString();
    QCOMPARE(outcomes.join(u' '), u"acquired refused expired acquired deleted");
    QCOMPARE(steps.at(1)[u"command"].toString(), u"SET NX B");
    QCOMPARE(steps.at(1)[u"count"].toInt(), 60);
    QCOMPARE(steps.at(2)[u"at_ms"].toInt(), 8000);
    QVERIFY(steps.at(2)[u"client"].isNull());
    QVERIFY(steps.at(4)[u"client"].toString().startsWith(u"billing-1"));
}

void HoldStepsTest::onlyProblemsAndLeadsHaveSteps()
{
    int problemsWithSteps = 0;
    int leadsWithSteps = 0;
    for (const QList<replay::Scenario> all = replay::readScenarios(sourceDir("/tests/scenarios"));
         const replay::Scenario& scenario : all) {
        const Incident incident = incidentWithSteps(scenario);
        const QJsonArray problems = jsonListOf(incident, u"problems");
        bool hasFinding = !problems.isEmpty();
        for (const auto& problem : problems) {
            const QJsonArray steps = problem[u"hold_steps"].toArray();
            QVERIFY2(faultOfJsonSteps(steps).isEmpty(),
                QByteArray(scenario.name + ": " + QJsonDocument(steps).toJson(QJsonDocument::Compact)).constData());
            problemsWithSteps += steps.isEmpty() ? 0 : 1;
        }
        for (const QJsonArray groups = jsonListOf(incident, u"groups"); const auto& group : groups) {
            const QJsonArray steps = group[u"hold_steps"].toArray();
            const bool isLead = group[u"result"].toString() == u"unverified";
            QVERIFY2(faultOfJsonSteps(steps).isEmpty() && (isLead || steps.isEmpty()), scenario.name.constData());
            leadsWithSteps += steps.isEmpty() ? 0 : 1;
            hasFinding = hasFinding || isLead;
        }
        QVERIFY2(hasFinding || !incidentToText(incident, true).contains(u"\n   Hold  "), scenario.name.constData());
    }
    QCOMPARE_GE(problemsWithSteps, 50);
    QCOMPARE_GE(leadsWithSteps, 5);
}

void HoldStepsTest::aTerminalOmitsWhatTheStepsTell()
{
    const Incident incident = incidentWithSteps(overrunScenario, "invoice");
    const QString terminal = shortReportOf(incident);
    const QString piped = incidentToText(incident, false);
    const QString verbose = incidentToText(incident, true, 80, TextReader::Person);
    for (const QString& cut : { u"Keys that match"_s, u"   Clients "_s, u"   Evidence "_s, u"may have run twice"_s }) {
        QVERIFY2(!terminal.contains(cut), qPrintable(terminal));
        QVERIFY2(piped.contains(cut) && verbose.contains(cut), qPrintable(cut));
    }
    QVERIFY(!terminal.contains(u"--verbose"));
    for (const QStringList lines = terminal.split(u'\n'); const QString& line : lines)
        QVERIFY2(line.size() <= 80, qPrintable(line));

    // The command has the fingerprint, and its warning stays.
    const Incident abandoned = incidentWithSteps("worker key=lock:report acquire=setnx start=-200m dies=-195m\n");
    const QString release = shortReportOf(abandoned).simplified();
    QVERIFY2(!release.contains(u"Token #") && release.contains(u"--expect-token") && release.contains(u"only once"),
        qPrintable(release));
    QVERIFY2(release.contains(u"no open connection can have acquired it"), qPrintable(release));
    QVERIFY(incidentToText(abandoned, false).contains(u"   Token "));
}

void HoldStepsTest::aLockHasOneEntryOnATerminal()
{
    Incident incident = incidentWithSteps("worker key=lock:cart ttl=12s renew=4s name=cart-1 host=10.0.3.7\n"
                                          "worker key=lock:cart ttl=12s retry=200ms start=-20s host=10.0.3.8\n");
    Problem earlier = Problem::of(Rule::LongWaits, TraceSeverity::Warning, TraceCertainty::Observed);
    earlier.keys = { "lock:cart" };
    incident.diagnosis.problems.insert(incident.diagnosis.problems.begin(), earlier);

    const QString terminal = shortReportOf(incident);
    QVERIFY2(!terminal.contains(u"\n2. ") && terminal.contains(u"Also      Blocking"), qPrintable(terminal));
    QVERIFY2(terminal.contains(u"Holder    cart-1"), qPrintable(terminal));
    QVERIFY(incidentToText(incident, false).contains(u"\n2. "));
}

void HoldStepsTest::aFurtherProblemKeepsItsEvidence()
{
    // The first problem shows the current hold, which is not the one that expired.
    Incident incident = incidentWithSteps(overrunScenario + "worker key=lock:invoice:42 ttl=10m start=15s\n"_ba);
    const auto overrun = std::ranges::find(incident.diagnosis.problems, Rule::WorkOutlastsTtl, &Problem::rule);
    QVERIFY(overrun != incident.diagnosis.problems.end());
    Problem blocking = incidentWithSteps("worker key=lock:invoice:42 acquire=setnx start=-200m dies=-195m\n")
                           .diagnosis.problems.at(0);
    incident.diagnosis.problems = { blocking, *overrun };

    const QString terminal = shortReportOf(incident).simplified();
    QVERIFY2(
        terminal.contains(u"Also Lease too short") && terminal.contains(u"after its expiry"), qPrintable(terminal));
}

void HoldStepsTest::theTreeOmitsLocksThatBlockNobody()
{
    TracedCapture capture;
    for (const char* key : { "lock:wanted", "lock:alone", "lock:named" })
        capture.acquire(firstWorker, key, storyToken(1));
    for (int attempt = 0; attempt < 20; ++attempt, capture.wait(100))
        capture.setNx(secondWorker, "lock:wanted", storyToken(2));

    const TraceReport report = capture.report();
    const QString tree = traceToText(report, ProblemReport(), 100, 30, { true, "lock:named" });
    QVERIFY2(tree.contains(u"  lock:wanted ") && tree.contains(u"  lock:named ") && !tree.contains(u"lock:alone"),
        qPrintable(tree));
    QVERIFY(tree.contains(u"Locks that block nobody: 1."));
    QVERIFY(traceToText(report, ProblemReport(), 100, 30).contains(u"lock:alone"));
}

QTEST_GUILESS_MAIN(HoldStepsTest)
#include "tst_holdsteps.moc"
