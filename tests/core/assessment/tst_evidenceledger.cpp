// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessmenttext.h"
#include "assessment/evidencejson.h"
#include "assessment/nextsteps.h"
#include "assessment/problemtext.h"
#include "support/assessedlocks.h"
#include "support/buildpaths.h"
#include "support/testseed.h"

#include <QFile>
#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr char firstToken[] = "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b";
constexpr char secondToken[] = "a81e5c7d2b9f4e6a0c3d8b7f1e5a9c2d";

void traceDeadlock(AssessedLocks& locks)
{
    locks.put("lock:x", firstToken, 30'000);
    locks.put("lock:y", secondToken, 30'000);
    TracedLock x = locks.renewedBy(locks.traced("lock:x", 25'000, 1), "transfer-a", 1000);
    TracedLock y = locks.renewedBy(locks.traced("lock:y", 25'000, 1), "transfer-bb", 1000);
    x.leaseMs = y.leaseMs = 30'000;
    x.isLeaseFromHolder = y.isLeaseFromHolder = true;
    locks.ledger.add(locks.report({ x, y }, { deadlockFinding(x, y) }));
    locks.publish();
}

} // namespace

class EvidenceLedgerTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aShorterTraceKeepsADeadlock();
    void aLongTraceWithoutWaitersEndsADeadlock();
    void aReviewContinuesWhereItStopped();
    void releasingOneLockEndsTheDeadlock();
    void theNextHoldInheritsNothing_data();
    void theNextHoldInheritsNothing();
    void evidenceReachesTheNextProcess();
    void aStoredDeadlockNeedsAllItsLocks();
    void aRecurringTokenNeedsTheSameDeadline();
    void aRandomTokenKeepsOnlyItsHolderAcrossALongGap();
    void waitersThatExtendTheTtlAreNoSignOfLife();
    void aRenewalBetweenTwoProcessesIsNotMissed();
    void aWrittenHashKeepsOnlyATracedProblem();
    void aSlowReplyIsNoRenewal();
    void aLaggingTraceIsNoRenewal();
    void oneWriteAfterTheAcquisitionIsNoRhythm();
    void rotatingPermitsAreNotBlocking();
    void aShortTraceDoesNotCallALiveHolderSilent();
    void aShortLeaseOutlastsItsHold();
    void aPauseIsAdvisedBeforeARelease();
    void refusalsOnlyGrow();
    void aRefusedClientIsNotGuessedToBeTheHolder();
    void readsTheSampleFile();
    void readsTheFieldsThatWereAddedToVersionOne();
    void aClientWithoutAnAddressIsUnknown();
    void survivesDamagedFiles();
};

void EvidenceLedgerTest::aShorterTraceKeepsADeadlock()
{
    AssessedLocks locks;
    traceDeadlock(locks);
    for (const int waiters : { 1, 0 }) {
        locks.clock.advance(6s);
        locks.ledger.add(locks.report({ locks.traced("lock:x", 5000, waiters) }));
        QCOMPARE(locks.summary("lock:x"), u"deadlock/alive/1");
        QVERIFY(locks.shown("lock:x").extras->owner.startsWith(u"transfer-a ("));
    }
}

void EvidenceLedgerTest::aLongTraceWithoutWaitersEndsADeadlock()
{
    AssessedLocks locks;
    traceDeadlock(locks);
    locks.clock.advance(25s);
    locks.ledger.add(locks.report({ locks.renewedBy(locks.traced("lock:x", 24'000, 0), "transfer-a", 1000) }));
    QCOMPARE(locks.summary("lock:x"), u"none/alive/0");
}

void EvidenceLedgerTest::aReviewContinuesWhereItStopped()
{
    AssessedLocks locks;
    traceDeadlock(locks);
    QByteArrayList reviewed;
    const auto find = [&reviewed](const LockPlace& place) {
        reviewed += place.second;
        return SharedLock();
    };

    QVERIFY(!locks.ledger.review(find, 1));
    QCOMPARE(reviewed.size(), 1);

    QVERIFY(locks.ledger.review(find, 1));
    std::ranges::sort(reviewed);
    QCOMPARE(reviewed.join(' '), QByteArray("lock:x lock:y"));
}

void EvidenceLedgerTest::releasingOneLockEndsTheDeadlock()
{
    AssessedLocks locks;
    traceDeadlock(locks);
    locks.remove("lock:y");
    QVERIFY(locks.verdict("lock:x").problem != ProblemKind::Deadlock);
    for (const Problem& problem : locks.finder.diagnose(nullptr, locks.now()).problems)
        QVERIFY(problem.kind != ProblemKind::Deadlock);
}

void EvidenceLedgerTest::theNextHoldInheritsNothing_data()
{
    QTest::addColumn<QByteArray>("token");
    QTest::addColumn<QByteArray>("next");
    QTest::newRow("random") << QByteArray(firstToken) << QByteArray(secondToken);
    QTest::newRow("constant") << QByteArray("1") << QByteArray("1");
    QTest::newRow("process") << QByteArray("web-1:4711") << QByteArray("web-1:4711");
}

void EvidenceLedgerTest::theNextHoldInheritsNothing()
{
    QFETCH(QByteArray, token);
    QFETCH(QByteArray, next);
    AssessedLocks locks;
    locks.put("lock:a", token, 30'000);
    locks.ledger.add(locks.report({ locks.renewedBy(locks.traced("lock:a", 20'000, 5), "w1", 1000) }));
    QCOMPARE(locks.summary("lock:a"), u"blocking/alive/5");
    locks.remove("lock:a");
    locks.put("lock:a", next, 30'000);
    QCOMPARE(locks.summary("lock:a"), u"none/unknown/-1");
    QVERIFY(locks.shown("lock:a").extras->owner.isEmpty());
    AssessedLocks later;
    later.continueFrom(locks, 1s);
    later.put("lock:a", next, 29'000);
    QCOMPARE(later.summary("lock:a"), u"none/unknown/-1");
}

void EvidenceLedgerTest::evidenceReachesTheNextProcess()
{
    AssessedLocks locks;
    traceDeadlock(locks);
    const QByteArray stored = storedEvidence(locks.ledger.entries(), locks.now());
    QVERIFY(!stored.contains(firstToken) && !stored.contains(secondToken));
    AssessedLocks next;
    next.continueFrom(locks, 50s);
    // One read of the TTL shows that the first holder still renews, and that the second has stopped.
    next.put("lock:x", firstToken, 26'000);
    next.put("lock:y", secondToken, 1000);
    QCOMPARE(next.summary("lock:x"), u"deadlock/alive/1");
    QCOMPARE(next.verdict("lock:x").quietFor, 4s);
    QCOMPARE(next.verdict("lock:x").heldFor, 75s);
    QCOMPARE(next.verdict("lock:y").quietFor, 29s);
}

void EvidenceLedgerTest::aStoredDeadlockNeedsAllItsLocks()
{
    AssessedLocks locks;
    traceDeadlock(locks);
    for (const bool isReacquired : { false, true }) {
        AssessedLocks next;
        next.continueFrom(locks, 10s);
        next.put("lock:x", firstToken, 26'000);
        if (isReacquired)
            next.put("lock:y", firstToken, 26'000);
        QVERIFY(next.verdict("lock:x").problem != ProblemKind::Deadlock);
    }
}

void EvidenceLedgerTest::aRecurringTokenNeedsTheSameDeadline()
{
    AssessedLocks locks;
    locks.put("lock:a", "web-1|4711", 3'600'000);
    locks.ledger.add(locks.report({ locks.traced("lock:a", 20'000, 2) }));
    locks.publish();
    for (const auto& [ttlMs, expected] :
        { std::pair(3'300'000, "blocking/silent/2"), { 3'599'000, "none/unknown/-1" } }) {
        AssessedLocks next;
        next.continueFrom(locks, 5min);
        next.put("lock:a", "web-1|4711", ttlMs);
        QCOMPARE(next.summary("lock:a"), QLatin1StringView(expected));
    }
}

void EvidenceLedgerTest::aRandomTokenKeepsOnlyItsHolderAcrossALongGap()
{
    AssessedLocks locks;
    traceDeadlock(locks);
    AssessedLocks next;
    next.continueFrom(locks, 2min);
    next.put("lock:x", firstToken, 26'000);
    next.put("lock:y", secondToken, 26'000);
    QCOMPARE(next.summary("lock:x"), u"none/alive/-1");
    QVERIFY(holderName(next.shown("lock:x")).startsWith(u"transfer-a ("));
}

void EvidenceLedgerTest::waitersThatExtendTheTtlAreNoSignOfLife()
{
    AssessedLocks locks;
    locks.put("lock:a", firstToken, 30'000);
    for (int seconds = 1; seconds <= 40; ++seconds) {
        locks.clock.advance(1s);
        LockRecord& record = locks.edit("lock:a");
        record.verifiedAt = locks.clock.now();
        record.deadline = record.verifiedAt + 30s;
        record.extras.set(&LockExtras::rhythm,
            rhythmWithBeat(record.extras->rhythm.get(), { record.verifiedAt, 29'000, 30'000 }, false));
        locks.ledger.add(locks.report({ locks.traced("lock:a", seconds * 1000, 2) }));
        locks.publish();
    }
    QCOMPARE(locks.summary("lock:a"), u"blocking/silent/2");
}

void EvidenceLedgerTest::aRenewalBetweenTwoProcessesIsNotMissed()
{
    // The last reading of the first process was that of a renewal.
    AssessedLocks first;
    first.put("lock:a", firstToken, 10'000);
    first.clock.advance(20s);
    LockRecord& renewed = first.edit("lock:a");
    renewed.verifiedAt = first.clock.now();
    renewed.deadline = renewed.verifiedAt + 10s;
    renewed.extras.set(&LockExtras::waiters, 1);
    RenewalRhythm rhythm;
    rhythm.lastBeat = renewed.verifiedAt;
    rhythm.periodMs = 3000;
    renewed.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>(rhythm));
    first.publish();

    for (const bool isRenewed : { true, false }) {
        AssessedLocks next;
        next.continueFrom(first, 9s);
        const SharedLock lock = next.put("lock:a", firstToken, isRenewed ? 10'000 : 1000);
        QCOMPARE(assess(*next.ledger.annotated(lock), next.clock.now()).haveRenewalsStopped, !isRenewed);
        QCOMPARE(next.verdict("lock:a").haveRenewalsStopped, !isRenewed);
    }
}

void EvidenceLedgerTest::aWrittenHashKeepsOnlyATracedProblem()
{
    // The watch cannot tell a write to another field from a release that is followed at once by an acquisition.
    for (const bool isStuck : { true, false }) {
        AssessedLocks locks;
        LockRecord& hash = locks.put("huey.results.shop", "shop.lock.sync", -1);
        hash.family = FamilyRegistry::instance().byName("huey");
        hash.type = KeyType::Hash;
        hash.ageDoubt = AgeDoubt::Rewritten;
        locks.clock.advance(2min);
        hash.verifiedAt = locks.clock.now() - 1s;
        locks.ledger.add(locks.report({ locks.traced("huey.results.shop", isStuck ? 35'000 : 20'000, 0) }));
        locks.publish();

        for (const Milliseconds pause : { 2s, 2s, 30s, 600s }) {
            locks.clock.advance(pause);
            locks.edit("huey.results.shop").verifiedAt = locks.clock.now();
            QCOMPARE(locks.verdict("huey.results.shop").isWarning(), isStuck);
        }
        QCOMPARE(locks.verdict("huey.results.shop").isPresumed, isStuck);
    }
}

void EvidenceLedgerTest::aSlowReplyIsNoRenewal()
{
    // One process reads the lock, and the next process reads it 20 s later. Returns whether that one sees a renewal.
    const auto seesRenewal = [](Milliseconds firstError, Milliseconds secondError, Milliseconds moved) {
        AssessedLocks first;
        LockRecord& earlier = first.put("lock:a", firstToken, 600'000);
        earlier.extras.set(&LockExtras::waiters, 1);
        earlier.extras.set(&LockExtras::deadlineErrorMs, qint32(firstError.count()));
        first.publish();
        TracedLock traced = first.traced("lock:a", 20'000, 1);
        traced.ttlErrorMs = firstError.count();
        first.ledger.add(first.report({ traced }));
        AssessedLocks second;
        second.continueFrom(first, 20s);
        LockRecord& later = second.put("lock:a", firstToken, 580'000 + moved.count());
        later.setIdleSeconds(60);
        later.extras.set(&LockExtras::deadlineErrorMs, qint32(secondError.count()));
        return second.verdict("lock:a").wasRenewed;
    };
    for (const Milliseconds first : { 0ms, 1500ms, 4000ms }) {
        for (const Milliseconds second : { 0ms, 1500ms, 4000ms }) {
            QVERIFY(!seesRenewal(first, second, first + second + 900ms));
            QVERIFY(seesRenewal(first, second, first + second + 1100ms));
        }
    }
}

void EvidenceLedgerTest::aLaggingTraceIsNoRenewal()
{
    for (const qint64 lagMs : { 2500, 0 }) {
        AssessedLocks locks;
        locks.put("lock:a", firstToken, 600'000).extras.set(&LockExtras::waiters, 1);
        locks.publish();
        locks.clock.advance(25s);
        TracedLock traced = locks.traced("lock:a", 22'000, 1);
        traced.ttlMs = traced.ttlMs.value_or(0) + 2500;
        traced.ttlErrorMs = lagMs;
        locks.ledger.add(locks.report({ traced }));
        QCOMPARE(locks.verdict("lock:a").liveness == Liveness::Alive, lagMs == 0);
    }
}

void EvidenceLedgerTest::oneWriteAfterTheAcquisitionIsNoRhythm()
{
    AssessedLocks locks;
    locks.put("lock:a", firstToken, 2500);
    TracedLock lock = locks.renewedBy(locks.traced("lock:a", 6000, 0), "w1", 5500);
    lock.isHeldExact = true;
    lock.leaseMs = 8000;
    lock.holders.first().renewalIntervalMs = 500;
    locks.ledger.add(locks.report({ lock }));
    QVERIFY(!locks.verdict("lock:a").problem);
}

void EvidenceLedgerTest::rotatingPermitsAreNotBlocking()
{
    AssessedLocks locks;
    locks.put("semaphore:api", firstToken, 600'000).mode = LockMode::Semaphore;
    for (int trace = 0; trace < 3; ++trace) {
        locks.clock.advance(10s);
        locks.edit("semaphore:api").verifiedAt = locks.clock.now();
        TracedLock lock = locks.renewedBy(locks.traced("semaphore:api", 9000, 3), "w1", 1000);
        lock.acquisitions = lock.releases = 30;
        lock.observedMs = 200;
        locks.ledger.add(locks.report({ lock }));
        QVERIFY(!locks.verdict("semaphore:api").problem);
    }
}

void EvidenceLedgerTest::aShortTraceDoesNotCallALiveHolderSilent()
{
    AssessedLocks locks;
    traceDeadlock(locks);
    locks.clock.advance(6s);
    TraceFinding silent;
    silent.kind = TraceFinding::Kind::SilentHolder;
    silent.severity = TraceSeverity::Warning;
    silent.keys = { "lock:x" };
    TraceReport report = locks.report({ locks.traced("lock:x", 5000, 1) }, { silent });
    locks.ledger.add(report);
    locks.ledger.correct(report);
    QCOMPARE(report.findings.size(), 1);
    QCOMPARE(report.findings.first().kind, TraceFinding::Kind::Deadlock);
}

void EvidenceLedgerTest::aShortLeaseOutlastsItsHold()
{
    AssessedLocks locks;
    locks.put("lock:a", firstToken, 2000);
    TraceFinding finding;
    finding.kind = TraceFinding::Kind::WorkOutlastsTtl;
    finding.severity = TraceSeverity::Critical;
    finding.keys = { "lock:a" };
    locks.ledger.add(locks.report({ locks.traced("lock:a", 1000, 0) }, { finding }));
    locks.remove("lock:a");
    locks.put("lock:a", secondToken, 2000);
    QCOMPARE(locks.verdict("lock:a").problem, ProblemKind::LeaseTooShort);
    TracedLock corrected = locks.traced("lock:a", 500, 0);
    corrected.releases = 5;
    locks.ledger.add(locks.report({ corrected }));
    QVERIFY(!locks.verdict("lock:a").problem);
}

void EvidenceLedgerTest::aPauseIsAdvisedBeforeARelease()
{
    for (const bool spins : { true, false }) {
        AssessedLocks locks;
        locks.put("lock:a", firstToken, 3'600'000);
        locks.publish();
        locks.clock.advance(60s);

        TraceFinding busy;
        busy.kind = TraceFinding::Kind::BusyRetry;
        busy.severity = TraceSeverity::Warning;
        busy.keys = { "lock:a" };
        locks.ledger.add(locks.report({ locks.traced("lock:a", 60'000, 1) }, QList<TraceFinding>(spins ? 1 : 0, busy)));
        locks.publish();

        const ProblemReport report = locks.diagnose(nullptr);
        const auto blocking = std::ranges::find(report.problems, ProblemKind::Blocking, &Problem::kind);
        QVERIFY(blocking != report.problems.end());

        const QList<NextStep> steps = nextSteps(*blocking, {}, 10);
        QCOMPARE(steps.value(0).text.contains(u"without a pause"), spins);
        QVERIFY(steps.value(spins ? 1 : 0).action == StepAction::ForceRelease);
    }
}

void EvidenceLedgerTest::refusalsOnlyGrow()
{
    auto locks = std::make_unique<AssessedLocks>();
    qint64 ttlMs = 600'000;
    qint64 total = 0;
    // The refused clients have moved on by the end of each trace.
    for (const qint64 refusals : { 1, 0, 1, 0 }) {
        locks->put("lock:feed", firstToken, ttlMs);
        TracedLock lock = locks->traced("lock:feed", 40'000, 0);
        lock.refusalsOnHold = refusals;
        locks->ledger.add(locks->report({ lock }));
        total += refusals;
        QCOMPARE(locks->verdict("lock:feed").refusals, total);
        auto next = std::make_unique<AssessedLocks>();
        next->continueFrom(*locks, 100s);
        locks = std::move(next);
        ttlMs -= 100'000;
    }
}

void EvidenceLedgerTest::aRefusedClientIsNotGuessedToBeTheHolder()
{
    AssessedLocks locks;
    locks.put("lock:feed", firstToken, 600'000);
    const TracedLock first = locks.traced("lock:feed", 25'000, 1);
    locks.ledger.add(locks.report({ first }));
    locks.publish();
    for (const bool hasRenewed : { false, true }) {
        AssessedLocks next;
        next.continueFrom(locks, 30s);
        next.put("lock:feed", firstToken, 570'000);
        TracedLock second = next.renewedBy(next.traced("lock:feed", 25'000, 0), "", 1000);
        second.holders.first().client = first.waiters.first().client;
        if (!hasRenewed) {
            second.holders.first().certainty = TraceCertainty::Probable;
            second.holders.first().lastActiveMs = second.holders.first().lastRenewedMs = 0;
        }
        TraceReport report = next.report({ second });
        next.ledger.add(report);
        next.ledger.correct(report);
        QCOMPARE(report.locks.first().holders.size(), hasRenewed ? 1 : 0);
        QCOMPARE(evidenceIn(next.shown("lock:feed")).holders.size(), hasRenewed ? 1 : 0);
    }
}

void EvidenceLedgerTest::readsTheSampleFile()
{
    QFile file(sourceDir("/tests/core/assessment/evidence-1.json"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    AssessedLocks locks;
    locks.clock.advance(3s);
    locks.ledger.merge(evidenceFromJson(file.readAll(), locks.now()).value());
    locks.put("lock:billing:run", firstToken, 26'000);
    QCOMPARE(locks.summary("lock:billing:run"), u"blocking/alive/5");
    QCOMPARE(holderName(locks.shown("lock:billing:run")), u"billing-worker-1 (10.0.3.7:51234)");
    QCOMPARE(evidenceFromJson(R"({"version":2})", locks.now()).error().kind, ErrorKind::NotSupported);
}

/// The sanitizers check that no stored value overflows a clock.
void EvidenceLedgerTest::aClientWithoutAnAddressIsUnknown()
{
    TracedClient client;
    QCOMPARE(clientNameText(client, ClientDetail::Library), u"unknown client");
    client.library = "redis-py";
    QCOMPARE(clientNameText(client), u"unknown client");
}

void EvidenceLedgerTest::survivesDamagedFiles()
{
    AssessedLocks locks;
    traceDeadlock(locks);
    const QByteArrayList fields = storedEvidence(locks.ledger.entries(), locks.now()).split(',');
    const QByteArrayList values { "-1", "0", "9223372036854775807", "-9223372036854775807", "null", "[]", "{}", "\"x\"",
        "1e300" };
    QRandomGenerator random(testSeed());
    int accepted = 0;
    for (int round = 0; round < 300; ++round) {
        QByteArrayList damaged = fields;
        for (int i = 0; i < 4; ++i) {
            QByteArray& field = damaged[random.bounded(damaged.size())];
            if (!field.contains('[') && !field.contains(']') && !field.contains('}'))
                field = field.left(field.indexOf("\":") + 2) + values[random.bounded(values.size())];
        }
        AssessedLocks next;
        const Result<LedgerEntries> entries = evidenceFromJson(damaged.join(','), next.now());
        accepted += entries ? 1 : 0;
        next.ledger.merge(entries.value_or(LedgerEntries()));
        next.put("lock:x", firstToken, 26'000);
        next.put("lock:y", secondToken, 26'000);
        next.publish();
        next.ledger.add(next.report({ next.traced("lock:x", 5000, 0) }));
        next.publish();
        for (const Problem& problem : next.finder.diagnose(nullptr, next.now()).problems) {
            QVERIFY(!problemSummary(problem).isEmpty() && !nextSteps(problem, {}, 10).isEmpty());
            QVERIFY(problem.verdict.heldFor >= 0ms && !problemHolderText(problem, next.clock.now()).contains(u"-1 s"));
        }
    }
    QVERIFY(accepted > 100);
}

void EvidenceLedgerTest::readsTheFieldsThatWereAddedToVersionOne()
{
    QFile file(sourceDir("/tests/core/assessment/evidence-1-extended.json"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    AssessedLocks locks;
    const QByteArray saved = storedEvidence(evidenceFromJson(file.readAll(), locks.now()).value(), locks.now());
    for (const char* field : { "\"token_scope\":\"timed\"", "\"run_id\":\"aaaa", "\"waiter_count_exact\":false",
             "\"waiting_count\":3", "\"refusals\":12", "\"longest_hold_of_group_ms\":2000", "\"throttle\":true" })
        QVERIFY2(saved.contains(field), field);
}

QTEST_GUILESS_MAIN(EvidenceLedgerTest)
#include "tst_evidenceledger.moc"
