// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/tcpproxy.h"
#include "support/testsupport.h"
#include "support/watchfixture.h"
#include "watch/nodewatcher.h"

#include <QSignalSpy>

#include <algorithm>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr int patience = 20000;

} // namespace

/// The server goes away in every way there is and comes back: what was missed is told, and the table is right again.
class TestOutages : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void killAndRestart_data() { listenModes(); }
    void killAndRestart();
    void killedSubscription_data() { listenModes(); }
    void killedSubscription();
    void killedConnection();
    void serverAsleep();
    void aSilentServerMakesThePictureOld();
    void stoppedServerIsGivenUp();
    void stoppedForTenSeconds();
    void noTimeoutHidesASilentServer();
    void slowJustAfterTheHandshake_data();
    void slowJustAfterTheHandshake();
    void whoIsMadeAReplicaIsCalledSo();

private:
    static void listenModes();
};

void TestOutages::listenModes()
{
    QTest::addColumn<ListenChoice>("listen");
    QTest::addColumn<ListenMode>("mode");
    QTest::newRow("notifications") << ListenChoice::Notifications << ListenMode::Notifications;
    QTest::newRow("tracking") << ListenChoice::Tracking << ListenMode::Tracking;
}

namespace {

WatchOptions listeningBy(ListenChoice listen)
{
    WatchOptions options = WatchFixture::allKeys();
    options.listen = listen;
    return options;
}

bool hasGap(WatchFixture& fixture)
{
    const auto& events = fixture.mirror().events();
    return std::any_of(events.begin(), events.end(), [](const LockEvent& e) { return e.kind == LockEventKind::Gap; });
}

} // namespace

void TestOutages::killAndRestart()
{
    QFETCH(ListenChoice, listen);
    QFETCH(ListenMode, mode);
    WatchFixture fixture;
    fixture.run({ "SET", "old", "t", "PX", "60000" });
    fixture.watch(listeningBy(listen));
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    fixture.server().kill();
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("old") && fixture.lock("old")->state == LockState::Stale, patience);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.engine().status().gapOpen, patience);
    QTRY_COMPARE_WITH_TIMEOUT(fixture.engine().status().link, LinkState::Lost, patience);
    QVERIFY(!fixture.engine().status().completeness.complete);
    VERIFY_RESULT(fixture.server().restart());
    fixture.client().reconnect();
    fixture.run({ "SET", "new", "t", "PX", "60000" });
    QTRY_VERIFY_WITH_TIMEOUT(!fixture.lock("old") && fixture.lock("new") && fixture.isWhole(), patience);
    QVERIFY(!fixture.engine().status().gapOpen);
    QCOMPARE(fixture.lock("new")->state, LockState::Held);
    const auto& events = fixture.mirror().events();
    const auto gap
        = std::find_if(events.begin(), events.end(), [](const LockEvent& e) { return e.kind == LockEventKind::Gap; });
    QVERIFY(gap != events.end());
    QVERIFY(gap->sinceMs > 0 && gap->sinceMs < gap->atMs);
    QTRY_COMPARE_WITH_TIMEOUT(fixture.engine().status().listening, mode, patience);
    fixture.run({ "DEL", "new" });
    QTRY_VERIFY_WITH_TIMEOUT(!fixture.lock("new"), patience);
}

void TestOutages::killedSubscription()
{
    QFETCH(ListenChoice, listen);
    QFETCH(ListenMode, mode);
    WatchFixture fixture;
    fixture.run({ "SET", "old", "t", "PX", "60000" });
    fixture.watch(listeningBy(listen));
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    QCOMPARE(fixture.run({ "CLIENT", "KILL", "TYPE", "pubsub" }).number, 1);
    fixture.run({ "DEL", "old" });
    fixture.run({ "SET", "new", "t", "PX", "60000" });
    QTRY_VERIFY_WITH_TIMEOUT(!fixture.lock("old") && fixture.lock("new") && fixture.isWhole(), patience);
    QTRY_COMPARE_WITH_TIMEOUT(fixture.engine().status().listening, mode, patience);
    QVERIFY(hasGap(fixture));
    QVERIFY(!fixture.engine().status().gapOpen);
    fixture.run({ "SET", "heard", "t", "PX", "60000" });
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("heard"), patience);
}

void TestOutages::killedConnection()
{
    WatchFixture fixture;
    fixture.run({ "SET", "k", "t", "PX", "60000" });
    fixture.watch();
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    fixture.run({ "CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes" });
    fixture.run({ "SET", "k", "other", "PX", "60000" });
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("k") && fixture.lock("k")->token == "other" && fixture.isWhole(), patience);
    QCOMPARE(fixture.lock("k")->state, LockState::Held);
}

void TestOutages::serverAsleep()
{
    WatchFixture fixture;
    fixture.run({ "SET", "long", "t", "PX", "60000" });
    fixture.watch();
    QVERIFY(fixture.settle());
    QVERIFY(fixture.isWhole() && fixture.lock("long"));
    // The server reads its clock at some time between the request and the reply.
    const auto hasTrueDeadline = [&fixture] {
        const SteadyTime askedAt = steadyNow();
        const auto truth = Milliseconds(fixture.run({ "PTTL", "long" }).number);
        const LockRecord* lock = fixture.lock("long");
        return lock && lock->remaining(askedAt) > truth - 50ms && lock->remaining(steadyNow()) < truth + 50ms;
    };
    QTRY_VERIFY_WITH_TIMEOUT(hasTrueDeadline(), patience);

    fixture.run({ "SET", "short", "t", "PX", "2000" });
    QVERIFY(fixture.settle());
    QVERIFY(fixture.lock("short"));
    fixture.server().suspend();
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("short") && fixture.lock("short")->state == LockState::Due, patience);
    fixture.server().resume();
    QTRY_VERIFY_WITH_TIMEOUT(!fixture.lock("short"), patience);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("long") && fixture.lock("long")->state == LockState::Held, patience);
    QVERIFY(hasTrueDeadline());
    QCOMPARE(fixture.lock("long")->renewals, 0U);
}

/// Long before the link is given up.
void TestOutages::aSilentServerMakesThePictureOld()
{
    WatchFixture fixture;
    fixture.run({ "SET", "k", "t", "PX", "60000" });
    fixture.watch();
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    const auto isSilent = [&fixture] { return fixture.engine().status().silentSince.has_value(); };
    QVERIFY2(!QTest::qWaitFor(isSilent, 2500), "where nothing happens, nothing is wrong");
    fixture.server().suspend();
    const SteadyTime stoppedAt = steadyNow();
    QTRY_VERIFY_WITH_TIMEOUT(isSilent(), patience);
    const WatchStatus status = fixture.engine().status();
    QCOMPARE(status.link, LinkState::Ready);
    QVERIFY2(*status.silentSince <= stoppedAt + 100ms, "the age counts from the last byte");
    fixture.server().resume();
    QTRY_VERIFY_WITH_TIMEOUT(!isSilent(), patience);
    QVERIFY(!fixture.engine().status().gapOpen);
    QCOMPARE(fixture.lock("k")->state, LockState::Held);
}

void TestOutages::stoppedServerIsGivenUp()
{
    WatchFixture fixture;
    fixture.run({ "SET", "short", "t", "PX", "3000" });
    const SteadyTime expiredAt = steadyNow() + 3s;
    fixture.run({ "SET", "long", "t", "PX", "60000" });
    WatchOptions options = WatchFixture::allKeys();
    options.commandTimeout = 500ms; // so that the link is given up while the server stands still
    fixture.watch(options);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    fixture.server().suspend();
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("long")->state == LockState::Stale, 10'000);
    QVERIFY(fixture.lock("short"));
    QVERIFY(fixture.lock("short")->state != LockState::Held);
    // The gap begins with the last word, not when the silence had lasted too long.
    constexpr qint64 silence = 700; // at least 1.6 times the timeout, by another clock
    QVERIFY(QDateTime::currentMSecsSinceEpoch() - fixture.engine().status().gapSinceMs >= silence);
    QTRY_VERIFY_WITH_TIMEOUT(steadyNow() > expiredAt, patience);
    fixture.server().resume();
    QTRY_VERIFY_WITH_TIMEOUT(
        !fixture.lock("short") && fixture.lock("long")->state == LockState::Held && fixture.isWhole(), patience);
}

void TestOutages::stoppedForTenSeconds()
{
    WatchFixture fixture;
    fixture.run({ "SET", "short", "t", "PX", "3000" });
    fixture.run({ "SET", "long", "t", "PX", "60000" });
    fixture.watch(); // with the timeouts a user has
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    const SteadyTime end = steadyNow() + 10s;
    fixture.server().suspend();
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("short")->state != LockState::Held, 10'000);
    QTRY_VERIFY_WITH_TIMEOUT(steadyNow() >= end, 11'000);
    fixture.server().resume();
    fixture.run({ "SET", "new", "t", "PX", "60000" });
    fixture.run({ "PEXPIRE", "long", "90000" });
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("new") && !fixture.lock("short") && fixture.isWhole(), patience);
    QCOMPARE(fixture.lock("long")->state, LockState::Held);
    QVERIFY(fixture.lock("long")->remaining(steadyNow()) > 80s);
    QVERIFY(!fixture.engine().status().gapOpen);
    QVERIFY(fixture.isConsistent());
}

void TestOutages::noTimeoutHidesASilentServer()
{
    WatchFixture fixture;
    fixture.run({ "SET", "old", "t", "PX", "120000" });
    WatchOptions options = listeningBy(ListenChoice::Poll);
    options.commandTimeout = 60s;
    fixture.watch(options);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    fixture.server().suspend();
    QTRY_COMPARE_WITH_TIMEOUT(fixture.engine().status().link, LinkState::Lost, 15'000);
    QCOMPARE(fixture.lock("old")->state, LockState::Stale);
    fixture.server().resume();
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.lock("old")->state == LockState::Held, patience);
}

void TestOutages::slowJustAfterTheHandshake_data()
{
    QTest::addColumn<bool>("follow");
    QTest::newRow("watch") << true;
    QTest::newRow("listing") << false;
}

// For longer than an answer may take, and not long enough for the link to be given up.
void TestOutages::slowJustAfterTheHandshake()
{
    QFETCH(bool, follow);
    WatchFixture fixture;
    fixture.run({ "SET", "k", "t", "PX", "60000" });
    TcpProxy proxy(fixture.server().socketPath());
    const Clock& clock = SystemClock::instance();
    LockTracker tracker(clock, { false, true, {}, true, true });
    WatchOptions options = WatchFixture::allKeys();
    options.follow = follow;
    options.commandTimeout = 2s;
    NodeWatcher watcher(proxy.spec(), std::make_shared<const CommandGate>(), options, clock, tracker);
    QSignalSpy failed(&watcher, &NodeWatcher::failed);
    bool isThrough = false;
    connect(&watcher, &NodeWatcher::statusChanged, this, [&] {
        if (watcher.link() == LinkState::Ready && !std::exchange(isThrough, true))
            proxy.setStalled(true);
    });
    watcher.start();
    const auto error = [&watcher] {
        WatchStatus status;
        watcher.fillStatus(status);
        return status.error;
    };
    QTRY_VERIFY_WITH_TIMEOUT(error(), patience);
    QVERIFY2(error()->detail.startsWith(QLatin1StringView("INFO")), "a question, not the link");
    QCOMPARE(failed.size(), follow ? 0 : 1);
    proxy.setStalled(false);
    if (!follow)
        return;
    QTRY_VERIFY_WITH_TIMEOUT(watcher.gap().isWhole(), patience);
    QVERIFY(tracker.knows("k"));
    QVERIFY(!error());
    QCOMPARE(watcher.traffic().reconnects, 0U);
}

/// Its links stay.
void TestOutages::whoIsMadeAReplicaIsCalledSo()
{
    WatchFixture fixture;
    fixture.watch(WatchFixture::allKeys());
    QTRY_COMPARE_WITH_TIMEOUT(fixture.engine().status().serverRole, QByteArray("master"), patience);
    fixture.run({ "REPLICAOF", "127.0.0.1", "1" });
    QTRY_COMPARE_WITH_TIMEOUT(fixture.engine().status().serverRole, QByteArray("slave"), 2 * patience);
    QCOMPARE(fixture.engine().status().link, LinkState::Ready);
}

QTEST_GUILESS_MAIN(TestOutages)
#include "tst_outages.moc"
