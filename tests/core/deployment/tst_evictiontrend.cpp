// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/evictiontrend.h"

#include <QTest>

using namespace lockscope;

class EvictionTrendTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void tellsOwnEvictionsFromSteadyOnes_data();
    void tellsOwnEvictionsFromSteadyOnes();
};

void EvictionTrendTest::tellsOwnEvictionsFromSteadyOnes_data()
{
    QTest::addColumn<int>("earlierKeys");
    QTest::addColumn<QByteArray>("seconds"); // the keys that each second evicts; T: a trace connects
    QTest::addColumn<bool>("isOwn");
    const auto row = [](const char* name, int earlierKeys, const char* seconds, bool isOwn) {
        QTest::newRow(name) << earlierKeys << QByteArray(seconds) << isOwn;
    };
    row("none", 500, "000T0000", false);
    row("the watch connects", 0, "090T0000", true);
    row("the same on a cache that was full before", 500, "090T0000", true);
    row("the trace connects and ends", 500, "00T90002", true);
    row("a short run on a server that never evicted", 0, "09", true);
    row("a later burst on a server that never evicted", 0, "00T00090", true);
    row("a later burst on a cache", 500, "00T00090", false);
    row("steady", 0, "09T9555", false);
    row("slow but steady", 500, "09T90101001", false);
    row("a short run on a busy cache", 500, "09", false);
}

void EvictionTrendTest::tellsOwnEvictionsFromSteadyOnes()
{
    QFETCH(int, earlierKeys);
    QFETCH(QByteArray, seconds);
    QFETCH(bool, isOwn);
    WatchStatus status;
    status.completeness.complete = true;
    ErrorCounts& counts = status.nodes.emplace_back().errors;
    counts = { .uptimeSeconds = 100, .evictedKeys = earlierKeys };

    EvictionTrend trend;
    for (const char step : std::as_const(seconds)) {
        if (step == 'T') {
            trend.noteConnection();
            continue;
        }
        ++counts.uptimeSeconds;
        counts.evictedKeys += step - '0';
        counts.evictedWhileWatched += step - '0';
        trend.take(status);
    }
    QCOMPARE(trend.isOnlyWhileConnecting(), isOwn);
}

QTEST_GUILESS_MAIN(EvictionTrendTest)
#include "tst_evictiontrend.moc"
