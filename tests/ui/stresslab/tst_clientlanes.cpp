// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/clientlanes.h"

#include <QTest>

using namespace lockscope;

class ClientLanesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void memoryIsBounded();
    void aViolationPutsItsClientsFirst();

private:
    static size_t spansIn(const ClientLanes& lanes, const LaneStretch& time)
    {
        size_t count = 0;
        lanes.eachSpan(time, [&count](const LaneSpan&) { ++count; });
        return count;
    }
};

void ClientLanesTest::memoryIsBounded()
{
    ClientLanes lanes;
    StressProgress progress;
    progress.clients = 100'000;
    quint64 total = 0;
    for (int i = 0; i < 20; ++i) {
        progress.lanes.clear();
        for (int k = 0; k < 4000; ++k) {
            const qint64 at = qint64(++total) * 1000;
            progress.lanes.push_back({ qint32(total % 64), 0, LaneSpan::Kind::Holding, at, at + 900 });
        }
        progress.lanesSeen = total;
        progress.elapsed = qint64(total) * 1000;
        lanes.addProgress(progress);
    }
    QCOMPARE(lanes.clients().size(), size_t(64));
    QCOMPARE(spansIn(lanes, { 0, lanes.end() }), ClientLanes::mostSpans);
    const qint64 start = lanes.start();
    QCOMPARE(start, qint64(total - ClientLanes::mostSpans + 1) * 1000);
    // The same snapshot again brings nothing new.
    lanes.addProgress(progress);
    QCOMPARE(lanes.start(), start);
}

void ClientLanesTest::aViolationPutsItsClientsFirst()
{
    ClientLanes lanes;
    StressProgress progress;
    for (const qint32 client : { 2, 0, 1 })
        progress.goingOn.push_back({ client, 0, LaneSpan::Kind::Waiting, 1000, 2000 });
    lanes.addProgress(progress);
    QCOMPARE(lanes.clients(), (std::vector<qint32> { 0, 1, 2 }));

    Violation violation;
    violation.first.client = 7;
    violation.first.entered = 100;
    violation.first.left = 300;
    violation.second.client = 2;
    violation.second.entered = 200;
    violation.from = 200;
    violation.until = 300;
    lanes.mark(violation, {});
    QCOMPARE(lanes.clients(), (std::vector<qint32> { 7, 2, 0, 1 }));
    QVERIFY(lanes.isParty(7) && !lanes.isParty(0));
    QCOMPARE(spansIn(lanes, { 250, 260 }), size_t(2)); // both holds, although no recent span has them

    lanes.unmark();
    QCOMPARE(lanes.clients(), (std::vector<qint32> { 0, 1, 2, 7 }));
    QCOMPARE(spansIn(lanes, { 250, 260 }), size_t(0));
}

QTEST_GUILESS_MAIN(ClientLanesTest)
#include "tst_clientlanes.moc"
