// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/groupfixture.h"
#include "support/tcpproxy.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

/// After settle(), an assertion about the table needs no wait.
class WatchSyncTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyChangeHasArrived_data();
    void everyChangeHasArrived();
    void theSlowestMasterHasVoted();
    void aLostConnectionDelaysTheResult();
};

void WatchSyncTest::everyChangeHasArrived_data()
{
    QTest::addColumn<ListenChoice>("listen");
    QTest::addColumn<int>("delayMs");
    for (const int delayMs : { 0, 60 }) {
        QTest::addRow("notifications, %d ms", delayMs) << ListenChoice::Notifications << delayMs;
        QTest::addRow("tracking, %d ms", delayMs) << ListenChoice::Tracking << delayMs;
        QTest::addRow("polling, %d ms", delayMs) << ListenChoice::Poll << delayMs;
    }
}

void WatchSyncTest::everyChangeHasArrived()
{
    QFETCH(ListenChoice, listen);
    QFETCH(int, delayMs);
    GroupFixture fixture(1);
    TcpProxy link(fixture.server(0).socketPath());
    link.setDelay(Milliseconds(delayMs));
    WatchOptions options = WatchFixture::allKeys();
    options.listen = listen;

    fixture.run(0, { "SET", "lock:old", "first", "EX", "600" });
    fixture.watch({ link.spec() }, options);
    QVERIFY(fixture.settle());
    QVERIFY(fixture.isWhole() && fixture.lock("lock:old"));

    // A hash takes several round trips to read.
    fixture.run(0, { "EVAL", "for i = 1, 200 do redis.call('SET', 'lock:' .. i, 'first', 'EX', 600) end", "0" });
    fixture.run(0, { "HSET", "lock:hash", "3f0c7a52-91be-4d06-8a47-c25e60b1d9f3:61", "1" });
    fixture.run(0, { "EXPIRE", "lock:hash", "600" });
    QVERIFY(fixture.settle());
    QCOMPARE(fixture.mirror().size(), 202);

    fixture.run(0, { "SET", "lock:200", "second", "KEEPTTL" });
    fixture.run(0, { "DEL", "lock:old" });
    QVERIFY(fixture.settle());
    QCOMPARE(fixture.lock("lock:200")->token, QByteArray("second"));
    QVERIFY(!fixture.lock("lock:old"));
    QVERIFY(fixture.isConsistent());
}

void WatchSyncTest::theSlowestMasterHasVoted()
{
    GroupFixture fixture(3);
    TcpProxy slow(fixture.server(2).socketPath());
    fixture.watch({ fixture.server(0).spec(), fixture.server(1).spec(), slow.spec() });
    QVERIFY(fixture.settle());

    fixture.run(0, { "SET", "lock:a", "token", "EX", "600" });
    QVERIFY(fixture.settle());
    QVERIFY(fixture.lock("lock:a"));
    QCOMPARE(fixture.lock("lock:a")->state, LockState::Minority);

    slow.setDelay(150ms);
    fixture.run(2, { "SET", "lock:a", "token", "EX", "600" });
    QVERIFY(fixture.settle());
    QCOMPARE(fixture.lock("lock:a")->state, LockState::Quorum);
}

void WatchSyncTest::aLostConnectionDelaysTheResult()
{
    GroupFixture fixture(1);
    TcpProxy link(fixture.server(0).socketPath());
    fixture.watch({ link.spec() });
    QVERIFY(fixture.settle());

    // The notification and the markers are lost with the connection.
    link.setStalled(true);
    fixture.run(0, { "SET", "lock:a", "token", "EX", "600" });
    QTimer::singleShot(300ms, &link, [&link] {
        link.cut();
        link.setStalled(false);
    });
    QVERIFY(fixture.settle());
    QVERIFY(fixture.isWhole() && fixture.lock("lock:a"));
}

QTEST_GUILESS_MAIN(WatchSyncTest)
#include "tst_watchsync.moc"
