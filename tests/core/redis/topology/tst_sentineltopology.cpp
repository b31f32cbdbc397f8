// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/topology/servertopology.h"
#include "support/groupfixture.h"
#include "support/scriptedserver.h"
#include "support/testsupport.h"

using namespace lockscope;

/// Sentinels that contradict each other.
class SentinelTopologyTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aDeposedMasterStaysDeposed();

private:
    /// Names a master whenever it is asked, by the configuration of `epoch`.
    static std::unique_ptr<ScriptedServer> sentinel(const ConnectionSpec& master, const QByteArray& epoch);
};

std::unique_ptr<ScriptedServer> SentinelTopologyTest::sentinel(const ConnectionSpec& master, const QByteArray& epoch)
{
    const QByteArray port = QByteArray::number(master.endpoint().port);
    const QByteArray place = "*2\r\n$9\r\n127.0.0.1\r\n$" + QByteArray::number(port.size()) + "\r\n" + port + "\r\n";
    ScriptedServer::Script script = ScriptedServer::handshake();
    for (int round = 0; round < 100; ++round) {
        script.expect("SENTINEL GET-MASTER-ADDR-BY-NAME").send(place);
        script.expect("SENTINEL SENTINELS").send("*0\r\n");
        script.expect("SENTINEL MASTER").send("*2\r\n$12\r\nconfig-epoch\r\n$1\r\n" + epoch + "\r\n");
    }
    auto server = std::make_unique<ScriptedServer>(ScriptedServer::Link::Tcp);
    server->addConnection(script);
    return server;
}

void SentinelTopologyTest::aDeposedMasterStaysDeposed()
{
    SandboxServer::Options options;
    options.tcp = true;
    GroupFixture servers(2, options); // each takes itself for a master
    const std::unique_ptr<ScriptedServer> late = sentinel(servers.server(0).tcpSpec(), "1");
    std::unique_ptr<ScriptedServer> informed = sentinel(servers.server(1).tcpSpec(), "2");
    ConnectionSpec spec = late->spec();
    spec.topology = Topology::Sentinel;
    spec.sentinelMaster = QStringLiteral("mymaster");
    spec.endpoints += informed->spec().endpoint();
    TopologyOptions once;
    once.follow = false; // questions alone, no subscription
    const auto topology = *ServerTopology::make({ spec }, std::make_shared<const CommandGate>(true), once);
    topology->start();
    const Endpoint successor = servers.server(1).tcpSpec().endpoint();
    QTRY_VERIFY(topology->map().isKnown() && topology->map().masters.first().spec.endpoint() == successor);
    informed.reset();
    // Whoever is left is asked again, more than once.
    const qsizetype asked = late->commandsSeen().size();
    QTRY_VERIFY_WITH_TIMEOUT(late->commandsSeen().size() >= asked + 9, 20000);
    QCOMPARE(topology->map().masters.first().spec.endpoint(), successor);
}

QTEST_GUILESS_MAIN(SentinelTopologyTest)
#include "tst_sentineltopology.moc"
