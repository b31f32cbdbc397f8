// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/groupfixture.h"
#include "support/testsupport.h"
#include "watch/quorumtable.h"

using namespace lockscope;
using Kind = LockEventKind;

/// Three independent masters as one group, on real servers.
class QuorumWatchTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void oneRowForTheGroup();
    void minoritiesAndSplits();
    void eventsAreThoseOfTheQuorum();
    void theQuorumEndsWithItsTtl();
    void oneMasterGoesAndComesBack();
    void twoMastersAway();
    void whoIsNotHeardMayVote();
    void aListingWithOneMasterDown();
    void everyMasterHasItsOwnPassword();
    void aKeyThatMayNotBeReadCountsOnce();
    void theSurestMasterIsBelieved();

private:
    static constexpr int patience = 20000;
    static void take(GroupFixture& fixture, const QList<int>& masters, const QByteArray& key, const QByteArray& token,
        const QByteArray& ttlMs = "60000");
    static int votesFor(const LockRecord* record);
};

void QuorumWatchTest::take(GroupFixture& fixture, const QList<int>& masters, const QByteArray& key,
    const QByteArray& token, const QByteArray& ttlMs)
{
    for (const int master : masters)
        fixture.run(master, { "SET", key, token, "NX", "PX", ttlMs });
}

int QuorumWatchTest::votesFor(const LockRecord* record)
{
    return record && record->extras->votes ? record->extras->votes->winning : -1;
}

void QuorumWatchTest::oneRowForTheGroup()
{
    GroupFixture fixture(3);
    fixture.run(0, { "SET", "lock:a", "tok", "PX", "50000" });
    fixture.run(1, { "SET", "lock:a", "tok", "PX", "40000" });
    fixture.run(2, { "SET", "lock:a", "tok", "PX", "60000" });
    fixture.watch(fixture.specs());
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.lock("lock:a"), patience);
    QCOMPARE(fixture.mirror().size(), 1);
    const LockRecord lock = *fixture.lock("lock:a");
    QCOMPARE(lock.state, LockState::Quorum);
    QCOMPARE(lock.token, QByteArray("tok"));
    QCOMPARE(votesFor(&lock), 3);
    QCOMPARE(lock.extras->votes->byNode.size(), size_t(3));
    // Valid no longer than the first of its masters keeps it.
    const auto left = lock.remaining(SystemClock::instance().now());
    QVERIFY2(left <= Milliseconds(40000) && left > Milliseconds(15000), qPrintable(QString::number(left.count())));
    const WatchStatus& status = fixture.status();
    QCOMPARE(status.quorum, 2);
    QCOMPARE(status.membersUp(), 3);
    for (const NodeStatus& node : status.nodes) {
        QVERIFY(node.completeness.complete);
        QVERIFY(!node.version.isEmpty());
        QTRY_VERIFY_WITH_TIMEOUT(fixture.status().nodes.first().clockOffset.has_value(), patience);
        QVERIFY(std::abs(node.clockOffset.value_or(Milliseconds(0)).count()) < 1000);
    }
    QVERIFY(fixture.isConsistent());
}

void QuorumWatchTest::minoritiesAndSplits()
{
    GroupFixture fixture(3);
    take(fixture, { 0 }, "lock:leftover", "x");
    take(fixture, { 0 }, "lock:split", "a");
    take(fixture, { 1 }, "lock:split", "b");
    take(fixture, { 0, 2 }, "lock:two", "t");
    take(fixture, { 1 }, "lock:two", "other");
    fixture.watch(fixture.specs());
    QTRY_VERIFY_WITH_TIMEOUT(
        fixture.isWhole() && fixture.lock("lock:leftover") && fixture.lock("lock:split"), patience);
    QCOMPARE(fixture.lock("lock:leftover")->state, LockState::Minority);
    QCOMPARE(votesFor(fixture.lock("lock:leftover")), 1);
    QVERIFY(!fixture.lock("lock:leftover")->extras->votes->isSplit);
    QCOMPARE(fixture.lock("lock:split")->state, LockState::Minority);
    QVERIFY(fixture.lock("lock:split")->extras->votes->isSplit);
    QCOMPARE(fixture.lock("lock:two")->state, LockState::Quorum);
    QCOMPARE(fixture.lock("lock:two")->token, QByteArray("t"));
    QCOMPARE(fixture.lock("lock:two")->extras->votes->byNode[1].token, QByteArray("other"));
    // A second vote makes a quorum of the leftover.
    take(fixture, { 2 }, "lock:leftover", "x");
    QTRY_COMPARE_WITH_TIMEOUT(fixture.lock("lock:leftover")->state, LockState::Quorum, patience);
    QVERIFY(fixture.mirror().kindsOf("lock:leftover").contains(Kind::Acquired));
    QVERIFY(!fixture.mirror().kindsOf("lock:split").contains(Kind::Found));
}

void QuorumWatchTest::eventsAreThoseOfTheQuorum()
{
    GroupFixture fixture(3);
    take(fixture, { 0, 1, 2 }, "lock:before", "old");
    fixture.watch(fixture.specs());
    QVERIFY(fixture.settle());
    QVERIFY(fixture.isWhole());
    QCOMPARE(fixture.status().listening, ListenMode::Notifications);
    take(fixture, { 0, 1, 2 }, "lock:a", "first");
    // A master that is first read after the renewal does not report it.
    QVERIFY(fixture.settle());
    QCOMPARE(votesFor(fixture.lock("lock:a")), 3);
    for (int master = 0; master < 3; ++master)
        fixture.run(master, { "PEXPIRE", "lock:a", "90000" });
    QVERIFY(fixture.settle());
    QVERIFY(fixture.hasEvent("lock:a", Kind::Renewed));
    for (int master = 0; master < 3; ++master)
        fixture.run(master, { "SET", "lock:a", "second", "PX", "60000" });
    QVERIFY(fixture.settle());
    QCOMPARE(fixture.lock("lock:a") ? fixture.lock("lock:a")->token : QByteArray(), QByteArray("second"));
    for (int master = 0; master < 3; ++master)
        fixture.run(master, { "DEL", "lock:a" });
    QVERIFY(fixture.settle());
    QVERIFY(!fixture.lock("lock:a"));
    QCOMPARE(fixture.mirror().kindsOf("lock:a"),
        (QList<Kind> { Kind::Acquired, Kind::Renewed, Kind::HolderChanged, Kind::Released }));
    for (const LockEvent& event : fixture.mirror().events())
        QCOMPARE(event.hold.heldMs >= 0, event.kind == Kind::HolderChanged || event.kind == Kind::Released);
    QCOMPARE(fixture.mirror().kindsOf("lock:before"), QList<Kind> { Kind::Found });
    QVERIFY(fixture.isConsistent());
}

void QuorumWatchTest::theQuorumEndsWithItsTtl()
{
    GroupFixture fixture(3);
    fixture.watch(fixture.specs());
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    take(fixture, { 0, 1, 2 }, "lock:short", "t", "1500");
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("lock:short"), patience);
    QTRY_VERIFY_WITH_TIMEOUT(!fixture.lock("lock:short"), patience);
    QCOMPARE(fixture.mirror().kindsOf("lock:short"), (QList<Kind> { Kind::Acquired, Kind::Expired }));
}

void QuorumWatchTest::oneMasterGoesAndComesBack()
{
    GroupFixture fixture(3);
    take(fixture, { 0, 1, 2 }, "lock:a", "t");
    take(fixture, { 0, 2 }, "lock:needs-2", "t");
    WatchOptions options = WatchFixture::allKeys();
    fixture.watch(fixture.specs(), options);
    QVERIFY(fixture.settle());
    QVERIFY(fixture.isWhole());
    fixture.server(2).kill();
    QVERIFY(fixture.settle());
    QCOMPARE(fixture.status().membersUp(), 2);
    QCOMPARE(fixture.status().link, LinkState::Ready);
    QVERIFY(!fixture.isWhole());
    // Still a quorum without it; what needed its vote is not known any more; nothing was told to have ended.
    QVERIFY(fixture.lock("lock:a")->extras->votes->byNode[2].isStale);
    QCOMPARE(fixture.lock("lock:a")->state, LockState::Quorum);
    QCOMPARE(fixture.lock("lock:needs-2")->state, LockState::Stale);
    QCOMPARE(fixture.mirror().kindsOf("lock:needs-2"), QList<Kind> { Kind::Found });
    // Life goes on with the others.
    take(fixture, { 0, 1 }, "lock:new", "n");
    QVERIFY(fixture.settle());
    QVERIFY(fixture.lock("lock:new"));
    QCOMPARE(fixture.lock("lock:new")->state, LockState::Quorum);
    fixture.run(0, { "DEL", "lock:a" });
    fixture.run(1, { "DEL", "lock:a" });
    // What only the dead one remembers is no lock.
    QVERIFY(fixture.settle());
    QVERIFY(!fixture.lock("lock:a"));
    // It comes back empty.
    VERIFY_RESULT(fixture.server(2).restart());
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    QVERIFY(fixture.settle());
    QCOMPARE(fixture.lock("lock:needs-2")->state, LockState::Minority);
    QVERIFY(fixture.mirror().kindsOf("lock:needs-2").size() >= 2);
    QCOMPARE(fixture.status().membersUp(), 3);
    QVERIFY(!fixture.lock("lock:a"));
    const auto& events = fixture.mirror().events();
    QVERIFY(std::any_of(events.begin(), events.end(),
        [](const LockEvent& event) { return event.kind == Kind::Gap && event.node == 2; }));
    QVERIFY(fixture.isConsistent());
}

void QuorumWatchTest::twoMastersAway()
{
    GroupFixture fixture(3);
    take(fixture, { 0, 1, 2 }, "lock:a", "t");
    fixture.watch(fixture.specs());
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    fixture.server(1).kill();
    fixture.server(2).kill();
    QTRY_COMPARE_WITH_TIMEOUT(fixture.lock("lock:a")->state, LockState::Stale, patience);
    QCOMPARE(fixture.mirror().kindsOf("lock:a"), QList<Kind> { Kind::Found });
}

void QuorumWatchTest::whoIsNotHeardMayVote()
{
    GroupFixture fixture(3);
    take(fixture, { 0, 1 }, "lock:seen", "t");
    take(fixture, { 1, 2 }, "lock:a", "t");
    fixture.server(2).kill();
    fixture.watch(fixture.specs());
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("lock:a") && fixture.lock("lock:seen"), patience);
    QTRY_COMPARE_WITH_TIMEOUT(fixture.lock("lock:seen")->state, LockState::Quorum, patience);
    QCOMPARE(fixture.lock("lock:a")->state, LockState::Stale);
    QCOMPARE(votesFor(fixture.lock("lock:a")), 1);
    // The third may have it, too, until the second has lost it.
    fixture.run(0, { "DEL", "lock:seen" });
    QTRY_COMPARE_WITH_TIMEOUT(fixture.lock("lock:seen")->state, LockState::Stale, patience);
    QCOMPARE(fixture.mirror().kindsOf("lock:seen"), QList<Kind> { Kind::Found });
    fixture.run(1, { "DEL", "lock:seen" });
    QTRY_VERIFY_WITH_TIMEOUT(!fixture.lock("lock:seen"), patience);
    QCOMPARE(fixture.mirror().kindsOf("lock:seen"), (QList<Kind> { Kind::Found, Kind::Released }));
    // Heard, and without it: now it is known that nobody holds the lock.
    VERIFY_RESULT(fixture.server(2).restart());
    QTRY_COMPARE_WITH_TIMEOUT(fixture.lock("lock:a")->state, LockState::Minority, patience);
    QVERIFY(fixture.isConsistent());
}

void QuorumWatchTest::aListingWithOneMasterDown()
{
    GroupFixture fixture(3);
    take(fixture, { 0, 1 }, "lock:a", "t");
    fixture.server(2).kill();
    const LockSnapshot snapshot = fixture.list(fixture.specs());
    QVERIFY(!snapshot.status.completeness.complete);
    QCOMPARE(snapshot.status.membersUp(), 2);
    QCOMPARE(snapshot.locks.size(), size_t(1));
    QCOMPARE(snapshot.locks.front()->state, LockState::Quorum);
}

void QuorumWatchTest::everyMasterHasItsOwnPassword()
{
    GroupFixture fixture;
    QList<ConnectionSpec> specs;
    for (const char* password : { "one", "two", "three" }) {
        fixture.addServer();
        fixture.run(fixture.serverCount() - 1, { "SET", "lock:a", "t", "PX", "60000" });
        fixture.run(fixture.serverCount() - 1, { "CONFIG", "SET", "requirepass", password });
        specs += fixture.server(fixture.serverCount() - 1).spec();
        specs.last().password = Secret(password);
    }
    fixture.watch(specs);
    QVERIFY(fixture.settle());
    QVERIFY(fixture.isWhole() && fixture.lock("lock:a"));
    QCOMPARE(votesFor(fixture.lock("lock:a")), 3);
    // One that refuses us is one master less, not the end.
    specs[1].password = Secret("wrong");
    fixture.watch(specs);
    QVERIFY(fixture.settle());
    QVERIFY(fixture.lock("lock:a") && votesFor(fixture.lock("lock:a")) == 2);
    QCOMPARE(fixture.status().nodes[1].error.value_or(Error()).kind, ErrorKind::Authentication);
    QCOMPARE(fixture.lock("lock:a")->state, LockState::Quorum);
}

void QuorumWatchTest::aKeyThatMayNotBeReadCountsOnce()
{
    GroupFixture fixture(3);
    take(fixture, { 0, 1, 2 }, "secret", "t");
    fixture.runAll({ "ACL", "SETUSER", "default", "resetkeys", "~lock:*" });
    fixture.watch(fixture.specs());
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    QCOMPARE(fixture.status().unreadable, 1U);
    QCOMPARE(fixture.status().unreadableKeys, QList<QByteArray> { "secret" });
}

/// Only one of them knows the scripts of the library.
void QuorumWatchTest::theSurestMasterIsBelieved()
{
    QuorumTable table(SystemClock::instance(), std::make_shared<LockEventLog>(), Milliseconds(0), false);
    for (const float confidence : { 0.3F, 0.6F }) {
        LockRecord record;
        record.key = "a";
        record.token = "t";
        record.confidence = confidence;
        if (isPossible(record))
            record.extras.set(&LockExtras::doubt, "it may be none");
        const auto store = std::make_shared<LockStore>();
        store->insert(std::move(record));
        table.addMaster(store);
    }
    table.setQuorum(2);
    table.update();
    const auto rows = table.books().store->all();
    QCOMPARE(rows.size(), size_t(1));
    QVERIFY(!isPossible(*rows.begin()));
    QCOMPARE(doubtText(*rows.begin()), QString());
}

QTEST_GUILESS_MAIN(QuorumWatchTest)
#include "tst_quorumwatch.moc"
