// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/lockage.h"
#include "support/groupfixture.h"
#include "support/testsupport.h"
#include "support/timetoken.h"
#include "support/watchfixture.h"
#include "table/unknownage.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr int patienceMs = 30000;
constexpr qint64 longIdleSeconds = 82800;
QByteArray randomToken() { return "7f9c2ba4e88f827d616045507605853e"; }

/// Makes an existing key look as if no client had accessed it for 23 hours.
void makeIdle(WatchFixture& fixture, const QByteArray& key, const QByteArray& ttlMs = "0")
{
    const QByteArray payload = fixture.run({ "DUMP", key }).text;
    fixture.run({ "RESTORE", key, ttlMs, payload, "REPLACE", "IDLETIME", QByteArray::number(longIdleSeconds) });
}

QByteArray quietKey(int number) { return "lock:quiet:" + QByteArray::number(number); }
constexpr int quietLocks = 20; // too many for the occasional sample read

} // namespace

class LockAgeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void evidenceCombines_data();
    void evidenceCombines();
    void packedIdleTimeNeverOverstates();
    void idleTimeIsReadBeforeTheValue();
    void newHolderDoesNotInheritTheAge();
    void sharedIntegerHasNoAge();
    void privateIntegerHasAnAge();
    void lfuPolicyGivesNoAge();
    void ageStopsWhileTheServerIsUnreachable();
    void unconfirmedAgeIsALowerBound();
    void silenceConfirmsUntilTheOutage_data();
    void silenceConfirmsUntilTheOutage();
    void quorumIsConfirmedUntilItIsLost();
    void outageDuringTheFirstScanStopsTheAge();
    void polledLockIsNotOlderThanItsKey();
};

void LockAgeTest::evidenceCombines_data()
{
    QTest::addColumn<int>("storedMs");
    QTest::addColumn<int>("tokenMs");
    QTest::addColumn<int>("idleSeconds");
    QTest::addColumn<int>("heldMs");
    QTest::addColumn<QString>("bound");
    QTest::addColumn<int>("surelyMs");
    QTest::newRow("nothing") << -1 << -1 << -1 << 0 << "at_least" << 0;
    QTest::newRow("idle") << -1 << -1 << 600 << 600'000 << "at_least" << 600'000;
    QTest::newRow("one tick of the server's clock") << -1 << -1 << 1 << 0 << "at_least" << 0;
    QTest::newRow("token created before a wait") << -1 << 15'100 << 0 << 15'100 << "at_most" << 0;
    QTest::newRow("token without idle time") << -1 << 500 << -1 << 500 << "at_most" << 0;
    QTest::newRow("token and idle time agree") << -1 << 600'400 << 600 << 600'400 << "exact" << 600'400;
    QTest::newRow("short wait, long hold") << -1 << 630'000 << 600 << 600'000 << "at_least" << 600'000;
    QTest::newRow("client clock is ahead") << -1 << 5000 << 600 << 600'000 << "at_least" << 600'000;
    QTest::newRow("stored time") << 90'000 << 120'000 << 0 << 90'000 << "exact" << 90'000;
}

void LockAgeTest::evidenceCombines()
{
    QFETCH(const int, storedMs);
    QFETCH(const int, tokenMs);
    QFETCH(const int, idleSeconds);
    const SteadyTime now(1000s);
    LockRecord record;
    record.firstSeen = now;
    setAge(record, { storedMs, tokenMs, idleSeconds });
    QTEST(int(record.heldFor(now).count()), "heldMs");
    QTEST(QString(heldBoundName(record.heldBound(now))), "bound");
    QTEST(int(record.surelyHeldFor(now).count()), "surelyMs");
    QCOMPARE(record.idleSeconds(), idleSeconds);
    setAcquired(record, now);
    QCOMPARE(record.heldBound(now), HeldBound::Exact);
}

void LockAgeTest::packedIdleTimeNeverOverstates()
{
    LockRecord record;
    QCOMPARE(record.idleSeconds(), -1);
    for (const qint64 seconds : { 0, 59, 524'286, 524'287, 524'288, 1 << 24 }) {
        record.setIdleSeconds(seconds);
        QVERIFY(record.idleSeconds() <= seconds && record.idleSeconds() > seconds - 60);
    }
}

void LockAgeTest::idleTimeIsReadBeforeTheValue()
{
    WatchFixture fixture;
    fixture.run({ "SET", "lock:string", randomToken() });
    fixture.run({ "HSET", "report", "8743c9c0-0795-4907-87fd-6c719a6b4586:1", "1" });
    fixture.run({ "SET", "orders:42", randomToken() }); // read twice, because its name says nothing
    makeIdle(fixture, "lock:string");
    makeIdle(fixture, "report", "200000");
    makeIdle(fixture, "orders:42", "200000");
    fixture.watch({});
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patienceMs);
    for (const char* key : { "lock:string", "report", "orders:42" }) {
        const LockRecord* lock = fixture.lock(key);
        QVERIFY2(lock && lock->idleSeconds() >= longIdleSeconds, key);
        QVERIFY2(lock->heldFor(steadyNow()) >= 23h && lock->mayBeHeldLonger(steadyNow()), key);
    }
}

void LockAgeTest::newHolderDoesNotInheritTheAge()
{
    WatchFixture fixture;
    fixture.run({ "SET", "lock:a", randomToken() });
    makeIdle(fixture, "lock:a");
    fixture.watch({});
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patienceMs);
    fixture.run({ "SET", "lock:a", "next-holder" });
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("lock:a") && fixture.lock("lock:a")->token == "next-holder", patienceMs);
    QVERIFY(fixture.lock("lock:a")->heldFor(steadyNow()) < 1h);
}

void LockAgeTest::sharedIntegerHasNoAge()
{
    WatchFixture fixture;
    fixture.run({ "SET", "other", "1" });
    makeIdle(fixture, "other");
    fixture.run({ "SET", "lock:fresh", "1" });
    if (fixture.run({ "OBJECT", "IDLETIME", "lock:fresh" }).number < longIdleSeconds)
        QSKIP("This server does not share integers.");
    WatchOptions options;
    options.matches = { "lock:*" };
    fixture.watch(options);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("lock:fresh"), patienceMs);
    QCOMPARE(fixture.lock("lock:fresh")->idleSeconds(), -1);
    QVERIFY(fixture.lock("lock:fresh")->heldFor(steadyNow()) < 1h);
}

void LockAgeTest::privateIntegerHasAnAge()
{
    WatchFixture fixture;
    fixture.run({ "CONFIG", "SET", "maxmemory", "100mb" });
    fixture.run({ "CONFIG", "SET", "maxmemory-policy", "allkeys-lru" }); // which disables sharing
    fixture.run({ "SET", "lock:old", "1" });
    makeIdle(fixture, "lock:old");
    fixture.watch({});
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("lock:old"), patienceMs);
    QVERIFY(fixture.lock("lock:old")->heldFor(steadyNow()) >= 23h);
}

void LockAgeTest::lfuPolicyGivesNoAge()
{
    WatchFixture fixture;
    fixture.run({ "CONFIG", "SET", "maxmemory-policy", "allkeys-lfu" });
    fixture.run({ "SET", "lock:a", randomToken() });
    fixture.watch({});
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patienceMs);
    QVERIFY(fixture.lock("lock:a"));
    QCOMPARE(fixture.lock("lock:a")->idleSeconds(), -1);
    QVERIFY(fixture.lock("lock:a")->heldSince() == fixture.lock("lock:a")->firstSeen);
}

void LockAgeTest::ageStopsWhileTheServerIsUnreachable()
{
    WatchFixture fixture;
    fixture.run({ "SET", "lock:a", randomToken() });
    makeIdle(fixture, "lock:a");
    fixture.watch({});
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patienceMs);
    fixture.run({ "SHUTDOWN", "NOSAVE" });
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("lock:a")->state == LockState::Stale, patienceMs);
    const LockRecord lock = *fixture.lock("lock:a");
    QVERIFY(lock.heldFor(steadyNow()) >= 23h);
    QCOMPARE(lock.heldFor(steadyNow() + 1h), lock.heldFor(steadyNow()));
}

void LockAgeTest::unconfirmedAgeIsALowerBound()
{
    const SteadyTime seen(1000s);
    LockRecord record;
    record.firstSeen = seen;
    setAge(record, { .tokenMs = 60'000, .idleSeconds = 11 });
    QCOMPARE(record.heldBound(seen), HeldBound::AtMost);
    record.verifiedAt = seen + 20s;
    record.state = LockState::Stale;
    const SteadyTime later = seen + 1h;
    QCOMPARE(record.heldBound(later), HeldBound::AtLeast);
    QCOMPARE(record.heldFor(later), 30'000ms);
    QVERIFY(record.heldSince() == seen - 10s);
    QCOMPARE(record.surelyHeldFor(later), 30'000ms);
    QVERIFY(record.mayBeHeldLonger(later));
}

void LockAgeTest::silenceConfirmsUntilTheOutage_data()
{
    QTest::addColumn<int>("listen");
    QTest::newRow("notifications") << int(ListenChoice::Notifications);
    QTest::newRow("tracking") << int(ListenChoice::Tracking);
}

void LockAgeTest::silenceConfirmsUntilTheOutage()
{
    QFETCH(const int, listen);
    WatchFixture fixture;
    for (int i = 0; i < quietLocks; ++i)
        fixture.run({ "SET", quietKey(i), timeToken(10min), "EX", "600" });
    WatchOptions options;
    options.listen = ListenChoice(listen);
    fixture.watch(options);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patienceMs);
    const SteadyTime scanned = steadyNow();
    QTest::qWait(500);
    fixture.run({ "SET", "lock:sign-of-life", randomToken() });
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("lock:sign-of-life") && fixture.isWhole(), patienceMs);
    fixture.server().kill();
    for (int i = 0; i < quietLocks; ++i) {
        QTRY_COMPARE_WITH_TIMEOUT(fixture.lock(quietKey(i))->state, LockState::Stale, patienceMs);
        const LockRecord lock = *fixture.lock(quietKey(i));
        QVERIFY(lock.verifiedAt > scanned && lock.verifiedAt <= steadyNow());
        QCOMPARE(lock.heldBound(steadyNow()), HeldBound::AtLeast);
        QVERIFY(lock.heldFor(steadyNow() + 1h) > 0ms && lock.heldFor(steadyNow() + 1h) < 10min);
    }
}

void LockAgeTest::quorumIsConfirmedUntilItIsLost()
{
    GroupFixture fixture(3);
    for (int i = 0; i < 3 * quietLocks; ++i)
        fixture.run(i % 3, { "SET", quietKey(i / 3), randomToken(), "EX", "600" });
    fixture.watch(fixture.specs());
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patienceMs);
    const SteadyTime scanned = steadyNow();
    QTest::qWait(500);
    for (const int master : { 1, 2 })
        fixture.run(master, { "SET", "lock:sign-of-life", randomToken(), "EX", "600" });
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("lock:sign-of-life") && fixture.isWhole(), patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(fixture.lock("lock:sign-of-life")->state, LockState::Quorum, patienceMs);
    fixture.server(1).kill();
    fixture.server(2).kill();
    for (int i = 0; i < quietLocks; ++i) {
        QTRY_COMPARE_WITH_TIMEOUT(fixture.lock(quietKey(i))->state, LockState::Stale, patienceMs);
        QVERIFY(fixture.lock(quietKey(i))->verifiedAt > scanned);
    }
}

void LockAgeTest::outageDuringTheFirstScanStopsTheAge()
{
    WatchFixture fixture;
    fixture.run({ "EVAL", "for i = 1, 30000 do redis.call('SET', 'lock:' .. i, ARGV[1]) end", "0", randomToken() });
    fixture.watch({});
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("lock:1") || fixture.mirror().size() > 0, patienceMs);
    const QByteArray key = fixture.mirror().locks().constFirst().key;
    fixture.server().kill();
    QTRY_COMPARE_WITH_TIMEOUT(fixture.lock(key)->state, LockState::Stale, patienceMs);
}

void LockAgeTest::polledLockIsNotOlderThanItsKey()
{
    WatchFixture fixture;
    fixture.run({ "SET", "lock:a", timeToken(10min), "EX", "600" });
    WatchOptions options;
    options.listen = ListenChoice::Poll;
    fixture.watch(options);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patienceMs);
    QVERIFY(fixture.lock("lock:a")->heldFor(steadyNow()) > 9min);
    const QByteArray payload = fixture.run({ "DUMP", "lock:a" }).text;
    fixture.run({ "DEL", "lock:a" });
    QTRY_VERIFY_WITH_TIMEOUT(!fixture.lock("lock:a"), patienceMs);
    fixture.run({ "RESTORE", "lock:a", "600000", payload });
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("lock:a"), patienceMs);
    QVERIFY(fixture.lock("lock:a")->heldFor(steadyNow()) < 5min);
}

QTEST_GUILESS_MAIN(LockAgeTest)
#include "tst_lockage.moc"
