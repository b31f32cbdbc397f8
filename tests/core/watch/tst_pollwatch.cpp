// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/watchengine.h"

#include "locks/status/coverage.h"
#include "support/testsupport.h"
#include "support/watchfixture.h"

#include <QElapsedTimer>
#include <QTimer>

#include <deque>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr int pollPatienceMs = 40'000;
constexpr const char* heldToken = "5f0c2a9e7b1d4c3aa6e8d0b2f4a61c37";
constexpr const char* redissonHolder = "8743c9c0-0795-4907-87fd-6c719a6b4586:1";

WatchOptions listeningBy(ListenChoice listen, bool isEager)
{
    WatchOptions options;
    options.listen = listen;
    options.probesEagerly = isEager;
    return options;
}

/// A server with locks, clients that repeat commands, and any number of watches. The tests run several at once, because
/// the idle time needs seconds to show anything.
class PolledServer : public QObject {
public:
    explicit PolledServer(const QStringList& arguments = {})
        : m_fixture({ .arguments = arguments })
    {
        connect(&m_pull, &QTimer::timeout, this, &PolledServer::pull);
        m_pull.start(20ms);
    }
    BlockingClient::Answer run(const QList<QByteArray>& command) { return m_fixture.run(command); }
    void hold(const QByteArray& key) { run({ "SET", key, heldToken, "EX", "600" }); }
    void holdHash(const QByteArray& key)
    {
        run({ "HSET", key, redissonHolder, "1" });
        run({ "EXPIRE", key, "600" });
    }
    QTimer& repeat(Milliseconds interval, const QList<QByteArray>& command)
    {
        QTimer& timer = m_clients.emplace_back();
        connect(&timer, &QTimer::timeout, this, [this, command] { run(command); });
        timer.start(interval);
        return timer;
    }
    QTimer& poll(const QByteArray& key, Milliseconds interval)
    {
        return repeat(interval, { "SET", key, "waiter", "NX", "EX", "600" });
    }
    void watch(const WatchOptions& options)
    {
        Watch& added = m_watches.emplace_back();
        added.engine
            = std::make_unique<WatchEngine>(m_fixture.server().spec(), std::make_shared<CommandGate>(true), options);
        added.engine->start();
    }
    /// As `watch lockscope-cli list` does.
    void listRepeatedly(Milliseconds interval)
    {
        QTimer& timer = m_clients.emplace_back();
        connect(&timer, &QTimer::timeout, this,
            [this] { m_fixture.watch({ .matches = {}, .families = {}, .databases = {}, .follow = false }); });
        timer.start(interval);
    }
    /// As a Force-release dialog or a repeated `show` does.
    void inspectRepeatedly(const QByteArray& key, Milliseconds interval)
    {
        QTimer& timer = m_clients.emplace_back();
        connect(&timer, &QTimer::timeout, this, [this, key] {
            run({ "OBJECT", "REFCOUNT", key });
            run({ "GETRANGE", key, "0", "99" });
        });
        timer.start(interval);
    }
    [[nodiscard]] WatchStatus status() const { return m_watches.front().engine->status(); }
    /// As the first watch knows them.
    [[nodiscard]] LockDoubts doubts(const QByteArray& key) const
    {
        const LockRecord* lock = m_watches.front().mirror.find(key);
        return lock && lock->extras->doubts ? *lock->extras->doubts : LockDoubts();
    }
    [[nodiscard]] bool isQuiet(const QByteArray& key) const
    {
        return doubts(key).isPollingKnown && !doubts(key).isPolled();
    }
    [[nodiscard]] const DeltaMirror& mirror() const { return m_watches.front().mirror; }
    [[nodiscard]] quint32 scans() const { return m_watches.front().engine->status().completeness.pass; }
    /// By any watch at any time.
    [[nodiscard]] QSet<QByteArray> everPolled() const { return m_everPolled; }
    [[nodiscard]] qint64 callsOf(const QByteArray& command)
    {
        const QByteArray stats = run({ "INFO", "commandstats" }).text;
        const QByteArray field = "cmdstat_" + command + ":calls=";
        const qsizetype at = stats.indexOf(field);
        return at < 0 ? 0 : stats.mid(at + field.size(), 12).split(',').first().toLongLong();
    }

private:
    struct Watch {
        std::unique_ptr<WatchEngine> engine;
        DeltaMirror mirror;
    };
    void pull()
    {
        for (Watch& one : m_watches) {
            if (!one.engine->hasDelta() || !one.mirror.pull(*one.engine))
                continue;
            for (const LockRecord& lock : one.mirror.locks()) {
                if (lock.extras->doubts && lock.extras->doubts->isPolled())
                    m_everPolled.insert(lock.key);
            }
        }
    }

    WatchFixture m_fixture;
    std::deque<Watch> m_watches;
    std::deque<QTimer> m_clients;
    QTimer m_pull;
    QSet<QByteArray> m_everPolled;
};

} // namespace

class PollWatchTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void pollingIsFoundAndEnds();
    void otherAccessesAreNoPolling();
    void pollingIsFoundBetweenOtherAccesses();
    void obstaclesAreReported();
    void manyLocksAreNotProbedOneByOne();
};

void PollWatchTest::pollingIsFoundAndEnds()
{
    std::deque<PolledServer> servers;
    std::vector<QTimer*> leaving;
    for (const auto& [listen, isEager] : { std::pair(ListenChoice::Tracking, true), std::pair(ListenChoice::Poll, true),
             std::pair(ListenChoice::Notifications, false), std::pair(ListenChoice::Poll, false) }) {
        PolledServer& server = servers.emplace_back();
        for (const char* key : { "lock:fast", "lock:slow", "lock:renewed", "lock:left", "lock:quiet" })
            server.hold(key);
        server.poll("lock:fast", 50ms);
        server.poll("lock:slow", 2s);
        server.poll("lock:renewed", 200ms);
        server.repeat(4s, { "PEXPIRE", "lock:renewed", "600000" });
        leaving.push_back(&server.poll("lock:left", 200ms));
        server.watch(listeningBy(listen, isEager));
    }
    PolledServer& tracked = servers.front();
    tracked.watch(listeningBy(ListenChoice::Tracking, false)); // a recorder does not hide the polling
    tracked.run({ "SET", "lock:forever", heldToken });
    tracked.poll("lock:forever", 200ms);
    tracked.holdHash("orders");
    tracked.repeat(200ms, { "HEXISTS", "orders", "waiter" });
    for (size_t i = 0; i < servers.size(); ++i) {
        QTRY_VERIFY_WITH_TIMEOUT(servers[i].doubts("lock:left").isPolled(), pollPatienceMs);
        leaving[i]->stop();
    }
    for (PolledServer& server : servers) {
        for (const char* key : { "lock:fast", "lock:slow", "lock:renewed" })
            QTRY_VERIFY2_WITH_TIMEOUT(server.doubts(key).isPolled(), key, pollPatienceMs);
        QTRY_VERIFY_WITH_TIMEOUT(server.isQuiet("lock:left"), pollPatienceMs);
        QVERIFY(!server.everPolled().contains("lock:quiet"));
        QVERIFY(server.doubts("lock:fast").lastPolled > server.doubts("lock:fast").polledSince);
    }
    QVERIFY(tracked.doubts("lock:forever").isPolled());
    QVERIFY(tracked.doubts("orders").isPolled());
    QVERIFY(tracked.isQuiet("lock:quiet"));
    // The evidence ends with the hold.
    tracked.run({ "SET", "lock:fast", "7d0c3e5a5b8f4c839f0e2f6d1f1b7a10", "EX", "600" });
    QTRY_VERIFY(tracked.mirror().find("lock:fast")->token.startsWith("7d0c"));
    QVERIFY(!tracked.doubts("lock:fast").isPolled());
}

void PollWatchTest::otherAccessesAreNoPolling()
{
    std::deque<PolledServer> servers;
    const auto add = [&servers](ListenChoice first, ListenChoice second, const QStringList& arguments = {}) -> auto&
    {
        PolledServer& server = servers.emplace_back(arguments);
        server.hold("lock:quiet");
        server.hold("lock:renewed");
        server.repeat(2500ms, { "PEXPIRE", "lock:renewed", "600000" });
        server.run({ "SET", "lock:forever", heldToken });
        server.holdHash("orders");
        server.repeat(100ms, { "PTTL", "lock:quiet" }); // a dashboard
        server.watch(listeningBy(first, true));
        server.watch(listeningBy(second, false));
        return server;
    };
    PolledServer& usual = add(ListenChoice::Tracking, ListenChoice::Tracking);
    // Some servers keep one object, and one idle time, for all keys with this value.
    usual.run({ "SET", "lock:one", "1", "EX", "600" });
    usual.run({ "SET", "visits", "1" });
    usual.repeat(100ms, { "GET", "visits" });
    add(ListenChoice::Tracking, ListenChoice::Poll);
    add(ListenChoice::Poll, ListenChoice::Poll);
    add(ListenChoice::Notifications, ListenChoice::Tracking).listRepeatedly(1700ms);
    add(ListenChoice::Tracking, ListenChoice::Poll).run({ "ACL", "SETUSER", "default", "-info" });
    PolledServer& frequency = add(ListenChoice::Tracking, ListenChoice::Tracking,
        { QStringLiteral("--maxmemory-policy"), QStringLiteral("allkeys-lfu") });
    frequency.poll("lock:quiet", 100ms);
    for (const char* key : { "lock:quiet", "lock:forever", "orders" })
        QTRY_VERIFY2_WITH_TIMEOUT(usual.isQuiet(key), key, pollPatienceMs);
    for (const PolledServer& server : servers) {
        QVERIFY(server.mirror().size() >= 4);
        QCOMPARE(server.everPolled(), QSet<QByteArray>());
    }
    QVERIFY(!frequency.doubts("lock:quiet").isPollingKnown);
    // The watches have left the idle time alone, unless they had to read the value once more.
    QVERIFY(usual.callsOf("getrange") < 60);
}

void PollWatchTest::pollingIsFoundBetweenOtherAccesses()
{
    std::deque<PolledServer> servers;
    for (const bool isEager : { true, false }) {
        for (const bool isInspected : { true, false }) {
            PolledServer& server = servers.emplace_back();
            server.hold("lock:polled");
            server.hold("lock:other");
            server.poll("lock:polled", 100ms);
            if (isInspected)
                server.inspectRepeatedly("lock:other", 730ms);
            for (const char* key : { "lock:polled", "lock:other" }) {
                if (!isInspected)
                    server.repeat(1130ms, { "PEXPIRE", key, "600000" });
            }
            server.watch(listeningBy(ListenChoice::Tracking, isEager));
        }
    }
    for (PolledServer& server : servers)
        QTRY_VERIFY_WITH_TIMEOUT(server.doubts("lock:polled").isPolled(), pollPatienceMs);
    for (PolledServer& server : servers)
        QCOMPARE(server.everPolled(), QSet<QByteArray> { "lock:polled" });
}

void PollWatchTest::obstaclesAreReported()
{
    PolledServer refusing;
    PolledServer saving({ QStringLiteral("--rdb-key-save-delay"), QStringLiteral("30000000") });
    PolledServer counting({ QStringLiteral("--maxmemory-policy"), QStringLiteral("volatile-lfu") });
    for (PolledServer* server : { &refusing, &saving, &counting }) {
        server->hold("lock:polled");
        server->watch(listeningBy(ListenChoice::Tracking, true));
    }
    refusing.poll("lock:polled", 100ms);
    saving.run({ "BGSAVE" });
    QTRY_COMPARE(counting.status().pollingObstacle, PollingObstacle::EvictionPolicy);
    QTRY_COMPARE_WITH_TIMEOUT(saving.status().pollingObstacle, PollingObstacle::Save, pollPatienceMs);
    saving.run({ "FLUSHALL" }); // ends the child process
    QTRY_VERIFY_WITH_TIMEOUT(refusing.doubts("lock:polled").isPolled(), pollPatienceMs);
    QVERIFY(!waitersUnseenSpot(refusing.status()));
    refusing.run({ "ACL", "SETUSER", "default", "-object" });
    QTRY_VERIFY_WITH_TIMEOUT(refusing.doubts("lock:polled").isPollingUnobserved(), pollPatienceMs);
    QVERIFY(waitersUnseenSpot(refusing.status()).value_or(BlindSpot()).message.contains(u"OBJECT IDLETIME"));
}

void PollWatchTest::manyLocksAreNotProbedOneByOne()
{
    constexpr int locks = 5000;
    PolledServer server;
    // The locks have no TTL, because a deadline that was read during a delay is read again at an unpredictable time.
    server.run({ "EVAL", "for i = 1, ARGV[1] do redis.call('SET', 'lock:' .. i, ARGV[2] .. i) end", "0",
        QByteArray::number(locks), heldToken });
    server.watch(listeningBy(ListenChoice::Tracking, false));
    QTRY_COMPARE_WITH_TIMEOUT(server.mirror().size(), locks, pollPatienceMs);
    // Reads that still wait were requested before the measured period.
    QTRY_VERIFY_WITH_TIMEOUT(server.scans() >= 3 && server.status().verifyBacklog == 0, pollPatienceMs);
    QElapsedTimer clock;
    clock.start();
    const qint64 before = server.callsOf("pttl");
    QTRY_VERIFY_WITH_TIMEOUT(server.callsOf("pttl") >= before + 120, pollPatienceMs);
    const qint64 checks = server.callsOf("pttl") - before;
    // After a stall, the reads of two seconds can arrive together.
    QVERIFY2(checks <= 25 * clock.elapsed() / 1000 + 50,
        qPrintable(QStringLiteral("%1 checks in %2 ms").arg(checks).arg(clock.elapsed())));
}

QTEST_GUILESS_MAIN(PollWatchTest)
#include "tst_pollwatch.moc"
