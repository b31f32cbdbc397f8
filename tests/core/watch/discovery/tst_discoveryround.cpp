// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/groupfixture.h"
#include "support/scriptedserver.h"
#include "support/testsupport.h"
#include "watch/discovery/discoveryround.h"

using namespace lockscope;

/// A look at all masters of a cluster, of which some are away.
class DiscoveryRoundTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void whoIsAwayIsLeftOut();
    void whoDoesNotAnswerEndsIt();

private:
    static Result<DiscoveryReport> lookAt(const TopologyMap& map, const WatchOptions& options = {});
};

Result<DiscoveryReport> DiscoveryRoundTest::lookAt(const TopologyMap& map, const WatchOptions& options)
{
    DiscoveryRound round(map, std::make_shared<const CommandGate>(true), {}, options);
    std::optional<Result<DiscoveryReport>> report;
    round.start([&report](Result<DiscoveryReport> result) { report = std::move(result); });
    if (!QTest::qWaitFor([&report] { return report.has_value(); }, leastPatienceMs))
        return fail(ErrorKind::Timeout, QStringLiteral("no report"));
    return std::move(*report);
}

void DiscoveryRoundTest::whoIsAwayIsLeftOut()
{
    GroupFixture servers(3);
    TopologyMap map;
    map.kind = Topology::Cluster;
    for (int i = 0; i < 3; ++i) {
        for (int key = 0; key < 5; ++key)
            servers.run(i, { "SET", "lock:" + QByteArray::number(10 * i + key), "token-1", "PX", "120000" });
        map.masters += MasterNode { servers.server(i).spec(), {} };
    }
    servers.server(1).kill();
    const Result<DiscoveryReport> report = lookAt(map);
    VERIFY_RESULT(report);
    QCOMPARE(report->keysRead, 10U);
    QCOMPARE(report->proposals.size(), 1);
    QVERIFY(!report->server.completeness.complete);
    QCOMPARE(report->server.nodes.size(), 3);
    QCOMPARE(report->server.membersUp(), 2);
    QCOMPARE(report->server.nodes.last().name, map.masters[1].name());
    QCOMPARE(report->server.nodes.last().error.value_or(Error()).kind, ErrorKind::Connect);
    // With nobody there, there is nothing to report.
    servers.server(0).kill();
    servers.server(2).kill();
    QCOMPARE(lookAt(map).error().kind, ErrorKind::Connect);
}

void DiscoveryRoundTest::whoDoesNotAnswerEndsIt()
{
    ScriptedServer server;
    server.addConnection(ScriptedServer::handshake());
    TopologyMap map;
    map.masters += MasterNode { server.spec(), {} };
    WatchOptions options;
    options.commandTimeout = Milliseconds(4000); // also limits the handshake
    const Result<DiscoveryReport> report = lookAt(map, options);
    QVERIFY(!report);
    QCOMPARE(report.error().kind, ErrorKind::Timeout);
    QVERIFY2(report.error().detail.startsWith(QLatin1StringView("INFO")), "before the link is given up");
}

QTEST_GUILESS_MAIN(DiscoveryRoundTest)
#include "tst_discoveryround.moc"
