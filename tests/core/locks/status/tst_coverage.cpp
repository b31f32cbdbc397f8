// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/changes/deltaqueue.h"
#include "locks/changes/lockmirror.h"
#include "locks/status/coverage.h"
#include "locks/status/health.h"
#include "support/randomlocks.h"
#include "support/testseed.h"

#include <QTest>

using namespace lockscope;

namespace {

WatchStatus liveStatus()
{
    WatchStatus status;
    status.link = LinkState::Ready;
    status.completeness.complete = true;
    return status;
}

} // namespace

/// What a result did not see, the health that follows from it, and a consumer that falls behind.
class CoverageTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void nothingIsCompleteByOmission();
    void mergingKeepsTheStrongerBlindSpot();
    void namesAreUniqueAndReadBack();
    void coverageAndHealthAgree();
    void aStalledConsumerLosesNoLockState();
};

void CoverageTest::nothingIsCompleteByOmission()
{
    QVERIFY(!Coverage().isComplete());
    QVERIFY(!Coverage().summary().isEmpty());
    QVERIFY(!coverageOf(WatchStatus()).isComplete());
    Coverage merged = Coverage::complete();
    QVERIFY(merged.isComplete() && merged.summary().isEmpty());
    merged.merge(Coverage());
    QVERIFY(!merged.isComplete() && merged.has(BlindSpot::Kind::NotAssessed));
}

void CoverageTest::mergingKeepsTheStrongerBlindSpot()
{
    BlindSpot replica { BlindSpot::Kind::Replica, QStringLiteral("replica"), false };
    Coverage coverage(sampledKeysSpot(7));
    coverage.add(replica);
    QVERIFY(coverage.isComplete());
    replica.couldChangeAnswer = true;
    coverage.merge(Coverage(replica));
    QVERIFY(!coverage.isComplete());
    QCOMPARE(coverage.blindSpots(), (QList { replica, sampledKeysSpot(7) }));
    QVERIFY(coverage.summary().startsWith(u"replica (and 1 more"));
}

void CoverageTest::namesAreUniqueAndReadBack()
{
    for (int kind = 0; kind < BlindSpot::kindCount; ++kind)
        QVERIFY(blindSpotKind(blindSpotName(BlindSpot::Kind(kind))) == BlindSpot::Kind(kind));
    QVERIFY(!blindSpotKind(QStringLiteral("from_a_later_version")));
}

void CoverageTest::coverageAndHealthAgree()
{
    using Kind = BlindSpot::Kind;
    struct Case {
        void (*change)(WatchStatus&);
        Kind kind;
        Health health;
    };
    const Case cases[] = {
        { [](WatchStatus& s) { s.sampledOut = 9; }, Kind::SampledKeys, Health::Live },
        { [](WatchStatus& s) { s.hasDroppedChanges = true; }, Kind::DroppedChanges, Health::Live },
        { [](WatchStatus& s) { s.troubles += makeTrouble(Trouble::ReadOnlyReplica, {}, {}); }, Kind::Replica,
            Health::Live },
        { [](WatchStatus& s) { s.troubles += makeTrouble(Trouble::ReplicaCutOff, {}, {}); }, Kind::Replica,
            Health::Partial },
        { [](WatchStatus& s) { s.troubles += makeTrouble(Trouble::ClusterNode, {}, {}); }, Kind::PartialDeployment,
            Health::Partial },
        { [](WatchStatus& s) { s.unreadable = 1; }, Kind::UnreadableKeys, Health::Partial },
        { [](WatchStatus& s) { s.databasesLeftOut = { 3 }; }, Kind::DatabasesLeftOut, Health::Partial },
        { [](WatchStatus& s) { s.nodes.emplace_back().link = LinkState::Lost; }, Kind::UnreachableNode,
            Health::Partial },
        { [](WatchStatus& s) { s.completeness.complete = false; }, Kind::ScanUnfinished, Health::Scanning },
        { [](WatchStatus& s) { s.gapOpen = true; }, Kind::Gap, Health::Rescanning },
        { [](WatchStatus& s) { s.silentSince = SteadyTime(); }, Kind::UnreachableNode, Health::Silent },
        { [](WatchStatus& s) { s.link = LinkState::Lost; }, Kind::UnreachableNode, Health::Unreachable },
    };
    QVERIFY(coverageOf(liveStatus()).blindSpots().isEmpty());
    for (const Case& one : cases) {
        WatchStatus status = liveStatus();
        one.change(status);
        QCOMPARE(coverageOf(status).blindSpots().size(), 1);
        QCOMPARE(blindSpotName(coverageOf(status).blindSpots().constFirst().kind), blindSpotName(one.kind));
        QCOMPARE(healthOf(status), one.health);
        QCOMPARE(coverageOf(status).isComplete(), one.health == Health::Live);
    }
}

void CoverageTest::aStalledConsumerLosesNoLockState()
{
    RandomLocks locks(testSeed());
    DeltaQueue queue;
    LockMirror prompt;
    LockMirror stalled;
    for (const int backlog : { 3, 500, 70 }) {
        quint64 events = 0;
        for (int i = 0; i < backlog; ++i) {
            LockDelta delta = locks.next(20);
            delta.events.resize(400);
            events += delta.events.size();
            prompt.apply(delta);
            QCOMPARE(queue.push(std::move(delta)), i == 0);
        }
        const std::vector<LockDelta> deltas = queue.takeAll();
        QVERIFY(deltas.size() <= DeltaQueue::mostDeltas + 1);
        for (const LockDelta& delta : deltas) {
            QVERIFY(delta.events.size() <= DeltaQueue::mostMergedEvents);
            events -= delta.events.size() + delta.eventsDropped;
            stalled.apply(delta);
        }
        QCOMPARE(events, 0U);
        QCOMPARE(stalled.size(), prompt.size());
        prompt.each([&stalled](const SharedLock& lock) {
            const SharedLock* same = stalled.find(lock->id);
            QVERIFY(same && &**same == &*lock);
        });
    }
}

QTEST_GUILESS_MAIN(CoverageTest)
#include "tst_coverage.moc"
