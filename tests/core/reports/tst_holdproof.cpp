// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/contentiontext.h"
#include "assessment/advice/faultyholds.h"
#include "assessment/nextsteps.h"
#include "locks/evidence/holdsteps.h"
#include "reports/diagnosis/livereport.h"
#include "support/buildpaths.h"
#include "support/holdsteptables.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

constexpr const char* workerA = "10.0.0.1:1";
constexpr const char* workerB = "10.0.0.2:1";
/// One worker outlasts the TTL of 3 s in every round, and the other never does.
constexpr const char* guiltyAndInnocent
    = "worker key=lock:report ttl=3s work=4500ms pause=15500ms start=-64s name=report-1 host=10.0.3.7\n"
      "worker key=lock:report ttl=3s work=1s pause=9s retry=200ms start=-58s name=report-2 host=10.0.3.8\n";

QString joinedSteps(const MonitorCapture& capture, ShownHold shown)
{
    return stepsWithoutTimes(stepTableOf(storyReportOf(capture), shown)).join(u';');
}

QString notesOf(const MonitorCapture& capture, ShownHold shown)
{
    return stepTableOf(storyReportOf(capture), shown).notes.join(u' ');
}

/// The outcome of the first step that ends a hold; empty if there is none.
QString endingOf(const QJsonArray& steps)
{
    static const QStringList endings { u"released"_s, u"deleted"_s, u"overwrote"_s, u"expired"_s, u"disappeared"_s };
    for (const auto& step : steps) {
        if (QString outcome = step[u"outcome"].toString(); endings.contains(outcome))
            return outcome;
    }
    return {};
}

/// How the hold of a problem in JSON may end; empty if the problem is about no expiry or loss.
QStringList endingsThatProve(const QJsonObject& problem)
{
    const QString rule = problem[u"rule"].toString();
    if (rule == u"dropped_by_server")
        return { u"disappeared"_s };
    if (rule == u"lost_lock")
        return { u"expired"_s, u"disappeared"_s, u"overwrote"_s, u"deleted"_s };

    const bool isExpiry
        = problem[u"kind"] == u"lease_too_short"_s || rule == u"never_released" || rule == u"leader_expired";
    return isExpiry ? QStringList { u"expired"_s } : QStringList();
}

qint64 stepCount(const HoldExcerpt& hold, StepOutcome outcome)
{
    qint64 count = 0;
    for (const HoldStep& step : hold.steps)
        count += step.outcome == outcome ? step.count : 0;
    return count;
}

qint64 storyCount(const LockStory& story, StoryStep step)
{
    qint64 count = 0;
    for (const StoryEvent& event : story)
        count += event.step == step && !event.client.startsWith(u"10.0.0.9") ? event.count : 0;
    return count;
}

/// A script that writes the key if it is free or has the caller's token.
void askByScript(MonitorCapture& capture, const char* client, int token)
{
    capture.script(client, { storyKey }, { storyToken(token), "8000" }, { { "GET", storyKey } });
}

/// Threads share a lock object, whose token each refused attempt replaces. The holder releases with the latest one.
QByteArray sharedLockObject()
{
    QByteArray lines;
    const auto send = [&lines](int ms, const QByteArray& command, const char* from = "10.0.0.1:1") {
        lines += "send at=" + QByteArray::number(ms) + "ms from=" + from + ' ' + command + '\n';
    };
    const auto release = [&send](int ms, int token, bool succeeds) {
        send(ms, "EVALSHA aaaa 1 lock:seats " + storyToken(token));
        send(ms, "GET lock:seats", "lua");
        if (succeeds)
            send(ms, "DEL lock:seats", "lua");
    };
    for (int ms = 1000; ms < 40'000; ms += 10'000) {
        for (const int start : { ms, ms + 1000, ms + 2000 })
            send(start, "SET lock:seats " + storyToken(start) + " NX PX 6000");
        release(ms + 600, ms, true);
        release(ms + 1600, ms + 1000, true);
        for (int at = ms + 2250; at < ms + 7900; at += 250) {
            send(at, "SET lock:seats " + storyToken(at) + " NX PX 6000");
            release(at + 1, at, false);
        }
        release(ms + 2600, ms + 2500, false);
    }
    return lines;
}

/// The advice for work that has outlasted the TTL in this capture.
QString adviceForExpiry(const MonitorCapture& capture)
{
    std::vector problems { Problem::of(Rule::RepeatedExpiry, TraceSeverity::Warning, TraceCertainty::Probable) };
    problems.front().keys = { storyKey };
    findFaultyHolds(problems, storyReportOf(capture));
    return nextSteps(problems.front(), {}, 1).value(0).text;
}

void renewTo(MonitorCapture& capture, const QByteArray& ttl)
{
    capture.script(
        workerA, { storyKey }, { storyToken(1), ttl }, { { "GET", storyKey }, { "PEXPIRE", storyKey, ttl } });
}

} // namespace

/// The steps that a report shows must prove its verdict, and agree with its other parts.
class HoldProofTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aCommandHasOneOutcome_data();
    void aCommandHasOneOutcome();
    void aFlushedLockHasNotExpired();
    void aFlushOfAnotherDatabaseEndsNoHold();
    void theShownHoldEndedAsTheProblemSays();
    void aRecurringExpiryIsAwaited_data();
    void aRecurringExpiryIsAwaited();
    void aDiagnosisSaysWhatItWaitsFor();
    void onlyAHoldThatCanComeIsAwaited();
    void anyKeyOfTheGroupCanSupplyTheHold();
    void theStepsBeginWithTheWait();
    void theWaitCountsTowardsTheLimit();
    void theNotesTellOfRenewals();
    void theNextHolderIsMarked();
    void aLetterStandsForOneHolder();
    void eachOriginOfATokenHasItsRow();
    void aRejectedCommandSaysSo_data();
    void aRejectedCommandSaysSo();
    void aScriptKeepsWhatItWroteBeforeAnError();
    void aStalledHolderIsToldToLookForThePause();
    void aWrongTokenIsNotBlamedOnTheTtl();
    void anUnreleasedLockHasNoWorkToShorten();
    void aWrongTokenMustBeTheHolders_data();
    void aWrongTokenMustBeTheHolders();
    void aFailedRenewalIsNoMissingOne_data();
    void aFailedRenewalIsNoMissingOne();
    void aShorteningRenewalIsNamed();
    void failedRenewalsKeepTheirRow();
    void aDeletedHoldIsShown_data();
    void aDeletedHoldIsShown();
    void aPoolsDeleteStaysARelease();
    void aPlainWriteHasItsTtl();
};

void HoldProofTest::aCommandHasOneOutcome_data()
{
    QTest::addColumn<QByteArray>("ending");
    for (const char* ending : { "release", "delete", "expiry", "flush", "expiry and flush", "overwrite" })
        QTest::newRow(ending) << QByteArray(ending);
}

void HoldProofTest::aCommandHasOneOutcome()
{
    QFETCH(const QByteArray, ending);
    MonitorCapture capture = namedWorkers();
    capture.setNx(workerA, storyKey, storyToken(1));
    for (int round = 0; round < 5; ++round, capture.wait(300)) {
        askByScript(capture, workerB, 2);
        capture.extend(workerA, storyKey, storyToken(1));
    }
    capture.wait(ending.startsWith("expiry") ? 9000 : 0);
    if (ending == "release")
        capture.release(workerA, storyKey, storyToken(1));
    else if (ending == "delete")
        capture.command(workerA, { "DEL", storyKey });
    else if (ending == "overwrite")
        capture.command(workerB, { "SET", storyKey, "{\"a\":1}" });
    else if (ending.endsWith("flush"))
        capture.command(workerB, { "FLUSHDB" });
    capture.wait(20'000);

    const TraceReport report = storyReportOf(capture);
    const HoldExcerpt hold = report.activity->holdsOf(report, 0, storyKey)->odd;
    const TracedLock* lock = report.find(0, storyKey);
    QVERIFY(lock);
    const auto counts = [&](StepOutcome outcome, qint64 counter, StoryStep step) {
        return QList { stepCount(hold, outcome), counter, storyCount(report.story, step) };
    };
    const auto thrice = [](qint64 count) { return QList<qint64>(3, count); };

    QCOMPARE(counts(StepOutcome::Acquired, lock->acquisitions, StoryStep::Acquired), thrice(1));
    QCOMPARE(counts(StepOutcome::Refused, lock->failedAttempts, StoryStep::Refused), thrice(5));
    QCOMPARE(counts(StepOutcome::Renewed, lock->renewals, StoryStep::Renewed), thrice(5));
    QCOMPARE(counts(StepOutcome::Expired, lock->expiries, StoryStep::Expired), thrice(ending.startsWith("expiry")));
    // One release has made the key's state known.
    QCOMPARE(counts(StepOutcome::Released, lock->releases - 1, StoryStep::Released),
        thrice(ending == "release" || ending == "delete"));
    const TracedGroup& group = report.groups.constFirst();
    QCOMPARE(counts(StepOutcome::Disappeared, group.removed, StoryStep::Ended), thrice(ending == "flush"));
    QCOMPARE(counts(StepOutcome::Overwrote, group.overwritten, StoryStep::Overwrote), thrice(ending == "overwrite"));
    QCOMPARE(stepCount(hold, StepOutcome::NoEffect), 0);

    const QList<KeyCommand> log = keyActivityOf(report, 0, storyKey).value_or(KeyActivity()).commands;
    const auto refusal = std::ranges::find(log, CommandOutcome::Refused, &KeyCommand::outcome);
    QVERIFY(refusal != log.end());
    QCOMPARE(refusal->count, 5);
    QCOMPARE(std::ranges::count(log, CommandOutcome::NoEffect, &KeyCommand::outcome), 0);

    qint64 refusedAccesses = 0;
    for (const KeyActivity activity = keyActivityOf(report, 0, storyKey).value_or(KeyActivity());
         const KeyAccess& access : activity.accesses)
        refusedAccesses += access.outcomes[size_t(CommandOutcome::Refused)];
    QCOMPARE(refusedAccesses, 5);
}

void HoldProofTest::aFlushedLockHasNotExpired()
{
    MonitorCapture capture = namedWorkers();
    capture.setNx(workerA, storyKey, storyToken(1), 4000);
    capture.wait(1000);
    capture.command(workerB, { "FLUSHDB" });
    capture.wait(5000);
    capture.setNx(workerB, storyKey, storyToken(2));

    const HoldStepRow ending = stepTableOf(storyReportOf(capture), ShownHold::Disappeared).rows.value(1);
    QCOMPARE(ending.time, u"+1.0 s");
    QCOMPARE(ending.outcome, u"disappeared by then (in a flush)");
    QCOMPARE(joinedSteps(capture, ShownHold::Expired), QString());
}

void HoldProofTest::aFlushOfAnotherDatabaseEndsNoHold()
{
    MonitorCapture capture = namedWorkers();
    capture.setNx(workerA, storyKey, storyToken(1));
    capture.select(1);
    capture.command(workerB, { "FLUSHDB" });
    capture.select(0);
    capture.wait(1000);
    capture.extend(workerA, storyKey, storyToken(1));
    capture.release(workerA, storyKey, storyToken(1));

    QCOMPARE(joinedSteps(capture, ShownHold::Odd),
        u"a SET NX A acquired, TTL 8.0 s;a EVALSHA A renewed, TTL 8.0 s;a EVALSHA A released");
    QCOMPARE(joinedSteps(capture, ShownHold::Lost), QString());
}

void HoldProofTest::theShownHoldEndedAsTheProblemSays()
{
    int proven = 0;
    for (const QList<replay::Scenario> all = replay::readScenarios(sourceDir("/tests/scenarios"));
         const replay::Scenario& scenario : all) {
        const Incident incident = incidentWithSteps(scenario);
        for (const QJsonArray problems = jsonListOf(incident, u"problems"); const auto& problem : problems) {
            const QStringList endings = endingsThatProve(problem.toObject());
            const QJsonArray steps = problem[u"hold_steps"].toArray();
            if (endings.isEmpty() || steps.isEmpty())
                continue;
            QVERIFY2(endings.contains(endingOf(steps)),
                QByteArray(scenario.name + QJsonDocument(steps).toJson()).constData());
            ++proven;
        }

        for (const GroupSummary& group : incident.diagnosis.groups) {
            const bool isLead = group.result == GroupResult::Unverified && group.lead.cause == LeadCause::Expiries;
            const HoldStepTable table
                = holdStepTable(findFactSheet(incident.facts, group.database, group.keys.value(0)), shownHoldOf(group));
            QVERIFY2(!isLead || table.rows.isEmpty() || stepsWithoutTimes(table).join(u';').contains(u"expired"),
                scenario.name.constData());
        }
    }
    QCOMPARE_GE(proven, 15);
}

void HoldProofTest::aRecurringExpiryIsAwaited_data()
{
    QTest::addColumn<QByteArray>("library");
    QTest::newRow("SET NX") << QByteArray();
    QTest::newRow("Redisson") << QByteArray("library=redisson ");
}

void HoldProofTest::aRecurringExpiryIsAwaited()
{
    QFETCH(const QByteArray, library);
    const replay::Scenario scenario
        = scenarioOfLines(QByteArray(guiltyAndInnocent).replace("key=", QByteArray(library + "key=")));
    replay::ModelWorkload workload(scenario, scenario.originMs);
    workload.runUntil(scenario.originMs, [](const QByteArray&) {});
    replay::Replay observer(workload, true);
    observer.openWindow();
    observer.watchFor(82s);
    QVERIFY(observer.window().hasWarnings());

    // The window ends its trace as soon as both functions allow it.
    Milliseconds traced(0);
    QString awaited;
    observer.traceUntil(70s, [&](const TraceReport& report) {
        traced = Milliseconds(report.durationMs);
        if (traced <= 9s)
            awaited = awaitedHoldText(observer.window());
        return hasObservedWarning(observer.window(), traced) && !needsMoreObservation(report, 70s);
    });
    QCOMPARE(awaited, u"The trace is waiting for a hold of lock:report to expire, to show its steps.");
    QVERIFY2(traced > 14s && traced < 30s, QByteArray::number(traced.count()).constData());

    const Problem& problem = observer.window().problems.at(0);
    const QString steps
        = stepsWithoutTimes(stepTableOf(*observer.trace(), shownHoldOf(problem), "lock:report")).join(u';');
    QVERIFY2(steps.startsWith(u"report-1 ") && steps.contains(u";expired;"), qPrintable(steps));
}

void HoldProofTest::aDiagnosisSaysWhatItWaitsFor()
{
    const ObservationPeriod period(45s);
    ProblemReport report;
    Problem& problem = report.problems.emplace_back(
        Problem::of(Rule::RepeatedExpiry, TraceSeverity::Warning, TraceCertainty::Probable));
    problem.keys = { "lock:report" };
    QVERIFY(hasObservedWarning(report, 8s));

    problem.values.awaitsHold = true;
    QVERIFY(!hasObservedWarning(report, 8s));
    QVERIFY(liveReportLines({ period, report }, 100).contains(awaitedHoldText(problem)));

    CardContext context;
    context.isForWindow = true;
    const QList<CardEvidence> evidence = problemCard(problem, context).evidence;
    QVERIFY(std::ranges::any_of(evidence, [](const CardEvidence& line) {
        return line.isDecisive && line.text.contains(u"waiting for a hold of lock:report");
    }));
}

void HoldProofTest::onlyAHoldThatCanComeIsAwaited()
{
    const auto isAwaited = [](Problem problem, MonitorCapture capture, bool isFinal = false) {
        TraceReport report = storyReportOf(std::move(capture));
        report.isFinal = isFinal;
        problem.keys = { storyKey };
        std::vector problems { problem };
        findFaultyHolds(problems, report);
        return problems.front().values.awaitsHold;
    };
    const auto warning = [](Rule rule) { return Problem::of(rule, TraceSeverity::Warning, TraceCertainty::Probable); };

    MonitorCapture healthy = namedWorkers();
    healthy.setNx(workerA, storyKey, storyToken(1));
    healthy.release(workerA, storyKey, storyToken(1));
    QVERIFY(isAwaited(warning(Rule::RepeatedExpiry), healthy));
    QVERIFY(!isAwaited(warning(Rule::RepeatedExpiry), healthy, true));
    QVERIFY(!isAwaited(warning(Rule::RepeatedExpiry), overlappingWorkers()));
    for (const Rule other : { Rule::Misuse, Rule::NoHandover, Rule::DroppedByServer, Rule::LeaderExpired })
        QVERIFY(!isAwaited(warning(other), healthy));

    Problem evictions = warning(Rule::DroppedByServer);
    evictions.startedAtMs = 1000;
    evictions.endedAtMs = 9000;
    QVERIFY(isAwaited(evictions, overlappingWorkers()));

    MonitorCapture readers;
    readers.redissonLock(workerA, storyKey, TracedCapture::uuid(1) + ":1", true);
    readers.redissonLock(workerB, storyKey, TracedCapture::uuid(2) + ":1", true);
    QVERIFY(!isAwaited(warning(Rule::RepeatedExpiry), readers));
}

void HoldProofTest::anyKeyOfTheGroupCanSupplyTheHold()
{
    TracedCapture capture;
    capture.acquire(workerA, "lock:order:1007", storyToken(1), 2000);
    capture.wait(3000);

    std::vector problems { Problem::of(Rule::RepeatedExpiry, TraceSeverity::Warning, TraceCertainty::Probable) };
    problems.front().keys = { "lock:order:1001", "lock:order:1002" };
    findFaultyHolds(problems, capture.report());
    QCOMPARE(factPlaceOf(problems.front()).value_or(LockPlace()).second, "lock:order:1007");
}

void HoldProofTest::theStepsBeginWithTheWait()
{
    QCOMPARE(stepTableOf(storyReportOf(overlappingWorkers()), ShownHold::Current).rows.value(0).time, u"-8.0 s");
    QCOMPARE(joinedSteps(overlappingWorkers(), ShownHold::Current),
        u"b SET NX waited, refused 80 times;b SET NX A acquired, TTL 8.0 s");
    QVERIFY(!joinedSteps(overlappingWorkers(), ShownHold::Expired).contains(u"waited"));

    // A Redisson thread sleeps until the release.
    MonitorCapture capture = namedWorkers();
    const QByteArray first = TracedCapture::uuid(1) + ":1";
    const QByteArray second = TracedCapture::uuid(2) + ":1";
    capture.redissonLock(workerA, storyKey, first, true);
    capture.redissonLock(workerB, storyKey, second, false);
    capture.redissonLock(workerB, storyKey, second, false);
    capture.wait(20'000);
    capture.redissonUnlock(workerA, storyKey, first);
    capture.redissonLock(workerB, storyKey, second, true);
    const HoldStepRow wait = stepTableOf(storyReportOf(capture), ShownHold::Current).rows.value(0);
    QCOMPARE(QString(wait.time + u' ' + wait.outcome), u"-20.0 s waited, refused 2 times");

    const QJsonValue problem
        = jsonListOf(incidentWithSteps("worker key=lock:a ttl=9s work=4s start=1s\n"
                                       "worker key=lock:a ttl=2s work=3s retry=500ms start=2100ms\n"),
            u"problems")
              .at(0);
    QCOMPARE(problem[u"hold_wait"][u"waited_ms"].toInt() / 500, 6); // the retries have jitter
    QCOMPARE(problem[u"hold_wait"][u"count"].toInt(), 6);
    QCOMPARE(problem[u"hold_renewal"].toString(), u"never");
    QCOMPARE(problem[u"hold_steps"][0][u"at_ms"].toInt(-1), 0);
    QCOMPARE(problem[u"hold_steps"][1][u"at_ms"].toInt(), 2000);
}

void HoldProofTest::theWaitCountsTowardsTheLimit()
{
    MonitorCapture capture = overlappingWorkers();
    for (int ttl = 10'000; ttl < 10'000'000; ttl *= 2)
        capture.command(workerB, { "PEXPIRE", storyKey, QByteArray::number(ttl) });

    const HoldStepTable table = stepTableOf(storyReportOf(capture), ShownHold::Current);
    QCOMPARE(table.rows.size(), mostHoldSteps);
    QVERIFY(table.rows.constFirst().outcome.startsWith(u"waited"));
}

void HoldProofTest::theNotesTellOfRenewals()
{
    QCOMPARE(notesOf(overlappingWorkers(), ShownHold::Expired), u"The holder never renewed during this hold.");

    MonitorCapture capture = namedWorkers();
    capture.setNx(workerA, storyKey, storyToken(1));
    for (int renewal = 0; renewal < 3; ++renewal) {
        capture.wait(1000);
        capture.extend(workerA, storyKey, storyToken(1));
    }
    QCOMPARE(notesOf(capture, ShownHold::Current), QString());

    MonitorCapture shortened = capture;
    shortened.command(workerA, { "PEXPIRE", storyKey, "2000" });
    shortened.wait(3000);
    QCOMPARE(notesOf(shortened, ShownHold::Expired), QString());

    capture.wait(5000);
    QCOMPARE(notesOf(capture, ShownHold::Current), u"The holder stopped renewing after +3.0 s.");
    capture.wait(5000);
    QCOMPARE(notesOf(capture, ShownHold::Expired), u"The holder stopped renewing after +3.0 s.");
}

void HoldProofTest::theNextHolderIsMarked()
{
    MonitorCapture capture = overlappingWorkers();
    capture.extend(workerB, storyKey, storyToken(2));
    capture.release(workerA, storyKey, storyToken(1), false);

    QCOMPARE(joinedSteps(capture, ShownHold::Expired).section(u';', 1),
        u"b SET NX B refused 80 times;expired;b SET NX B acquired, TTL 8.0 s (next holder);"
        "b EVALSHA B renewed, TTL 8.0 s (next holder);a EVALSHA A had no effect (its hold had ended)");
    QVERIFY(notesOf(capture, ShownHold::Expired).contains(u"never renewed"));
}

void HoldProofTest::aLetterStandsForOneHolder()
{
    MonitorCapture constant = namedWorkers();
    constant.setNx(workerA, storyKey, "1");
    constant.wait(9000);
    constant.setNx(workerB, storyKey, "1");
    QCOMPARE(joinedSteps(constant, ShownHold::Expired),
        u"a SET NX acquired, TTL 8.0 s;expired;b SET NX acquired, TTL 8.0 s (next holder)");
    QVERIFY(notesOf(constant, ShownHold::Expired).contains(u"does not identify its holder"));

    // The first argument of the script looks like a token too.
    MonitorCapture capture = namedWorkers();
    capture.setNx(workerA, storyKey, storyToken(1));
    capture.wait(9000);
    capture.script(workerB, { storyKey }, { storyToken(7), storyToken(2) }, { { "GET", storyKey } });
    capture.script(workerA, { storyKey }, { storyToken(7), storyToken(1) }, { { "GET", storyKey } });
    QCOMPARE(joinedSteps(capture, ShownHold::Expired).section(u';', 2),
        u"b EVALSHA had no effect;a EVALSHA A had no effect (its hold had ended)");
}

void HoldProofTest::eachOriginOfATokenHasItsRow()
{
    MonitorCapture capture = namedWorkers();
    capture.setNx(workerA, storyKey, storyToken(2));
    capture.release(workerA, storyKey, storyToken(2));
    capture.setNx(workerA, storyKey, storyToken(1), 60'000);
    for (int attempt = 10; attempt < 40; ++attempt) {
        capture.setNx(workerA, storyKey, storyToken(attempt));
        if (attempt != 30)
            capture.release(workerA, storyKey, storyToken(attempt), false);
        capture.wait(200);
        if (attempt % 10 == 0)
            capture.release(workerA, storyKey, storyToken(attempt == 10 ? 2 : attempt), false);
    }
    capture.release(workerA, storyKey, storyToken(3), false);

    QStringList rows;
    for (const HoldStepTable table = stepTableOf(storyReportOf(capture), ShownHold::Current);
         const HoldStepRow& row : table.rows)
        rows += row.briefOutcome;
    QCOMPARE(rows.mid(2),
        QStringList({ u"had no effect 29 times (right after its token was refused)"_s,
            u"had no effect (its hold had ended)"_s, u"had no effect (reuses the token of a refused attempt)"_s,
            u"had no effect (token of an earlier refused attempt)"_s,
            u"had no effect (no traced attempt had this token)"_s }));
}

void HoldProofTest::aRejectedCommandSaysSo_data()
{
    QTest::addColumn<QByteArray>("command");
    QTest::addColumn<QByteArray>("ttl");
    for (const char* ttl : { "30.5", "None", "", "3e4", "+30", "030", "99999999999999999999" })
        QTest::addRow("EXPIRE %s", ttl) << QByteArray("EXPIRE") << QByteArray(ttl);
    QTest::newRow("PEXPIREAT") << QByteArray("PEXPIREAT") << QByteArray("1790000030000.25");
}

void HoldProofTest::aRejectedCommandSaysSo()
{
    QFETCH(const QByteArray, command);
    QFETCH(const QByteArray, ttl);
    MonitorCapture capture = namedWorkers();
    capture.command(workerA, { "SETNX", storyKey, storyToken(1) });
    capture.command(workerA, { command, storyKey, ttl });
    capture.wait(60'000);

    QCOMPARE(joinedSteps(capture, ShownHold::Current),
        u"a SETNX A acquired;a %1 failed (the server rejects its TTL)"_s.arg(QLatin1StringView(command)));
    const QList<TraceFinding> findings = storyReportOf(capture).findings;
    const auto warning = std::ranges::find(findings, TraceFinding::Kind::NonAtomicAcquire, &TraceFinding::kind);
    QVERIFY(warning != findings.end());
    QCOMPARE(warning->severity, TraceSeverity::Warning);
    QVERIFY2(
        warning->evidence.contains(u"never expires") && warning->fix.contains(u"integer"), qPrintable(warning->fix));
}

void HoldProofTest::aScriptKeepsWhatItWroteBeforeAnError()
{
    MonitorCapture capture = namedWorkers();
    capture.script(workerA, { storyKey }, { storyToken(1), "2.5" },
        { { "SETNX", storyKey, storyToken(1) }, { "EXPIRE", storyKey, "2.5" } });
    capture.wait(5000);
    capture.command(workerA, { "SETEX", storyKey, "0", storyToken(1) });

    QCOMPARE(joinedSteps(capture, ShownHold::Current),
        u"a EVALSHA A acquired (the server rejects its TTL);a SETEX failed (the server rejects its TTL)");
}

void HoldProofTest::aStalledHolderIsToldToLookForThePause()
{
    for (const char* library : { "", "library=redisson " }) {
        const QByteArray worker = "worker " + QByteArray(library) + "key=lock:extract ttl=3s start=1s work=12s";
        const Incident stalled = incidentWithSteps(QByteArray(worker + " renew=500ms stalls=5s\n"));
        const QString text = shortReportOf(stalled).simplified();
        QVERIFY2(text.contains(u"Look for a pause") && !text.contains(u"renew the lock"), qPrintable(text));

        const std::optional<TraceFinding>& finding = stalled.diagnosis.problems.at(0).finding;
        QVERIFY(finding && finding->fix.contains(u"Look for a pause"));
        QVERIFY(shortReportOf(incidentWithSteps(QByteArray(worker + '\n'))).simplified().contains(u"Raise the TTL"));
    }
}

void HoldProofTest::aWrongTokenIsNotBlamedOnTheTtl()
{
    const QByteArray waiter
        = "worker key=lock:seats ttl=6s work=10ms retry=700ms pause=9s start=3500ms host=10.0.0.2\n";
    for (const QByteArray& lines : { sharedLockObject(), QByteArray(sharedLockObject() + waiter) }) {
        const QString text = shortReportOf(incidentWithSteps(lines)).simplified();
        QVERIFY2(text.contains(u"reuses the token") && text.contains(u"token of the acquisition"), qPrintable(text));
        QCOMPARE(text.count(u"reuses the token"), 1);
        QVERIFY2(!text.contains(u"outlasts") && !text.contains(u"aise the TTL"), qPrintable(text));
    }
}

void HoldProofTest::anUnreleasedLockHasNoWorkToShorten()
{
    ContentionGroup group;
    group.cause = ContentionCause::AlwaysHeld;
    group.topKey.holds = 3;
    QVERIFY(contentionNextStep(group).startsWith(u"Shorten the work"));

    group.topKey.isKept = true;
    QVERIFY(contentionNextStep(group).endsWith(u"release the lock."));
}

void HoldProofTest::aWrongTokenMustBeTheHolders_data()
{
    // One letter for each second: a renewal, a release with an unseen token on the holder's connection (w) or on
    // another of its host (o), a refusal of the holder's connection, or nothing.
    QTest::addColumn<QByteArray>("seconds");
    QTest::addColumn<bool>("isHolders");
    QTest::newRow("instead of a renewal") << "-r-rw"_ba << true;
    QTest::newRow("before a renewal") << "-rwr"_ba << false;
    QTest::newRow("after a missed renewal") << "-r-r---w"_ba << false;
    QTest::newRow("shared connection") << "-rxrw"_ba << false;
    QTest::newRow("other connection") << "-r-ro"_ba << false;
}

void HoldProofTest::aWrongTokenMustBeTheHolders()
{
    QFETCH(const QByteArray, seconds);
    QFETCH(const bool, isHolders);
    MonitorCapture capture = namedWorkers();
    capture.setNx(workerA, storyKey, storyToken(1));
    for (const char event : seconds) {
        capture.wait(1000);
        if (event == 'r')
            capture.extend(workerA, storyKey, storyToken(1));
        else if (event == 'x')
            capture.setNx(workerA, storyKey, storyToken(2));
        else if (event != '-')
            capture.release(event == 'w' ? workerA : "10.0.0.1:2", storyKey, storyToken(3), false);
    }
    capture.wait(9000);

    QCOMPARE(adviceForExpiry(capture), holdFaultAdvice(isHolders ? HoldFault::WrongToken : HoldFault::StoppedRenewing));
    QCOMPARE(notesOf(capture, ShownHold::Expired).contains(u"stopped renewing"), !isHolders);
}

void HoldProofTest::aFailedRenewalIsNoMissingOne_data()
{
    QTest::addColumn<QByteArray>("cause");
    for (const char* cause : { "invalid TTL", "ACL", "wrong token", "NX", "GT" })
        QTest::newRow(cause) << QByteArray(cause);
}

void HoldProofTest::aFailedRenewalIsNoMissingOne()
{
    QFETCH(const QByteArray, cause);
    MonitorCapture capture = namedWorkers();
    capture.setNx(workerA, storyKey, storyToken(1));
    capture.wait(2000);
    if (cause == "invalid TTL")
        renewTo(capture, "8000.0");
    else if (cause == "ACL" || cause == "wrong token")
        capture.extend(workerA, storyKey, storyToken(cause == "ACL" ? 1 : 2), false);
    else
        capture.command(workerA, { "PEXPIRE", storyKey, "1000", cause });
    capture.wait(9000);

    const QString steps = joinedSteps(capture, ShownHold::Expired);
    QVERIFY2(steps.contains(cause == "invalid TTL" ? u"failed"_s : u"had no effect"_s), qPrintable(steps));
    QCOMPARE(notesOf(capture, ShownHold::Expired), u"The holder tried to renew, but without success.");
    QVERIFY(adviceForExpiry(capture).startsWith(u"A renewal did not extend the TTL."));
}

void HoldProofTest::aShorteningRenewalIsNamed()
{
    MonitorCapture capture = namedWorkers();
    capture.setNx(workerA, storyKey, storyToken(1));
    capture.wait(1000);
    renewTo(capture, "8");
    capture.wait(1000);

    // Some libraries shorten the TTL instead of releasing the lock.
    QVERIFY(!adviceForExpiry(capture).contains(u"shortened"));
    capture.extend(workerA, storyKey, storyToken(1), false);
    QVERIFY(adviceForExpiry(capture).startsWith(u"A renewal shortened the TTL."));
}

void HoldProofTest::failedRenewalsKeepTheirRow()
{
    MonitorCapture capture = namedWorkers();
    capture.setNx(workerA, storyKey, storyToken(1));
    for (int round = 0; round < 3; ++round) {
        capture.wait(100);
        capture.extend(workerA, storyKey, storyToken(1), false);
    }
    for (const char* read : { "GET", "EXISTS" }) {
        capture.command(workerA, { read, storyKey });
        capture.command(workerB, { read, storyKey });
    }
    capture.release(workerB, storyKey, storyToken(4), false);
    capture.setNx(workerB, storyKey, storyToken(2));
    capture.wait(9000);
    capture.setNx(workerB, storyKey, storyToken(2));
    capture.release(workerA, storyKey, storyToken(1), false);

    const QString steps = joinedSteps(capture, ShownHold::Expired);
    QVERIFY2(steps.contains(u"had no effect 3 times"), qPrintable(steps));
    QVERIFY(notesOf(capture, ShownHold::Expired).contains(u"not shown"));
}

void HoldProofTest::aDeletedHoldIsShown_data()
{
    QTest::addColumn<QByteArray>("command");
    for (const char* command : { "DEL", "UNLINK", "EXPIRE" })
        QTest::newRow(command) << QByteArray(command);
}

void HoldProofTest::aDeletedHoldIsShown()
{
    QFETCH(const QByteArray, command);
    MonitorCapture capture = namedWorkers();
    capture.setNx(workerA, storyKey, storyToken(1));
    capture.wait(1000);
    if (command == "EXPIRE")
        capture.command("10.0.0.1:2", { command, storyKey, "0" });
    else
        capture.command("10.0.0.1:2", { command, storyKey });
    for (const int token : { 2, 3 }) {
        capture.setNx(workerB, storyKey, storyToken(token));
        capture.wait(500);
        if (token == 3)
            capture.release(workerA, storyKey, storyToken(1), false);
        capture.release(workerB, storyKey, storyToken(token));
    }

    const TraceReport report = storyReportOf(capture);
    Problem problem = Problem::of(Rule::Misuse, TraceSeverity::Critical, TraceCertainty::Observed);
    problem.finding = report.findings.value(0);
    QCOMPARE(problem.finding->kind, TraceFinding::Kind::ForeignRelease);
    QCOMPARE(shownHoldOf(problem), ShownHold::Lost);

    const QStringList steps = stepsWithoutTimes(stepTableOf(report, ShownHold::Lost));
    QCOMPARE(steps.value(0), u"a SET NX A acquired, TTL 8.0 s");
    QVERIFY2(steps.value(1).endsWith(QString::fromLatin1(command) + u" released another's hold"_s),
        qPrintable(steps.join(u';')));
    QCOMPARE(steps.constLast(), u"a EVALSHA A had no effect (its hold had ended)");
}

void HoldProofTest::aPoolsDeleteStaysARelease()
{
    MonitorCapture capture = namedWorkers();
    for (int token = 1; token < 6; ++token) {
        capture.setNx(workerA, storyKey, storyToken(token));
        capture.wait(1000);
        capture.command("10.0.0.1:2", { "DEL", storyKey });
    }

    const QStringList steps = oddStepsOf(capture);
    QVERIFY2(steps.size() == 2 && steps.constLast().endsWith(u"DEL released"), qPrintable(steps.join(u';')));
    QCOMPARE(joinedSteps(capture, ShownHold::Lost), QString());
}

void HoldProofTest::aPlainWriteHasItsTtl()
{
    MonitorCapture capture = namedWorkers();
    for (int token = 1; token < 6; ++token) {
        capture.command(workerA, { "SET", storyKey, storyToken(token), "PX", "500" });
        for (int attempt = 0; attempt < 5; ++attempt) {
            capture.wait(110);
            capture.setNx(workerB, storyKey, storyToken(10 + token));
        }
        capture.release(workerB, storyKey, storyToken(10 + token));
    }

    const QString evidence = storyReportOf(capture).findings.value(0).evidence;
    QVERIFY2(evidence.contains(u"(TTL: 0.5 s)"), qPrintable(evidence));
}

QTEST_GUILESS_MAIN(HoldProofTest)
#include "tst_holdproof.moc"
