// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessmenttext.h"
#include "assessment/nextsteps.h"
#include "assessment/problemtext.h"
#include "assessment/results/groupresults.h"
#include "families/declared/familyfile.h"
#include "operations/inspect/inspectionrecord.h"
#include "reports/diagnosisreport.h"
#include "reports/impactcard.h"
#include "support/assessedlocks.h"
#include "support/replay/replay.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

// A report claims only what its observation shows. Each fault has a counterpart for which the claim is right.

using namespace lockscope;
using namespace lockscope::replay;
using namespace std::chrono_literals;

namespace {

Scenario scenarioOfLines(const QByteArrayList& lines)
{
    const QTemporaryDir folder;
    QFile file(folder.filePath(QStringLiteral("one.scenarios")));
    if (!file.open(QIODevice::WriteOnly))
        qFatal("cannot write the scenario");
    file.write(QByteArray("scenario one\n" + lines.join('\n')));
    file.close();
    return readScenarios(folder.path()).constFirst();
}

/// One diagnosis of a scenario, in the format of tests/scenarios.
struct DiagnosedLines {
    Scenario scenario;
    ModelWorkload workload { scenario, scenario.originMs };
    ProblemReport report;
    QString text; ///< the brief report
    QByteArray evidence; ///< for the next command

    explicit DiagnosedLines(const QByteArrayList& lines, bool isTraced = true)
        : scenario(scenarioOfLines(lines))
    {
        const FamilyFileContents declared = parseFamilyFile(scenario.declarations, {});
        FamilyRegistry::install(FamilyRegistry::builtIn().withDeclared({}, {}, declared.groups).value());
        workload.runUntil(scenario.originMs, [](const QByteArray&) {});

        Replay replay(workload, isTraced);
        report = replay.diagnose();
        evidence = replay.evidenceFile();

        Incident incident;
        incident.diagnosis = report;
        incident.facts = replay.facts(report);
        text = incidentToText(incident, false);
    }

    [[nodiscard]] QString warnings() const
    {
        QStringList names;
        for (const Problem& problem : report.problems) {
            if (problem.severity != TraceSeverity::Info)
                names += ruleName(problem.rule);
        }
        return names.join(u' ');
    }
};

void addClaimColumns()
{
    QTest::addColumn<QByteArrayList>("lines");
    QTest::addColumn<bool>("isClaimed");
}

void addClaimRow(const char* name, bool isClaimed, const QByteArrayList& lines)
{
    QTest::newRow(name) << lines << isClaimed;
}

} // namespace

class ClaimsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRefusingLockIsALead_data();
    void aRefusingLockIsALead();
    void aBlockedClientMayHold_data();
    void aBlockedClientMayHold();
    void theReleaseIsSuspectedFirst_data();
    void theReleaseIsSuspectedFirst();
    void aReusedOwnerIdShowsALivingProcess_data();
    void aReusedOwnerIdShowsALivingProcess();
    void ownerActivityOutlastsTheTrace();
    void singleUseTokensDisplaceNoOwner();
    void storedEvidenceRevealsNoSecret();
    void anOldPermitIsALead();
    void anEstimatedAgeIsShown();
    void aListKeepsTheVerdict();
    void anotherTypeHasNoHolder();
    void aQueueBelongsToItsLock();
    void waitersShowWhetherANumberIsADeadline();
};

void ClaimsTest::aRefusingLockIsALead_data()
{
    const QByteArray holder = "worker key=lock:job:7 ttl=1h start=-2s";
    const QByteArray refused = "worker key=lock:job:7 ttl=1h work=100ms pause=2500ms start=-1s";
    const QByteArray waiter = "worker key=lock:job:7 ttl=1h work=100ms retry=200ms start=1500ms";
    addClaimColumns();
    addClaimRow("single attempts", true, { holder, refused });
    addClaimRow("a waiter", true, { holder, waiter });
    addClaimRow("acquired early on", true, { "worker key=lock:job:7 ttl=1h start=1s", waiter });
    addClaimRow("similar locks work", true, { holder, refused, "worker key=lock:job:# ttl=1h work=1s pause=1s" });
    addClaimRow("no lock-like name", true, { "send at=-1s every=300ms SETNX nightly 1" });

    addClaimRow("nobody asks", false, { holder });
    addClaimRow("acquired just now", false, { "worker key=lock:job:7 ttl=1h retry=200ms count=2 start=8s" });
    addClaimRow("changes hands", false, { "worker key=lock:job:7 ttl=1h work=1s pause=1s retry=200ms count=2" });
    addClaimRow("renewed", false, { "worker key=lock:job:7 ttl=1h renew=2s start=-2s", refused });
    addClaimRow("a throttle", false,
        { holder, refused, "declare [group jobs]", "declare key = lock:job:*", "declare role = throttle" });
}

void ClaimsTest::aRefusingLockIsALead()
{
    QFETCH(const QByteArrayList, lines);
    QFETCH(const bool, isClaimed);
    const DiagnosedLines run(lines + QByteArrayList { "duration 10s" });
    QVERIFY2(answerOf(run.report) == (isClaimed ? Answer::Unverified : Answer::Working), qPrintable(run.text));
    QCOMPARE(run.text.contains(u"To decide"), isClaimed);
}

void ClaimsTest::aBlockedClientMayHold_data()
{
    const QByteArray sleeps = "send at=-4m from=10.7.7.7:7 BLPOP lock-signal:index 0";
    addClaimColumns();
    addClaimRow("blocked before the trace", true, { sleeps });
    addClaimRow("another command", true, { "send at=-4m from=10.7.7.7:7 BRPOP replies 0" });
    addClaimRow("blocks repeatedly", true, { "send at=-4m every=5s from=10.7.7.7:7 BLPOP lock-signal:index 5" });

    addClaimRow("disconnected", false, { sleeps, "send at=-1m from=10.7.7.7:7 !disconnect" });
    addClaimRow("polls a job queue", false, { "send at=-4m every=2s from=10.7.7.7:7 BRPOP queue:default 2" });
    addClaimRow("waits for this lock", false,
        { "send at=1s from=10.7.7.7:7 SET lock:books 0a1c9a7e3f2d48c6a0e4b8d2f6a1c3e5 NX",
            "send at=1001ms from=10.7.7.7:7 BLPOP lock-signal:books 0" });
}

void ClaimsTest::aBlockedClientMayHold()
{
    QFETCH(const QByteArrayList, lines);
    QFETCH(const bool, isClaimed);
    DiagnosedLines run(lines + QByteArrayList { "worker key=lock:books start=-5m dies=-299s" });
    QVERIFY2(run.text.contains(u"force-release"), qPrintable(run.text));
    QCOMPARE(run.text.contains(u"such as 10.7.7.7:7"), isClaimed);
    QCOMPARE(run.text.contains(u"blocked holder"), isClaimed);

    Replay next(run.workload, false, run.evidence);
    ReleaseImpact preview;
    preview.known = next.list().at(0);
    preview.seen = inspectionOf(*preview.known, {}, preview.known->verifiedAt);
    QCOMPARE(evidenceIn(*preview.known).blockedClients.size(), isClaimed ? 1 : 0);
    QCOMPARE(livenessLine(impactCard(preview, {})).text.contains(u"such as 10.7.7.7:7"), isClaimed);
}

void ClaimsTest::theReleaseIsSuspectedFirst_data()
{
    const QByteArray workers = "worker key=lock:cart:1 ttl=2s retry=100ms count=3 ";
    addClaimColumns();
    addClaimRow("holders move on", true, { workers + "work=200ms pause=100ms release=never" });
    addClaimRow("holders stay away", true, { workers + "work=3s pause=100ms release=never" });
    addClaimRow("two keys", true,
        { workers + "work=200ms pause=100ms release=never",
            workers + "work=200ms pause=100ms release=never key=lock:cart:2" });

    addClaimRow("late release", false, { workers + "work=3s pause=100ms" });
    addClaimRow("late GET", false, { workers + "work=3s pause=100ms release=get-del" });
    addClaimRow("very late release", false, { workers + "work=30s pause=100ms count=18 start=0s" });
}

void ClaimsTest::theReleaseIsSuspectedFirst()
{
    QFETCH(const QByteArrayList, lines);
    QFETCH(const bool, isClaimed);
    const DiagnosedLines run(lines);
    QCOMPARE(run.warnings(), QLatin1StringView(isClaimed ? "never_released" : "work_outlasts_ttl"));
    const QString advice = nextSteps(run.report.problems.front(), {}, 1).constFirst().text;
    QVERIFY2(advice.startsWith(QLatin1StringView(isClaimed ? "Check that holders release" : "Raise the TTL")),
        qPrintable(advice));
}

void ClaimsTest::aReusedOwnerIdShowsALivingProcess_data()
{
    const QByteArray uuid = "5b1c9a7e-3f2d-48c6-a0e4-b8d2f6a1c3e5";
    const QByteArray hex = "0a1c9a7e3f2d48c6a0e4b8d2f6a1c3e5";
    addClaimColumns();
    addClaimRow("a UUID", true, { uuid, uuid });
    addClaimRow("with a thread", true, { uuid + ":1", uuid + ":2" });
    addClaimRow("after a host", true, { "web-1:" + uuid + "-1", "web-1:" + uuid + "-2" });
    addClaimRow("with a counter", true, { hex + "-17", hex + "-18" });
    addClaimRow("base64", true, { "k3X9-q0Zt1mH_w2Dab4NcQ", "k3X9-q0Zt1mH_w2Dab4NcQ" });

    addClaimRow("another ID", false, { "web-1:7:" + uuid, "web-1:7:" + hex });
    for (const char* token :
        { "1", "locked", "web-1:4711", "billing-7d9f8c6b5-x2k4q", "3f2d48c6a0e4:1", "1790000000000000" })
        addClaimRow(token, false, { token, token });
}

void ClaimsTest::aReusedOwnerIdShowsALivingProcess()
{
    QFETCH(const QByteArrayList, lines);
    QFETCH(const bool, isClaimed);
    AssessedLocks locks;
    const LockRecord held = locks.acquire("lock:first", lines.at(0), 600'000);
    locks.publish();
    locks.clock.advance(10s);
    QVERIFY(!hasActiveOwner(*locks.ledger.annotated(held), locks.clock.now()));

    locks.acquire("lock:second", lines.at(1), 600'000);
    locks.publish();
    QCOMPARE(hasActiveOwner(*locks.ledger.annotated(held), locks.clock.now()), isClaimed);
}

void ClaimsTest::ownerActivityOutlastsTheTrace()
{
    const QByteArray owner = "5b1c9a7e-3f2d-48c6-a0e4-b8d2f6a1c3e5";
    AssessedLocks locks;
    locks.acquire("lock:first", owner, 600'000);
    locks.clock.advance(10s);
    TraceReport trace = locks.report({ locks.traced("lock:first", 10'000, 1) });
    trace.isFinal = false;
    locks.ledger.add(trace);
    locks.publish();
    locks.acquire("lock:second", owner, 600'000);
    locks.publish();
    locks.publish(); // reviews the first lock

    trace.isFinal = true;
    locks.ledger.add(trace);
    AssessedLocks next;
    next.continueFrom(locks, 1s);
    next.put("lock:first", owner, 589'000);
    QVERIFY(hasActiveOwner(next.shown("lock:first"), next.clock.now()));
}

void ClaimsTest::singleUseTokensDisplaceNoOwner()
{
    AssessedLocks locks;
    const LockRecord held = locks.put("lock:first", "5b1c9a7e-3f2d-48c6-a0e4-b8d2f6a1c3e5", 600'000);
    locks.clock.advance(10s);
    const EvidenceMoment now = locks.now();
    LockEvent event = lockEventOf(held, LockEventKind::Acquired, LockEventSource::Notification, locks.clock);
    OwnerActivity owners;
    owners.take(event, now);
    QVERIFY(owners.seenAt(held) == unknownTime);

    event.key = "lock:second";
    for (int i = 0; i < 45'000; ++i) {
        owners.take(event, now);
        event.token.replace(0, 8, QByteArray::number(10'000'000 + i));
    }
    QVERIFY(owners.seenAt(held) == now.steady);
}

void ClaimsTest::storedEvidenceRevealsNoSecret()
{
    const QByteArray id = QByteArray::number(traceTokenId("730415"), 16);
    for (const QByteArray& key : std::initializer_list<QByteArray> { "otp:bob", "sms:bob", "2fa:bob", "lock:bob" }) {
        const QByteArray attempts = "send at=-1s every=300ms SET " + key + " 730415 NX EX 300";
        const Scenario scenario = scenarioOfLines({ "duration 10s", attempts });
        ModelWorkload workload(scenario, scenario.originMs);
        workload.runUntil(scenario.originMs, [](const QByteArray&) {});
        Replay replay(workload, true);
        replay.ask(LockQuery::ofArgument(key));
        std::ignore = replay.diagnose();

        const QByteArray stored = replay.evidenceFile();
        QVERIFY2(stored.contains(key), key.constData());
        QVERIFY2(!stored.contains(id), key.constData());
    }
}

void ClaimsTest::anOldPermitIsALead()
{
    for (const bool isTraced : { true, false }) {
        for (const qint64 ageSeconds : { 7200, 2 }) {
            const QByteArray taken = QByteArray::number(1'790'000'000 - ageSeconds);
            const DiagnosedLines run({ "duration 10s", "send at=-1s SET pdf:EXISTS 1",
                                         "send at=-1s HSET pdf:GRABBED 0 " + taken + ".25 1 1789999999.5" },
                isTraced);
            QVERIFY2((answerOf(run.report) <= Answer::Unverified) == (ageSeconds > 60), qPrintable(run.text));
            QCOMPARE(run.text.contains(u"2 h"), ageSeconds > 60);
        }
    }
}

void ClaimsTest::anEstimatedAgeIsShown()
{
    const QByteArray waiter = "worker key=lock:mail ttl=10h retry=200ms start=-2s";
    const DiagnosedLines old({ "worker key=lock:mail ttl=6h start=-3s", waiter });
    QVERIFY2(old.text.contains(u"about 4 h") && !old.text.contains(u"at least 4 h"), qPrintable(old.text));

    const DiagnosedLines young({ "worker key=lock:mail ttl=10h start=-3s", waiter });
    QVERIFY2(!young.text.contains(u"estimated"), qPrintable(young.text));
}

void ClaimsTest::aListKeepsTheVerdict()
{
    for (const bool isTraced : { true, false }) {
        DiagnosedLines run(
            { "worker key=lock:job:7 ttl=1h start=-12s dies=-11s",
                "worker key=lock:job:# ttl=30s work=50ms pause=100ms", "send at=70s PEXPIRE lock:job:7 3600000" },
            isTraced);
        QCOMPARE(run.warnings(), u"longer_than_peers");

        const auto isListedAsStuck = [&run] {
            Replay next(run.workload, false, run.evidence);
            return std::ranges::any_of(next.list(), [](const SharedLock& lock) {
                return isProbablyStuck(*lock) && assess(*lock).problem == ProblemKind::Abandoned;
            });
        };
        QVERIFY(isListedAsStuck());
        run.workload.runUntil(run.scenario.originMs + 71'000, [](const QByteArray&) {});
        QVERIFY(!isListedAsStuck());
    }
}

void ClaimsTest::anotherTypeHasNoHolder()
{
    for (const char* data : { "RPUSH rates eur usd", "SADD rates eur usd", "ZADD rates 1 eur", "SET rates 4711" }) {
        const DiagnosedLines run(
            { QByteArray("send at=-1m ") + data, "worker library=redisson key=rates ttl=30s retry=500ms count=2" });
        QCOMPARE(run.warnings(), u"command_errors");
        QVERIFY2(run.text.contains(u"WRONGTYPE") && !run.text.contains(u"Holder"), qPrintable(run.text));
        QCOMPARE(run.report.lockCount, 0U);
    }
}

void ClaimsTest::aQueueBelongsToItsLock()
{
    const QByteArray queue = "redisson_lock_queue:{wages}";
    AssessedLocks locks;
    LockRecord& record = locks.put(queue, "5b1c9a7e-3f2d-48c6-a0e4-b8d2f6a1c3e5:41", -1);
    record.family = FamilyRegistry::instance().byName("redisson-queue");
    record.type = KeyType::List;
    record.extras.set(&LockExtras::waiters, 3);
    locks.publish();
    locks.clock.advance(30s);

    const Problem problem = locks.finder.diagnose(nullptr, locks.now()).problems.at(0);
    QVERIFY(problemSummary(problem).contains(u"the lock is free"));
    QVERIFY(problemHolderText(problem, locks.clock.now()).startsWith(u"No client holds"));
    QVERIFY(problemEvidence(problem, locks.clock.now()).constFirst().contains(u"first waiter is 5b1c9a7e"));

    for (const QByteArray& asked : { QByteArray("wages"), QByteArray("wage") }) {
        QueryMatcher matcher(LockQuery::ofArgument(asked));
        matcher.add({ .key = asked, .fit = NameFit::Words, .isLock = true });
        QCOMPARE(isRelatedProblem(problem, matcher), asked == "wages");
    }
}

void ClaimsTest::waitersShowWhetherANumberIsADeadline()
{
    for (const qint64 aheadSeconds : { 3600, 3'000'000 }) {
        const QByteArray value = QByteArray::number(QDateTime::currentSecsSinceEpoch() + aheadSeconds);
        for (const QByteArray& offer : { QByteArray("1790003600"), QByteArray("83749201"), QByteArray("1612345678") }) {
            const DiagnosedLines run({ "send at=-1m from=10.0.0.1:1 SETNX lock:sync " + value,
                "send at=-5s every=200ms SETNX lock:sync " + offer });
            QVERIFY(run.report.hasWarnings());
            QCOMPARE(run.text.contains(u"deadline in"), offer == "1790003600");
        }
    }
}

QTEST_GUILESS_MAIN(ClaimsTest)
#include "tst_claims.moc"
