// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/testsupport.h"
#include "support/watchfixture.h"
#include "watch/listening/subscriberroom.h"

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr int roomPatienceMs = 120'000;
constexpr qint64 oneMiB = 1 << 20;

/// Sets `count` keys of `bytes` each. Every `persistentEvery`th one has no TTL; 0: all have one.
void fill(WatchFixture& fixture, const QByteArray& prefix, int count, int bytes, int persistentEvery = 0)
{
    const QByteArray script = "local value = string.rep('x', ARGV[3]) local every = tonumber(ARGV[4]) "
                              "for i = 1, ARGV[2] do "
                              "  if every > 0 and i % every == 0 then redis.call('SET', ARGV[1] .. i, value) "
                              "  else redis.call('SET', ARGV[1] .. i, value, 'EX', 3600) end "
                              "end";
    fixture.run({ "EVAL", script, "0", prefix, QByteArray::number(count), QByteArray::number(bytes),
        QByteArray::number(persistentEvery) });
}

ServerFacts factsOf(WatchFixture& fixture) { return factsIn(fixture.run({ "INFO" }).text); }

void limitMemory(WatchFixture& fixture, const QByteArray& policy, qint64 bytes)
{
    fixture.run({ "CONFIG", "SET", "maxmemory-policy", policy });
    fixture.run({ "CONFIG", "SET", "maxmemory", QByteArray::number(bytes) });
}

/// A field of INFO commandstats, such as `calls`.
qint64 commandCount(WatchFixture& fixture, const QByteArray& command, const QByteArray& field = "calls")
{
    const QByteArray line
        = ',' + infoField(fixture.run({ "INFO", "commandstats" }).text, QByteArray("cmdstat_" + command));
    const qsizetype at = line.indexOf(QByteArray(',' + field + '='));
    return at < 0 ? 0 : line.mid(at + field.size() + 2).split(',').first().toLongLong();
}

/// -1 if the sample does not end.
qint64 estimateEvictable(WatchFixture& fixture)
{
    const ServerFacts facts = factsOf(fixture);
    const Connection like(fixture.server().spec(), std::make_shared<CommandGate>(true));
    qint64 bytes = -1;
    const EvictableSampler sampler(
        like, facts, [&](const EvictableSample& sample) { bytes = sample.estimateBytes(facts); });
    std::ignore = QTest::qWaitFor([&bytes] { return bytes >= 0; }, roomPatienceMs);
    return bytes;
}

ListenMode listening(WatchFixture& fixture) { return fixture.engine().status().listening; }

} // namespace

class SubscriberRoomTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void needIsWhatAStallCanAccumulate_data();
    void needIsWhatAStallCanAccumulate();
    void roomIsFreeMemoryAndAFifthOfTheData();
    void shortageEndsWithAMarginAndAfterAWait();
    void relapsesLengthenTheWait();
    void rateContinuesWithoutASubscription();
    void longKeysKeepTheirCostWithoutASubscription();
    void oneLargeKeyIsNotExtrapolated();
    void estimatesTheEvictableMemory_data();
    void estimatesTheEvictableMemory();
    void sampleIsCheap();
    void sampleStopsAtARefusal();
    void staysSubscribedToAFullCache_data();
    void staysSubscribedToAFullCache();
    void pollsWhereOnlyLocksAreEvictable_data();
    void pollsWhereOnlyLocksAreEvictable();
    void followsTheRateOfChanges();
    void obeysMaxmemoryClients();
};

void SubscriberRoomTest::needIsWhatAStallCanAccumulate_data()
{
    QTest::addColumn<QByteArray>("buffer");
    QTest::addColumn<QByteArray>("clients");
    QTest::addColumn<double>("mebibytesPerMinute");
    QTest::addColumn<qint64>("needMebibytes");
    const auto row = [](const char* name, int hard, int soft, const QByteArray& clients, double rate, qint64 need) {
        const QByteArray buffer = "normal 0 0 0 slave 268435456 67108864 60 pubsub " + QByteArray::number(hard * oneMiB)
            + ' ' + QByteArray::number(soft * oneMiB) + " 60";
        QTest::newRow(name) << buffer << clients << rate << need;
    };
    row("quiet", 32, 8, "0", 0, 16);
    row("less than the soft limit in its seconds", 32, 8, "0", 7.5, 16);
    row("more than the soft limit in its seconds", 32, 8, "0", 15, 23);
    row("at most the hard limit", 32, 8, "0", 600, 32);
    row("hard limit below twice the soft limit", 10, 8, "0", 0, 10);
    row("no hard limit", 0, 8, "0", 600, 608);
    row("no soft limit", 64, 0, "0", 0, 64);
    row("neither limit", 0, 0, "0", 0, 32);
    row("neither limit, busy", 0, 0, "0", 600, 600);
    row("maxmemory-clients", 32, 8, "4194304", 600, 4);
    row("maxmemory-clients in percent", 32, 8, "5%", 0, 5);
    row("only maxmemory-clients", 0, 0, "2097152", 0, 2);
    QTest::newRow("unreadable settings") << QByteArray() << QByteArray() << 0.0 << qint64(16);
}

void SubscriberRoomTest::needIsWhatAStallCanAccumulate()
{
    QFETCH(QByteArray, buffer);
    QFETCH(QByteArray, clients);
    QFETCH(double, mebibytesPerMinute);
    QFETCH(qint64, needMebibytes);
    const SubscriberLimits limits = subscriberLimitsIn(buffer, clients, 100 * oneMiB);
    QCOMPARE(subscriberNeedBytes(limits, mebibytesPerMinute * oneMiB / 60), needMebibytes * oneMiB);
}

void SubscriberRoomTest::roomIsFreeMemoryAndAFifthOfTheData()
{
    ServerFacts facts;
    facts.memoryLimitBytes = 110;
    facts.memoryUsedBytes = 105;
    facts.memoryUncountedBytes = 2;
    facts.memoryDataBytes = 100;
    QCOMPARE(subscriberRoomBytes(facts, 0), 7);
    QCOMPARE(subscriberRoomBytes(facts, 10), 17);
    QCOMPARE(subscriberRoomBytes(facts, 90), 27);

    facts.memoryLimitBytes = 90;
    QCOMPARE(subscriberRoomBytes(facts, 0), 0);
    QCOMPARE(subscriberRoomBytes(facts, 20), 7);
    QCOMPARE(subscriberRoomBytes(facts, 90), 20);
}

void SubscriberRoomTest::shortageEndsWithAMarginAndAfterAWait()
{
    constexpr qint64 need = 16 * oneMiB;
    const SteadyTime start = steadyNow();
    RoomVerdict verdict;
    verdict.take(need, need, start);
    QVERIFY(!verdict.shortage());

    verdict.take(need, need - 1, start + 1s);
    const MemoryShortage first { need, need - 1, 4 * oneMiB };
    QVERIFY(verdict.shortage() == first);
    verdict.take(need, need + 1, start + 100s);
    QVERIFY(verdict.shortage() == first);
    verdict.take(need, need + oneMiB, start + 101s);
    QVERIFY(verdict.shortage() == first);
    verdict.take(need, need + oneMiB, start + 105s);
    QVERIFY(!verdict.shortage());

    // The advice follows a room that shrinks, and an administrator who takes it need not wait.
    verdict.take(need, 10 * oneMiB, start + 106s);
    verdict.take(need, 3 * oneMiB, start + 107s);
    QCOMPARE(verdict.shortage()->fittingLimitBytes, oneMiB);
    verdict.reset();
    verdict.take(oneMiB, oneMiB, start + 108s);
    QVERIFY(!verdict.shortage());
}

void SubscriberRoomTest::relapsesLengthenTheWait()
{
    const SteadyTime start = steadyNow();
    RoomVerdict verdict;
    int shortages = 0;
    for (int second = 0; second < 3600; ++second) {
        const bool wasShort = verdict.shortage().has_value();
        const bool isBurst = second % 60 < 10;
        verdict.take((isBurst ? 32 : 16) * oneMiB, 20 * oneMiB, start + 1s * second);
        shortages += !wasShort && verdict.shortage() ? 1 : 0;
    }
    QCOMPARE(shortages, 3);
}

void SubscriberRoomTest::longKeysKeepTheirCostWithoutASubscription()
{
    constexpr qint64 changesPerSecond = 200;
    constexpr qint64 bytesPerChange = 4200;
    const SteadyTime start = steadyNow();
    MessageRate rate;
    for (int second = 0; second < 40; ++second) {
        const qint64 changes = second * changesPerSecond;
        const ReceivedMessages received { quint64(changes * bytesPerChange), quint64(2 * changes) };
        rate.takeChanges(changes, start + 1s * second);
        rate.takeReceived(second < 20 ? std::optional(received) : std::nullopt, start + 1s * second);
    }
    QCOMPARE(rate.bytesPerSecond(), double(changesPerSecond * bytesPerChange));
}

void SubscriberRoomTest::rateContinuesWithoutASubscription()
{
    const SteadyTime start = steadyNow();
    MessageRate rate;
    QCOMPARE(rate.bytesPerSecond(), 0.0);
    int second = 0;
    qint64 changes = 0;
    const auto pass = [&](int seconds, qint64 changesPerSecond, bool isSubscribed) {
        for (int i = 0; i < seconds; ++i, ++second) {
            changes += changesPerSecond;
            rate.takeChanges(changes, start + 1s * second);
            const ReceivedMessages received { quint64(300 * changes), quint64(changes) };
            rate.takeReceived(isSubscribed ? std::optional(received) : std::nullopt, start + 1s * second);
        }
    };

    pass(20, 1000, true);
    QCOMPARE(rate.bytesPerSecond(), 300'000.0);
    pass(20, 1000, false);
    QCOMPARE(rate.bytesPerSecond(), 300'000.0);
    changes = 0; // a save
    pass(2, 1000, false);
    QCOMPARE(rate.bytesPerSecond(), 300'000.0);
    pass(20, 100, false);
    QCOMPARE(rate.bytesPerSecond(), 30'000.0);
}

void SubscriberRoomTest::oneLargeKeyIsNotExtrapolated()
{
    ServerFacts facts;
    facts.memoryLimitBytes = facts.memoryDataBytes = 1'000'000'000;
    facts.memoryPolicy = "volatile-lru";
    facts.keysWithTtl = { { 0, 1003 } };
    EvictableSample sample;
    sample.databases[0] = { { "a", 100 }, { "b", 100 }, { "archive", 1'000'000 } };
    QCOMPARE(sample.estimateBytes(facts), 1'100'200);

    sample.leaveOut([](qint32, QByteArrayView key) { return key == "b"; });
    QCOMPARE(sample.estimateBytes(facts), 1'050'100);
}

void SubscriberRoomTest::estimatesTheEvictableMemory_data()
{
    QTest::addColumn<QByteArray>("policy");
    QTest::addColumn<QByteArray>("prefix");
    QTest::addColumn<int>("persistentEvery");
    QTest::addColumn<QByteArray>("database");
    QTest::addColumn<double>("megabytes");
    const auto row = [](const char* name, const QByteArray& policy, const QByteArray& prefix, int persistentEvery,
                         double megabytes, const QByteArray& database = "0") {
        QTest::newRow(name) << policy << prefix << persistentEvery << database << megabytes;
    };
    row("allkeys", "allkeys-lru", "page:", 1, 10);
    row("volatile", "volatile-lru", "page:", 0, 10);
    row("a tenth has no TTL", "volatile-lru", "page:", 10, 9);
    row("half has no TTL", "volatile-ttl", "page:", 2, 5);
    row("another database", "volatile-lru", "page:", 10, 9, "3");
    row("no key has a TTL", "volatile-lru", "page:", 1, 0);
    row("locks", "allkeys-lru", "lock:job:", 0, 0);
    row("noeviction", "noeviction", "page:", 0, 0);
}

void SubscriberRoomTest::estimatesTheEvictableMemory()
{
    QFETCH(QByteArray, policy);
    QFETCH(QByteArray, prefix);
    QFETCH(int, persistentEvery);
    QFETCH(QByteArray, database);
    QFETCH(double, megabytes);
    WatchFixture fixture;
    fixture.run({ "SELECT", database });
    fill(fixture, prefix, 10'000, 900, persistentEvery);
    limitMemory(fixture, policy, 100 * oneMiB);

    const double estimate = double(estimateEvictable(fixture)) / 1e6;
    QVERIFY2(estimate >= megabytes * 0.9 && estimate <= megabytes * 1.2, qPrintable(QString::number(estimate)));
}

void SubscriberRoomTest::sampleIsCheap()
{
    WatchFixture fixture;
    fill(fixture, "page:", 50'000, 10, 10);
    limitMemory(fixture, "volatile-lru", 100 * oneMiB);
    fixture.run({ "CONFIG", "RESETSTAT" });
    QVERIFY(estimateEvictable(fixture) > 0);

    const QByteArray stats = fixture.run({ "INFO", "stats" }).text;
    QVERIFY2(infoNumber(stats, "total_commands_processed") < 500, stats.constData());
}

void SubscriberRoomTest::sampleStopsAtARefusal()
{
    WatchFixture fixture;
    fill(fixture, "page:", 10'000, 900, 10);
    fill(fixture, "lock:job:", 100, 32);
    fixture.run({ "ACL", "SETUSER", "default", "resetkeys", "~lock:*" });

    limitMemory(fixture, "allkeys-lru", 100 * oneMiB);
    QVERIFY(estimateEvictable(fixture) > 8'000'000);
    // One key without a TTL could hold nearly all of the data.
    limitMemory(fixture, "volatile-lru", 100 * oneMiB);
    const qint64 bound = estimateEvictable(fixture);
    QVERIFY(bound > 0 && bound < 1'000'000);
    QCOMPARE(commandCount(fixture, "pttl", "rejected_calls"), 1);
    QVERIFY(commandCount(fixture, "memory|usage", "rejected_calls") <= 2);
}

void SubscriberRoomTest::staysSubscribedToAFullCache_data()
{
    QTest::addColumn<QByteArray>("policy");
    QTest::addColumn<int>("persistentEvery");
    QTest::addColumn<int>("keys");
    QTest::addColumn<qint64>("limitMebibytes");
    QTest::newRow("allkeys-lru") << QByteArray("allkeys-lru") << 0 << 55'000 << qint64(100);
    QTest::newRow("allkeys-lru, a tenth without TTL") << QByteArray("allkeys-lru") << 10 << 55'000 << qint64(100);
    QTest::newRow("volatile-lru") << QByteArray("volatile-lru") << 0 << 55'000 << qint64(100);
    QTest::newRow("volatile-lru, a tenth without TTL") << QByteArray("volatile-lru") << 10 << 55'000 << qint64(100);
    QTest::newRow("empty server of 25 MB") << QByteArray("noeviction") << 0 << 0 << qint64(25);
}

void SubscriberRoomTest::staysSubscribedToAFullCache()
{
    QFETCH(QByteArray, policy);
    QFETCH(int, persistentEvery);
    QFETCH(int, keys);
    QFETCH(qint64, limitMebibytes);
    WatchFixture fixture;
    fill(fixture, "page:", keys, 2000, persistentEvery);
    limitMemory(fixture, policy, limitMebibytes * oneMiB);
    QTRY_COMPARE_WITH_TIMEOUT(factsOf(fixture).evictedKeys > 0, keys > 0, roomPatienceMs);

    fixture.watch({});
    QTRY_COMPARE_WITH_TIMEOUT(listening(fixture), ListenMode::Notifications, roomPatienceMs);
    // At most 500 writes a second, for longer than the watch takes to read the settings again.
    for (int round = 0; round < 60; ++round) {
        fill(fixture, "page:" + QByteArray::number(keys > 0 ? round : 0) + ':', 50, 2000);
        QTest::qWait(100);
        QVERIFY(!fixture.engine().status().memoryShortage);
    }
    QTRY_COMPARE_WITH_TIMEOUT(listening(fixture), ListenMode::Notifications, roomPatienceMs);
    // Each sample takes a connection, and the watch decides every second.
    QVERIFY(infoNumber(fixture.run({ "INFO", "stats" }).text, "total_connections_received") < 10);
}

void SubscriberRoomTest::pollsWhereOnlyLocksAreEvictable_data()
{
    QTest::addColumn<QByteArray>("prefix");
    QTest::addColumn<int>("locks");
    QTest::newRow("a few locks") << QByteArray("lock:job:") << 20;
    QTest::newRow("locks that would make room") << QByteArray("lock:job:") << 5000;
    QTest::newRow("locks that only the watch knows") << QByteArray("job:") << 5000;
}

void SubscriberRoomTest::pollsWhereOnlyLocksAreEvictable()
{
    QFETCH(QByteArray, prefix);
    QFETCH(int, locks);
    WatchFixture fixture;
    fixture.run({ "CONFIG", "SET", "client-output-buffer-limit", "pubsub 2mb 0 0" });
    fixture.run({ "SETRANGE", "queue", "20000000", "x" });
    fill(fixture, prefix, locks, 200);
    limitMemory(fixture, "volatile-lru", factsOf(fixture).memoryUsedBytes + 3 * oneMiB / 2);

    WatchOptions options;
    options.matches = { prefix + '*' };
    fixture.watch(options);
    QTRY_COMPARE_WITH_TIMEOUT(listening(fixture), ListenMode::Polling, roomPatienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.engine().status().memoryShortage, roomPatienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(fixture.run({ "CLIENT", "LIST", "TYPE", "pubsub" }).text, "", roomPatienceMs);
}

void SubscriberRoomTest::followsTheRateOfChanges()
{
    WatchFixture fixture;
    // Over ten hours, even the changes of a very slow computer exceed the room.
    fixture.run({ "CONFIG", "SET", "client-output-buffer-limit", "pubsub 0 1mb 36000" });
    limitMemory(fixture, "noeviction", 25 * oneMiB);
    fixture.watch({});
    QTRY_COMPARE_WITH_TIMEOUT(listening(fixture), ListenMode::Notifications, roomPatienceMs);

    const auto isShortWhileBusy = [&fixture] {
        fill(fixture, "page:", 100, 10);
        return fixture.engine().status().memoryShortage.has_value();
    };
    QTRY_VERIFY_WITH_TIMEOUT(isShortWhileBusy(), roomPatienceMs);
    // The end of the messages must not pass for the end of the changes.
    for (int round = 0; round < 80; ++round) {
        QVERIFY(isShortWhileBusy());
        QTest::qWait(100);
    }
    QTRY_COMPARE_WITH_TIMEOUT(listening(fixture), ListenMode::Notifications, roomPatienceMs);
}

void SubscriberRoomTest::obeysMaxmemoryClients()
{
    WatchFixture fixture;
    limitMemory(fixture, "noeviction", 12 * oneMiB);
    if (fixture.run({ "CONFIG", "SET", "maxmemory-clients", "25%" }).text != "OK")
        QSKIP("not applicable: the server has no maxmemory-clients");

    fixture.watch({});
    QTRY_COMPARE_WITH_TIMEOUT(listening(fixture), ListenMode::Notifications, roomPatienceMs);
}

QTEST_GUILESS_MAIN(SubscriberRoomTest)
#include "tst_subscriberroom.moc"
