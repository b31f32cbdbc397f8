// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/problemfinder.h"
#include "redis/serverfacts.h"

#include <QTest>

using namespace lockscope;

class ErrorStatisticsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void disabledCountersAreABlindSpot();
};

void ErrorStatisticsTest::disabledCountersAreABlindSpot()
{
    ProblemFinder finder;
    const auto namesTheCauseAfter = [&finder](qint64 uptimeSeconds, const QByteArray& info) {
        NodeStatus node;
        node.name = QStringLiteral("db-1:6379");
        node.errors = { uptimeSeconds, factsIn(info).errorReplies, 0 };
        LockDelta delta;
        delta.status.nodes = { node };
        finder.take(delta);
        const Coverage coverage = finder.diagnose(nullptr, EvidenceMoment::of(SystemClock::instance())).coverage;
        return std::ranges::any_of(coverage.blindSpots(), [](const BlindSpot& spot) {
            return spot.couldChangeAnswer && spot.message.contains(u"ERRORSTATS_DISABLED");
        });
    };
    QVERIFY(!namesTheCauseAfter(100, "errorstat_ERR:count=3\r\n"));
    QVERIFY(namesTheCauseAfter(110, "errorstat_ERRORSTATS_DISABLED:count=1\r\n"));
    QVERIFY(!finder.errors().isUndecided()); // the marker is not an error of a client
    QVERIFY(!namesTheCauseAfter(120, "errorstat_ERR:count=1\r\n"));
}

QTEST_GUILESS_MAIN(ErrorStatisticsTest)
#include "tst_errorstatistics.moc"
