// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/clients/sectionmeter.h"

#include <QTest>

using namespace lockscope;

class SectionMeterTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aLateStartCountsOnlyForAScheduledFirstAttempt();
    void eachWaitHasOneResult();

private:
    [[nodiscard]] static qint64 longestUs(const LatencyRecorder& recorder)
    {
        Histogram all;
        recorder.addTo(all);
        return all.max();
    }
};

void SectionMeterTest::aLateStartCountsOnlyForAScheduledFirstAttempt()
{
    for (const bool hasRate : { false, true }) {
        for (const bool isRetry : { false, true }) {
            WorkerStats stats(1);
            SectionMeter meter(stats, 0, hasRate);
            meter.begin(0, 0, 5 * millisecond);
            if (isRetry)
                meter.noteFailedAttempt();
            meter.noteGrant(5 * millisecond, 6 * millisecond, 9 * millisecond);
            QCOMPARE(longestUs(stats.acquire), hasRate && !isRetry ? 6000 : 1000);
            QCOMPARE(longestUs(stats.acquireService), 1000);
            QCOMPARE(longestUs(stats.wait), 9000);
        }
    }
}

void SectionMeterTest::eachWaitHasOneResult()
{
    WorkerStats stats(1);
    SectionMeter meter(stats, 0, false);
    meter.begin(0, 0, 0);
    meter.noteGrant(0, 1, 1);
    meter.noteLeave(10 * millisecond, 12 * millisecond);
    meter.abandonWait(12 * millisecond);
    meter.begin(0, 20 * millisecond, 20 * millisecond);
    meter.noteTimeout(30 * millisecond);
    meter.abandonWait(30 * millisecond);
    meter.begin(0, 40 * millisecond, 40 * millisecond);
    meter.abandonWait(47 * millisecond);
    const StressCounters counters = stats.counters();
    QCOMPARE(counters.sections, 1U);
    QCOMPARE(counters.overrunWorst, 2000);
    QCOMPARE(counters.timeouts, 1U);
    QCOMPARE(counters.unfinishedWaits, 1U);
    QCOMPARE(counters.longestUnfinishedWait, 7000);
}

QTEST_GUILESS_MAIN(SectionMeterTest)
#include "tst_sectionmeter.moc"
