// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/suspicions.h"
#include "support/connectionsupport.h"
#include "support/testsupport.h"
#include "support/watchfixture.h"
#include "watch/holderwatch.h"

#include <QElapsedTimer>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr int patienceMs = 60'000;

} // namespace

/// A real server, holders that renew and stop, and connections that go away.
class TestHolders : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aHolderThatStopsRenewing();
    void aConnectionThatGoesAway();
    void aServerRestartProvesNoHolderGone();
    void anotherNodesLocksAreNotJudged();
    void withoutTheRightToListClients();
};

void TestHolders::aHolderThatStopsRenewing()
{
    WatchFixture fixture;
    fixture.run({ "SET", "lock:job", "token", "PX", "60000" });
    fixture.watch();
    QVERIFY(fixture.settle());
    QVERIFY(fixture.lock("lock:job"));
    QElapsedTimer running;
    running.start();
    constexpr int period = 400;
    for (int i = 1; i <= 6; ++i) {
        QTRY_VERIFY_WITH_TIMEOUT(running.elapsed() >= period, patienceMs);
        fixture.run({ "PEXPIRE", "lock:job", "60000" });
        running.start(); // a late renewal must not shorten the next interval
        // The server merges what comes faster than it is read: each is waited for.
        QVERIFY(fixture.settle());
        QCOMPARE(int(fixture.lock("lock:job")->renewals), i);
    }
    const LockRecord* lock = fixture.lock("lock:job");
    QVERIFY(lock->extras->rhythm && lock->extras->rhythm->periodMs > 0);
    // Under load the client's own beats are late; never early.
    QVERIFY2(lock->extras->rhythm->periodMs >= period / 2, qPrintable(QString::number(lock->extras->rhythm->periodMs)));
    QVERIFY(!lock->extras->rhythm->beats.empty());
    const quint16 before = lock->extras->rhythm->missed;
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("lock:job")->extras->rhythm->overdue >= 2, patienceMs);
    lock = fixture.lock("lock:job");
    QVERIFY(lock->extras->rhythm->missed >= before + 2);
    QVERIFY(suspicionsOf(*lock).empty()); // most of the lease is left
    fixture.run({ "PEXPIRE", "lock:job", "60000" });
    QTRY_COMPARE_WITH_TIMEOUT(int(fixture.lock("lock:job")->extras->rhythm->overdue), 0, patienceMs);
    // Another holder begins anew.
    fixture.run({ "SET", "lock:job", "other", "PX", "60000" });
    QVERIFY(fixture.settle());
    QCOMPARE(fixture.lock("lock:job")->token, QByteArray("other"));
    QVERIFY(!fixture.lock("lock:job")->extras->rhythm);
}

void TestHolders::aConnectionThatGoesAway()
{
    WatchFixture fixture;
    auto holder = std::make_unique<BlockingClient>(fixture.server().socketPath());
    holder->run({ "CLIENT", "SETNAME", "worker-7" });
    holder->run({ "SET", "lock:job", "worker-7:4711:99", "PX", "600000" });
    fixture.run({ "SET", "lock:other", "worker-8:4711:99", "PX", "600000" });
    fixture.watch();
    const auto link = [&] {
        const LockRecord* lock = fixture.lock("lock:job");
        return lock && lock->extras->doubts ? lock->extras->doubts->link : HolderLink::Unknown;
    };
    QTRY_COMPARE_WITH_TIMEOUT(link(), HolderLink::Connected, patienceMs);
    QCOMPARE(suspicionScore(*fixture.lock("lock:job")), 0);
    holder.reset();
    QTRY_COMPARE_WITH_TIMEOUT(link(), HolderLink::Gone, patienceMs);
    QCOMPARE(suspicionsOf(*fixture.lock("lock:job")).front().kind, SuspicionKind::HolderGone);
    fixture.run({ "PEXPIRE", "lock:job", "900000" });
    QTRY_COMPARE_WITH_TIMEOUT(
        suspicionsOf(*fixture.lock("lock:job")).front().kind, SuspicionKind::RenewedWithoutHolder, patienceMs);
    QVERIFY2(!fixture.lock("lock:other")->extras->doubts, "who was never seen is not said to be gone");
}

void TestHolders::aServerRestartProvesNoHolderGone()
{
    WatchFixture fixture;
    const auto takeAs = [&fixture](const QByteArray& name) {
        auto client = std::make_unique<BlockingClient>(fixture.server().socketPath());
        client->run({ "CLIENT", "SETNAME", name });
        client->run({ "SET", "lock:" + name, name + ":4711:99" });
        return client;
    };
    const auto link = [&fixture](const char* key) {
        const LockRecord* lock = fixture.lock(key);
        return lock && lock->extras->doubts ? lock->extras->doubts->link : HolderLink::Unknown;
    };
    const auto holder = takeAs("worker-7");
    fixture.watch();
    QTRY_COMPARE_WITH_TIMEOUT(link("lock:worker-7"), HolderLink::Connected, patienceMs);

    fixture.server().kill();
    QVERIFY(fixture.server().restart());
    BlockingClient(fixture.server().socketPath()).run({ "SET", "lock:worker-7", "worker-7:4711:99" }); // as persisted

    // Once a later holder is gone, enough client lists have been read.
    auto later = takeAs("worker-8");
    QTRY_COMPARE_WITH_TIMEOUT(link("lock:worker-8"), HolderLink::Connected, patienceMs);
    later.reset();
    QTRY_COMPARE_WITH_TIMEOUT(link("lock:worker-8"), HolderLink::Gone, patienceMs);
    QVERIFY(fixture.lock("lock:worker-7"));
    QCOMPARE(link("lock:worker-7"), HolderLink::Unknown);
}

// Two nodes of a cluster, with one table: the client closes its connection to the one and keeps that to the other.
void TestHolders::anotherNodesLocksAreNotJudged()
{
    WatchFixture fixture;
    const Clock& clock = SystemClock::instance();
    const WatchedLocks books;
    LockTracker here(clock, { false, true, {}, true, true }, books);
    LockTracker there(clock, { false, true, {}, true, true }, books);
    there.setPlace(0, 1);
    KeyReading reading;
    reading.outcome = KeyReading::Outcome::Present;
    reading.sample.value = "worker-7:4711:99";
    reading.sample.ttlMs = 600'000;
    reading.sentAt = reading.receivedAt = clock.now();
    for (LockTracker* tracker : { &here, &there }) {
        reading.sample.key = tracker == &here ? "here" : "there";
        tracker->apply(reading, {});
    }
    auto client = std::make_unique<BlockingClient>(fixture.server().socketPath());
    client->run({ "CLIENT", "SETNAME", "worker-7" });
    Connection connection(fixture.server().spec(), openGate(true));
    connection.open();
    QTRY_VERIFY_WITH_TIMEOUT(connection.isReady(), patienceMs);
    LoadBudget budget(clock, LoadBudget::limitsAt(Pace::Auto, defaultVerifyRate));
    HolderWatch holders(connection, clock, here, budget);
    holders.start();
    const auto link = [&books](const char* key) {
        const auto& doubts = books.store->find(0, key)->record().extras->doubts;
        return doubts ? doubts->link : HolderLink::Unknown;
    };
    QTRY_COMPARE_WITH_TIMEOUT(link("here"), HolderLink::Connected, patienceMs);
    client.reset();
    QTRY_COMPARE_WITH_TIMEOUT(link("here"), HolderLink::Gone, patienceMs);
    QCOMPARE(link("there"), HolderLink::Unknown);
}

void TestHolders::withoutTheRightToListClients()
{
    WatchFixture fixture;
    fixture.run({ "ACL", "SETUSER", "default", "-client|list" });
    fixture.run({ "SET", "lock:job", "worker-7:4711:99", "PX", "600000" });
    fixture.watch();
    QTRY_COMPARE_WITH_TIMEOUT(fixture.engine().status().clientEvidence, ClientEvidence::Refused, patienceMs);
    QVERIFY(fixture.lock("lock:job"));
    QVERIFY(!fixture.lock("lock:job")->extras->doubts);
}

QTEST_GUILESS_MAIN(TestHolders)
#include "tst_holders.moc"
