// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/writetracker.h"
#include "operations/release/guardedhold.h"
#include "redis/sandboxserver.h"
#include "support/repeatedholds.h"
#include "support/testseed.h"

#include <QTest>

namespace lockscope {

using namespace std::chrono_literals;

namespace {

/// A guarded string lock with a TTL, on a virtual clock.
struct SteppedHold {
    static constexpr Milliseconds lease = 30s;
    static constexpr Milliseconds readInterval = 1150ms;

    SteppedHold()
    {
        lock.exists = lock.hasToken = true;
        lock.type = "string";
        lock.token = "k3Jd9XbQ7mZp2LwR8sTf5VnA";
        lock.writes.state = KeyWrites::State::Known;
        readAt(0ms);
    }
    void writeAt(Milliseconds time)
    {
        ++lock.writes.count;
        lock.writes.lastAt = start + time;
        expiry = time + lease;
    }
    void readAt(Milliseconds time)
    {
        lock.at = start + time;
        lock.ttlMs = (expiry - time).count();
        guard = guardAfterRead(guard, lock, lock.token);
    }

    const SteadyTime start = SteadyTime() + 1h;
    Milliseconds expiry = lease;
    LockInspection lock;
    HoldGuard guard { .onWrite = HoldGuard::OnWrite::Ask };
};

} // namespace

/// What a guard concludes from the writes to a key, and that it counts all of them.
class HoldGuardsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void oneConfirmationCoversRenewalsAtAnyPace();
    void noConfirmationCoversALaterHold_data();
    void noConfirmationCoversALaterHold();
    void noConfirmationCoversALaterLoss();
    void narrowingLosesNoWrite();
    void failedNarrowingKeepsTheTracker();
};

void HoldGuardsTest::oneConfirmationCoversRenewalsAtAnyPace()
{
    QRandomGenerator random(testSeed());
    for (int run = 0; run < 200; ++run) {
        const Milliseconds period(5 + random.bounded(run % 2 == 0 ? 1500 : 15'000));
        SteppedHold hold;
        Milliseconds renewal(1 + random.bounded(int(period.count())));
        for (Milliseconds read = 0ms; read < 1min;) {
            read += Milliseconds(1 + random.bounded(20'000)); // a large batch is read rarely
            for (; renewal <= read; renewal += period)
                hold.writeAt(renewal);
            hold.readAt(read);
            if (hold.guard.isWritten && hold.guard.onWrite == HoldGuard::OnWrite::Ask) {
                QVERIFY(hold.guard.needsConfirmation());
                hold.guard.onWrite = HoldGuard::OnWrite::Accept;
            }
            QVERIFY2(hold.guard.permitsAction(), QByteArray::number(qint64(period.count())).constData());
        }
    }
}

void HoldGuardsTest::noConfirmationCoversALaterHold_data()
{
    QTest::addColumn<bool>("isAnswered");
    QTest::newRow("while the question stands") << false;
    QTest::newRow("after the answer") << true;
}

void HoldGuardsTest::noConfirmationCoversALaterHold()
{
    QFETCH(const bool, isAnswered);
    QRandomGenerator random(testSeed());
    for (int run = 0; run < 200; ++run) {
        SteppedHold hold;
        hold.writeAt(Milliseconds(random.bounded(1000)));
        Milliseconds read = 0ms;
        for (int reads = 2 + random.bounded(8); reads > 0; --reads)
            hold.readAt(read += SteppedHold::readInterval);
        QVERIFY(hold.guard.needsConfirmation());
        hold.guard.onWrite = isAnswered ? HoldGuard::OnWrite::Accept : HoldGuard::OnWrite::Ask;

        // The lock is free only between two reads.
        const Milliseconds released = read + Milliseconds(random.bounded(570));
        hold.writeAt(released);
        hold.writeAt(released + Milliseconds(random.bounded(570)));
        hold.readAt(read + SteppedHold::readInterval);
        hold.guard.onWrite = HoldGuard::OnWrite::Accept;
        QVERIFY(!hold.guard.permitsAction());
    }
}

void HoldGuardsTest::noConfirmationCoversALaterLoss()
{
    SteppedHold hold;
    hold.writeAt(500ms);
    hold.readAt(1s);
    hold.guard.onWrite = HoldGuard::OnWrite::Accept;
    hold.lock.writes = { KeyWrites::State::Lost };
    hold.readAt(2s);
    QVERIFY(!hold.guard.permitsAction());
    QVERIFY(guardError(hold.guard, hold.lock.at).detail.contains(u"can no longer watch"));
}

void HoldGuardsTest::narrowingLosesNoWrite()
{
    const std::unique_ptr<SandboxServer> server = std::move(*SandboxServer::start());
    BlockingClient client(server->socketPath());
    TcpProxy proxy(server->socketPath());
    WriteTracker tracker(proxy.spec(), std::make_shared<CommandGate>(), 1min, {});
    QTRY_VERIFY_WITH_TIMEOUT(tracker.writesOf({}).isKnown(), 60'000);

    QByteArrayList written;
    const auto writeAnotherKey = [&] {
        written += "lock:" + QByteArray::number(written.size());
        client.run({ "SET", written.constLast(), "1" });
    };
    const auto catchUp = [&tracker] {
        const auto isDone = std::make_shared<bool>(false);
        tracker.catchUp([isDone] { *isDone = true; });
        return waitWithoutSleeping([isDone] { return *isDone; });
    };
    writeAnotherKey();
    QVERIFY(catchUp());

    // One write precedes each request of either connection.
    connect(&proxy, &TcpProxy::requestArrived, &tracker, writeAnotherKey);
    tracker.narrow({ "lock:" });
    QVERIFY(catchUp());
    proxy.disconnect(&tracker);
    client.run({ "SET", "cache:page", "1" });
    writeAnotherKey();
    QVERIFY(catchUp());

    for (const QByteArray& key : std::as_const(written)) {
        tracker.keep(key);
        const KeyWrites writes = tracker.writesOf(key);
        QVERIFY2(writes.isKnown() && writes.coversScan && writes.count > 0, key.constData());
    }
    QCOMPARE(tracker.writesOf(written.constFirst()).count, 1U);
    QCOMPARE(tracker.writesOf(written.constLast()).count, 1U);
    tracker.keep("cache:page");
    QCOMPARE(tracker.writesOf("cache:page").count, 0U);
}

void HoldGuardsTest::failedNarrowingKeepsTheTracker()
{
    const std::unique_ptr<SandboxServer> server = std::move(*SandboxServer::start());
    BlockingClient client(server->socketPath());
    bool isSettled = false;
    WriteTracker tracker(server->spec(), std::make_shared<CommandGate>(), 1min, {});
    tracker.keep("lock:a");
    QTRY_VERIFY_WITH_TIMEOUT(tracker.writesOf("lock:a").isKnown(), 60'000);

    client.run({ "ACL", "SETUSER", "default", "-client|tracking" });
    tracker.narrow({ "lock:" });
    tracker.whenSettled([&isSettled] { isSettled = true; });
    QTRY_VERIFY_WITH_TIMEOUT(isSettled, 60'000);
    client.run({ "SET", "lock:a", "1" });
    QTRY_COMPARE_WITH_TIMEOUT(tracker.writesOf("lock:a").count, 1U, 60'000);
    QVERIFY(tracker.writesOf("lock:a").isKnown());
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::HoldGuardsTest)
#include "tst_holdguards.moc"
