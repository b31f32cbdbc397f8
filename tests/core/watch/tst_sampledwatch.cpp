// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/testsupport.h"
#include "support/watchfixture.h"

#include <QTest>

using namespace lockscope;

namespace {

constexpr int patienceMs = 60000;
constexpr int cacheKeys = 21'000;
QByteArray holderToken() { return "7f9c2ba4e88f827d616045507605853e"; }

void fillCache(WatchFixture& fixture, int count, const QByteArray& value = "<p>cached</p>")
{
    const QByteArray script
        = "redis.call('SET', 'seed', ARGV[2]) local dump = redis.call('DUMP', 'seed') redis.call('DEL', 'seed') "
          "for i = 1, ARGV[1] do redis.call('RESTORE', 'item:' .. i, 3600000, dump, 'IDLETIME', 5000) end";
    fixture.run({ "EVAL", script, "0", QByteArray::number(count), value });
}

/// Turns cache keys into locks whose names do not give them away. They stand side by side late in SCAN order, so a
/// sample can contain one of them at most.
QByteArrayList hideLocks(WatchFixture& fixture, int count)
{
    const auto names = fixture.run({ "SCAN", "0", "COUNT", "1000000" }).items.value(1).items;
    QByteArrayList keys;
    for (int i = 0; i < count; ++i) {
        keys += names.at(names.size() - 1 - i).text;
        fixture.run({ "DEL", keys.last() });
        fixture.run({ "HSET", keys.last(), "8743c9c0-0795-4907-87fd-6c719a6b4586:1", "1" });
        fixture.run({ "PEXPIRE", keys.last(), "250000" });
    }
    return keys;
}

qint64 touchedCacheKeys(WatchFixture& fixture)
{
    return fixture
        .run({ "EVAL",
            "local n = 0 for _, key in ipairs(redis.call('KEYS', 'item:*')) do "
            "if redis.call('OBJECT', 'IDLETIME', key) < 5000 then n = n + 1 end end return n",
            "0" })
        .number;
}

WatchOptions singleScan()
{
    WatchOptions options;
    options.follow = false;
    return options;
}

/// Redis 7.0 has no CLIENT NO-TOUCH; on later servers, this takes the permission away.
void useLruWithoutNoTouch(WatchFixture& fixture)
{
    fixture.run({ "CONFIG", "SET", "maxmemory", "500mb" });
    fixture.run({ "CONFIG", "SET", "maxmemory-policy", "allkeys-lru" });
    fixture.run({ "ACL", "SETUSER", "default", "-client|no-touch" });
}

} // namespace

class SampledWatchTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void smallDatabaseIsReadInFull();
    void largeGroupIsSampled();
    void groupWithALockInItsSampleIsReadInFull();
    void skippedKeysAreReadInTheBackground();
    void deepScanReadsSkippedKeys();
    void evictionOrderIsKept_data();
    void evictionOrderIsKept();
};

void SampledWatchTest::smallDatabaseIsReadInFull()
{
    WatchFixture fixture;
    fillCache(fixture, 5000);
    const QByteArray hidden = hideLocks(fixture, 1).constFirst();
    fixture.watch(singleScan());
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patienceMs);
    QVERIFY(fixture.lock(hidden));
    QCOMPARE(fixture.engine().status().sampledOut, 0U);
}

void SampledWatchTest::largeGroupIsSampled()
{
    WatchFixture fixture;
    fillCache(fixture, cacheKeys);
    fixture.run({ "SET", "item:7:lock", holderToken() });
    for (int i = 0; i < 300; ++i)
        fixture.run({ "SET", "order:" + QByteArray::number(i), i == 150 ? holderToken() : "paid", "EX", "250" });
    WatchOptions options = singleScan();
    const QByteArray marked = "item:19999";
    options.marks.set(0, marked, { KeyMark::Lock, {} });
    fixture.watch(options);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patienceMs);
    QVERIFY(fixture.lock("item:7:lock") && fixture.lock("order:150") && fixture.lock(marked));
    const quint64 skipped = fixture.engine().status().sampledOut;
    QVERIFY2(skipped > cacheKeys - 500 && skipped < cacheKeys, QByteArray::number(skipped).constData());
    QVERIFY(touchedCacheKeys(fixture) < 500);
}

void SampledWatchTest::groupWithALockInItsSampleIsReadInFull()
{
    WatchFixture fixture;
    fillCache(fixture, cacheKeys);
    // These are judged only at the end of the scan, so the group is scanned a second time.
    fixture.run(
        { "EVAL", "for i = 1, 21000, 7 do redis.call('SET', 'item:' .. i, redis.sha1hex(i), 'EX', 250) end", "0" });
    fixture.watch(singleScan());
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patienceMs);
    QVERIFY(fixture.lock("item:1"));
    QCOMPARE(fixture.mirror().size(), 3000);
    QCOMPARE(fixture.engine().status().sampledOut, 0U);
}

void SampledWatchTest::skippedKeysAreReadInTheBackground()
{
    WatchFixture fixture;
    fillCache(fixture, cacheKeys);
    const QByteArrayList hidden = hideLocks(fixture, 2);
    WatchOptions options;
    options.verifyRate = 20'000;
    fixture.watch(options);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock(hidden.first()) && fixture.lock(hidden.last()), patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.engine().status().sampledOut == 0, patienceMs);
    for (const QByteArray& key : hidden)
        QCOMPARE(fixture.mirror().kindsOf(key), { LockEventKind::Found });
}

void SampledWatchTest::deepScanReadsSkippedKeys()
{
    WatchFixture fixture;
    useLruWithoutNoTouch(fixture); // so nothing is read in the background
    fillCache(fixture, cacheKeys);
    const QByteArrayList hidden = hideLocks(fixture, 2);
    fixture.watch({});
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patienceMs);
    fixture.engine().refresh(true);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock(hidden.first()) && fixture.lock(hidden.last()), patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(fixture.engine().status().sampledOut, 0U, patienceMs);
    QCOMPARE(fixture.mirror().kindsOf(hidden.first()), { LockEventKind::Found });
}

void SampledWatchTest::evictionOrderIsKept_data()
{
    QTest::addColumn<int>("valueBytes");
    QTest::addColumn<int>("mostTouched");
    QTest::newRow("values too long for a token") << 1000 << 0;
    QTest::newRow("values unlike a token") << 200 << 0;
    QTest::newRow("values as short as a token") << 30 << 32;
}

void SampledWatchTest::evictionOrderIsKept()
{
    QFETCH(const int, valueBytes);
    QFETCH(const int, mostTouched);
    WatchFixture fixture;
    useLruWithoutNoTouch(fixture);
    fillCache(fixture, 1500, QByteArray("<p> ").repeated(valueBytes / 4));
    fixture.run({ "SET", "lock:job", holderToken(), "EX", "600" });
    fixture.run({ "SET", "order:42", holderToken(), "EX", "250" });
    WatchOptions options;
    options.listen = ListenChoice::Poll; // every background scan considers every key again
    options.pace = Pace::Full;
    fixture.watch(options);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.engine().status().completeness.pass > 3, patienceMs);
    QVERIFY(fixture.lock("lock:job") && fixture.lock("order:42"));
    const qint64 touched = touchedCacheKeys(fixture);
    QVERIFY2(touched <= mostTouched, QByteArray::number(touched).constData());
}

QTEST_GUILESS_MAIN(SampledWatchTest)
#include "tst_sampledwatch.moc"
