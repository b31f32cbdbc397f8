// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/status/coverage.h"
#include "support/clusterfixture.h"
#include "support/testseed.h"
#include "support/testsupport.h"
#include "watch/scanning/slotcoverage.h"

#include <QDeadlineTimer>
#include <QRandomGenerator>

using namespace lockscope;

/// A listing that calls itself complete has every lock that existed throughout, however the slots moved.
class SlotMovesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void ownSlotsAreRead();
    void damagedRepliesAreRead();
    void aSlotThatCameBackIsScannedAgain();
    void continuousReshardingTakesTwoRounds();
    void locksThatMoveToAScannedMasterAreListed_data();
    void locksThatMoveToAScannedMasterAreListed();
    void aSlotWithoutAKnownTargetMakesTheListIncomplete();
    void withoutClusterNodesAMigrationMakesTheListIncomplete();
};

namespace {

QByteArray nodesReply(const QByteArray& ranges, const QByteArray& epoch = "1")
{
    return "b [::1]:2@3 master - 0 0 9 connected 9000\na :1@2 myself,master - 0 0 " + epoch + " connected " + ranges
        + "\nc :4@5 master - 0 0 8 connected 9001\n";
}

OwnSlots master(const QByteArray& ranges, const QByteArray& epoch = "1")
{
    return ownSlotsOf(nodesReply(ranges, epoch)).value_or(OwnSlots());
}

} // namespace

void SlotMovesTest::ownSlotsAreRead()
{
    const OwnSlots own = master("0-2 16383 [1->-b] [7-<-c]", "5");
    QVERIFY(own.served == SlotSet(0b111).set(16383));
    QVERIFY(own.migrating == SlotSet().set(1));
    QVERIFY(own.importing == SlotSet().set(7));
    QCOMPARE(own.epoch, QByteArray("5"));

    QVERIFY(master("0-99999").served.all());
    QVERIFY(master("9-3 x [ -4 16384").served.none());
    QVERIFY(!ownSlotsOf("a :1@2 master - 0 0 1 connected 0-5\n"));
}

void SlotMovesTest::damagedRepliesAreRead()
{
    QRandomGenerator random(testSeed());
    const QByteArray alphabet = "0199-[]<> ";
    for (int round = 0; round < 2000; ++round) {
        QByteArray ranges = "5 ";
        while (ranges.size() < 40)
            ranges += alphabet.at(random.bounded(int(alphabet.size())));
        QVERIFY2(master(ranges).served.test(5), ranges.constData());
    }
}

void SlotMovesTest::aSlotThatCameBackIsScannedAgain()
{
    SlotCoverage coverage(slotRange(0, 9));
    coverage.addRound({ { master("0-4"), master("0-4", "3") }, { master("5-9"), master("5-9") } });
    QVERIFY(!coverage.isComplete());
    QVERIFY(coverage.needsScan(master("0-4")));
    QVERIFY(!coverage.needsScan(master("5-9")));
}

void SlotMovesTest::continuousReshardingTakesTwoRounds()
{
    const OwnSlots source = master("0-3 [3->-b]");
    const OwnSlots target = master("4-9 [3-<-a]");

    SlotCoverage coverage(slotRange(0, 9));
    coverage.addRound({ { master("0-4 [4->-b]"), source }, { master("5-9 [4-<-a]"), target } });
    QVERIFY(!coverage.isComplete());
    QVERIFY(!coverage.needsScan(source));
    QVERIFY(coverage.needsScan(target));

    coverage.addRound({ { target, master("2-9 [1-<-a]") } });
    QVERIFY(coverage.isComplete());
}

void SlotMovesTest::locksThatMoveToAScannedMasterAreListed_data()
{
    QTest::addColumn<bool>("isFinished");
    QTest::newRow("finished migration") << true;
    QTest::newRow("unfinished migration") << false;
}

void SlotMovesTest::locksThatMoveToAScannedMasterAreListed()
{
    QFETCH(bool, isFinished);
    constexpr int locks = 50;
    constexpr int patienceMs = 60'000;

    ClusterFixture fixture(3, false);
    GroupFixture& servers = fixture.servers();
    QVERIFY(fixture.waitUntilOk());
    const QByteArray tag = fixture.keyOn(0, "");
    for (int i = 0; i < locks; ++i)
        fixture.set(0, "lock:" + tag + QByteArray::number(i), "t", "600000");

    // The source cannot be scanned before the target's scan has ended.
    WatchOptions options = WatchFixture::allKeys();
    options.follow = false;
    servers.run(0, { "CLIENT", "PAUSE", "1500", "ALL" });
    ConnectionSpec spec = fixture.spec();
    spec.endpoints.removeIf([&fixture](const Endpoint& seed) { return seed.text() == fixture.nameOf(0); });
    servers.watch({ spec }, options);
    const QDeadlineTimer limit(patienceMs);
    while (!servers.status().nodes.value(1).completeness.complete && !limit.hasExpired())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);

    fixture.beginMove(clusterSlotOf(tag), 0, 1);
    fixture.moveKeys(clusterSlotOf(tag), 0, 1);
    if (isFinished)
        fixture.finishMove(clusterSlotOf(tag), 1);

    QTRY_VERIFY_WITH_TIMEOUT(servers.engine().isSettled(), patienceMs);
    const LockSnapshot snapshot = servers.engine().snapshot();
    QCOMPARE(snapshot.locks.size(), size_t(locks));
    QVERIFY(coverageOf(snapshot.status).isComplete());
}

void SlotMovesTest::aSlotWithoutAKnownTargetMakesTheListIncomplete()
{
    ClusterFixture fixture(3, false);
    GroupFixture& servers = fixture.servers();
    QVERIFY(fixture.waitUntilOk());
    servers.run(0, { "CLUSTER", "SETSLOT", "0", "MIGRATING", fixture.idOf(1) });

    const Coverage coverage = coverageOf(servers.list({ fixture.spec() }).status);
    QVERIFY(!coverage.isComplete());
    QVERIFY(coverage.has(BlindSpot::Kind::SlotMove));
}

void SlotMovesTest::withoutClusterNodesAMigrationMakesTheListIncomplete()
{
    constexpr int patienceMs = 60'000;

    ClusterFixture fixture(3, false);
    GroupFixture& servers = fixture.servers();
    QVERIFY(fixture.waitUntilOk());
    const QByteArray key = fixture.keyOn(0, "lock:");
    fixture.set(0, key, "t", "600000");
    fixture.beginMove(clusterSlotOf(key), 0, 1);
    for (const int node : { 0, 1, 2 }) {
        if (servers.run(node, { "ACL", "SETUSER", "default", "-cluster|nodes" }).text != "OK")
            QSKIP("Denying a subcommand needs Redis 7.0");
    }
    QVERIFY(coverageOf(servers.list({ fixture.spec() }).status).isComplete());

    // The key moves within the signal, so the listing cannot end first.
    WatchOptions options = WatchFixture::allKeys();
    options.follow = false;
    servers.watch({ fixture.spec() }, options);
    bool hasMoved = false;
    const QObject context;
    connect(&servers.engine(), &WatchEngine::deltaAvailable, &context, [&] {
        const bool isScanned = servers.engine().takeDelta().status.completeness.complete;
        if (isScanned && !std::exchange(hasMoved, true))
            fixture.moveKeys(clusterSlotOf(key), 0, 1);
    });

    QTRY_VERIFY_WITH_TIMEOUT(servers.engine().isSettled(), patienceMs);
    QVERIFY(hasMoved);
    QVERIFY(coverageOf(servers.engine().status()).has(BlindSpot::Kind::SlotMove));
}

QTEST_GUILESS_MAIN(SlotMovesTest)
#include "tst_slotmoves.moc"
