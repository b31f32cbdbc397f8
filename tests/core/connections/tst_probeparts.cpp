// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/accessprobe.h"
#include "connections/memberprobe.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "support/scriptedserver.h"
#include "support/testsupport.h"

using namespace lockscope;
using namespace Qt::StringLiterals;

/// The parts of ConnectionProbe, each by itself.
class ProbePartsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_outcomes.clear(); }
    void theLogAssignsStepsToServers();
    void accessForgetsThePreviousServer();
    void aLostConnectionLeavesTheStepRunning();
    void onlyTheFirstSentinelsMasterIsTested();
    void eachClusterMasterIsTestedOnce();

private:
    static std::unique_ptr<Connection> connectTo(const ConnectionSpec& spec)
    {
        auto connection = std::make_unique<Connection>(spec, std::make_shared<CommandGate>(true));
        connection->open();
        (void)QTest::qWaitFor([&connection] { return connection->isReady(); }, leastPatienceMs);
        return connection;
    }
    ProbeHandler collect()
    {
        return [this](const Result<bool>& outcome) {
            m_outcomes += !outcome ? u"lost"_s : *outcome ? u"passed"_s : u"failed"_s;
        };
    }

    QStringList m_outcomes;
};

void ProbePartsTest::theLogAssignsStepsToServers()
{
    int changes = 0;
    ProbeLog log([&changes] { ++changes; });
    log.setServer(u"a:1"_s);
    log.begin(ProbeStep::Kind::Connect);
    log.end(ProbeStep::State::Failed, u"refused"_s, u"start it"_s);
    log.setServer(u"b:2"_s);
    log.begin(ProbeStep::Kind::Ping);
    QCOMPARE(changes, 3);
    QCOMPARE(log.steps().first().server, u"a:1"_s);
    QCOMPARE(log.steps().first().hint, u"start it"_s);
    QCOMPARE(log.last().server, u"b:2"_s);
    QCOMPARE(log.last().state, ProbeStep::State::Running);
}

void ProbePartsTest::accessForgetsThePreviousServer()
{
    const auto server = SandboxServer::start();
    VERIFY_RESULT(server);
    BlockingClient client((*server)->socketPath());
    ProbeLog log([] {});
    AccessProbe access(log);
    const auto connection = connectTo((*server)->spec());
    client.run({ "ACL", "SETUSER", "default", "-pttl" });
    access.start(*connection, false, collect());
    QTRY_COMPARE(m_outcomes, QStringList { u"failed"_s });
    QVERIFY(log.last().text.contains(u"pttl"));
    client.run({ "ACL", "SETUSER", "default", "+pttl" });
    access.start(*connection, false, collect());
    QTRY_COMPARE(m_outcomes, (QStringList { u"failed"_s, u"passed"_s }));
    QCOMPARE(log.last().kind, ProbeStep::Kind::Capabilities);
}

void ProbePartsTest::aLostConnectionLeavesTheStepRunning()
{
    const auto server = SandboxServer::start();
    VERIFY_RESULT(server);
    ProbeLog log([&] {
        if (log.last().kind == ProbeStep::Kind::Reading)
            (*server)->kill();
    });
    AccessProbe access(log);
    const auto connection = connectTo((*server)->spec());
    access.start(*connection, false, collect());
    QTRY_COMPARE(m_outcomes, QStringList { u"lost"_s });
    QCOMPARE(log.last().kind, ProbeStep::Kind::Reading);
    QCOMPARE(log.last().state, ProbeStep::State::Running);
}

void ProbePartsTest::onlyTheFirstSentinelsMasterIsTested()
{
    ScriptedServer sentinel;
    sentinel.addConnection(ScriptedServer::handshake().answerAllWith("*2\r\n+10.0.0.5\r\n+6380\r\n"));
    ProbeLog log([] {});
    MemberProbe members(log, sentinel.spec());
    const auto connection = connectTo(sentinel.spec());
    members.askSentinel(*connection, collect());
    QTRY_COMPARE(m_outcomes, QStringList { u"passed"_s });
    QCOMPARE(members.takeMasters().value(0).text(), u"10.0.0.5:6380"_s);
    members.askSentinel(*connection, collect());
    QTRY_COMPARE(m_outcomes.size(), 2);
    QVERIFY(members.takeMasters().isEmpty());
}

void ProbePartsTest::eachClusterMasterIsTestedOnce()
{
    ScriptedServer node;
    node.addConnection(ScriptedServer::handshake().answerAllWith(
        "*2\r\n*3\r\n:0\r\n:99\r\n*2\r\n+10.0.0.1\r\n:7000\r\n*3\r\n:100\r\n:16383\r\n*2\r\n+10.0.0.2\r\n:7000\r\n"));
    ProbeLog log([] {});
    MemberProbe members(log, *parseConnectionUri(u"redis-cluster://10.0.0.1:7000"_s));
    const auto connection = connectTo(node.spec());
    QVERIFY(!members.hasFoundMaster());
    for (int asked = 1; asked <= 2; ++asked) {
        members.askClusterNode(*connection, collect());
        QTRY_COMPARE(m_outcomes.count(u"passed"_s), asked);
    }
    QVERIFY(members.hasFoundMaster());
    const QList<Endpoint> masters = members.takeMasters();
    QCOMPARE(masters.size(), 1);
    QCOMPARE(masters.first().text(), u"10.0.0.2:7000"_s);
}

QTEST_GUILESS_MAIN(ProbePartsTest)
#include "tst_probeparts.moc"
