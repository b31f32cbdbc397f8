// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/observation.h"
#include "reports/tracehtml.h"
#include "reports/tracejson.h"
#include "reports/tracetext.h"
#include "support/testseed.h"
#include "support/tracedcapture.h"
#include "trace/guards/tracesafety.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

using Counted = TracedCapture;
using CountedKind = TraceFinding::Kind;

constexpr char countedKey[] = "lock:billing";

/// Two clients each renew one lock and retry the other. Each is given as its holding and its waiting connection.
void crossWaits(Counted& capture, const QByteArrayList& clients, int seconds, std::pair<int, int> databases = {})
{
    for (int step = 0; step < seconds * 10; ++step, capture.wait(100)) {
        capture.select(databases.first);
        if (step % 20 == 0)
            capture.extend(clients[0], "lock:a", Counted::token(1));
        capture.setNx(clients[3], "lock:a", Counted::token(4));
        capture.select(databases.second);
        if (step % 20 == 0)
            capture.extend(clients[2], "lock:b", Counted::token(2));
        capture.setNx(clients[1], "lock:b", Counted::token(3));
    }
}

bool admitsThat(const TraceReport& report, const char* words)
{
    return std::ranges::any_of(report.coverage.blindSpots(),
        [words](const BlindSpot& spot) { return spot.message.contains(QLatin1StringView(words)); });
}

} // namespace

class TraceCountsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void findingsStayInTheirDatabase();
    void aCycleAcrossDatabasesHasAFindingInEach();
    void aSharedAddressIsAdmittedWhenItMatters();
    void anUnconfirmedCycleKeepsItsSteps();
    void oneRetryBesideASubscriberClosesACycle();
    void anOlderClientListKeepsWhatTheClientHasSaid();
    void aWaitersLeaseYieldsNoAge();
    void manyWaitersAreCountedOrBounded_data();
    void manyWaitersAreCountedOrBounded();
    void manyContendedLocksAreAllReported();
    void limitsAreAdmitted();
    void threadsAreCountedByToken();
    void aThreadThatStartsAgainCountsOnce();
    void threadsWithoutRepeatedTokensAreALowerBound();
    void refusedClientsDoNotWait();
    void aDashboardIsNoWaiter();
    void patternSubscribersWait();
    void waitingTimeIsAddedUp();
    void groupsIncludeDroppedKeys();
    void aPreparingScriptIsNotRefused();
    void aScriptThatConsultsAKeyIsNotRefused_data();
    void aScriptThatConsultsAKeyIsNotRefused();
    void hsetexNxTestsTheKey();
    void readerCountsAreLocks();
    void ownCommandsAreNoLoad();
    void hsetexNxIsOneAttemptWithAnyFields();
};

void TraceCountsTest::findingsStayInTheirDatabase()
{
    Counted capture;
    for (const int database : { 0, 3 }) {
        capture.select(database);
        capture.command(Counted::client(1), { "SETNX", "lock:a", Counted::token(9) });
        capture.command(Counted::client(1), { "EXPIRE", "lock:a", "600" });
    }
    const QByteArray one = Counted::client(2);
    const QByteArray other = Counted::client(3);
    crossWaits(capture, { one, one, other, other }, 6, { 1, 1 });
    const QList<TraceFinding> mistakes = capture.findings(CountedKind::NonAtomicAcquire);
    QCOMPARE(mistakes.size(), 2);
    QCOMPARE(mistakes[0].database + mistakes[1].database, 3);
    const TraceReport report = capture.report();
    const TraceFinding& deadlock = report.findings.first();
    QCOMPARE(deadlock.kind, CountedKind::Deadlock);
    QVERIFY(deadlock.names(1, "lock:a") && !deadlock.names(0, "lock:a"));
    QVERIFY(deadlock.evidence.contains(u"lock:a (db 1)"));
    QCOMPARE(QJsonDocument::fromJson(traceToJson(report))[u"findings"][0][u"db"].toInt(), 1);
}

void TraceCountsTest::aCycleAcrossDatabasesHasAFindingInEach()
{
    Counted capture;
    crossWaits(
        capture, { Counted::client(1), Counted::client(1), Counted::client(2), Counted::client(2) }, 6, { 1, 2 });
    const QList<TraceFinding> deadlocks = capture.findings(CountedKind::Deadlock);
    QCOMPARE(deadlocks.size(), 2);
    for (const TraceFinding& deadlock : deadlocks) {
        QCOMPARE(deadlock.keys, QByteArrayList { deadlock.database == 1 ? "lock:a" : "lock:b" });
        QCOMPARE(deadlock.cycle.size(), 2);
    }
}

void TraceCountsTest::aSharedAddressIsAdmittedWhenItMatters()
{
    const QByteArrayList sidecar { "127.0.0.6:1", "127.0.0.6:2", "127.0.0.6:3", "127.0.0.6:4" };
    for (const QByteArrayList& clients : { sidecar, QByteArrayList(4, "unix:/run/redis.sock") }) {
        Counted capture;
        crossWaits(capture, clients, 2);
        QVERIFY(capture.report().isComplete());
        crossWaits(capture, clients, 10);
        QVERIFY(capture.findings(CountedKind::Deadlock).isEmpty());
        QVERIFY(!capture.report().isComplete() && admitsThat(capture.report(), "share one address"));
    }
    // One lock cannot form a cycle.
    Counted local;
    local.acquire(sidecar[0], countedKey, Counted::token(1));
    for (int step = 0; step < 200; ++step, local.wait(100))
        local.setNx(sidecar[1], countedKey, Counted::token(2));
    QVERIFY(local.report().isComplete());
}

void TraceCountsTest::anUnconfirmedCycleKeepsItsSteps()
{
    Counted capture;
    crossWaits(
        capture, { Counted::client(1, 1), Counted::client(1, 2), Counted::client(2, 1), Counted::client(2, 2) }, 6);
    QVERIFY(!capture.report().hasWarnings());
    const TraceFinding cycle = capture.findings(CountedKind::Contention).value(0);
    QCOMPARE(cycle.cycle.size(), 2);
    QCOMPARE(cycle.certainty, TraceCertainty::Probable);
}

void TraceCountsTest::oneRetryBesideASubscriberClosesACycle()
{
    for (const int subscribers : { 0, 1 }) {
        Counted capture;
        const QByteArrayList keys { "lock:a", "lock:b" };
        const auto threadOf = [](int process) { return QByteArray(Counted::uuid(process) + ":61"); };
        for (int round = 0; round < 3; ++round) {
            capture.wait(round == 0 ? 0 : 12'000);
            for (const int i : { 0, 1 }) {
                capture.redissonRenew(Counted::client(i), keys[i], threadOf(i));
                capture.node().setQueued(0, keys[i], subscribers);
            }
        }
        for (const int i : { 0, 1 })
            capture.redissonLock(Counted::client(i, 2), keys[1 - i], threadOf(i), false);
        QVERIFY(capture.findings(CountedKind::Deadlock).isEmpty());
        QVERIFY(subscribers == 0 || needsMoreObservation(capture.report(), 45s));
        capture.wait(1500);
        QCOMPARE(capture.findings(CountedKind::Deadlock).size(), subscribers);
    }
}

void TraceCountsTest::anOlderClientListKeepsWhatTheClientHasSaid()
{
    Counted capture(QStringLiteral("server"));
    capture.read(countedKey, {});
    capture.command(Counted::client(1), { "CLIENT", "SETNAME", "billing" });
    capture.command(Counted::client(1), { "CLIENT", "SETINFO", "LIB-NAME", "redis-py" });
    capture.setNx(Counted::client(1), countedKey, Counted::token(1));
    capture.node().setClients(parseListedClients(QByteArray("addr=" + Counted::client(1) + " name= lib-name=\n")));

    const TracedLock lock = capture.lock(countedKey);
    QCOMPARE(lock.holders.size(), 1);
    QCOMPARE(lock.holders.first().client.name, "billing");
    QCOMPARE(lock.holders.first().client.library, "redis-py");
}

void TraceCountsTest::aWaitersLeaseYieldsNoAge()
{
    Counted capture(QStringLiteral("server"));
    capture.read(countedKey, Counted::token(1), 100'000);
    // This connection fell silent when a holder with the waiter's TTL would have written the lock.
    capture.node().setClients(parseListedClients("addr=10.0.0.7:1 age=4000 idle=3500 cmd=set\n"));
    for (int step = 0; step < 80; ++step, capture.wait(100))
        capture.setNx(Counted::client(2), countedKey, Counted::token(2), 3'600'000);
    TracedLock lock = capture.lock(countedKey);
    QVERIFY(!lock.isLeaseFromHolder);
    QVERIFY(lock.heldMs.value_or(0) <= 8001);
    QVERIFY2(!traceToText(capture.report()).contains(u"58 m"), qPrintable(traceToText(capture.report())));
    capture.extend(Counted::client(1), countedKey, Counted::token(1));
    lock = capture.lock(countedKey);
    QVERIFY(lock.isLeaseFromHolder);
    QCOMPARE(lock.leaseMs, 8000);
}

void TraceCountsTest::manyWaitersAreCountedOrBounded_data()
{
    QTest::addColumn<int>("threads");
    QTest::addColumn<int>("connections");
    QTest::newRow("a connection each") << 5000 << 5000;
    QTest::newRow("on a pool") << 5000 << 8;
    QTest::newRow("beyond the limit") << 18'000 << 8;
}

void TraceCountsTest::manyWaitersAreCountedOrBounded()
{
    QFETCH(int, threads);
    QFETCH(int, connections);
    Counted capture;
    capture.acquire(Counted::client(1), countedKey, Counted::token(0));
    capture.wait(2000);
    for (int round = 0; round < 3; ++round, capture.wait(1000)) {
        for (int thread = 1; thread <= threads; ++thread)
            capture.setNx(Counted::client(2, thread % connections), countedKey, Counted::token(thread));
    }
    const TraceReport report = capture.report();
    const TracedLock& lock = report.locks.first();
    QCOMPARE(lock.refusalsOnHold, 3 * threads);
    QCOMPARE(lock.isWaiterCountExact, threads == 5000);
    if (lock.isWaiterCountExact) {
        QCOMPARE(lock.waiterCount, threads);
        return;
    }
    QVERIFY2(lock.waiterCount > threads / 3 && lock.waiterCount <= threads,
        QByteArray::number(lock.waiterCount).constData());
    const QByteArray total = "total waiters: at least " + QByteArray::number(lock.waiterCount);
    QVERIFY(traceToText(report).toUtf8().contains(total) && traceToHtml(report).contains(total));
    QCOMPARE(QJsonDocument::fromJson(traceToJson(report))[u"locks"][0][u"waiters_bound"].toString(), u"at_least");
}

void TraceCountsTest::manyContendedLocksAreAllReported()
{
    constexpr int lockCount = 10'000;
    Counted capture;
    for (int round = 0; round < 3; ++round) {
        for (int i = 0; i < lockCount; ++i) {
            const QByteArray key = "lock:order:" + QByteArray::number(i);
            if (round == 0)
                capture.extend(Counted::client(1), key, Counted::token(i));
            for (int waiter = 1; round > 0 && waiter <= 2; ++waiter)
                capture.setNx(Counted::client(2, waiter), key, Counted::token(waiter * lockCount + i));
        }
    }
    const TraceReport report = capture.report();
    QCOMPARE(std::ranges::count(report.locks, 2, &TracedLock::waiterCount), lockCount);
    QCOMPARE(report.findings.size() + report.omittedFindings, lockCount);
    QVERIFY(report.isComplete());
}

void TraceCountsTest::limitsAreAdmitted()
{
    Counted bugs;
    for (int host = 0; host < 60; ++host) {
        const QByteArray key = "lock:" + QByteArray(host + 1, 'x');
        bugs.command(Counted::client(host), { "SETNX", key, Counted::token(host) });
        bugs.command(Counted::client(host), { "EXPIRE", key, "30" });
    }
    QVERIFY(!bugs.report().isComplete() && admitsThat(bugs.report(), "locking bugs"));
    QVERIFY(traceSummaryText(bugs.report()).contains(u"Problems: 60"));

    Counted fields;
    for (int field = 0; field < 70; ++field)
        fields.command(
            Counted::client(1), { "HSETNX", "locks", "job" + QByteArray::number(field), Counted::token(field) });
    QVERIFY(!fields.report().isComplete() && admitsThat(fields.report(), "locked fields"));

    Counted bulk;
    bulk.command(Counted::client(1), QByteArrayList { "MGET" } + QByteArrayList(600, "page"));
    QVERIFY(bulk.report().coverage.blindSpots().isEmpty());
    bulk.command(Counted::client(1), QByteArrayList { "DEL" } + QByteArrayList(600, "page"));
    QVERIFY(admitsThat(bulk.report(), "only in part"));

    Counted readers;
    for (int thread = 0; thread < 300; ++thread)
        readers.redissonLock(Counted::client(1), countedKey, Counted::uuid(1) + ':' + QByteArray::number(thread), true);
    QVERIFY(admitsThat(readers.report(), "more holders") && !readers.lock(countedKey).isHeldExact);
}

void TraceCountsTest::threadsAreCountedByToken()
{
    QRandomGenerator random(testSeed());
    for (int run = 0; run < 12; ++run) {
        const int threads = random.bounded(1, 31);
        const int connections = random.bounded(1, 9);
        Counted capture;
        capture.acquire(Counted::client(1), countedKey, Counted::token(0));
        for (int round = 0; round < 6; ++round, capture.wait(random.bounded(50, 400))) {
            for (int thread = 1; thread <= threads; ++thread) {
                const QByteArray connection = Counted::client(2 + thread % 2, random.bounded(connections));
                capture.command(connection, { "GET", "cache:page" });
                capture.setNx(connection, countedKey, Counted::token(thread));
            }
        }
        const TracedLock lock = capture.lock(countedKey);
        QCOMPARE(QList({ lock.waiterCount, lock.waitingCount }), QList<qint64>({ threads, threads }));
        QVERIFY(lock.isWaiterCountExact);
    }
}

void TraceCountsTest::aThreadThatStartsAgainCountsOnce()
{
    Counted capture;
    capture.acquire(Counted::client(1), countedKey, Counted::token(0));
    for (int step = 0; step < 60; ++step, capture.wait(100))
        capture.setNx(Counted::client(2), countedKey, Counted::token(1 + step / 3));
    QCOMPARE(capture.lock(countedKey).waiterCount, 1);
}

void TraceCountsTest::threadsWithoutRepeatedTokensAreALowerBound()
{
    for (const int threads : { 1, 30 }) {
        Counted capture;
        capture.acquire(Counted::client(1), countedKey, "1");
        for (int round = 0; round < 10; ++round, capture.wait(200)) {
            for (int thread = 0; thread < threads; ++thread)
                capture.setNx(Counted::client(2), countedKey, "1");
        }
        const TracedLock lock = capture.lock(countedKey);
        QCOMPARE(lock.waitingCount, 1);
        QCOMPARE(lock.isWaiterCountExact, threads == 1);
    }
}

void TraceCountsTest::refusedClientsDoNotWait()
{
    Counted capture;
    capture.acquire(Counted::client(1), countedKey, Counted::token(0));
    capture.wait(2000);
    for (int request = 1; request <= 10; ++request, capture.wait(100 + request % 3 * 300)) {
        capture.setNx(Counted::client(2), countedKey, Counted::token(request));
        capture.command(Counted::client(2), { "INCR", "requests" });
    }
    TracedLock lock = capture.lock(countedKey);
    QCOMPARE(QList({ lock.waiterCount, lock.waitingCount, lock.waitTotalMs }), QList<qint64>({ 1, 0, 0 }));
    QVERIFY(!traceToText(capture.report()).contains(u"has waited"));
    capture.wait(60'000);
    lock = capture.lock(countedKey);
    QCOMPARE(QList({ lock.waiterCount, lock.refusalsOnHold }), QList<qint64>({ 0, 10 }));
    capture.release(Counted::client(1), countedKey, Counted::token(0));
    capture.setNx(Counted::client(1), countedKey, Counted::token(20));
    QCOMPARE(capture.lock(countedKey).refusalsOnHold, 0);
}

void TraceCountsTest::aDashboardIsNoWaiter()
{
    Counted capture;
    capture.acquire(Counted::client(1), countedKey, Counted::token(1));
    capture.acquire(Counted::client(1), "lock:import", Counted::token(2));
    for (int step = 0; step < 10; ++step, capture.wait(1000)) {
        for (const int host : { 2, 3, 4 })
            capture.command(Counted::client(host), { "EXISTS", countedKey });
        capture.command(Counted::client(2), { "LLEN", "queue:default" });
        capture.command(Counted::client(3), { "EXISTS", "lock:import" });
    }
    const TracedLock lock = capture.lock(countedKey);
    QCOMPARE(lock.waiterCount, 1);
    QCOMPARE(lock.waiters.first().client.address, Counted::client(4));
    QCOMPARE(capture.lock("lock:import").waiterCount, 0);
}

void TraceCountsTest::patternSubscribersWait()
{
    const QByteArray key = "orders-lock:invoice-42";
    const QByteArray value = "9b2f6c1e-4d7a-4e35-8c10-5a3f7e9d2b64";
    const QByteArray subscriber = "addr=10.0.0.2:2 db=0 idle=30 psub=1 cmd=psubscribe\n";
    Counted capture(QStringLiteral("server"));
    capture.read(key, value, 600'000);
    capture.node().setClients(parseListedClients(subscriber));
    QVERIFY(capture.report().isComplete());
    capture.node().setClients(
        parseListedClients(QByteArray(subscriber + "addr=10.0.0.2:1 db=0 idle=30 cmd=evalsha\n")));
    QVERIFY(!capture.report().isComplete() && admitsThat(capture.report(), "channel pattern"));

    for (const int host : { 2, 2, 3, 3 })
        capture.script(Counted::client(host), { key }, { Counted::uuid(host), "60000" }, { { "GET", key } });
    capture.wait(40'000);
    const TracedLock lock = capture.lock(key);
    QCOMPARE(lock.waitingCount, 1);
    QCOMPARE(lock.waiters.first().style, TracedWaiter::Style::Subscribed);
}

void TraceCountsTest::waitingTimeIsAddedUp()
{
    Counted capture;
    capture.acquire(Counted::client(1), countedKey, Counted::token(1));
    // Two threads on one connection retry for 3 s, and one of them then acquires the lock.
    for (int step = 0; step < 30; ++step, capture.wait(100)) {
        for (const int thread : { 2, 3 })
            capture.setNx(Counted::client(2), countedKey, Counted::token(thread), 600'000);
    }
    capture.release(Counted::client(1), countedKey, Counted::token(1));
    capture.setNx(Counted::client(2), countedKey, Counted::token(2), 600'000);
    QCOMPARE(capture.lock(countedKey).waitTotalMs, 3000 + 2900);
    capture.setNx(Counted::client(3), countedKey, Counted::token(4));
    capture.command(Counted::client(3), { "BLPOP", "lock-signal:billing", "0" });
    capture.wait(7000);
    const TraceReport report = capture.report();
    QCOMPARE(QList({ report.locks[0].waitTotalMs, report.locks[0].waitMaxMs }), QList<qint64>({ 12'900, 7000 }));
    QCOMPARE(QList({ report.groups[0].waitTotalMs, report.groups[0].waitMaxMs }), QList<qint64>({ 12'900, 7000 }));
}

void TraceCountsTest::groupsIncludeDroppedKeys()
{
    constexpr int keyCount = 20'000;
    Counted capture;
    const QByteArray prefix = "lock:order:" + QByteArray(900, '0');
    for (int i = 0; i < keyCount; ++i) {
        capture.setNx(Counted::client(1), prefix + QByteArray::number(i), Counted::token(i));
        if (i % 1000 == 0)
            (void)capture.node();
    }
    for (int i = 0; i < 1100; ++i) {
        capture.select(i);
        capture.setNx(Counted::client(1), countedKey, Counted::token(i));
    }
    QVERIFY(capture.node().evictedLocks() > 0);
    const TraceReport report = capture.report();
    QVERIFY(admitsThat(report, "memory use") && traceSummaryText(report).contains(u"Locks: at least"));
    QCOMPARE(report.groups.size(), 1001);
    QCOMPARE(report.groups.first().pattern, "lock:order:*");
    QCOMPARE(report.groups.first().acquisitions, keyCount);
    QVERIFY(report.groups.last().pattern.isEmpty());
    QCOMPARE(report.groups.last().acquisitions, 101);
}

// sidekiq-unique-jobs queues the job with one script, and locks it with another.
void TraceCountsTest::aPreparingScriptIsNotRefused()
{
    const QByteArray digest = "uniquejobs:" + Counted::token(1).left(32);
    const QByteArray locked = digest + ":LOCKED";
    Counted capture;
    const auto call = [&](int job, const QList<QByteArrayList>& writes) {
        const QByteArray id = Counted::token(job).left(24);
        capture.script(Counted::client(job), { digest, locked }, { id, "0" },
            QList<QByteArrayList> { { "HLEN", locked }, { "HEXISTS", locked, id }, { "GET", digest } } + writes);
    };
    call(2, {});
    call(2, { { "HSET", locked, Counted::token(2).left(24), "1790000000.1" } });
    const TracedLock lock = capture.lock(locked);
    QCOMPARE(QList({ lock.acquisitions, lock.failedAttempts }), QList<qint64>({ 1, 0 }));
    call(3, {});
    QCOMPARE(capture.lock(locked).failedAttempts, 1);
}

void TraceCountsTest::aScriptThatConsultsAKeyIsNotRefused_data()
{
    QTest::addColumn<QList<QByteArrayList>>("steps");
    QTest::addColumn<bool>("isRefused");
    const auto row = [](const char* name, bool isRefused, const QList<QByteArrayList>& steps) {
        QTest::newRow(name) << steps << isRefused;
    };
    const QByteArray own = Counted::token(1);
    const QByteArrayList work { "LPUSH", "other", "7" };
    row("settings", false, { { "HGET", "orders", "limit" }, { "HMGET", "orders", "paused", "rate" } });
    row("settings and work", false, { { "HGET", "orders", "limit" }, work, { "HMGET", "orders", "paused", "rate" } });
    row("existence and work", false, { { "EXISTS", "orders" }, work });
    row("value, TTL and work", false, { { "GET", "orders" }, { "PTTL", "orders" }, work });
    row("plain", true, { { "EXISTS", "orders" }, { "HEXISTS", "orders", own }, { "PTTL", "orders" } });
    row("fair", true,
        { { "EXISTS", "orders" }, { "HEXISTS", "orders", own }, { "PTTL", "orders" }, { "RPUSH", "other", own } });
    row("writer behind readers", true, { { "HGET", "orders", "mode" }, { "PTTL", "orders" } });
    row("writer that reserves", true,
        { { "GET", "other" }, { "SCARD", "orders" }, { "SET", "other", own + "_WAITING", "PX", "30000" } });
    row("reader behind a writer", true,
        { { "ZREMRANGEBYSCORE", "orders", "-inf", "5" }, { "ZSCORE", "orders", own }, { "ZSCORE", "orders", "w" } });
    row("numbered field", true, { { "HGET", "orders", "42" }, { "HGET", "orders", "42:expire_time" } });
    row("semaphore", true, { { "ZREMRANGEBYSCORE", "other", "-inf", "5" }, { "SCARD", "orders" } });
}

void TraceCountsTest::aScriptThatConsultsAKeyIsNotRefused()
{
    QFETCH(const QList<QByteArrayList>, steps);
    QFETCH(const bool, isRefused);
    Counted capture;
    for (int call = 0; call < 5; ++call, capture.wait(500))
        capture.script(Counted::client(1), { "orders", "other" }, { Counted::token(1), "30000", "42" }, steps);
    const TraceReport report = capture.report();
    QCOMPARE(report.find(0, "orders") != nullptr, isRefused);
    QCOMPARE(capture.lock("orders").failedAttempts, isRefused ? 5 : 0);
}

void TraceCountsTest::hsetexNxTestsTheKey()
{
    for (const char* condition : { "NX", "FNX" }) {
        Counted capture;
        for (const int host : { 1, 2 }) {
            capture.command(Counted::client(host),
                { "HSETEX", countedKey, condition, "EX", "60", "FIELDS", "1", host == 1 ? "a" : "b",
                    Counted::token(host) });
        }
        const bool testsKey = condition[0] == 'N';
        const TraceReport report = capture.report();
        QCOMPARE(report.groups.value(0).acquisitions, testsKey ? 1 : 2);
        QCOMPARE(report.groups.value(0).refusals, testsKey ? 1 : 0);
    }
}

void TraceCountsTest::readerCountsAreLocks()
{
    const QByteArray file = Counted::token(1).left(32) + "/lockfiles/" + Counted::token(2).left(32);
    Counted capture;
    for (const QByteArray& key : QByteArrayList { file, "lock:fence", "stats:blocked" })
        capture.command(Counted::client(1), { "INCR", key });
    QCOMPARE(capture.report().locks.size(), 1);
    QCOMPARE(capture.lock(file).family, u"nextcloud");
}

void TraceCountsTest::ownCommandsAreNoLoad()
{
    const auto rate = [](qint64 own) {
        return traceLoadOf("total_commands_processed:100\r\n", "total_commands_processed:2600\r\n", 500ms, own)
            .commandsPerSecond;
    };
    QCOMPARE(QList({ rate(0), rate(2000), rate(2600), rate(-50) }), QList<qint64>({ 5000, 1000, 0, 5000 }));
}

void TraceCountsTest::hsetexNxIsOneAttemptWithAnyFields()
{
    for (const char* words :
        { "NX FNX EX 60 FIELDS 1 % 1", "fnx nx EX 60 FIELDS 1 % 1", "NX EX 60 FIELDS 2 owner % host web" }) {
        Counted capture;
        for (const int host : { 1, 2 })
            capture.command(Counted::client(host),
                QByteArrayList { "HSETEX", countedKey }
                    + QByteArray(words).replace('%', Counted::token(host)).split(' '));
        const TraceReport report = capture.report();
        QCOMPARE(report.groups.value(0).acquisitions, 1);
        QCOMPARE(report.groups.value(0).refusals, 1);
    }
}

QTEST_GUILESS_MAIN(TraceCountsTest)
#include "tst_tracecounts.moc"
