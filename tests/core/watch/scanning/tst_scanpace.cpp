// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/scanpace.h"

#include "support/testsupport.h"

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr quint64 manyKeys = 1'000'000;

ScanTimes times(SteadyTime::duration last, SteadyTime::duration calmest, int count) { return { last, calmest, count }; }

} // namespace

/// How a walk over the key space leaves others their turn.
class TestScanPace : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aCalmServerIsAskedOften();
    void aSlowOneIsLeftInPeace();
    void aLongWayCostsNothing();
    void fewKeysNeedNoPause();
    void gentleAndFull();
    void measuredCallsFitTheServersSpeed();
    void onlyASlowLinkIsSplitIntoShortCalls();
    void measuredScanLeavesAQuarterToOtherClients();
    void measuredScanBacksOffFromABusyServer();
};

void TestScanPace::aCalmServerIsAskedOften()
{
    const ScanStep first = nextScan(Pace::Auto, manyKeys, {});
    QCOMPARE(first.count, 250);
    const ScanStep next = nextScan(Pace::Auto, manyKeys, times(300us, 300us, 250));
    QCOMPARE(next.count, 250);
    QCOMPARE(next.pause, 1ms);
}

void TestScanPace::aSlowOneIsLeftInPeace()
{
    const ScanStep next = nextScan(Pace::Auto, manyKeys, times(10ms, 300us, 250));
    QCOMPARE(next.count, 250);
    QVERIFY(next.pause >= 38ms && next.pause <= 42ms);
    QCOMPARE(nextScan(Pace::Auto, manyKeys, times(10s, 300us, 250)).pause, 1s);
}

void TestScanPace::aLongWayCostsNothing()
{
    const ScanStep next = nextScan(Pace::Auto, manyKeys, times(50ms, 50ms, 250));
    QCOMPARE(next.count, 1000);
    QCOMPARE(next.pause, 1ms);
    QCOMPARE(nextScan(Pace::Auto, manyKeys, times(8ms, 8ms, 250)).count, 500);
}

void TestScanPace::fewKeysNeedNoPause()
{
    QCOMPARE(nextScan(Pace::Auto, 10'000, times(300us, 300us, 500)).pause, 0ms);
    QVERIFY(nextScan(Pace::Auto, 10'001, times(300us, 300us, 500)).pause > 0ms);
}

void TestScanPace::gentleAndFull()
{
    const ScanStep gentle = nextScan(Pace::Gentle, manyKeys, times(300us, 300us, 100));
    QCOMPARE(gentle.count, 100);
    QCOMPARE(gentle.pause, 10ms);
    const ScanStep full = nextScan(Pace::Full, manyKeys, times(10ms, 300us, 10'000));
    QCOMPARE(full.count, 10'000);
    QCOMPARE(full.pause, 0ms);
}

void TestScanPace::measuredCallsFitTheServersSpeed()
{
    const auto countAt = [](SteadyTime::duration perKey, SteadyTime::duration network) {
        MeasuredPace pace;
        pace.noteWork(perKey * 500, 500);
        const auto trip = network + perKey * 500;
        return pace.next(500, trip, trip, trip).count;
    };
    QCOMPARE(countAt(500ns, 100us), 2000);
    QCOMPARE(countAt(2us, 100us), 500);
    QCOMPARE(countAt(2us, 30ms), 1000);
}

void TestScanPace::onlyASlowLinkIsSplitIntoShortCalls()
{
    MeasuredPace pace;
    pace.noteWork(2ms, 1000);
    (void)pace.next(1000, 32ms, 32ms, 32ms);
    QVERIFY(!pace.isLinkSlow());
    const ScanStep step = pace.staggered(pace.next(1000, 32ms, 32ms, 32ms));
    QVERIFY(pace.isLinkSlow());
    QCOMPARE(step.count, 400);
    QCOMPARE(step.pause, 2ms);
    (void)pace.next(1000, 3ms, 3ms, 3ms);
    QVERIFY(!pace.isLinkSlow());
}

void TestScanPace::measuredScanLeavesAQuarterToOtherClients()
{
    const auto pausesWith = [](SteadyTime::duration delay) {
        MeasuredPace pace;
        pace.noteWork(1ms, 1000);
        Milliseconds pause = pace.next(1000, 1ms, 1ms, 1ms).pause;
        Milliseconds paused = 0ms;
        for (int call = 0; call < 1000; ++call) {
            pause = pace.next(1000, 1ms + delay, 1ms + delay, 1ms + delay + pause).pause;
            paused += pause;
        }
        return paused;
    };
    QCOMPARE(pausesWith(50us), 0ms);
    // The other clients' 200 ms and the pauses together are a third of the scan's own 1,000 ms.
    const Milliseconds shared = pausesWith(200us);
    QVERIFY2(shared > 120ms && shared < 145ms, QByteArray::number(shared.count()).constData());
}

void TestScanPace::measuredScanBacksOffFromABusyServer()
{
    MeasuredPace pace;
    pace.noteWork(700us, 1000);
    const auto pauseAfter = [&pace](SteadyTime::duration trip) { return pace.next(1000, trip, trip, trip).pause; };
    QCOMPARE(pauseAfter(1ms), 0ms);
    for (int late = 0; late < 3; ++late)
        QCOMPARE(pauseAfter(11ms), 0ms);
    QCOMPARE(pauseAfter(11ms), 20ms);
    QCOMPARE(pauseAfter(1ms), 0ms);
}

QTEST_GUILESS_MAIN(TestScanPace)
#include "tst_scanpace.moc"
