// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/waiterreader.h"
#include "locks/status/coverage.h"
#include "redis/link/linkoptions.h"
#include "support/commandcalls.h"
#include "support/connectionsupport.h"
#include "support/scriptedserver.h"
#include "support/steppedclock.h"
#include "support/steppedwatch.h"
#include "support/testsupport.h"
#include "support/watchfixture.h"
#include "watch/state/lockverifier.h"

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

using Priority = VerifyQueue::Priority;

constexpr int patience = 120'000;
constexpr const char* holder = "7d0c3e5a-5b8f-4c83-9f0e-2f6d1f1b7a10:57";
constexpr const char* token = "7f9c2ba4e88f827d616045507605853e";

QByteArray numbered(const QByteArray& prefix, int number) { return prefix + QByteArray::number(number); }

/// A verifier that reads from a real server. Its clock, and so its budget, moves only when the test says so, and the
/// test announces the changes.
class ReadRig {
public:
    explicit ReadRig(ListenMode mode, const WatchOptions& options = {})
        : m_mode(mode)
        , verifier(connection, clock, tracker, options)
    {
        connection.open();
        if (!QTest::qWaitFor([this] { return connection.isReady(); }, patience))
            qFatal("no connection");
        verifier.setHearing(mode);
        verifier.start();
    }
    ~ReadRig() { connection.close(); }
    Q_DISABLE_COPY_MOVE(ReadRig)

    void announce(const QByteArray& key, const QList<KeyVerb>& verbs)
    {
        for (const KeyVerb verb : m_mode == ListenMode::Tracking ? QList { KeyVerb::Touched } : verbs)
            verifier.handleEvent({ 0, key, verb }, true);
    }
    void writeString(const QByteArray& key, const QByteArray& value)
    {
        server.run({ "SET", key, value, "EX", "3600" });
        announce(key, { KeyVerb::Set, KeyVerb::ExpireSet });
    }
    void writeHash(const QByteArray& key, const QByteArray& field, const QByteArray& value)
    {
        server.run({ "HSET", key, field, value });
        server.run({ "EXPIRE", key, "3600" });
        announce(key, { KeyVerb::ElementSet, KeyVerb::ExpireSet });
    }
    void remove(const QByteArray& key)
    {
        clock.advance(2s);
        server.run({ "DEL", key });
        announce(key, { KeyVerb::Deleted });
    }
    /// Announces changes of keys that do not exist.
    void flood(int changes, const QList<KeyVerb>& verbs = { KeyVerb::Set })
    {
        for (int change = 0; change < changes; ++change)
            announce(numbered("product:", ++m_floodedKeys), verbs);
    }

    [[nodiscard]] bool drain()
    {
        const auto isDrained = [this] {
            server.run({ "PING" }); // or a slow server would make the reads seem long, and the verifier repeat them
            clock.advance(1ms);
            return verifier.queue().backlog() == 0 && !verifier.lossCheck().isDeferring();
        };
        return QTest::qWaitFor(isDrained, patience);
    }
    [[nodiscard]] int calls(const QByteArray& command)
    {
        return commandCallsIn(server.run({ "INFO", "commandstats" }).text, command);
    }
    void resetCalls() { server.run({ "CONFIG", "RESETSTAT" }); }

private:
    const ListenMode m_mode;
    int m_floodedKeys = 1000;

public:
    WatchFixture server;
    SteppedClock clock;
    Connection connection { server.server().spec(), openGate(true), linkOptions("lockscope", Milliseconds(patience)) };
    LockTracker tracker { clock, {} };
    LockVerifier verifier;
};

void addModes()
{
    QTest::addColumn<ListenMode>("mode");
    QTest::newRow("notifications") << ListenMode::Notifications;
    QTest::newRow("tracking") << ListenMode::Tracking;
}

constexpr int hiddenLocks = 20;

/// Writes the cache keys `product:FIRST` to `product:LAST` at once. Tracking announces keys in alphabetical order, so
/// the changes of the locks, `product:99999001` and so on, come last and are dropped.
void writeCache(WatchFixture& fixture, int first, int last, int locks = 0)
{
    const QByteArray script = "for i = ARGV[1], ARGV[2] do redis.call('SET', 'product:' .. i, 'text', 'EX', 3600) end "
                              "for i = 1, ARGV[3] do local key = 'product:' .. (99999000 + i) "
                              "redis.call('HSET', key, ARGV[4], 1) redis.call('EXPIRE', key, 600) end";
    fixture.run({ "EVAL", script, "0", QByteArray::number(first), QByteArray::number(last), QByteArray::number(locks),
        holder });
}

/// Starts the watch, and lets its first scan seem so long that the next one is due only after two minutes. A regular
/// scan that comes across a lock reads its whole group, and so would do the work of the catch-up.
[[nodiscard]] bool scanOnce(SteppedWatch& watch, const WatchOptions& options)
{
    watch.start(options);

    quint32 latestScan = 0;
    const auto hasScanned = [&] {
        const Completeness progress = watch.status().completeness;
        const bool hasJustBegun = std::exchange(latestScan, progress.pass) != progress.pass;
        watch.skip(hasJustBegun ? 12s : 0s);
        if (progress.keysScanned > 0)
            watch.step();
        return progress.complete && !progress.passRunning;
    };
    return QTest::qWaitFor(hasScanned, patience);
}

} // namespace

/// What a watch reads, in which order and with how many commands, while many keys change.
class BusyCacheTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void ordinaryLocksAreReadAheadOfTheFlood_data() { addModes(); }
    void ordinaryLocksAreReadAheadOfTheFlood();
    void aLongQueueWaitsForAFullBatch();
    void knownLocksAreVerifiedDuringAFlood();
    void aRedissonHoldIsReadWithoutDetours_data() { addModes(); }
    void aRedissonHoldIsReadWithoutDetours();
    void aMatchedLatchIsRead();
    void aMixedGroupLosesNoLock_data() { addModes(); }
    void aMixedGroupLosesNoLock();
    void cachedHashesAreMeasuredBeforeTheyAreRead_data() { addModes(); }
    void cachedHashesAreMeasuredBeforeTheyAreRead();
    void aStructureWithoutTtlNeedsNoScan();
    void onlyLargeStructuresAreAskedForTheirSize();
    void channelsAreCountedTogether();
    void shardedChannelsOfSeveralSlotsAreCountedApart();
    void aFloodPostponesScansButNotTheirChecks();
    void onlyUnreadChangesStayDropped_data() { addModes(); }
    void onlyUnreadChangesStayDropped();
    void heldLocksAmongCacheKeysAreFound();
    void catchingUpTouchesNoUnchangedKey();
};

void BusyCacheTest::ordinaryLocksAreReadAheadOfTheFlood()
{
    QFETCH(const ListenMode, mode);
    ReadRig rig(mode);
    for (int key = 0; key < 10; ++key)
        rig.writeString(numbered("product:", key), "some cached text");
    QVERIFY(rig.drain());

    rig.flood(5000);
    rig.clock.advance(1s);
    QTRY_VERIFY_WITH_TIMEOUT(rig.verifier.budget().available() < 50, patience);
    rig.flood(5000);
    rig.writeHash("settlement-eu", holder, "1");
    rig.writeString("billing-run", "7d0c3e5a-5b8f-4c83-9f0e-2f6d1f1b7a10");
    rig.server.run({ "EXPIRE", "billing-run", "300" });

    // This allows about half as many reads as there are keys in the flood.
    for (int batch = 0; batch < 10; ++batch) {
        rig.clock.advance(50ms);
        QTRY_VERIFY_WITH_TIMEOUT(rig.verifier.budget().available() < 50, patience);
    }
    QTRY_VERIFY_WITH_TIMEOUT(rig.tracker.knows("settlement-eu") && rig.tracker.knows("billing-run"), patience);
    QCOMPARE_GT(rig.verifier.queue().waiting(Priority::Flood), 1000U);
    QCOMPARE_GT(rig.verifier.dropped().total(), 0U);
}

void BusyCacheTest::aLongQueueWaitsForAFullBatch()
{
    ReadRig rig(ListenMode::Tracking);
    // With a budget for two batches, the size of the second would depend on how the replies to the first arrive.
    LoadBudget& budget = rig.verifier.budget();
    budget.charge(budget.available());
    rig.flood(1000);

    // The urgent read shows that the queue has had its turn.
    rig.clock.advance(20ms);
    rig.server.run({ "SET", "lock:a", token, "EX", "3600" });
    rig.verifier.verifyKeys({ "lock:a" });
    QTRY_VERIFY_WITH_TIMEOUT(rig.tracker.knows("lock:a"), patience);
    QCOMPARE(rig.calls("getrange"), 1);

    rig.clock.advance(20ms);
    QTRY_COMPARE_WITH_TIMEOUT(rig.verifier.queue().backlog(), 950U, patience);
    QCOMPARE(rig.calls("getrange"), 51);
}

void BusyCacheTest::knownLocksAreVerifiedDuringAFlood()
{
    ReadRig rig(ListenMode::Tracking);
    rig.writeString("lock:a", token);
    QVERIFY(rig.drain() && rig.tracker.knows("lock:a"));

    rig.server.run({ "DEL", "lock:a" });
    rig.flood(5000);
    rig.clock.advance(2min);
    const auto isGone = [&rig] {
        rig.flood(100);
        rig.clock.advance(25ms);
        return !rig.tracker.knows("lock:a");
    };
    QTRY_VERIFY_WITH_TIMEOUT(isGone(), patience);
}

void BusyCacheTest::aRedissonHoldIsReadWithoutDetours()
{
    QFETCH(const ListenMode, mode);
    ReadRig rig(mode);
    rig.writeHash("lock:order:1", holder, "1");
    QVERIFY(rig.drain());
    rig.remove("lock:order:1");
    QVERIFY(rig.drain());

    rig.resetCalls();
    rig.writeHash("lock:order:2", holder, "1");
    QVERIFY(rig.drain() && rig.tracker.knows("lock:order:2"));
    rig.remove("lock:order:2");
    rig.writeString("redisson_unlock_latch:{lock:order:2}:4be1c0de", "1");
    QVERIFY(rig.drain() && !rig.tracker.knows("lock:order:2"));

    QCOMPARE(rig.calls("hscan"), mode == ListenMode::Tracking ? 2 : 1);
    for (const char* command : { "getrange", "type", "memory|usage", "hlen" })
        QVERIFY2(rig.calls(command) == 0, command);
}

void BusyCacheTest::aMatchedLatchIsRead()
{
    ReadRig rig(ListenMode::Notifications, WatchFixture::allKeys());
    rig.writeString("redisson_unlock_latch:{lock:order:2}:4be1c0de", "1");
    QVERIFY(rig.drain());
    QCOMPARE(rig.calls("getrange"), 1);
}

void BusyCacheTest::aMixedGroupLosesNoLock()
{
    QFETCH(const ListenMode, mode);
    ReadRig rig(mode);
    for (int number = 0; number < 10; ++number) {
        const QByteArray key = numbered("lock:order:", number);
        const bool isString = number % 2 != 0;
        rig.resetCalls();
        if (isString)
            rig.writeString(key, token);
        else
            rig.writeHash(key, holder, "1");
        QVERIFY(rig.drain() && rig.tracker.knows(key));

        // Only the first string can be taken for a hash.
        if (isString && number > 1)
            QCOMPARE(rig.calls("hscan") + rig.calls("type"), 0);
    }
}

void BusyCacheTest::cachedHashesAreMeasuredBeforeTheyAreRead()
{
    QFETCH(const ListenMode, mode);
    ReadRig rig(mode);
    rig.writeHash("user:1", "name", "Alice Example");
    QVERIFY(rig.drain());

    rig.resetCalls();
    rig.writeHash("user:2", "picture", QByteArray(2 * maximumLockBytes, 'x'));
    QVERIFY(rig.drain());
    QCOMPARE(rig.calls("type"), 1);
    QCOMPARE(rig.calls("getrange") + rig.calls("hscan"), 0);
}

void BusyCacheTest::aStructureWithoutTtlNeedsNoScan()
{
    ReadRig rig(ListenMode::Notifications);
    for (int user = 0; user < 20; ++user) {
        rig.server.run({ "HSET", numbered("user:", user), "name", "Alice Example" });
        rig.announce(numbered("user:", user), { KeyVerb::ElementSet });
        QVERIFY(rig.drain());
    }
    QCOMPARE_LT(rig.calls("hscan"), 10);

    rig.server.run({ "HSET", "settlement-eu", holder, "1" });
    rig.announce("settlement-eu", { KeyVerb::ElementSet });
    QVERIFY(rig.drain() && rig.tracker.knows("settlement-eu"));
}

void BusyCacheTest::onlyLargeStructuresAreAskedForTheirSize()
{
    struct Structure {
        KeyType type;
        const char* add;
        const char* sizeCommand;
    };
    ReadRig rig(ListenMode::Polling);
    for (const auto& [type, add, sizeCommand] : { Structure { KeyType::Hash, "'HSET', 'k', 'e' .. i, 1", "hlen" },
             Structure { KeyType::Set, "'SADD', 'k', 'e' .. i", "scard" },
             Structure { KeyType::SortedSet, "'ZADD', 'k', i, 'e' .. i", "zcard" },
             Structure { KeyType::List, "'RPUSH', 'k', 'e' .. i", "llen" } }) {
        for (const int size : { 1, 100, 5000 }) {
            const QByteArray fill = "for i = 1, ARGV[1] do redis.call(" + QByteArray(add) + ") end";
            rig.server.run({ "DEL", "k" });
            rig.server.run({ "EVAL", fill, "0", QByteArray::number(size) });
            rig.resetCalls();

            std::optional<StructureReading> read;
            readStructure(rig.connection, "k", type, [&read](StructureReading reading) { read = std::move(reading); });
            QTRY_VERIFY_WITH_TIMEOUT(read, patience);
            QCOMPARE(read->size, quint64(size));
            QCOMPARE(read->ttlMs, -1);
            QCOMPARE(rig.calls(sizeCommand), size > maximumSampleElements ? 1 : 0);
        }
    }
}

void BusyCacheTest::channelsAreCountedTogether()
{
    ReadRig rig(ListenMode::Notifications);
    BlockingClient waiter(rig.server.server().socketPath());
    waiter.run({ "SUBSCRIBE", "redisson_lock__channel:{lock:order:3}" });
    rig.server.run({ "RPUSH", "redisson_lock_queue:{lock:order:5}", "a", "b" });
    constexpr int locks = 8;
    for (int number = 0; number < locks; ++number)
        rig.writeHash(numbered("lock:order:", number), holder, "1");
    QVERIFY(rig.drain());

    const auto waitersOf = [&rig](int number) {
        rig.clock.advance(10ms);
        return rig.tracker.find(numbered("lock:order:", number))->record().extras->waiters;
    };
    for (int number = 0; number < locks; ++number)
        QTRY_COMPARE_WITH_TIMEOUT(waitersOf(number), number == 3 ? 1 : number == 5 ? 2 : 0, patience);
    const QByteArray statistics = rig.server.run({ "INFO", "commandstats" }).text;
    for (const char* command : { "pubsub|numsub", "pubsub|shardnumsub" })
        QCOMPARE_LT(commandCallsIn(statistics, command), commandCallsIn(statistics, "llen"));
}

void BusyCacheTest::shardedChannelsOfSeveralSlotsAreCountedApart()
{
    ScriptedServer::Script script = ScriptedServer::handshake();
    script.expect("PUBSUB NUMSUB").send("*4\r\n$1\r\na\r\n:1\r\n$1\r\nb\r\n:2\r\n");
    script.expect("PUBSUB SHARDNUMSUB").send("-CROSSSLOT Keys in request don't hash to the same slot\r\n");
    script.expect("PUBSUB SHARDNUMSUB").send("*2\r\n$1\r\na\r\n:10\r\n");
    script.expect("PUBSUB SHARDNUMSUB").send("*2\r\n$1\r\nb\r\n:20\r\n");
    ScriptedServer server;
    server.addConnection(script);
    Connection connection(server.spec(), openGate(true));
    connection.open();
    QTRY_VERIFY(connection.isReady());

    QList<qint64> counts;
    countWaiters(connection, { { WaiterSource::Kind::Channel, "a" }, { WaiterSource::Kind::Channel, "b" } },
        [&counts](const std::vector<WaiterReading>& readings) {
            for (const WaiterReading& reading : readings)
                counts += reading.count;
        });
    QTRY_COMPARE(counts, QList<qint64>({ 11, 22 }));
}

void BusyCacheTest::aFloodPostponesScansButNotTheirChecks()
{
    WatchFixture fixture;
    fixture.run({ "EVAL", "for i = 1, 21000 do redis.call('SET', 'page:' .. i, 'some text') end", "0" });

    // A clock that stands still makes every scan seem short. The server's clock would then seem to jump.
    fixture.run({ "ACL", "SETUSER", "default", "-time" });
    SteppedClock clock;
    WatchOptions options;
    options.listen = ListenChoice::Tracking;
    options.pace = Pace::Full;
    options.backlogLimit = 500;
    WatchEngine engine(fixture.server().spec(), openGate(true), options, clock);
    engine.start();
    QTRY_VERIFY_WITH_TIMEOUT(engine.status().completeness.complete, patience);

    QList<QByteArray> burst { "MSET" };
    for (int page = 1; page <= 300; ++page)
        burst += { numbered("page:", page), "some text" };
    QTimer traffic;
    connect(&traffic, &QTimer::timeout, this, [&] { fixture.run(burst); });
    traffic.start(250);

    // Each check is an INFO. Between two scans that are not postponed, the watch sends at most three for other reasons.
    const auto scans = [&engine] { return qint64(engine.status().completeness.pass); };
    qint64 latestScan = 0;
    int ownCalls = 0;
    int callsAtScan = 0;
    const auto callsSinceScan = [&] {
        const int calls = commandCallsIn(fixture.run({ "INFO", "commandstats" }).text, "info") - ownCalls++;
        if (std::exchange(latestScan, scans()) != scans() || engine.status().completeness.passRunning)
            callsAtScan = calls;
        return calls - callsAtScan;
    };
    QTRY_VERIFY_WITH_TIMEOUT(callsSinceScan() >= 6, patience);
    QVERIFY(engine.status().eventsDeferred > 0);

    const qint64 scansBeforeSwap = scans();
    fixture.run({ "SWAPDB", "1", "2" });
    QTRY_VERIFY_WITH_TIMEOUT(scans() > scansBeforeSwap && !engine.status().completeness.passRunning, patience);

    const qint64 scansBeforePause = scans();
    clock.advance(2min);
    QTRY_VERIFY_WITH_TIMEOUT(scans() > scansBeforePause, patience);
}

void BusyCacheTest::onlyUnreadChangesStayDropped()
{
    using Name = DroppedChanges::Name;
    QFETCH(const ListenMode, mode);
    ReadRig rig(mode);
    DroppedChanges& dropped = rig.verifier.dropped();
    for (int key = 0; key < 10; ++key)
        rig.writeString(numbered("product:", key), "some cached text");
    QVERIFY(rig.drain() && !dropped.mayHideLocks());

    rig.flood(5000);
    for (const char* key : { "product:1", "product:1", "product:77" })
        rig.writeString(key, "some cached text");
    const DroppedChanges::Mark scan = dropped.beginScan();
    QVERIFY(dropped.noteScanned("product:1") == Name::Known);
    QVERIFY(dropped.noteScanned("product:77") == Name::New);
    QVERIFY(!dropped.noteScanned("product:2"));
    dropped.forgetBefore(scan);

    rig.clock.advance(1min);
    QVERIFY(dropped.mayHideLocks());
    rig.verifier.verifyKeys({ "product:1", "product:77" });
    QTRY_VERIFY_WITH_TIMEOUT(!dropped.mayHideLocks(), patience);
}

void BusyCacheTest::heldLocksAmongCacheKeysAreFound()
{
    constexpr int keys = 12'000;
    SteppedWatch watch;
    WatchFixture& fixture = watch.fixture();
    writeCache(fixture, 1, keys);
    WatchOptions options;
    options.listen = ListenChoice::Tracking;
    QVERIFY(scanOnce(watch, options));
    QVERIFY(coverageOf(watch.status()).blindSpots().isEmpty());

    SteadyTime nextWrite = watch.now();
    const auto statusUnderTraffic = [&] {
        if (watch.now() >= nextWrite) {
            writeCache(fixture, 1, keys / 2);
            nextWrite += 500ms;
        }
        return watch.status();
    };
    QVERIFY(watch.stepUntil([&] { return statusUnderTraffic().hasDroppedChanges; }, 30s));

    fixture.run({ "CONFIG", "RESETSTAT" });
    const SteadyTime start = watch.now();
    writeCache(fixture, 1, keys, hiddenLocks);
    QVERIFY(watch.stepUntil([&] { return statusUnderTraffic().locks == quint64(hiddenLocks); }, 30s));
    const int reads = commandCallsIn(fixture.run({ "INFO", "commandstats" }).text, "getrange");
    const std::chrono::duration<double> elapsed = watch.now() - start;
    QCOMPARE_LE(reads, int(usualVerifyRate * (elapsed + 500ms).count()));

    const Coverage coverage = coverageOf(watch.status());
    QVERIFY(coverage.has(BlindSpot::Kind::DroppedChanges) && coverage.isComplete());
}

void BusyCacheTest::catchingUpTouchesNoUnchangedKey()
{
    SteppedWatch watch;
    WatchFixture& fixture = watch.fixture();
    fixture.run({ "CONFIG", "SET", "maxmemory", "1gb" });
    fixture.run({ "CONFIG", "SET", "maxmemory-policy", "allkeys-lru" });
    fixture.run({ "EVAL",
        "redis.call('SET', 'product:0', 'text') local value = redis.call('DUMP', 'product:0') for i = 1, 21000 do "
        "redis.call('RESTORE', 'product:' .. i, 3600000, value, 'IDLETIME', 10000) end",
        "0" });
    const auto touchedKeys = [&fixture] {
        return fixture
            .run({ "EVAL",
                "local n = 0 for i = 1, 21000 do "
                "if redis.call('OBJECT', 'IDLETIME', 'product:' .. i) < 10000 then n = n + 1 end end return "
                "tostring(n)",
                "0" })
            .text;
    };

    WatchOptions options;
    options.listen = ListenChoice::Tracking;
    options.pace = Pace::Full;
    options.backlogLimit = 500;
    QVERIFY(scanOnce(watch, options));
    const QByteArray touchedByFirstScan = touchedKeys();
    QVERIFY(!touchedByFirstScan.isEmpty() && touchedByFirstScan.toInt() < 100);

    writeCache(fixture, 30'001, 31'000, hiddenLocks);
    QVERIFY(watch.stepUntil([&watch] { return watch.status().locks == quint64(hiddenLocks); }, 1min));
    QVERIFY(watch.status().eventsDeferred > 0);
    QVERIFY(watch.stepUntil([&watch] { return !watch.status().hasDroppedChanges; }, 1min));

    // A scan reads the whole group of a lock that it has found itself. A sudden growth of the database starts a scan.
    const auto hasScannedAgain = [&watch, scans = watch.status().completeness.pass] {
        return watch.status().completeness.pass > scans && !watch.status().completeness.passRunning;
    };
    fixture.run({ "EVAL", "for i = 1, 5000 do redis.call('SET', 'page:' .. i, 'some text') end", "0" });
    QVERIFY(watch.stepUntil(hasScannedAgain, 1min));
    QCOMPARE(touchedKeys(), touchedByFirstScan);
}

QTEST_GUILESS_MAIN(BusyCacheTest)
#include "tst_busycache.moc"
