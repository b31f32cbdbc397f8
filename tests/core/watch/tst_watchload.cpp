// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/watchengine.h"

#include "support/steppedwatch.h"
#include "support/structurefamilies.h"
#include "support/testsupport.h"
#include "support/watchfixture.h"

#include <QTimer>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

// Where a test must distinguish a fast path from a slow one, the slow path takes many times as long as this.
constexpr int patience = 120'000;

int callsOf(WatchFixture& fixture, const QByteArray& command)
{
    const QByteArray stats = fixture.run({ "INFO", "commandstats" }).text;
    const QByteArray mark = "cmdstat_" + command + ":calls=";
    const qsizetype at = stats.indexOf(mark);
    return at < 0 ? 0 : stats.mid(at + mark.size(), 12).split(',').first().toInt();
}

WatchOptions structures()
{
    WatchOptions options = WatchFixture::allKeys();
    options.registry = &structureRegistry();
    return options;
}

void fill(WatchFixture& fixture, int keys)
{
    fixture.run({ "EVAL", "for i = 1, tonumber(ARGV[1]) do redis.call('SET', 'k' .. i, 't' .. i, 'PX', 600000) end",
        "0", QByteArray::number(keys) });
}

} // namespace

/// What the watch asks of a real server beside the locks themselves, and how hard.
class TestWatchLoad : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aPassKeepsWithinTheBudget();
    void theBudgetChangesLive();
    void fullPaceHasNone();
    void smallKeySpacesAreThereAtOnce();
    void visibleLocksComeFirst();
    void waitersOfVisibleLocks();
    void theWaitersOfBriefHoldsAreReported();
    void nobodyIsAskedForWaitersInAListing();
    void fingerprintsTellWhoWasHere();
    void fingerprintsForbidden();
    void atRestItIsLeftInPeace_data();
    void atRestItIsLeftInPeace();
    void whatIsNoLockIsReadWhenItChanges();
    void pollingLetsCacheEntriesRest();
    void whoMayNotAskForSilentChangesLooks();
    void whatMayBeALockStaysCounted();
    void aQueueThatIsLeftIsFound();

private:
    void fillShop(WatchFixture& fixture);
};

void TestWatchLoad::aPassKeepsWithinTheBudget()
{
    constexpr int rate = 5000;
    SteppedWatch watch;
    WatchFixture& fixture = watch.fixture();
    fill(fixture, 20'000);
    WatchOptions options = WatchFixture::allKeys();
    options.verifyRate = rate;

    const SteadyTime start = watch.now();
    watch.start(options);
    QVERIFY(watch.stepUntil([&fixture] { return fixture.isWhole(); }, Milliseconds(patience)));

    // bench_watchrates measures the peak rate.
    QCOMPARE_GE((watch.now() - start) / 1ms, 3500);
    QCOMPARE(fixture.mirror().size(), 20'000);
    QVERIFY(fixture.engine().status().budgetKeysPerSecond > 0);
    QVERIFY(fixture.engine().status().budgetKeysPerSecond <= rate);
    QVERIFY(fixture.engine().status().budgetBytesPerSecond > 0);
}

void TestWatchLoad::theBudgetChangesLive()
{
    WatchFixture fixture;
    fill(fixture, 20'000);
    WatchOptions options = WatchFixture::allKeys();
    options.verifyRate = 20; // 1,000 s for a pass
    fixture.watch(options);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.engine().status().completeness.passRunning, patience);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.engine().status().budgetKeysPerSecond > 0, patience);
    QVERIFY(fixture.engine().status().budgetKeysPerSecond <= 20);
    fixture.engine().setVerifyRate(20'000);
    QVERIFY(fixture.engine().status().budgetKeysPerSecond > 20);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.mirror().size() == 20'000, patience);
    fixture.engine().setVerifyRate(50);
    QVERIFY(fixture.engine().status().budgetKeysPerSecond <= 50);
}

void TestWatchLoad::fullPaceHasNone()
{
    WatchFixture fixture;
    fill(fixture, 20'000);
    WatchOptions options = WatchFixture::allKeys();
    options.pace = Pace::Full;
    options.verifyRate = 20;
    fixture.watch(options);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    QCOMPARE(fixture.engine().status().budgetKeysPerSecond, 0.0);
    QCOMPARE(fixture.mirror().size(), 20'000);
}

void TestWatchLoad::smallKeySpacesAreThereAtOnce()
{
    WatchFixture fixture;
    fill(fixture, 5000);
    WatchOptions options = WatchFixture::allKeys();
    options.verifyRate = 5;
    fixture.watch(options);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    const double budget = fixture.engine().status().budgetKeysPerSecond;
    QVERIFY(budget > 0 && budget <= 5); // from now on
}

void TestWatchLoad::visibleLocksComeFirst()
{
    SandboxServer::Options serverOptions;
    serverOptions.notifyFlags.clear();
    WatchFixture fixture(serverOptions);
    fill(fixture, 5000);
    WatchOptions options = WatchFixture::allKeys();
    options.verifyRate = 5; // a round takes 1,000 s
    options.listen = ListenChoice::Poll;
    fixture.watch(options);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.lock("k77"), patience);
    // The running scan could reach one key by chance, but hardly all of these.
    const QByteArrayList keys { "k77", "k177", "k1077", "k2077", "k3077", "k4077" };
    std::vector<LockId> visible;
    for (const QByteArray& key : keys)
        visible.push_back(fixture.lock(key)->id);
    fixture.engine().setVisibleLocks(visible);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.engine().status().completeness.passRunning, patience);

    for (const QByteArray& key : keys)
        fixture.run({ "SET", key, "other", "PX", "600000" });
    for (const QByteArray& key : keys)
        QTRY_COMPARE_WITH_TIMEOUT(fixture.lock(key)->token, QByteArray("other"), patience);
}

void TestWatchLoad::pollingLetsCacheEntriesRest()
{
    constexpr int entries = 500;
    const QByteArray token = "7f9c2ba4e88f827d616045507605853e";
    WatchFixture fixture;
    fixture.run({ "EVAL", "for i = 1, ARGV[1] do redis.call('SET', 'page:' .. i, '<p>page</p>', 'EX', 3600) end", "0",
        QByteArray::number(entries) });
    fixture.run({ "SET", "lock:held", token, "EX", "600" });
    fixture.run({ "SET", "lock:flag", "0" });
    fixture.run({ "HSET", "huey.results.shop", "7f9c2ba4", "result" });
    WatchOptions options;
    options.listen = ListenChoice::Poll;
    fixture.watch(options);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    QCOMPARE(fixture.mirror().size(), 1);

    const auto pass = [&fixture] { return fixture.engine().status().completeness.pass; };
    const int readsBefore = callsOf(fixture, "getrange");
    const quint32 firstPass = pass();
    QTRY_VERIFY_WITH_TIMEOUT(pass() > firstPass + 4, patience);
    QVERIFY(callsOf(fixture, "getrange") - readsBefore < entries / 2);

    // The turn of a cache entry comes only once in 500 s, which is far beyond the patience.
    fixture.run({ "SET", "lock:new", token, "EX", "600" });
    fixture.run({ "SET", "lock:flag", token, "EX", "600" });
    fixture.run({ "HSET", "huey.results.shop", "shop.lock.sync", "1" });
    fixture.run({ "DEL", "lock:held" });
    for (const char* key : { "lock:new", "lock:flag", "huey.results.shop" })
        QTRY_VERIFY2_WITH_TIMEOUT(fixture.lock(key), key, patience);
    QTRY_VERIFY_WITH_TIMEOUT(!fixture.lock("lock:held"), patience);
}

void TestWatchLoad::waitersOfVisibleLocks()
{
    WatchFixture fixture;
    fixture.run({ "HSET", "seen", "a", "1" });
    fixture.run({ "HSET", "unseen", "a", "1" });
    fixture.run({ "SADD", "set", "permit" });
    fixture.run({ "SET", "string", "t" });
    fixture.run({ "RPUSH", "seen:queue", "w1", "w2" });
    fixture.run({ "RPUSH", "unseen:queue", "w1" });
    fixture.watch(structures());
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.mirror().size() == 4, patience);
    fixture.engine().setVisibleLocks({ fixture.lock("seen")->id, fixture.lock("set")->id, fixture.lock("string")->id });
    QTRY_COMPARE_WITH_TIMEOUT(fixture.lock("seen")->extras->waiters, 2, patience);
    QTRY_COMPARE_WITH_TIMEOUT(fixture.lock("set")->extras->waiters, 0, patience);
    fixture.run({ "LPOP", "seen:queue" });
    BlockingClient waiter(fixture.server().socketPath());
    waiter.run({ "SUBSCRIBE", "set:wake" });
    QTRY_COMPARE_WITH_TIMEOUT(fixture.lock("seen")->extras->waiters, 1, patience);
    QTRY_COMPARE_WITH_TIMEOUT(fixture.lock("set")->extras->waiters, 1, patience);
    QTRY_COMPARE_WITH_TIMEOUT(fixture.lock("unseen")->extras->waiters, 1, patience); // in rotation
    QCOMPARE(fixture.lock("string")->extras->waiters, -1);
    QCOMPARE(fixture.mirror().kindsOf("seen"), QList { LockEventKind::Found });
}

void TestWatchLoad::theWaitersOfBriefHoldsAreReported()
{
    WatchFixture fixture;
    fixture.run({ "RPUSH", "wanted:queue", "w1", "w2" });
    fixture.watch(structures());
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);

    int holds = 0;
    QTimer holders;
    connect(&holders, &QTimer::timeout, this, [&] {
        fixture.run({ "EVAL", "redis.call('DEL', 'wanted') redis.call('HSET', 'wanted', ARGV[1], 1)", "0",
            "holder-" + QByteArray::number(++holds) });
    });
    holders.start(5);

    const auto counted = [&fixture] { return fixture.isWhole() ? fixture.mirror().waitersOf("wanted") : 0; };
    QTRY_COMPARE_WITH_TIMEOUT(counted(), 2, patience);

    // The counts of 0 that follow tell brief waiting from sustained waiting.
    fixture.run({ "DEL", "wanted:queue" });
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.mirror().waitersOf("wanted") == 0, patience);
}

void TestWatchLoad::nobodyIsAskedForWaitersInAListing()
{
    WatchFixture fixture;
    fixture.run({ "HSET", "k", "a", "1" });
    fixture.run({ "RPUSH", "k:queue", "w1" });
    fixture.run({ "CONFIG", "RESETSTAT" });
    WatchOptions options = structures();
    options.follow = false;
    fixture.watch(options, true);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.lock("k"), patience);
    QCOMPARE(fixture.lock("k")->extras->waiters, -1);
    QCOMPARE(fixture.mirror().size(), 1);
    QCOMPARE(callsOf(fixture, "pubsub|numsub"), 0);
}

void TestWatchLoad::fingerprintsTellWhoWasHere()
{
    WatchFixture fixture;
    fixture.run({ "HSET", "lock:k", "a", "1" });
    fixture.watch(structures(), true);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.lock("lock:k"), patience);
    QVERIFY(fixture.engine().status().fingerprints.isEmpty());
    const float before = fixture.lock("lock:k")->confidence;
    fixture.run({ "SCRIPT", "LOAD", hashAcquireScript });
    fixture.watch(structures(), true);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.lock("lock:k"), patience);
    const QList<FoundFingerprint> found = fixture.engine().status().fingerprints;
    QCOMPARE(found.size(), 1);
    QCOMPARE(found.first().family, structureRegistry().byName("hash"));
    QCOMPARE(found.first().script, QByteArray("acquire"));
    QCOMPARE(found.first().version, QByteArray("hash 1.0"));
    QVERIFY(fixture.lock("lock:k")->confidence > before);
    // A restarted server has forgotten all scripts, and so do we.
    fixture.server().kill();
    VERIFY_RESULT(fixture.server().restart());
    QTRY_VERIFY_WITH_TIMEOUT(fixture.engine().status().fingerprints.isEmpty(), patience);
}

void TestWatchLoad::fingerprintsForbidden()
{
    WatchFixture fixture;
    fixture.run({ "HSET", "k", "a", "1" });
    fixture.run({ "ACL", "SETUSER", "default", "-script" });
    fixture.watch(structures());
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.lock("k"), patience);
    QVERIFY(fixture.engine().status().fingerprintsRefused);
    QVERIFY(!fixture.engine().status().error);
}

/// Twelve locks among three hundred keys that are none.
void TestWatchLoad::fillShop(WatchFixture& fixture)
{
    for (int i = 0; i < 12; ++i)
        fixture.run({ "SET", "lock:order:" + QByteArray::number(i),
            "f47ac10b-58cc-4372-a567-0e02b2c3d4" + QByteArray::number(10 + i), "PX", "3600000" });
    fixture.run({ "EVAL",
        "for i = 1, 150 do redis.call('SET', 'page:' .. i, 'some text ' .. i); redis.call('HSET', 'user:' .. i, "
        "'name', i) "
        "end",
        "0" });
}

void TestWatchLoad::atRestItIsLeftInPeace_data()
{
    QTest::addColumn<ListenChoice>("listen");
    QTest::newRow("notifications") << ListenChoice::Notifications;
    QTest::newRow("tracking") << ListenChoice::Tracking;
}

void TestWatchLoad::atRestItIsLeftInPeace()
{
    QFETCH(ListenChoice, listen);
    WatchFixture fixture;
    fillShop(fixture);
    WatchOptions options; // no glob: only what looks like a lock
    options.listen = listen;
    fixture.watch(options);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.mirror().size() == 12, patience);
    std::vector<LockId> visible;
    for (const LockRecord& record : fixture.mirror().locks())
        visible.push_back(record.id);
    fixture.engine().setVisibleLocks(visible);
    const quint32 first = fixture.engine().status().completeness.pass;
    const auto passesBy = [&](quint32 passes) { return fixture.engine().status().completeness.pass >= first + passes; };
    QTRY_VERIFY_WITH_TIMEOUT(passesBy(2), patience); // what had to be settled is

    fixture.run({ "CONFIG", "SET", "slowlog-max-len", "100000" });
    fixture.run({ "CONFIG", "SET", "slowlog-log-slower-than", "0" });
    QTRY_VERIFY_WITH_TIMEOUT(passesBy(4), patience);

    // The scans go on, but read an unchanged key that is not a lock only once in ten minutes, which is several times
    // this test's patience. bench_watchrates measures the command rate.
    QByteArrayList words;
    for (const BlockingClient::Answer& entry : fixture.run({ "SLOWLOG", "GET", "100000" }).items) {
        for (const BlockingClient::Answer& word : entry.items.at(3).items)
            words += word.text;
    }
    QVERIFY(words.contains("SCAN"));
    for (const char* prefix : { "page:", "user:" }) {
        QSet<QByteArray> read(words.cbegin(), words.cend());
        read.removeIf([prefix](const QByteArray& word) { return !word.startsWith(prefix); });
        QVERIFY2(read.size() < 150 / 2, prefix);
    }
    QCOMPARE(fixture.mirror().size(), 12);
}

void TestWatchLoad::whatIsNoLockIsReadWhenItChanges()
{
    WatchFixture fixture;
    fillShop(fixture);
    fixture.run({ "SET", "res:1", "text" });
    fixture.watch(WatchOptions());
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.mirror().size() == 12, patience);
    const quint32 first = fixture.engine().status().completeness.pass;
    QTRY_VERIFY_WITH_TIMEOUT(fixture.engine().status().completeness.pass >= first + 2, patience);
    fixture.run({ "SET", "res:1", "7d0c3e5a-5b8f-4c83-9f0e-2f6d1f1b7a10", "PX", "240000" });
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("res:1"), patience);
    // The same names with other values, of which no event tells.
    fixture.run({ "SELECT", "1" });
    fillShop(fixture);
    fixture.run({ "SET", "page:7", "7d0c3e5a-5b8f-4c83-9f0e-2f6d1f1b7a11", "PX", "240000" });
    fixture.run({ "SET", "lock:order:3", "7d0c3e5a-5b8f-4c83-9f0e-2f6d1f1b7a12", "PX", "600000" });
    fixture.run({ "SWAPDB", "0", "1" });
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("page:7") && !fixture.lock("res:1"), patience);
    QTRY_COMPARE_WITH_TIMEOUT(
        fixture.lock("lock:order:3")->token, QByteArray("7d0c3e5a-5b8f-4c83-9f0e-2f6d1f1b7a12"), patience);
}

void TestWatchLoad::whoMayNotAskForSilentChangesLooks()
{
    WatchFixture fixture;
    fillShop(fixture);
    fixture.run({ "ACL", "SETUSER", "default", "-info" });
    fixture.watch(WatchOptions());
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.mirror().size() == 12, patience);
    fixture.run({ "SELECT", "1" });
    fillShop(fixture);
    fixture.run({ "SET", "page:7", "7d0c3e5a-5b8f-4c83-9f0e-2f6d1f1b7a11", "PX", "240000" });
    fixture.run({ "SWAPDB", "0", "1" });
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("page:7"), patience);
}

/// Passes that do not read such a key again count it nevertheless.
void TestWatchLoad::whatMayBeALockStaysCounted()
{
    WatchFixture fixture;
    fillShop(fixture);
    fixture.run({ "SET", "lock:page", "{\"title\":\"x\"}", "PX", "3600000" });
    fixture.watch(WatchOptions());
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.mirror().size() == 12, patience);
    const quint64 possible = fixture.engine().status().possible;
    QVERIFY(possible > 0);
    const quint32 first = fixture.engine().status().completeness.pass;
    QTRY_VERIFY_WITH_TIMEOUT(fixture.engine().status().completeness.pass >= first + 4, patience);
    QCOMPARE(fixture.engine().status().possible, possible);
    fixture.run({ "DEL", "lock:page" });
    QTRY_COMPARE_WITH_TIMEOUT(fixture.engine().status().possible, possible - 1, patience);
}

/// The end of a fair lock changes what its queue is, and no event names the queue.
void TestWatchLoad::aQueueThatIsLeftIsFound()
{
    const QByteArray queue = "redisson_lock_queue:{job}";
    WatchFixture fixture;
    fixture.run({ "HSET", "job", "7d0c3e5a-5b8f-4c83-9f0e-2f6d1f1b7a10:1", "1" });
    fixture.run({ "PEXPIRE", "job", "600000" });
    fixture.run({ "RPUSH", queue, "7d0c3e5a-5b8f-4c83-9f0e-2f6d1f1b7a11:2" });
    fixture.watch(WatchOptions());
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.lock("job"), patience);
    const quint32 first = fixture.engine().status().completeness.pass;
    QTRY_VERIFY_WITH_TIMEOUT(fixture.engine().status().completeness.pass >= first + 2, patience);
    QVERIFY(!fixture.lock(queue));
    fixture.run({ "DEL", "job" });
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock(queue), patience);
}

QTEST_GUILESS_MAIN(TestWatchLoad)
#include "tst_watchload.moc"
