// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/watchengine.h"

#include "support/structurefamilies.h"
#include "support/testsupport.h"
#include "support/watchfixture.h"

#include <QElapsedTimer>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr int patience = 20000;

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
    void nobodyIsAskedForWaitersInAListing();
    void fingerprintsTellWhoWasHere();
    void fingerprintsForbidden();
    void atRestItIsLeftInPeace_data();
    void atRestItIsLeftInPeace();
    void whatIsNoLockIsReadWhenItChanges();
    void whoMayNotAskForSilentChangesLooks();
    void whatMayBeALockStaysCounted();
    void aQueueThatIsLeftIsFound();

private:
    void fillShop(WatchFixture& fixture);
};

void TestWatchLoad::aPassKeepsWithinTheBudget()
{
    constexpr int rate = 5000;
    WatchFixture fixture;
    fill(fixture, 20'000);
    fixture.run({ "CONFIG", "RESETSTAT" });
    WatchOptions options = WatchFixture::allKeys();
    options.verifyRate = rate;
    QElapsedTimer clock;
    clock.start();
    fixture.watch(options);
    struct Sample {
        qint64 before; ///< ms
        qint64 after;
        int reads; ///< so far
    };
    QList<Sample> samples;
    const auto sample = [&] {
        const qint64 before = clock.elapsed();
        const int reads = callsOf(fixture, "getrange");
        samples.append({ before, clock.elapsed(), reads });
    };
    while (!fixture.isWhole() && clock.elapsed() < 20'000) {
        sample();
        QTest::qWait(40);
    }
    QVERIFY(fixture.isWhole());
    sample();
    QCOMPARE(fixture.mirror().size(), 20'000);
    QVERIFY2(clock.elapsed() >= 3500, QByteArray::number(clock.elapsed()).constData());
    // A server that a loaded machine did not let run for a moment counts at once what was sent meanwhile. How much may
    // be sent at once is tst_loadbudget's.
    constexpr int stall = rate / 5;
    for (qsizetype from = 0; from < samples.size(); ++from) {
        for (qsizetype to = from + 1; to < samples.size(); ++to) {
            const int reads = samples[to].reads - samples[from].reads;
            const qint64 time = samples[to].after - samples[from].before;
            QVERIFY2(
                reads <= time * rate / 1000 + stall, qPrintable(QStringLiteral("%1 in %2 ms").arg(reads).arg(time)));
        }
    }
    QVERIFY(fixture.engine().status().budgetKeysPerSecond > 0);
    QVERIFY(fixture.engine().status().budgetKeysPerSecond <= rate);
    QVERIFY(fixture.engine().status().budgetBytesPerSecond > 0);
}

void TestWatchLoad::theBudgetChangesLive()
{
    WatchFixture fixture;
    fill(fixture, 20'000);
    WatchOptions options = WatchFixture::allKeys();
    options.verifyRate = 100; // 200 s for a pass
    fixture.watch(options);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.engine().status().completeness.passRunning, patience);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.engine().status().budgetKeysPerSecond > 0, patience);
    QVERIFY(fixture.engine().status().budgetKeysPerSecond <= 100);
    fixture.engine().setVerifyRate(20'000);
    QVERIFY(fixture.engine().status().budgetKeysPerSecond > 100);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.mirror().size() == 20'000, 30'000);
    fixture.engine().setVerifyRate(50);
    QVERIFY(fixture.engine().status().budgetKeysPerSecond <= 50);
}

void TestWatchLoad::fullPaceHasNone()
{
    WatchFixture fixture;
    fill(fixture, 20'000);
    WatchOptions options = WatchFixture::allKeys();
    options.pace = Pace::Full;
    options.verifyRate = 100;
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
    options.verifyRate = 100;
    fixture.watch(options);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    const double budget = fixture.engine().status().budgetKeysPerSecond;
    QVERIFY(budget > 0 && budget <= 100); // from now on
}

void TestWatchLoad::visibleLocksComeFirst()
{
    SandboxServer::Options serverOptions;
    serverOptions.notifyFlags.clear();
    WatchFixture fixture(serverOptions);
    fill(fixture, 5000);
    WatchOptions options = WatchFixture::allKeys();
    options.verifyRate = 200; // a round takes 25 s
    options.listen = ListenChoice::Poll;
    fixture.watch(options);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.lock("k77"), patience);
    fixture.engine().setVisibleLocks({ fixture.lock("k77")->id });
    QTest::qWait(200); // the next pass is under way and has the budget in its hands
    fixture.run({ "SET", "k77", "other", "PX", "600000" });
    QTRY_COMPARE_WITH_TIMEOUT(fixture.lock("k77")->token, QByteArray("other"), 3000);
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
    fixture.run({ "HSET", "k", "a", "1" });
    fixture.watch(structures(), true);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.lock("k"), patience);
    QVERIFY(fixture.engine().status().fingerprints.isEmpty());
    const float before = fixture.lock("k")->confidence;
    fixture.run({ "SCRIPT", "LOAD", hashAcquireScript });
    fixture.watch(structures(), true);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.lock("k"), patience);
    const QList<FoundFingerprint> found = fixture.engine().status().fingerprints;
    QCOMPARE(found.size(), 1);
    QCOMPARE(found.first().family, structureRegistry().byName("hash"));
    QCOMPARE(found.first().script, QByteArray("acquire"));
    QCOMPARE(found.first().version, QByteArray("hash 1.0"));
    QVERIFY(fixture.lock("k")->confidence > before);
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
    QTRY_VERIFY_WITH_TIMEOUT(passesBy(2), 20'000); // what had to be settled is
    QElapsedTimer clock;
    clock.start();
    fixture.run({ "CONFIG", "RESETSTAT" });
    QTRY_VERIFY_WITH_TIMEOUT(passesBy(6), 60'000);
    const QByteArray stats = fixture.run({ "INFO", "stats" }).text;
    const QByteArray mark = "total_commands_processed:";
    const int commands = stats.mid(stats.indexOf(mark) + mark.size(), 12).split('\r').first().toInt();
    const double perSecond = commands * 1000.0 / double(clock.elapsed());
    qInfo("%.1f commands a second", perSecond);
    QVERIFY2(perSecond <= 20, fixture.run({ "INFO", "commandstats" }).text.constData());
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
    QTRY_VERIFY_WITH_TIMEOUT(fixture.engine().status().completeness.pass >= first + 2, 20'000);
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
    QTRY_VERIFY_WITH_TIMEOUT(fixture.engine().status().completeness.pass >= first + 4, 20'000);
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
    QTRY_VERIFY_WITH_TIMEOUT(fixture.engine().status().completeness.pass >= first + 2, 20'000);
    QVERIFY(!fixture.lock(queue));
    fixture.run({ "DEL", "job" });
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock(queue), patience);
}

QTEST_GUILESS_MAIN(TestWatchLoad)
#include "tst_watchload.moc"
