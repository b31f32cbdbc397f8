// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/writetracker.h"
#include "operations/release/guardedhold.h"
#include "redis/sandboxserver.h"
#include "support/repeatedholds.h"

#include <QTest>

namespace lockscope {

using namespace std::chrono_literals;

/// What a guard concludes from the writes to a key, and that it counts all of them.
class HoldGuardsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void lossNeedsOneConfirmationOfItsOwn();
    void slowReplyIsNoWrite();
    void narrowingLosesNoWrite();
    void failedNarrowingKeepsTheTracker();
};

void HoldGuardsTest::lossNeedsOneConfirmationOfItsOwn()
{
    LockInspection lock;
    lock.exists = lock.hasToken = true;
    lock.type = "string";
    lock.token = "k3Jd9XbQ7mZp2LwR8sTf5VnA";
    lock.at = SteadyTime() + 1h;
    lock.writes = { KeyWrites::State::Known, 1, lock.at };
    HoldGuard guard = guardAfterRead({ .onWrite = HoldGuard::OnWrite::Ask }, lock, lock.token);
    QVERIFY(guard.needsConfirmation());
    guard.onWrite = HoldGuard::OnWrite::Accept;

    lock.writes = { KeyWrites::State::Lost };
    guard = guardAfterRead(guard, lock, lock.token);
    QVERIFY(guard.needsConfirmation());
    QVERIFY(guardError(guard, lock.at).detail.contains(u"can no longer watch"));

    guard.onWrite = HoldGuard::OnWrite::Accept;
    QVERIFY(guardAfterRead(guard, lock, lock.token).permitsAction());
}

void HoldGuardsTest::slowReplyIsNoWrite()
{
    LockInspection lock;
    lock.exists = lock.hasToken = true;
    lock.type = "string";
    lock.token = "web-1:4711";
    lock.ttlMs = 600'000;
    lock.at = SteadyTime() + 1h;
    lock.writes = { KeyWrites::State::Known };
    const HoldGuard unwatched = guardAfterRead({ .onWrite = HoldGuard::OnWrite::Ask }, lock, lock.token);
    HoldGuard watched = unwatched;
    watched.watch = std::make_shared<const char>();

    lock.at += 3s;
    lock.ttlErrorMs = 3'000;
    const HoldGuard afterSlowReply = guardAfterRead(watched, lock, lock.token);
    QVERIFY(afterSlowReply.permitsAction());
    QVERIFY(afterSlowReply.deadline == watched.deadline);
    // A watch that began after the last read says nothing about the time before.
    QVERIFY(guardAfterRead(unwatched, lock, lock.token).needsConfirmation());

    lock.writes.count = 1;
    QVERIFY(guardAfterRead(watched, lock, lock.token).needsConfirmation());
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
