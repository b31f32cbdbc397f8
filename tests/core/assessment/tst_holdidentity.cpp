// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessmenttext.h"
#include "assessment/card/lockcard.h"
#include "assessment/holdage.h"
#include "assessment/nextsteps.h"
#include "assessment/problemtext.h"
#include "reports/diagnosisreport.h"
#include "support/assessedlocks.h"
#include "support/testseed.h"
#include "table/lockcolumn.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr char identityToken[] = "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b";

/// A diagnosis on server `a` finds three clients behind a holder with this token.
void diagnoseBlocked(AssessedLocks& locks, const QByteArray& token, bool isRenewed)
{
    locks.connectTo("a");
    locks.put("lock:a", token, 600'000);
    const TracedLock traced = locks.traced("lock:a", 25'000, 3);
    locks.ledger.add(locks.report({ isRenewed ? locks.renewedBy(traced, "w1", 1000) : traced }));
    QCOMPARE(locks.verdict("lock:a").problem, ProblemKind::Blocking);
}

TraceFinding shortLeaseFinding(qint32 database)
{
    TraceFinding finding;
    finding.kind = TraceFinding::Kind::WorkOutlastsTtl;
    finding.severity = TraceSeverity::Critical;
    finding.keys = { "lock:a" };
    finding.database = database;
    finding.evidence = QStringLiteral("a sentence in the first operator's language");
    finding.clients.emplace_back().name = "staging-worker";
    return finding;
}

QString reportOf(AssessedLocks& locks, bool isJson = false)
{
    locks.publish();
    const Incident incident { locks.finder.diagnose(nullptr, locks.now()), {}, {} };
    return isJson ? QString::fromUtf8(incidentToJson(incident)) : incidentToText(incident, false);
}

} // namespace

class HoldIdentityTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void tokensHaveAScope_data();
    void tokensHaveAScope();
    void holdsAreCompared();
    void aNewHoldIsNeverProvenStuck();
    void anUnchangedHoldKeepsItsEvidence();
    void aPresumptionIsShownButNotProven();
    void aProvenProblemKeepsThePresumedAge();
    void aRecentStepIsRepeated();
    void findingsStayOnTheirServer();
    void findingsStayInTheirDatabase();
    void storedEvidenceShowsItsAge();
    void anOldIdleTimeReachesTheNextCommand();
    void anEstimateIsNoFact();
    void anUnseenRenewalIsNoSilence();
    void aReusedRandomTokenProvesNothing();
    void aDoubtfulAgeSaysSo();
    void aSharedAddressIsNoProcess();
    void aCappedCountKeepsItsBound();
    void aFullLedgerIsABlindSpot();
};

void HoldIdentityTest::tokensHaveAScope_data()
{
    QTest::addColumn<QByteArray>("token");
    QTest::addColumn<int>("scope");
    const auto rows = [](TokenScope scope, const QByteArrayList& tokens) {
        for (const QByteArray& token : tokens)
            QTest::addRow("'%s'", token.constData()) << token << int(scope);
    };
    rows(TokenScope::Shared, { "", "1", "true", "locked", "running" });
    rows(TokenScope::Holder,
        { "worker-0:1", "web-1:4711", "4711", "billing-7d9f8c6b5-x2k4q", "Worker12", "1766110321", "MyBillingWorker",
            "10.0.3.7", "3f6c1b0e9a7d", "ip-10-0-3-7.ec2.internal:31877" });
    rows(TokenScope::Random,
        { identityToken, "FffCPk6nrbb-E5QHDxN0eQ", "0b9e6f3c-52d1-4c7a-9e8f-1a2b3c4d5e6f", "k7x2m9q4w1z",
            "web-1:0b9e6f3c-52d1-4c7a-9e8f-1a2b3c4d5e6f" });
    rows(TokenScope::Timed, { "6ba7b8109dad11f080b400c04fd430c8", "1766110321123" });
}

void HoldIdentityTest::tokensHaveAScope()
{
    QFETCH(QByteArray, token);
    QFETCH(int, scope);
    QCOMPARE(int(tokenScopeOf(token)), scope);
}

void HoldIdentityTest::holdsAreCompared()
{
    const SteadyTime start = SteadyTime() + 1h;
    const HoldIdentity first {
        .servers = { { {}, "a", "ra" } }, .key = "k", .tokenIds = { 1 }, .observedAt = start, .deadline = start + 10min
    };
    const auto later = [&](const auto& change) {
        HoldIdentity next = first;
        next.observedAt = start + 30s;
        change(next);
        return compareHolds(first, next);
    };
    QCOMPARE(later([](HoldIdentity&) {}), Sameness::Same);
    QCOMPARE(later([](HoldIdentity& next) { next.database = 1; }), Sameness::Different);
    QCOMPARE(later([](HoldIdentity& next) { next.tokenIds = { 2 }; }), Sameness::Different);
    QCOMPARE(later([&](HoldIdentity& next) { next.acquiredAt = start + 1s; }), Sameness::Different);
    QCOMPARE(later([&](HoldIdentity& next) { next.deadline = start + 11min; }), Sameness::CannotTell);
    QCOMPARE(later([](HoldIdentity& next) { next.deadline = noDeadline; }), Sameness::CannotTell);
    QCOMPARE(later([](HoldIdentity& next) { next.servers = { { {}, "b", "rb" } }; }), Sameness::CannotTell);
    QCOMPARE(later([](HoldIdentity& next) { next.servers = { { {}, "b", "rb", "ra" } }; }), Sameness::Same);
    // A thread or a client object uses its token for every hold.
    const QByteArray uuid = "0b9e6f3c-52d1-4c7a-9e8f-1a2b3c4d5e6f";
    QCOMPARE(tokenScopeOf(QByteArray(uuid + ":41"), KeyType::Hash), TokenScope::Holder);
    QCOMPARE(tokenScopeOf(uuid, KeyType::String, FamilyRegistry::instance().byName("spring-integration")),
        TokenScope::Holder);
}

/// Whatever happens between two commands, the first one's evidence must not select the next hold for release.
void HoldIdentityTest::aNewHoldIsNeverProvenStuck()
{
    QRandomGenerator random(testSeed());
    const QByteArrayList tokens { "1", "locked", "worker-0:1", "4711", identityToken };
    for (int round = 0; round < 400; ++round) {
        const QByteArray& token = tokens[random.bounded(tokens.size())];
        const bool isRenewed = random.bounded(2) == 0;
        AssessedLocks locks;
        diagnoseBlocked(locks, token, isRenewed);
        AssessedLocks next;
        next.continueFrom(locks, Milliseconds(random.bounded(2500, 120'000)));
        next.connectTo(random.bounded(2) == 0 ? "a" : "b");
        next.put("lock:a", token, 600'000);
        const LockRecord& shown = next.shown("lock:a");
        QVERIFY2(!isProbablyStuck(provenRecord(shown)), qPrintable(QString::number(round)));
        QCOMPARE(provenRecord(shown).extras->waiters, -1);
        QVERIFY(!assess(shown).problem || problemPhrase(assess(shown)).contains(u"presumed"));
    }
}

void HoldIdentityTest::anUnchangedHoldKeepsItsEvidence()
{
    AssessedLocks locks;
    diagnoseBlocked(locks, "1", false);
    for (const auto& [server, former, isStuck] :
        { std::tuple("a", "", true), { "replica", "a", true }, { "b", "", false } }) {
        AssessedLocks next;
        next.continueFrom(locks, 40s);
        next.connectTo(server, former);
        next.put("lock:a", "1", 560'000);
        QCOMPARE(isProbablyStuck(next.shown("lock:a")), isStuck);
        QCOMPARE(isProbablyStuck(provenRecord(next.shown("lock:a"))), isStuck);
    }
}

void HoldIdentityTest::aPresumptionIsShownButNotProven()
{
    AssessedLocks locks;
    diagnoseBlocked(locks, "worker-0:1", true);
    AssessedLocks next;
    next.continueFrom(locks, 20s);
    next.connectTo("a");
    next.put("lock:a", "worker-0:1", 598'000);
    QVERIFY2(reportOf(next).contains(u"(presumed from an earlier observation)"), qPrintable(reportOf(next)));
    QVERIFY(!reportOf(next).contains(u"force-release"));
    QVERIFY(isProbablyStuck(next.shown("lock:a")) && !isProbablyStuck(provenRecord(next.shown("lock:a"))));
    // A trace of its own replaces the presumption.
    next.clock.advance(22s);
    next.ledger.add(next.report({ next.traced("lock:a", 22'000, 3) }));
    QVERIFY(isProbablyStuck(provenRecord(next.shown("lock:a"))));
}

void HoldIdentityTest::aProvenProblemKeepsThePresumedAge()
{
    AssessedLocks locks;
    locks.connectTo("a");
    locks.put("lock:a", "worker-0:1", -1);
    locks.ledger.add(locks.report({ locks.traced("lock:a", 25'000, 3) }));

    AssessedLocks next;
    next.continueFrom(locks, 50s);
    next.connectTo("a");
    next.put("lock:a", "worker-0:1", -1).extras.set(&LockExtras::waiters, 3);
    for (const Milliseconds watched : { 0s, 20s, 40s }) {
        next.edit("lock:a").verifiedAt = next.clock.now();
        const LockRecord shown = next.shown("lock:a");
        QCOMPARE(shownAgeOf(shown, next.clock.now()).length, 75s + watched);
        QCOMPARE(provenAgesOf(shown, next.clock.now(), false).least, watched);
        next.clock.advance(20s);
    }
    QVERIFY(!evidenceIn(next.shown("lock:a")).isPresumed());
}

void HoldIdentityTest::aRecentStepIsRepeated()
{
    const auto stepAfter = [](Milliseconds pause, qint64 earlierTtlMs, qint64 ttlMs, AgeDoubt doubt = AgeDoubt::None) {
        AssessedLocks locks;
        locks.connectTo("a");
        locks.put("lock:a", "worker-0:1", earlierTtlMs);
        locks.ledger.add(locks.report({ locks.traced("lock:a", 25'000, 3) }));

        AssessedLocks next;
        next.continueFrom(locks, pause);
        next.connectTo("a");
        next.put("lock:a", "worker-0:1", ttlMs).ageDoubt = doubt;
        const LockRecord shown = next.shown("lock:a");
        if (assess(provenRecord(shown)).problem == ProblemKind::Blocking)
            qFatal("a filter could select the lock");

        // The card stays open for another ten seconds.
        return lockCard(shown, { .now = next.clock.now() + 10s }).next;
    };

    const CardStep repeated = stepAfter(20s, -1, -1);
    QCOMPARE(repeated.action, StepAction::ForceRelease);
    QVERIFY2(repeated.commandWarning.contains(u"is 30 s old"), qPrintable(repeated.commandWarning));

    QVERIFY(stepAfter(55s, -1, -1).action != StepAction::ForceRelease);
    QVERIFY(stepAfter(20s, -1, -1, AgeDoubt::Rewritten).action != StepAction::ForceRelease);
    QVERIFY(stepAfter(20s, 600'000, 600'000).action != StepAction::ForceRelease); // renewed, or acquired again
}

void HoldIdentityTest::findingsStayOnTheirServer()
{
    AssessedLocks locks;
    locks.connectTo("a");
    locks.put("lock:a", identityToken, 500);
    locks.ledger.add(locks.report({ locks.traced("lock:a", 400, 0) }, { shortLeaseFinding(0) }));
    for (const char* server : { "a", "b" }) {
        AssessedLocks next;
        next.continueFrom(locks, 90s);
        next.connectTo(server);
        next.put("lock:a", "another token", 600'000);
        next.publish();
        next.ledger.add(next.report({ next.traced("lock:a", 400, 0) }));
        QCOMPARE(reportOf(next).contains(u"staging-worker"), QByteArray(server) == "a");
    }
}

void HoldIdentityTest::findingsStayInTheirDatabase()
{
    AssessedLocks locks;
    locks.put("lock:a", identityToken, 30'000);
    locks.put("lock:b", identityToken, 30'000).database = 1;
    const TracedLock healthy = locks.renewedBy(locks.traced("lock:a", 9000, 2), "healthy", 1000);
    TracedLock a = locks.renewedBy(locks.traced("lock:a", 9000, 1), "a", 1000);
    a.database = 1;
    const TracedLock b = locks.renewedBy(locks.traced("lock:b", 9000, 1), "bb", 1000);
    const TraceReport report = locks.report({ healthy, a, b }, { deadlockFinding(a, b), shortLeaseFinding(1) });
    locks.ledger.add(report);
    QCOMPARE(locks.summary("lock:a"), u"none/alive/2");
    const ProblemReport found = locks.finder.diagnose(&report, locks.now());
    QCOMPARE(found.problems.size(), 2U);
    for (const Problem& problem : found.problems) {
        QCOMPARE(problem.database, 1);
        for (const SharedLock& lock : problem.locks)
            QCOMPARE(lock->database, 1);
    }
}

void HoldIdentityTest::storedEvidenceShowsItsAge()
{
    AssessedLocks locks;
    diagnoseBlocked(locks, identityToken, false);
    QVERIFY(!reportOf(locks).contains(u"earlier"));
    locks.ledger.add(locks.report({ locks.traced("lock:a", 25'000, 3) }, { shortLeaseFinding(0) }));
    AssessedLocks next;
    next.continueFrom(locks, 40s);
    next.put("lock:a", identityToken, 560'000);
    // The earlier finding does not hide the blocked lock, and its sentence is written anew.
    const QString text = reportOf(next);
    QVERIFY2(text.contains(u"3 clients were waiting 40 s ago, same holder for at least 1 m 05 s"), qPrintable(text));
    QVERIFY2(
        text.contains(u"An earlier trace observed this 40 s ago.") && !text.contains(u"language"), qPrintable(text));
    QCOMPARE(next.verdict("lock:a").problem, ProblemKind::Blocking);
}

void HoldIdentityTest::anOldIdleTimeReachesTheNextCommand()
{
    for (const QByteArray& token : { QByteArray(identityToken), QByteArray("locked") }) {
        AssessedLocks locks;
        locks.put("lock:a", token, -1).setIdleSeconds(32'400);
        QCOMPARE(locks.summary("lock:a"), u"abandoned/silent/-1");
        AssessedLocks next;
        next.continueFrom(locks, 10s);
        next.put("lock:a", token, -1).setIdleSeconds(10); // since the first command's read
        QCOMPARE(next.summary("lock:a"), u"abandoned/silent/-1");
        QVERIFY(next.verdict("lock:a").heldFor >= 9h);
        QCOMPARE(next.verdict("lock:a").isPresumed, token == "locked");
    }
    AssessedLocks locks;
    locks.put("lock:a", "locked", -1).setIdleSeconds(32'400);
    locks.publish();
    AssessedLocks next;
    next.continueFrom(locks, 10min);
    next.put("lock:a", "locked", -1).setIdleSeconds(5);
    QCOMPARE(next.summary("lock:a"), u"none/unknown/-1");
}

void HoldIdentityTest::anEstimateIsNoFact()
{
    AssessedLocks locks;
    locks.put("lock:a", identityToken, 95'000);
    TracedLock traced = locks.traced("lock:a", 25'000, 1);
    traced.leaseMs = 3'600'000; // as the waiter requests it
    locks.ledger.add(locks.report({ traced }));
    const Assessment verdict = locks.verdict("lock:a");
    QCOMPARE(verdict.severity, TraceSeverity::Warning);
    QCOMPARE(verdict.heldFor, 25s);
    QCOMPARE(verdict.quietFor, 25s);
    QCOMPARE(reportOf(locks).count(u"58 m"), 1);
    QVERIFY(reportOf(locks).contains(u"Held for  ≥ 25 s · about 58 m 25 s, estimated from the TTL"));
    QVERIFY(reportOf(locks, true).contains(u"about 58 m 25 s ago. This is an estimate."));
    QVERIFY(reportOf(locks, true).contains(u"\"blocked_ms\":25000"));
}

void HoldIdentityTest::anUnseenRenewalIsNoSilence()
{
    AssessedLocks locks;
    locks.put("lock:a", identityToken, 30'000);
    TracedLock traced = locks.renewedBy(locks.traced("lock:a", 25'000, 1), "w1", 1000);
    traced.holders.first().renewalIntervalMs = 10'000;
    traced.leaseMs = 3'600'000;
    locks.ledger.add(locks.report({ traced }));
    locks.publish();
    AssessedLocks next;
    next.continueFrom(locks, 50s);
    next.put("lock:a", identityToken, 28'000);
    QCOMPARE(next.summary("lock:a"), u"blocking/unknown/1");
    QVERIFY(reportOf(next).contains(u"renewed within 50 s"));
}

void HoldIdentityTest::aReusedRandomTokenProvesNothing()
{
    AssessedLocks locks;
    locks.put("lock:a", identityToken, -1);
    locks.ledger.add(locks.report({ locks.traced("lock:a", 25'000, 3) }));
    locks.publish();
    AssessedLocks next;
    next.continueFrom(locks, 10s);
    next.put("lock:a", identityToken, -1).setIdleSeconds(9); // reacquired right after the diagnosis
    QVERIFY(next.verdict("lock:a").isPresumed && !assess(provenRecord(next.shown("lock:a"))).problem);
    // The command is bound to the deadline if there is one, and otherwise it has a warning.
    for (const qint64 ttlMs : { 600'000, -1 }) {
        const SharedLock lock = next.put("lock:b", identityToken, ttlMs);
        const SuggestedRelease release = suggestedRelease({ &lock, 1 }, "x", {}, next.clock.now(), next.now().wallMs);
        QCOMPARE(release.command.contains(u"--expect-expiry 2023-"), ttlMs > 0);
        QCOMPARE(release.warning.isEmpty(), ttlMs > 0);
    }
}

void HoldIdentityTest::aDoubtfulAgeSaysSo()
{
    AssessedLocks locks;
    LockRecord& record = locks.put("lock:a", identityToken, -1);
    record.setIdleSeconds(7200);
    record.ageDoubt = AgeDoubt::Scripts;
    QVERIFY2(reportOf(locks).contains(u"no activity (the age is unproven)"), qPrintable(reportOf(locks)));
    // A worker that releases and reacquires faster than the watch can read leaves only this trace.
    locks.clock.advance(70s);
    locks.edit("lock:a").ageDoubt = AgeDoubt::Rewritten;
    locks.edit("lock:a").verifiedAt = locks.clock.now();
    QCOMPARE(locks.summary("lock:a"), u"none/unknown/-1");
    QVERIFY(evidenceTexts(locks.shown("lock:a"), {}, locks.clock.now()).value(0).contains(u"Its age is unknown"));
}

void HoldIdentityTest::aSharedAddressIsNoProcess()
{
    for (const bool isProxied : { false, true }) {
        AssessedLocks locks;
        QList<TracedLock> traced;
        for (const QByteArray& key : QByteArrayList { "lock:billing", "lock:mail" }) {
            locks.put(key, identityToken, 5000);
            TracedLock& lock = traced.emplace_back(locks.renewedBy(locks.traced(key, 40'000, 1), "", 25'000));
            lock.holders.first().renewalIntervalMs = 5000;
            lock.holders.first().isConnected = false;
            if (isProxied)
                lock.waiters.first().client.address = lock.holders.first().client.address;
        }
        locks.ledger.add(locks.report(traced));
        QCOMPARE(locks.summary("lock:mail"), QLatin1StringView(isProxied ? "abandoned/silent/1" : "abandoned/gone/1"));
        QCOMPARE(reportOf(locks).contains(u"Holder    one process: "), !isProxied);
    }
}

void HoldIdentityTest::aCappedCountKeepsItsBound()
{
    AssessedLocks locks;
    locks.put("lock:a", identityToken, 600'000);
    TracedLock traced = locks.traced("lock:a", 25'000, 20);
    traced.waiterCount = 2000;
    traced.isWaiterCountExact = false;
    locks.ledger.add(locks.report({ traced }));
    locks.publish();
    AssessedLocks next;
    next.continueFrom(locks, 1s);
    next.put("lock:a", identityToken, 599'000);
    QVERIFY(reportOf(next).contains(u"at least 2000 clients waiting") && reportOf(next).contains(u"Waiters   ≥ 2000"));
    QVERIFY(reportOf(next, true).contains(u"\"waiters\":2000,\"waiters_bound\":\"at_least\""));
    const Problem problem = next.finder.diagnose(nullptr, next.now()).problems.at(0);
    QCOMPARE(problemCard(problem, { .now = next.clock.now() }).row.who, u"≥ 2000 clients waiting");
    LockCellStyle style;
    style.atLeast = QStringLiteral(">");
    QCOMPARE(lockCell(next.shown("lock:a"), LockColumn::Waiters, style, next.clock.now(), {}), u">2000");
}

void HoldIdentityTest::aFullLedgerIsABlindSpot()
{
    AssessedLocks locks;
    locks.put("lock:0", identityToken, 600'000);
    QList<TracedLock> traced(EvidenceLedger::mostEntries + 1, locks.traced("lock:0", 25'000, 1));
    for (qsizetype i = 0; i < traced.size(); ++i)
        traced[i].key = "lock:" + QByteArray::number(i);
    locks.ledger.add(locks.report(traced));
    locks.publish();
    QVERIFY(locks.finder.diagnose(nullptr, locks.now()).coverage.has(BlindSpot::Kind::NotChecked));
    AssessedLocks next;
    next.clock.advance(10s);
    next.ledger.merge(locks.ledger.entries());
    next.publish();
    QVERIFY(next.finder.diagnose(nullptr, next.now()).coverage.has(BlindSpot::Kind::NotChecked));
}

QTEST_GUILESS_MAIN(HoldIdentityTest)
#include "tst_holdidentity.moc"
