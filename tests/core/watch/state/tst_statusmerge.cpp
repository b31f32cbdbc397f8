// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/statusmerge.h"

#include "support/testsupport.h"
#include "watch/discovery/discoveryround.h"

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr SteadyTime start { 100s };

/// A master that was read whole.
WatchStatus readWhole(SteadyTime::duration after, quint64 keys)
{
    WatchStatus status;
    status.link = LinkState::Ready;
    status.listening = ListenMode::Notifications;
    status.notifications = NotificationSetting::Sufficient;
    status.completeness.complete = true;
    status.completeness.completedAt = start + after;
    status.completeness.keysScanned = status.completeness.keysExpected = keys;
    status.completeness.passTime = 10ms;
    status.serverVersion = "7.0.15";
    return status;
}

} // namespace

/// What several servers say together, in a watch and in a sample.
class StatusMergeTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void isWholeOnlyIfAllAre();
    void hearsOnlyWhatAllHear();
    void whoIsAwayTellsOfNoHearing();
    void theOldestGapCounts();
    void whoIsSilentLongestMakesItOld();
    void whatSeveralSayIsSaidOnce();
    void mastersOfAClusterAddUpTheirOtherDatabases();
    void aSampleOfSeveralIsTheirSum();
};

void StatusMergeTest::isWholeOnlyIfAllAre()
{
    WatchStatus total;
    total.locks = 7; // is measured over all
    mergeStatus(total, { readWhole(5s, 10), readWhole(3s, 20) });
    QVERIFY(total.completeness.complete);
    QVERIFY(total.completeness.completedAt == start + 3s);
    QCOMPARE(total.completeness.keysScanned, 30U);
    QCOMPARE(total.locks, 7U);
    WatchStatus partial = readWhole(4s, 5);
    partial.completeness.complete = false;
    mergeStatus(total, { readWhole(5s, 10), partial });
    QVERIFY(!total.completeness.complete);
    mergeStatus(total, {});
    QVERIFY(!total.completeness.complete);
}

void StatusMergeTest::hearsOnlyWhatAllHear()
{
    WatchStatus deaf = readWhole(1s, 1);
    deaf.listening = ListenMode::Polling;
    deaf.notifications = NotificationSetting::CanBeEnabled;
    deaf.missingNotifyFlags = "Kx";
    WatchStatus total;
    mergeStatus(total, { readWhole(1s, 1), deaf });
    QCOMPARE(total.listening, ListenMode::Polling);
    QCOMPARE(total.notifications, NotificationSetting::CanBeEnabled);
    QCOMPARE(total.missingNotifyFlags, QByteArray("Kx"));
}

void StatusMergeTest::whoIsAwayTellsOfNoHearing()
{
    WatchStatus away;
    away.link = LinkState::Lost;
    away.error = makeError(ErrorKind::Connect);
    WatchStatus total;
    mergeStatus(total, { away, readWhole(1s, 1) });
    QCOMPARE(total.link, LinkState::Ready);
    QCOMPARE(total.listening, ListenMode::Notifications);
    QVERIFY(total.error && !total.completeness.complete);
}

void StatusMergeTest::theOldestGapCounts()
{
    WatchStatus late = readWhole(1s, 1);
    late.gapOpen = true;
    late.gapSinceMs = 900;
    WatchStatus early = late;
    early.gapSinceMs = 300;
    WatchStatus total;
    mergeStatus(total, { readWhole(1s, 1), late, early });
    QVERIFY(total.gapOpen);
    QCOMPARE(total.gapSinceMs, 300);
}

void StatusMergeTest::whoIsSilentLongestMakesItOld()
{
    WatchStatus silent = readWhole(5s, 10);
    silent.silentSince = start + 7s;
    WatchStatus longer = silent;
    longer.silentSince = start + 6s;
    WatchStatus total;
    mergeStatus(total, { readWhole(5s, 10), silent, longer });
    QVERIFY(total.silentSince == start + 6s);
    mergeStatus(total, { readWhole(5s, 10), readWhole(5s, 10) });
    QVERIFY(!total.silentSince);
}

void StatusMergeTest::whatSeveralSayIsSaidOnce()
{
    WatchStatus first = readWhole(1s, 1);
    first.completeness.pass = 3;
    first.databasesLeftOut = { 4 };
    first.elsewhere = { { 1, 10 }, { 2, 5 } };
    first.troubles = { makeError(ErrorKind::Busy) };
    first.notificationsRefusal = makeError(ErrorKind::Permission);
    first.budgetKeysPerSecond = 500;
    WatchStatus second = readWhole(2s, 1);
    second.completeness.pass = 2;
    second.databasesLeftOut = { 4, 5 };
    second.elsewhere = { { 2, 7 }, { 3, 1 } };
    second.troubles = first.troubles;
    second.budgetKeysPerSecond = 300;
    WatchStatus total;
    mergeStatus(total, { first, second });
    QCOMPARE(total.completeness.pass, 3U);
    QCOMPARE(total.databasesLeftOut, (QList<qint32> { 4, 5 }));
    QCOMPARE(total.elsewhere.size(), 3);
    QCOMPARE(total.elsewhere.at(1).keys, 7U);
    QCOMPARE(total.troubles.size(), 1);
    QVERIFY(total.notificationsRefusal);
    QCOMPARE(total.budgetKeysPerSecond, 800.0);
    second.budgetKeysPerSecond = 0; // no limit
    mergeStatus(total, { first, second });
    QCOMPARE(total.budgetKeysPerSecond, 0.0);
}

void StatusMergeTest::aSampleOfSeveralIsTheirSum()
{
    const auto sampled = [](const QString& node, qint32 database, quint64 unreadable) {
        DiscoveryReport report;
        report.server = readWhole(1s, 10);
        report.server.database = database;
        report.server.unreadable = unreadable;
        if (unreadable > 0) {
            report.server.completeness.complete = false;
            report.server.completeness.completedAt.reset();
        }
        report.server.nodes = { nodeStatusOf(report.server, node) };
        report.keysRead = 4;
        return report;
    };
    const QString first = QStringLiteral("db-1:6379");
    DiscoveryReport sum = sampled(first, 0, 0);
    addReport(sum, sampled(first, 3, 2));
    addReport(sum, sampled(QStringLiteral("db-2:6379"), 0, 0));
    QCOMPARE(sum.keysRead, 12U);
    QCOMPARE(sum.server.unreadable, 2U);
    QCOMPARE(sum.server.completeness.keysScanned, 30U);
    QVERIFY(sum.server.completeness.passTime == 30ms); // one after the other
    QVERIFY(!sum.server.completeness.complete && !sum.server.completeness.completedAt);
    QCOMPARE(sum.server.nodes.size(), 2);
    QVERIFY(!sum.server.nodes.first().completeness.complete);
    QVERIFY(sum.server.nodes.last().completeness.complete);
    QCOMPARE(sum.server.nodes.last().version, QByteArray("7.0.15"));
}

void StatusMergeTest::mastersOfAClusterAddUpTheirOtherDatabases()
{
    QList<WatchStatus> masters(3);
    masters[0].elsewhere = { { 3, 5 } };
    masters[1].elsewhere = { { 1, 2 }, { 3, 4 } };
    masters[2].elsewhere = { { 3, 3 } };

    const QList<DatabaseKeys> total = otherDatabasesOfCluster(masters);
    QCOMPARE(total.size(), 2);
    QCOMPARE(total.at(0).keys, 2U);
    QCOMPARE(total.at(1).keys, 12U);
}

QTEST_GUILESS_MAIN(StatusMergeTest)
#include "tst_statusmerge.moc"
