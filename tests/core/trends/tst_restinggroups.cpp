// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/watchedproblems.h"
#include "support/steppedclock.h"
#include "trends/liveactivity.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr int restingGroups = 400;

QByteArray keyOfGroup(int group)
{
    return QByteArray("lock:team-") + char('g' + group / 20) + char('g' + group % 20) + ":1";
}

/// The first delta of a watch that has found one healthy lock in each group.
LockDelta firstScan(const Clock& clock)
{
    LockDelta delta;
    delta.reset = true;
    delta.status.link = LinkState::Ready;
    delta.status.completeness.complete = true;
    delta.status.locks = restingGroups;
    for (int group = 0; group < restingGroups; ++group) {
        LockRecord lock;
        lock.id = { quint32(group), 1 };
        lock.key = keyOfGroup(group);
        lock.token = "7f9c2ba4e88f827d616045507605" + QByteArray::number(1000 + group);
        lock.hasToken = true;
        lock.confidence = 1.0F;
        lock.firstSeen = lock.verifiedAt = clock.now();
        lock.deadline = clock.now() + 1h;
        delta.changed.emplace_back(lock);
    }
    return delta;
}

} // namespace

class RestingGroupsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void restingGroupsReportAllOfTheirTimeInTurns();
    void resultsOfUnchangedGroupsAreKept();
};

void RestingGroupsTest::restingGroupsReportAllOfTheirTimeInTurns()
{
    SteppedClock clock;
    LiveActivity activity;
    activity.take(firstScan(clock), EvidenceMoment::of(clock));

    QHash<LockPlace, qint64> heldMs;
    for (qint64 second = 1; second <= 60; ++second) {
        clock.advance(1s);
        GroupActivities flushed;
        activity.flushInto(flushed, clock.now());
        QVERIFY(flushed.size() <= RestingTurns::groupsPerTurn);
        for (auto group = flushed.cbegin(); group != flushed.cend(); ++group) {
            heldMs[group.key()] += group->sums.heldMs;
            QCOMPARE(heldMs.value(group.key()), second * 1000);
        }
    }
    QCOMPARE(heldMs.size(), restingGroups);
}

void RestingGroupsTest::resultsOfUnchangedGroupsAreKept()
{
    SteppedClock clock;
    WatchedProblems problems(clock);
    problems.followGroups();
    LockDelta delta = firstScan(clock);
    problems.take(delta);
    const auto updateAfter = [&](Milliseconds time) {
        clock.advance(time);
        problems.update(EvidenceMoment::of(clock), true);
        return problems.report().groups.value(0).oldestHoldMs;
    };

    const qint64 firstAgeMs = updateAfter(1s);
    QCOMPARE(problems.report().groups.size(), restingGroups);
    QCOMPARE(updateAfter(5s), firstAgeMs);
    QCOMPARE(problems.report().lockCount, quint64(restingGroups));

    // A lock that goes, a request, and enough time each bring new results.
    delta.reset = false;
    delta.changed.clear();
    delta.removed = { LockId { 0, 1 } };
    --delta.status.locks;
    problems.take(delta);
    QCOMPARE(updateAfter(1s), firstAgeMs + 6000);
    QCOMPARE(problems.report().lockCount, quint64(restingGroups - 1));
    problems.expireGroups();
    QCOMPARE(updateAfter(1s), firstAgeMs + 7000);
    QCOMPARE(updateAfter(15s), firstAgeMs + 22'000);
}

QTEST_GUILESS_MAIN(RestingGroupsTest)
#include "tst_restinggroups.moc"
