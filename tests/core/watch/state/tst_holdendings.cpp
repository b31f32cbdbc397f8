// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/holdend.h"
#include "support/sentinelfixture.h"
#include "support/tcpproxy.h"
#include "support/testsupport.h"
#include "watch/holds/lossevidence.h"

#include <algorithm>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr int endingPatience = 30000;
QByteArray firstLockToken() { return "7f9c2ba4e88f827d616045507605853e"; }
QByteArray secondLockToken() { return "0b1d4c6e9a2f47b3815c7d0e3f6a9b24"; }

/// The event that ended the first hold of a key; a Gap event while there is none.
LockEvent firstEnding(GroupFixture& servers, const QByteArray& key)
{
    (void)servers.lock(key);
    const std::vector<LockEvent>& events = servers.mirror().events();
    const auto found = std::find_if(
        events.begin(), events.end(), [&key](const LockEvent& event) { return event.key == key && holdEndOf(event); });
    LockEvent none;
    none.kind = LockEventKind::Gap;
    return found == events.end() ? none : *found;
}

/// `ENDING` or `ENDING/CAUSE`; empty while the hold has not ended.
QString endingName(GroupFixture& servers, const QByteArray& key)
{
    const LockEvent event = firstEnding(servers, key);
    const std::optional<HoldEnd> end = holdEndOf(event);
    const QString cause = event.loss == LossCause::None ? QString() : u'/' + QString(lossCauseName(event.loss));
    return end ? holdEndName(*end) + cause : QString();
}

qint64 infoCalls(GroupFixture& servers)
{
    const QByteArray stats = servers.run(0, { "INFO", "commandstats" }).text;
    const qsizetype at = stats.indexOf("cmdstat_info:calls=") + 19;
    return stats.mid(at, stats.indexOf(',', at) - at).toLongLong();
}

void evictEverything(GroupFixture& servers)
{
    servers.run(0, { "CONFIG", "SET", "maxmemory-policy", "volatile-lru" });
    servers.run(0, { "CONFIG", "SET", "maxmemory", "1" });
    servers.run(0, { "PING" });
    servers.run(0, { "CONFIG", "SET", "maxmemory", "0" });
}

} // namespace

/// How holds end on real servers, in each way of listening.
class HoldEndingsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase_data();
    void init();
    void anExpiryIsReportedWhenAWaiterTakesOver();
    void aTtlOfZeroIsARelease();
    void oneEvictedLockIsALoss();
    void aReleaseOnAnEvictingServerIsNoLoss();
    void aFlushIsALoss();
    void aFlushOfAnotherDatabaseIsNoLoss();
    void aRestartLosesALockThatIsTakenAgain();
    void aFailoverLosesOnlyWhatWasNotReplicated();
    void holdsShorterThanARoundTripAreCounted();
    void aHashLockWithAnOrdinaryNameIsTimed();
    void briefHashLocksWithOrdinaryNamesAreCounted_data();
    void briefHashLocksWithOrdinaryNamesAreCounted();
    void aHoldEndsWithItsMessageAndNotWithTheRead();
    void aRestartLosesOnlyWhatItsSnapshotLacks();
    void aSnapshotWithEveryKeyIsProbablyComplete();

private:
    void watch(const ConnectionSpec& spec);
    void take(const QByteArray& key, const QByteArray& token = firstLockToken(), int server = 0)
    {
        m_servers->run(server, { "SET", key, token, "NX", "PX", "600000" });
    }

    void takeAsRedisson(const QByteArray& key)
    {
        m_servers->run(0,
            { "EVAL", "redis.call('HINCRBY', KEYS[1], ARGV[1], 1) redis.call('PEXPIRE', KEYS[1], 600000)", "1", key,
                "0f8fad5b-d9cb-469f-a165-70867728950e:36" });
    }

    std::unique_ptr<GroupFixture> m_servers;
    SandboxServer::Options m_options;
    ListenChoice m_listen = ListenChoice::Auto;
};

void HoldEndingsTest::initTestCase_data()
{
    QTest::addColumn<int>("listen");
    QTest::newRow("notifications") << int(ListenChoice::Notifications);
    QTest::newRow("tracking") << int(ListenChoice::Tracking);
    QTest::newRow("polling") << int(ListenChoice::Poll);
}

void HoldEndingsTest::init()
{
    QFETCH_GLOBAL(int, listen);
    m_listen = ListenChoice(listen);
    m_options = {};
    if (m_listen != ListenChoice::Notifications)
        m_options.notifyFlags.clear();
    m_servers = std::make_unique<GroupFixture>(1, m_options);
}

void HoldEndingsTest::watch(const ConnectionSpec& spec)
{
    WatchOptions options;
    options.listen = m_listen;
    m_servers->watch({ spec }, options);
    QTRY_VERIFY_WITH_TIMEOUT(m_servers->isWhole(), endingPatience);
}

void HoldEndingsTest::anExpiryIsReportedWhenAWaiterTakesOver()
{
    // If the server says that the lease ended before the watch was ready, the setup is repeated with a longer one.
    bool isListed = false;
    for (int ttlMs = 1500; ttlMs < endingPatience; ttlMs *= 2) {
        m_servers->run(0, { "SET", "lock:stock", firstLockToken(), "PX", QByteArray::number(ttlMs) });
        watch(m_servers->server(0).spec());
        isListed = bool(m_servers->lock("lock:stock"));
        if (isListed || m_servers->run(0, { "EXISTS", "lock:stock" }).number == 1)
            break;
        init();
    }
    QVERIFY(isListed);
    // The event loop does not run here, so the watch never sees the key free.
    while (m_servers->run(0, { "SET", "lock:stock", secondLockToken(), "NX", "PX", "600000" }).text != "OK")
        QThread::msleep(5);
    QTRY_COMPARE_WITH_TIMEOUT(endingName(*m_servers, "lock:stock"), QStringLiteral("expired"), endingPatience);
    QVERIFY(isExpiryUnderHolder(firstEnding(*m_servers, "lock:stock")));
    QTRY_VERIFY_WITH_TIMEOUT(m_servers->lock("lock:stock"), endingPatience);
    QCOMPARE(m_servers->lock("lock:stock")->token, secondLockToken());
    QVERIFY(m_servers->isConsistent());
}

void HoldEndingsTest::oneEvictedLockIsALoss()
{
    take("lock:job");
    watch(m_servers->server(0).spec());
    evictEverything(*m_servers);
    QTRY_COMPARE_WITH_TIMEOUT(endingName(*m_servers, "lock:job"), QStringLiteral("evicted/eviction"), endingPatience);
    QCOMPARE(firstEnding(*m_servers, "lock:job").certain, m_listen == ListenChoice::Notifications);
}

void HoldEndingsTest::aReleaseOnAnEvictingServerIsNoLoss()
{
    m_servers->run(0, { "SET", "lock:job", firstLockToken() }); // without a TTL, volatile-lru spares it
    watch(m_servers->server(0).spec());
    m_servers->run(0, { "SET", "page:1", "<html>", "EX", "600" });
    evictEverything(*m_servers);
    m_servers->run(0, { "DEL", "lock:job" });
    QTRY_VERIFY_WITH_TIMEOUT(!m_servers->lock("lock:job"), endingPatience);
    QCOMPARE(endingName(*m_servers, "lock:job"),
        m_listen == ListenChoice::Notifications ? QStringLiteral("released") : QStringLiteral("released/eviction"));
}

void HoldEndingsTest::aFlushIsALoss()
{
    take("lock:job");
    watch(m_servers->server(0).spec());
    m_servers->run(0, { "FLUSHALL" });
    QTRY_COMPARE_WITH_TIMEOUT(endingName(*m_servers, "lock:job"), QStringLiteral("lost/flush"), endingPatience);
}

void HoldEndingsTest::aFlushOfAnotherDatabaseIsNoLoss()
{
    take("lock:job");
    watch(m_servers->server(0).spec());
    m_servers->run(0, { "SELECT", "3" });
    m_servers->run(0, { "FLUSHDB" });
    m_servers->run(0, { "SELECT", "0" });
    m_servers->run(0, { "DEL", "lock:job" });
    QTRY_VERIFY_WITH_TIMEOUT(!m_servers->lock("lock:job"), endingPatience);
    QCOMPARE(firstEnding(*m_servers, "lock:job").kind, LockEventKind::Released);
}

void HoldEndingsTest::aRestartLosesALockThatIsTakenAgain()
{
    take("lock:again");
    take("lock:gone");
    watch(m_servers->server(0).spec());
    m_servers->server(0).kill();
    VERIFY_RESULT(m_servers->server(0).restart());
    BlockingClient(m_servers->server(0).socketPath()).run({ "SET", "lock:again", secondLockToken(), "PX", "600000" });
    QTRY_COMPARE_WITH_TIMEOUT(endingName(*m_servers, "lock:again"), QStringLiteral("lost/restart"), endingPatience);
    QTRY_COMPARE_WITH_TIMEOUT(endingName(*m_servers, "lock:gone"), QStringLiteral("lost/restart"), endingPatience);
}

void HoldEndingsTest::aFailoverLosesOnlyWhatWasNotReplicated()
{
    m_options.tcp = true;
    m_options.arguments = QStringList { QStringLiteral("--repl-diskless-sync-delay"), QStringLiteral("0") };
    m_servers = std::make_unique<GroupFixture>(2, m_options);
    m_servers->run(1, { "REPLICAOF", "127.0.0.1", QByteArray::number(m_servers->server(0).port()) });
    QTRY_VERIFY_WITH_TIMEOUT(m_servers->run(1, { "INFO" }).text.contains("master_link_status:up"), endingPatience);
    take("lock:kept");
    take("lock:released");
    QTRY_COMPARE_WITH_TIMEOUT(m_servers->run(1, { "DBSIZE" }).number, 2, endingPatience);
    TcpProxy address(m_servers->server(0).socketPath());
    watch(address.spec());
    take("lock:marker");
    QTRY_VERIFY_WITH_TIMEOUT(m_servers->lock("lock:marker"), endingPatience);
    // Until the watch has sampled the offset: each call of infoCalls() counts, too.
    qint64 calls = infoCalls(*m_servers);
    QVERIFY(QTest::qWaitFor([&] { return infoCalls(*m_servers) > ++calls; }, leastPatienceMs));
    QTRY_COMPARE_WITH_TIMEOUT(m_servers->run(1, { "DBSIZE" }).number, 3, endingPatience);
    m_servers->run(1, { "REPLICAOF", "NO", "ONE" });
    take("lock:lost");
    QTRY_VERIFY_WITH_TIMEOUT(m_servers->lock("lock:lost"), endingPatience);
    m_servers->run(1, { "DEL", "lock:released" });
    address.setServer(m_servers->server(1).socketPath());
    address.cut();
    QTRY_VERIFY_WITH_TIMEOUT(!m_servers->lock("lock:lost") && !m_servers->lock("lock:released"), endingPatience);
    QCOMPARE(firstEnding(*m_servers, "lock:lost").kind, LockEventKind::Forgotten);
    QCOMPARE(endingName(*m_servers, "lock:released"), QStringLiteral("released"));
    QVERIFY(firstEnding(*m_servers, "lock:released").inGap);
    QCOMPARE(endingName(*m_servers, "lock:kept"), QString());
    m_servers->stopWatching();
}

void HoldEndingsTest::holdsShorterThanARoundTripAreCounted()
{
    if (m_listen == ListenChoice::Poll)
        QSKIP("not applicable: nothing is announced");
    constexpr int holds = 20;
    TcpProxy link(m_servers->server(0).socketPath());
    watch(link.spec());
    const qint64 callsBefore = infoCalls(*m_servers);
    link.setDelay(20ms);
    for (int hold = 0; hold < holds; ++hold) {
        take("lock:stock");
        m_servers->run(0, { "DEL", "lock:stock" });
        m_servers->run(0, { "SET", "page:1", "<html>", "EX", "600" });
        m_servers->run(0, { "DEL", "page:1" });
    }
    const QList<LockEventKind> one { LockEventKind::Acquired, LockEventKind::Released };
    QList<LockEventKind> expected;
    for (int hold = 0; hold < holds; ++hold)
        expected += one;
    QTRY_VERIFY_WITH_TIMEOUT(
        !m_servers->lock("lock:stock") && m_servers->mirror().kindsOf("lock:stock") == expected, endingPatience);
    for (const LockEvent& event : m_servers->mirror().events())
        QVERIFY(event.key == "lock:stock" && event.unread && !event.hasToken);
    QVERIFY(infoCalls(*m_servers) - callsBefore < holds);
    QVERIFY(m_servers->isConsistent());
    m_servers->stopWatching();
}

// Valkey announces it as an expiry.
void HoldEndingsTest::aTtlOfZeroIsARelease()
{
    watch(m_servers->server(0).spec());
    take("lock:zero");
    take("lock:brief");
    QVERIFY(m_servers->settle());

    m_servers->run(0, { "PEXPIRE", "lock:zero", "0" });
    QTRY_COMPARE(endingName(*m_servers, "lock:zero"), QStringLiteral("released"));
    if (m_listen != ListenChoice::Notifications)
        return;
    m_servers->run(0, { "PEXPIRE", "lock:brief", "100" });
    QTRY_COMPARE(endingName(*m_servers, "lock:brief"), QStringLiteral("expired"));
}

void HoldEndingsTest::aHashLockWithAnOrdinaryNameIsTimed()
{
    if (m_listen == ListenChoice::Poll)
        QSKIP("not applicable: nothing is announced");
    watch(m_servers->server(0).spec());

    takeAsRedisson("seatmap:7");
    QVERIFY(m_servers->settle());
    m_servers->run(0, { "DEL", "seatmap:7" });
    QVERIFY(m_servers->settle());

    const HoldSummary hold = firstEnding(*m_servers, "seatmap:7").hold;
    QVERIFY(hold.isStartKnown && hold.heldMs >= 0);
}

void HoldEndingsTest::briefHashLocksWithOrdinaryNamesAreCounted_data()
{
    QTest::addColumn<bool>("hasLatch");
    QTest::newRow("a probe meets a hold") << false;
    QTest::newRow("the unlock latch names the lock") << true;
}

void HoldEndingsTest::briefHashLocksWithOrdinaryNamesAreCounted()
{
    if (m_listen == ListenChoice::Poll)
        QSKIP("not applicable: nothing is announced");
    QFETCH(const bool, hasLatch);
    TcpProxy link(m_servers->server(0).socketPath());
    watch(link.spec());
    link.setDelay(30ms);

    // The first hold is over before its key can be read.
    takeAsRedisson("seatmap:1");
    m_servers->run(0, { "DEL", "seatmap:1" });
    if (hasLatch)
        m_servers->run(0, { "SET", "redisson_unlock_latch:{seatmap:1}:4be1c0de", "1", "PX", "600000" });
    // Each hold is too short for the three round trips that a key of unknown type takes.
    for (int hold = 0; !hasLatch && hold < 40 && !holdEndOf(firstEnding(*m_servers, "seatmap:1")); ++hold) {
        takeAsRedisson("seatmap:1");
        QTest::qWait(70);
        m_servers->run(0, { "DEL", "seatmap:1" });
        QTest::qWait(150);
    }
    QVERIFY(m_servers->settle());

    for (const char* key : { "seatmap:2", "page:2" }) {
        takeAsRedisson(key);
        m_servers->run(0, { "DEL", key });
    }
    QVERIFY(m_servers->settle());
    const LockEvent ending = firstEnding(*m_servers, "seatmap:2");
    QVERIFY(ending.unread && ending.hold.isStartKnown);
    QVERIFY(m_servers->mirror().kindsOf("page:2").isEmpty());
    QVERIFY(m_servers->mirror().eventsDropped() > 0);
    m_servers->stopWatching();
}

// A loaded machine can only lengthen the lag. tst_holdtimes checks the exact lengths.
void HoldEndingsTest::aHoldEndsWithItsMessageAndNotWithTheRead()
{
    if (m_listen != ListenChoice::Tracking)
        QSKIP("not applicable: only client tracking needs a read after its message");
    TcpProxy link(m_servers->server(0).socketPath());
    watch(link.spec());
    link.setDelay(100ms);

    // A routine read that is already in flight can find a lock missing at once, but hardly every time.
    qint32 lagMs = 0;
    for (int attempt = 0; attempt < 10 && lagMs < 50; ++attempt) {
        const QByteArray key = "lock:stock:" + QByteArray::number(attempt);
        take(key);
        QTRY_VERIFY_WITH_TIMEOUT(m_servers->lock(key), endingPatience);
        m_servers->run(0, { "DEL", key });
        QTRY_COMPARE_WITH_TIMEOUT(endingName(*m_servers, key), QStringLiteral("released"), endingPatience);
        lagMs = firstEnding(*m_servers, key).hold.endLagMs;
    }
    QCOMPARE_GE(lagMs, 50);
    m_servers->stopWatching();
}

void HoldEndingsTest::aRestartLosesOnlyWhatItsSnapshotLacks()
{
    if (!m_servers->run(0, { "INFO", "persistence" }).text.contains("rdb_last_load_keys_loaded"))
        QSKIP("this server does not report what it has loaded");
    if (m_listen == ListenChoice::Poll)
        QSKIP("not applicable: polling does not observe the order of acquisitions");
    take("lock:released");
    watch(m_servers->server(0).spec());
    take("lock:kept");
    QTRY_VERIFY_WITH_TIMEOUT(m_servers->lock("lock:kept"), endingPatience);

    // The number of keys changes, as in a busy cache.
    m_servers->run(0, { "MSET", "page:1", "a", "page:2", "b", "page:3", "c" });
    m_servers->run(0, { "SAVE" });
    m_servers->run(0, { "DEL", "page:1", "page:2", "page:3" });
    take("lock:unsaved");
    QTRY_VERIFY_WITH_TIMEOUT(m_servers->lock("lock:unsaved"), endingPatience);

    // The event loop does not run here, so the holder reconnects before the watch does.
    m_servers->server(0).kill();
    QVERIFY(m_servers->server(0).restart());
    QCOMPARE(BlockingClient(m_servers->server(0).socketPath()).run({ "DEL", "lock:released" }).number, 1);
    QTRY_COMPARE_WITH_TIMEOUT(endingName(*m_servers, "lock:unsaved"), QStringLiteral("lost/restart"), endingPatience);
    QTRY_VERIFY_WITH_TIMEOUT(!endingName(*m_servers, "lock:released").isEmpty(), endingPatience);
    QCOMPARE(firstEnding(*m_servers, "lock:released").loss, LossCause::None);
}

void HoldEndingsTest::aSnapshotWithEveryKeyIsProbablyComplete()
{
    const auto verdictAfter = [](const QByteArray& info) {
        LossEvidence losses;
        losses.noteCounters(countersIn("run_id:a\ndb0:keys=20,expires=2\ndb1:keys=2,expires=0\n"), SteadyTime(10s));
        losses.setServerChange(LossCause::Restart);
        losses.noteCounters(countersIn(QByteArray("run_id:b\n" + info)), SteadyTime(20s));
        return losses.verdictOn({ .firstSeen = SteadyTime(5s), .isStale = true });
    };
    const LossVerdict complete = verdictAfter("rdb_last_load_keys_loaded:22\ncmdstat_del:calls=1,usec=1\n");
    QVERIFY(!complete.isLikely);
    QCOMPARE(complete.cause, LossCause::Restart); // the numbers may match by chance
    QVERIFY(verdictAfter("rdb_last_load_keys_loaded:21\ncmdstat_del:calls=1,usec=1\n").isLikely);
    QVERIFY(verdictAfter("rdb_last_load_keys_loaded:22\ncmdstat_get:calls=1,usec=1\n").isLikely);
}

QTEST_GUILESS_MAIN(HoldEndingsTest)
#include "tst_holdendings.moc"
