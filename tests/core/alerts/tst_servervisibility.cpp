// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/servervisibility.h"

#include "support/nodestatuses.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

class ServerVisibilityTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anOutageHidesOnlyItsNode();
    void aQuorumSeesForAllMasters();
    void aFirstScanIsNoOutage();
};

void ServerVisibilityTest::anOutageHidesOnlyItsNode()
{
    ServerVisibility visibility(QStringLiteral("shop"));
    QVERIFY(!visibility.seesAll() && !visibility.blindness());
    QVERIFY(!visibility.take(statusOfNodes({ true, true }), momentAfter(0s)).ofBlindness);
    QVERIFY(visibility.seesAll());

    const ServerVisibility::Change lost = visibility.take(statusOfNodes({ true, false }), momentAfter(5s));
    QVERIFY(lost.ofSight && lost.ofBlindness);
    QVERIFY(visibility.isSeen(0) && visibility.seesAnyNode());
    QVERIFY(visibility.sightOf(1) == ServerVisibility::Sight::None);
    QCOMPARE(visibility.blindness().value().why, QStringLiteral("no connection to node1"));

    const ServerVisibility::Change same = visibility.take(statusOfNodes({ true, false }), momentAfter(9s));
    QVERIFY(!same.ofSight && !same.ofBlindness);
    QCOMPARE(visibility.outageSince(), momentAfter(5s).now);
    QVERIFY(visibility.take(statusOfNodes({ true, true }), momentAfter(10s)).ofBlindness);
    QVERIFY(visibility.seesAll());
}

void ServerVisibilityTest::aQuorumSeesForAllMasters()
{
    ServerVisibility visibility(QStringLiteral("shop"));
    WatchStatus status = statusOfNodes({ true, true, false });
    status.quorum = 2;
    visibility.take(status, momentAfter(0s));
    QVERIFY(visibility.seesAll() && visibility.isSeen(2));
    status.quorum = 3;
    visibility.take(status, momentAfter(1s));
    QVERIFY(!visibility.seesAnyNode());
}

void ServerVisibilityTest::aFirstScanIsNoOutage()
{
    ServerVisibility visibility(QStringLiteral("shop"));
    WatchStatus status = statusOfNodes({ true });
    status.completeness.complete = status.nodes[0].completeness.complete = false;
    visibility.take(status, momentAfter(0s));
    QVERIFY(visibility.blindness());
    QCOMPARE(visibility.outageSince(), noDeadline);
}

QTEST_GUILESS_MAIN(ServerVisibilityTest)
#include "tst_servervisibility.moc"
