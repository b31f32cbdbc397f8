// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/problemwatch.h"
#include "support/assessedlocks.h"

#include <QFutureWatcher>
#include <QSignalSpy>
#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

/// Where and when ProblemWatch assesses the locks. The verdicts are covered by tst_assessment.
class ProblemWatchTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void fewLocksAreAssessedAtOnce();
    void manyLocksAreAssessedInTheBackground();
    void manyLocksAreAssessedLessOften();
    void aResultForAnotherDeploymentIsDropped();

private:
    static constexpr int patience = 30'000;
    static constexpr int manyLocks = 1000;

    /// Gives the watch old locks without a TTL, and runs the timer of its first update, but no later event.
    static void takeAbandonedLocks(ProblemWatch& watch, int count);
};

void ProblemWatchTest::takeAbandonedLocks(ProblemWatch& watch, int count)
{
    AssessedLocks locks;
    LockDelta delta;
    for (int i = 0; i < count; ++i) {
        LockRecord& lock = locks.put("lock:job:" + QByteArray::number(i), "7f9c2ba4e88f827d616045507605853e", -1);
        lock.verifiedAt = steadyNow();
        lock.firstSeen = lock.verifiedAt - 2min;
        delta.changed.emplace_back(lock);
    }
    watch.take(delta);
    QVERIFY(QMetaObject::invokeMethod(watch.findChild<QTimer*>(), "timeout"));
}

void ProblemWatchTest::fewLocksAreAssessedAtOnce()
{
    TraceFlow trace;
    ProblemWatch watch(trace);
    takeAbandonedLocks(watch, 30);
    QCOMPARE(watch.diagnosis().problems.size(), 1U);
}

void ProblemWatchTest::manyLocksAreAssessedInTheBackground()
{
    TraceFlow trace;
    ProblemWatch watch(trace);
    takeAbandonedLocks(watch, manyLocks);
    QVERIFY(watch.diagnosis().problems.empty());
    QTRY_COMPARE_WITH_TIMEOUT(watch.diagnosis().problems.size(), 1U, patience);
    QCOMPARE(watch.diagnosis().problems.front().keys.size(), manyLocks);
}

void ProblemWatchTest::manyLocksAreAssessedLessOften()
{
    const auto intervalFor = [](int locks) {
        TraceFlow trace;
        ProblemWatch watch(trace);
        takeAbandonedLocks(watch, locks);
        return watch.findChild<QTimer*>()->intervalAsDuration();
    };
    QVERIFY(intervalFor(30) == 1s);
    QVERIFY(intervalFor(manyLocks) > 1s);
    QVERIFY(intervalFor(5 * manyLocks) > intervalFor(manyLocks));
    QVERIFY(intervalFor(5 * manyLocks) <= 3s);
}

void ProblemWatchTest::aResultForAnotherDeploymentIsDropped()
{
    TraceFlow trace;
    ProblemWatch watch(trace);
    takeAbandonedLocks(watch, manyLocks);
    watch.clear();
    const QSignalSpy changes(&watch, &ProblemWatch::changed);
    QTRY_VERIFY_WITH_TIMEOUT(!watch.findChild<QFutureWatcherBase*>(), patience);
    QVERIFY(changes.isEmpty() && watch.diagnosis().problems.empty());
}

QTEST_GUILESS_MAIN(ProblemWatchTest)
#include "tst_problemwatch.moc"
