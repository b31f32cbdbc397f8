// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/lockcard.h"
#include "assessment/problemtext.h"
#include "assessment/results/groupresults.h"
#include "assessment/results/leadtext.h"
#include "base/durationtext.h"
#include "problemlines/problemcells.h"
#include "problems/incidentending.h"
#include "problems/problemtally.h"
#include "reports/diagnosis/pastincidents.h"
#include "support/assessedlocks.h"
#include "support/replay/watchedsite.h"

#include <QRegularExpression>
#include <QTest>

using namespace lockscope;
using namespace lockscope::replay;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// The current problems and the leads, in words.
QString presentOf(const ProblemReport& report)
{
    QStringList lines;
    for (const Problem& problem : report.problems) {
        if (problem.isCurrent())
            lines += u"%1 %2: %3"_s.arg(ruleName(problem.rule), problemSubject(problem), problemPhraseOf(problem));
    }
    for (const QList<GroupSummary> leads = leadsOf(report, 10); const GroupSummary& lead : leads)
        lines += u"lead "_s + leadText(lead, report).facts;
    return lines.join(u'\n');
}

/// The first thing that the window says about the present within this time; empty if it says nothing.
QString firstNewsWithin(Window& window, Milliseconds time)
{
    QString news;
    for (Milliseconds passed = 0ms; passed < time && news.isEmpty(); passed += 1s) {
        window.watchFor(1s);
        news = presentOf(window.window());
    }
    return news;
}

/// The holder of account:1 continues once account:2 is removed, and works for this long.
QByteArrayList deadlockedWorkers(const QByteArray& library, const QByteArray& work)
{
    return { library + " key=account:1 then=account:2 ttl=30s renew=10s retry=1s work=" + work,
        library + " key=account:2 then=account:1 ttl=30s renew=10s retry=1s" };
}

constexpr char stuckToken[] = "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b";

LockDelta releaseOf(const QByteArray& key, const AssessedLocks& locks)
{
    LockDelta delta;
    LockEvent& event = delta.events.emplace_back();
    event.kind = LockEventKind::Released;
    event.atMs = locks.now().wallMs;
    event.key = key;
    return delta;
}

TraceReport deadlockOf(AssessedLocks& locks)
{
    locks.put("lock:x", stuckToken, 300'000);
    locks.put("lock:y", "a81e5c7d2b9f4e6a0c3d8b7f1e5a9c2d", 300'000);
    locks.publish();
    const TracedLock x = locks.renewedBy(locks.traced("lock:x", 25'000, 1), "transfer-a", 1000);
    const TracedLock y = locks.renewedBy(locks.traced("lock:y", 25'000, 1), "transfer-bb", 1000);
    return locks.report({ x, y }, { deadlockFinding(x, y) });
}

} // namespace

/// Evidence belongs to its hold, and ends with it. On a virtual clock.
class EndedEvidenceTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aFinishedTraceInventsNoHold_data();
    void aFinishedTraceInventsNoHold();
    void aHoldThatOutlastsTheTraceIsReported();
    void aReleasedLockIsNoLongerStuck_data();
    void aReleasedLockIsNoLongerStuck();
    void anUnlistedKeyKeepsItsTracedHold();
    void aFindingOutlastsItsHold();
    void aBrokenDeadlockLeavesTimeToFinish_data();
    void aBrokenDeadlockLeavesTimeToFinish();
    void theNextProcessKnowsWhenTheDeadlockWasBroken();
    void aLateReportRevivesNoDeadlock();
    void theEndOfAStuckHoldIsNewsAtOnce();
    void anAuditedReleaseIsNotCalledForced();
    void anIncidentCallsNoLockStillHeld();
    void anEndedProblemIsInThePastTense();
    void refusedClientsAreNotCalledWaiters();
    void aYoungTraceKeepsWhatTheWatchSaw();
    void aTraceThatSawEnoughExplainsThePolling();
    void theLineGivesTheTimeOfAFinding();
    void theHolderOfALockWithoutTtlMayBeWorking();
};

void EndedEvidenceTest::aFinishedTraceInventsNoHold_data()
{
    QTest::addColumn<QByteArray>("lock");
    QTest::newRow("random token") << QByteArray("key=lock:sync work=1s pause=2s");
    QTest::newRow("constant token") << QByteArray("key=lock:sync token=1 work=1s pause=2s");
    QTest::newRow("one key for each job") << QByteArray("key=lock:sync:# work=2s pause=1s");
    QTest::newRow("renewed") << QByteArray("key=lock:sync ttl=2s renew=500ms work=2500ms pause=4s");
    QTest::newRow("with a waiter") << QByteArray("key=lock:sync work=1s pause=4s retry=200ms count=2 stagger=100ms");
    QTest::newRow("unlisted") << QByteArray("key=wallet:7 token=1 work=1s pause=4s retry=200ms count=2 stagger=100ms");
}

void EndedEvidenceTest::aFinishedTraceInventsNoHold()
{
    QFETCH(QByteArray, lock);

    // The trace ends in every phase of a job.
    for (Milliseconds length = 20s; length < 27s; length += 1s) {
        Site site({ lock + " start=300ms" });
        Window window(site);
        window.traceFor(length);
        QCOMPARE(firstNewsWithin(window, 15s), QString());
        QVERIFY(window.incidents().isEmpty());
    }
}

void EndedEvidenceTest::aHoldThatOutlastsTheTraceIsReported()
{
    Site site({ "key=lock:sync work=1s pause=2s start=300ms until=15s", "key=lock:sync start=19s" });
    Window window(site);
    window.traceFor(20s);
    QVERIFY(firstNewsWithin(window, 10s).startsWith(u"lead The lock has been held for at least 5 s"));
}

void EndedEvidenceTest::aReleasedLockIsNoLongerStuck_data()
{
    QTest::addColumn<QByteArray>("token");
    QTest::newRow("random token") << QByteArray("%");
    QTest::newRow("constant token") << QByteArray("1");
}

void EndedEvidenceTest::aReleasedLockIsNoLongerStuck()
{
    QFETCH(QByteArray, token);
    Site site({ "key=lock:sync token=" + token, "key=lock:sync start=-5s retry=200ms work=2s token=" + token },
        { commandAt(21500ms, "DEL lock:sync") });
    Window window(site);
    window.traceFor(20s);
    window.watchFor(1s);
    QCOMPARE(window.window().counts().current, 1);

    QCOMPARE(firstNewsWithin(window, 20s), QString());
    QCOMPARE(window.window().counts(), (ProblemCounts { .ended = 1 }));
}

void EndedEvidenceTest::anUnlistedKeyKeepsItsTracedHold()
{
    AssessedLocks locks;
    locks.put("wallet:7", stuckToken, -1);
    const TraceReport trace = locks.report({ locks.traced("wallet:7", 30'000, 3) });

    // The watch has never listed the key, and has seen only another one end.
    WatchedProblems problems(locks.clock);
    problems.take(trace);
    locks.clock.advance(8s);
    problems.take(releaseOf("wallet:8", locks));
    problems.update(locks.now(), false);
    QCOMPARE(presentOf(problems.report()),
        u"no_handover wallet:7: 3 clients were waiting 8 s ago, same holder for at least 30 s");
}

void EndedEvidenceTest::aFindingOutlastsItsHold()
{
    Site site({ "key=lock:export ttl=2s work=3s pause=500ms retry=200ms count=2 start=0s until=19s" });
    Window window(site);
    window.traceFor(20s);
    window.watchFor(60s);

    const QString present = presentOf(window.window());
    QVERIFY2(present.startsWith(u"work_outlasts_ttl lock:export"), qPrintable(present));
}

void EndedEvidenceTest::aBrokenDeadlockLeavesTimeToFinish_data()
{
    QTest::addColumn<QByteArray>("library");
    QTest::addColumn<int>("tracedSeconds");
    for (const char* library : { "redisson", "plain" }) {
        for (const int seconds : { 30, 98, 130 })
            QTest::addRow("%s, traced for %d s", library, seconds) << QByteArray("library="_ba + library) << seconds;
    }
}

void EndedEvidenceTest::aBrokenDeadlockLeavesTimeToFinish()
{
    QFETCH(QByteArray, library);
    QFETCH(int, tracedSeconds);
    constexpr Milliseconds releasedAt = 100'500ms;

    for (const bool finishes : { true, false }) {
        Site site(deadlockedWorkers(library, finishes ? "10s" : "1h"), { commandAt(releasedAt, "DEL account:2") });
        Window window(site);
        QMap<qint64, QString> rules; // of account:1, by second
        window.followWindow([&](const ProblemReport& report) {
            for (const Problem& problem : report.problems) {
                if (problem.isCurrent() && problem.keys.contains("account:1"))
                    rules.insert((report.takenAtMs - Scenario().originMs) / 1000, ruleName(problem.rule));
            }
        });
        window.traceFor(std::chrono::seconds(tracedSeconds));
        window.watchFor(std::chrono::seconds(130 - tracedSeconds));

        QCOMPARE(rules.value(100), u"wait_cycle");
        const auto next = std::as_const(rules).upperBound(100);
        QCOMPARE(next == rules.cend() ? QString() : u"%1 %2"_s.arg(next.key()).arg(*next),
            finishes ? QString() : u"116 no_handover"_s);
    }
}

void EndedEvidenceTest::theNextProcessKnowsWhenTheDeadlockWasBroken()
{
    AssessedLocks first;
    first.ledger.add(deadlockOf(first));
    first.ledger.forget({ 0, "lock:y" });

    AssessedLocks next;
    next.continueFrom(first, 5s);
    next.put("lock:x", stuckToken, 295'000);
    QCOMPARE(next.summary("lock:x"), u"none/alive/1");
    QVERIFY(next.verdict("lock:x").heldFor >= 30s);

    next.clock.advance(10s);
    QCOMPARE(next.summary("lock:x"), u"blocking/alive/1");
}

void EndedEvidenceTest::aLateReportRevivesNoDeadlock()
{
    AssessedLocks locks;
    const TraceReport trace = deadlockOf(locks);
    locks.ledger.add(trace);
    QCOMPARE(locks.summary("lock:x"), u"deadlock/alive/1");

    locks.clock.advance(1200ms);
    locks.end("lock:y", LockEventKind::Released);
    locks.publish();
    locks.ledger.add(trace);
    QCOMPARE(locks.summary("lock:x"), u"none/alive/1");
}

void EndedEvidenceTest::theEndOfAStuckHoldIsNewsAtOnce()
{
    AssessedLocks locks;
    locks.put("lock:a", stuckToken, -1);
    locks.ledger.add(locks.report({ locks.traced("lock:a", 30'000, 3) }));
    WatchedProblems problems(locks.clock);
    LockDelta listed;
    listed.changed.emplace_back(locks.shown("lock:a"));
    problems.take(listed);
    problems.update(locks.now(), false);

    for (const QByteArray& key : { "lock:b"_ba, "lock:a"_ba }) {
        QVERIFY(!problems.isOutdated());
        problems.take(releaseOf(key, locks));
    }
    QVERIFY(problems.isOutdated());

    problems.update(locks.now(), false);
    QVERIFY(!problems.isOutdated());
}

void EndedEvidenceTest::anAuditedReleaseIsNotCalledForced()
{
    Site site({ "key=lock:billing ttl=1h", "key=lock:billing ttl=1h retry=500ms start=-20s" });
    site.diagnose(true);
    for (const char* action : { auditaction::release, auditaction::forceRelease }) {
        RecordedIncident incident = site.diagnosed().value(0);
        AuditEntry& entry = incident.actions.emplace_back();
        entry.action = QString::fromLatin1(action);
        entry.key = "lock:billing";
        entry.outcome = u"released"_s;
        entry.atMs = incident.lastSeenMs + 5000;
        endByAuditedReleases(incident);

        const bool isForced = QByteArrayView(action) == QByteArrayView(auditaction::forceRelease);
        QCOMPARE(incident.endedMs, incident.actions.constLast().atMs);
        QCOMPARE(incident.ending, isForced ? HoldEnd::Forced : HoldEnd::Released);
        QCOMPARE(incidentEndingText(incident, incident.holds.value(0)).contains(u"force"), isForced);
    }
}

void EndedEvidenceTest::anIncidentCallsNoLockStillHeld()
{
    Site site(deadlockedWorkers("library=redisson", "1s"));
    site.diagnose(true);
    RecordedIncident incident = site.diagnosed().value(0);
    QCOMPARE(incident.kind, ProblemKind::Deadlock);

    AuditEntry& release = incident.actions.emplace_back();
    release.key = "account:2";
    release.outcome = u"released"_s;
    release.atMs = incident.lastSeenMs + 5000;
    endByAuditedReleases(incident);

    const auto other = std::ranges::find(std::as_const(incident.holds), "account:1"_ba, &IncidentHold::key);
    QVERIFY(incident.endedMs != 0 && other != incident.holds.cend());
    QVERIFY(incidentEndingText(incident, *other).startsWith(u"last seen held at "));
}

void EndedEvidenceTest::anEndedProblemIsInThePastTense()
{
    for (int rule = 0; rule <= int(Rule::LongWaits); ++rule) {
        Problem problem = Problem::of(Rule(rule), TraceSeverity::Warning, TraceCertainty::Observed);
        problem.keys = { "lock:a" };
        problem.isContended = true;
        problem.waiters = problem.waiting = 3;
        problem.endedAtMs = Scenario().originMs;
        problem.ending = HoldEnd::Forced;
        if (problem.rule == Rule::DroppedByServer || problem.rule == Rule::Misuse)
            continue; // their phrases are titles

        const QString summary = problemSummary(problem);
        const QStringList words = summary.split(QRegularExpression(u"\\W+"_s));
        for (const char* present : { "is", "are", "has", "wait", "keep", "keeps", "expires", "changes", "fail", "ago" })
            QVERIFY2(!words.contains(QLatin1StringView(present)), qPrintable(summary));
        QVERIFY2(!summary.contains(u"clients waiting"), qPrintable(summary));
        QVERIFY2(summary.contains(wallTimeText(problem.endedAtMs).section(u'.', 0, -2)), qPrintable(summary));
    }
}

void EndedEvidenceTest::refusedClientsAreNotCalledWaiters()
{
    for (const bool waits : { false, true }) {
        Site site(
            { "key=lock:sync", waits ? "key=lock:sync start=0s retry=200ms" : "key=lock:sync start=3s pause=12s" });
        Window window(site);
        window.traceFor(30s);

        const ProblemReport& report = window.window();
        const LockCard card = lockCard(window.show("lock:sync"), { .now = report.takenAt, .report = &report });
        QCOMPARE(card.fact(CardFact::Waiters).text, waits ? u"1"_s : u"≥ 3 attempts refused"_s);
        QCOMPARE(ProblemCounter().count(report, Health::Live, false, report.takenAt).blocked, waits ? 1 : 0);

        const QString finding = window.trace()->findings.value(0).evidence;
        QVERIFY2(finding.startsWith(waits ? u"Clients waited for"_s : u"Attempts to acquire"_s), qPrintable(finding));
    }
}

void EndedEvidenceTest::aYoungTraceKeepsWhatTheWatchSaw()
{
    // The trace begins in every phase of a task that skips its run.
    for (Milliseconds watched = 35s; watched < 40s; watched += 1s) {
        Site site({ "key=lock:sync start=0s", "key=lock:sync start=1s pause=5s" });
        Window window(site);
        window.watchFor(watched);
        QCOMPARE(window.window().counts().current, 1);

        QStringList demoted;
        window.followWindow([&demoted](const ProblemReport& report) {
            if (report.counts().current != 1 || report.problems.front().rule != Rule::NoHandover)
                demoted += presentOf(report);
        });
        window.traceFor(12s);
        QCOMPARE(demoted, QStringList());

        const ProblemReport& report = window.window();
        QCOMPARE(ProblemCounter().count(report, Health::Live, false, report.takenAt).blocked, 0);
    }
}

void EndedEvidenceTest::aTraceThatSawEnoughExplainsThePolling()
{
    // The rival makes its last attempt early in the trace.
    Site site({ "key=lock:sync ttl=10m", "key=lock:sync ttl=10m start=1s pause=5s until=43s" });
    Window window(site);
    window.watchFor(40s);
    QCOMPARE(window.window().counts().current, 1);

    window.traceFor(35s);
    QCOMPARE(window.window().counts().current, 0);
}

void EndedEvidenceTest::theLineGivesTheTimeOfAFinding()
{
    Site site({ "key=lock:export ttl=2s work=3s pause=500ms retry=200ms count=2 start=0s until=19s" });
    Window window(site);
    window.traceFor(20s);

    QStringList sentences;
    for (int i = 0; i < 3; ++i) {
        window.watchFor(10s);
        const ProblemReport& report = window.window();
        const OutlineRow row { .problem = std::make_shared<const Problem>(report.problems.at(0)) };
        sentences += problemCells(row, nullptr, { .now = report.takenAt, .report = &report }, false).sentence;
    }
    sentences.removeDuplicates();
    QVERIFY2(sentences.size() == 1 && sentences.first().contains(u"(observed at "), qPrintable(sentences.join(u'\n')));
}

void EndedEvidenceTest::theHolderOfALockWithoutTtlMayBeWorking()
{
    Site site({ "key=lock:sync start=-5m" });
    const ProblemReport report = site.diagnose(false);
    const Problem& problem = report.problems.at(0);
    QCOMPARE(problem.rule, Rule::NoTtl);
    QCOMPARE(problem.severity, TraceSeverity::Warning);
    QVERIFY(problemPhraseOf(problem).endsWith(u"; the holder may still be working"));
    QVERIFY(!problemSummary(problem).contains(u"working"));
}

QTEST_GUILESS_MAIN(EndedEvidenceTest)
#include "tst_endedevidence.moc"
