// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/topology/servertopology.h"
#include "support/groupfixture.h"

#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>
#include <QTimer>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr int reportPatienceMs = 60'000;

QByteArray bulkArray(const QByteArrayList& words)
{
    QByteArray reply = '*' + QByteArray::number(words.size()) + "\r\n";
    for (const QByteArray& word : words)
        reply += '$' + QByteArray::number(word.size()) + "\r\n" + word + "\r\n";
    return reply;
}

/// A Sentinel whose state the test sets, because a real one cannot be stopped between the steps of a failover.
class StagedSentinel {
public:
    explicit StagedSentinel(quint16 master)
        : masterPort(master)
    {
        m_server.listen(QHostAddress::LocalHost);
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [this] { accept(); });
    }

    [[nodiscard]] Endpoint endpoint() const { return { QStringLiteral("127.0.0.1"), m_server.serverPort(), {}, {} }; }

    void setReachable(bool isReachable)
    {
        m_isReachable = isReachable;
        for (QTcpSocket* client : m_server.findChildren<QTcpSocket*>())
            client->abort();
    }

    quint16 masterPort;
    int epoch = 0;
    bool isFailingOver = false;
    bool isSilent = false;
    int failoverTimeoutMs = 600'000;
    int refusedConnections = 0;

private:
    void accept()
    {
        while (QTcpSocket* client = m_server.nextPendingConnection()) {
            QObject::connect(client, &QTcpSocket::readyRead, client, [this, client] { answer(*client); });
            if (!m_isReachable) {
                ++refusedConnections;
                client->abort();
            }
        }
    }

    void answer(QTcpSocket& client) const
    {
        const QByteArrayList commands = client.readAll().split('*').sliced(1);
        for (const QByteArray& command : commands)
            client.write(isSilent ? QByteArray() : replyTo(command));
    }

    [[nodiscard]] QByteArray replyTo(const QByteArray& command) const
    {
        const QByteArray port = QByteArray::number(masterPort);
        if (command.contains("GET-MASTER-ADDR"))
            return bulkArray({ "127.0.0.1", port });
        if (command.contains("\nSENTINELS\r"))
            return bulkArray({});
        if (command.contains("\nMASTER\r"))
            return bulkArray({ "ip", "127.0.0.1", "port", port, "flags",
                isFailingOver ? "master,failover_in_progress" : "master", "config-epoch", QByteArray::number(epoch),
                "failover-timeout", QByteArray::number(failoverTimeoutMs) });
        return command.contains("PING") ? "+PONG\r\n" : "+OK\r\n";
    }

    QTcpServer m_server;
    bool m_isReachable = true;
};

} // namespace

/// A failover that a Sentinel has reported is not ended by that Sentinel's silence.
class FailoverReportsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void aReportOutlastsItsConnection();
    void aReportEndsWithTheFailoverTimeout();
    void theDoubtLastsUntilTheMapChanges();
    void laggingSentinelsDoNotUndoAFailover();
    void aSilentSentinelIsAwaitedOnce();

private:
    [[nodiscard]] quint16 mappedPort() const { return m_topology->map().masters.value(0).spec.endpoint().port; }
    [[nodiscard]] bool hearAll();
    [[nodiscard]] bool loseLeader();

    std::unique_ptr<GroupFixture> m_servers;
    std::vector<std::unique_ptr<StagedSentinel>> m_sentinels;
    StagedSentinel* m_leader = nullptr;
    std::unique_ptr<ServerTopology> m_topology;
};

void FailoverReportsTest::init()
{
    m_topology.reset();
    m_sentinels.clear();
    SandboxServer::Options options;
    options.tcp = true;
    m_servers = std::make_unique<GroupFixture>(2, options);

    ConnectionSpec spec;
    spec.topology = Topology::Sentinel;
    spec.sentinelMaster = QStringLiteral("main");
    spec.endpoints.clear();
    for (int i = 0; i < 3; ++i) {
        m_sentinels.push_back(std::make_unique<StagedSentinel>(m_servers->server(0).port()));
        spec.endpoints += m_sentinels.back()->endpoint();
    }
    m_leader = m_sentinels.back().get();

    m_topology = *ServerTopology::make({ spec }, std::make_shared<CommandGate>(), { "test", 60s, false });
    m_topology->start();
    QTRY_COMPARE_WITH_TIMEOUT(mappedPort(), m_servers->server(0).port(), reportPatienceMs);
    QVERIFY(hearAll());
    QVERIFY(!m_topology->isFailingOver());
}

bool FailoverReportsTest::hearAll()
{
    return QTest::qWaitFor([this, since = steadyNow()] { return m_topology->confirmSince(since); }, reportPatienceMs);
}

bool FailoverReportsTest::loseLeader()
{
    m_leader->setReachable(false);
    return QTest::qWaitFor([this] { return m_leader->refusedConnections > 0; }, reportPatienceMs) && hearAll();
}

void FailoverReportsTest::aReportOutlastsItsConnection()
{
    m_leader->isFailingOver = true;
    QTRY_VERIFY_WITH_TIMEOUT(m_topology->isFailingOver(), reportPatienceMs);
    QVERIFY(loseLeader());
    QVERIFY(m_topology->isFailingOver());

    m_leader->isFailingOver = false;
    m_leader->setReachable(true);
    QTRY_VERIFY_WITH_TIMEOUT(!m_topology->isFailingOver(), reportPatienceMs);
    QCOMPARE(mappedPort(), m_servers->server(0).port());
}

void FailoverReportsTest::aReportEndsWithTheFailoverTimeout()
{
    m_leader->isFailingOver = true;
    m_leader->failoverTimeoutMs = 2000;
    const SteadyTime began = steadyNow();
    QTRY_VERIFY_WITH_TIMEOUT(m_topology->isFailingOver(), reportPatienceMs);
    QVERIFY(loseLeader());

    QTRY_VERIFY_WITH_TIMEOUT(!m_topology->isFailingOver(), reportPatienceMs);
    QVERIFY(steadyNow() - began >= 2s);
}

void FailoverReportsTest::theDoubtLastsUntilTheMapChanges()
{
    m_leader->isFailingOver = true;
    QTRY_VERIFY_WITH_TIMEOUT(m_topology->isFailingOver(), reportPatienceMs);

    // The new master cannot confirm its role yet, and the only Sentinel that names it goes away.
    m_servers->server(1).suspend();
    m_leader->masterPort = m_servers->server(1).port();
    m_leader->epoch = 1;
    m_leader->isFailingOver = false;
    bool wasCertain = false;
    QTimer everyTurn;
    everyTurn.callOnTimeout(
        [&] { wasCertain = wasCertain || (mappedPort() != m_leader->masterPort && !m_topology->isFailingOver()); });
    everyTurn.start(0);
    QVERIFY(hearAll());
    QVERIFY(loseLeader());

    m_servers->server(1).resume();
    QTRY_COMPARE_WITH_TIMEOUT(mappedPort(), m_leader->masterPort, reportPatienceMs);
    QVERIFY(!wasCertain);
    QVERIFY(!m_topology->isFailingOver());
}

void FailoverReportsTest::laggingSentinelsDoNotUndoAFailover()
{
    m_leader->masterPort = m_servers->server(1).port();
    m_leader->epoch = 1;
    QTRY_COMPARE_WITH_TIMEOUT(mappedPort(), m_leader->masterPort, reportPatienceMs);

    QVERIFY(loseLeader());
    QCOMPARE(mappedPort(), m_leader->masterPort);
    QVERIFY(!m_topology->isFailingOver());
}

void FailoverReportsTest::aSilentSentinelIsAwaitedOnce()
{
    for (const auto& sentinel : m_sentinels)
        sentinel->isSilent = true;
    QVERIFY(hearAll());
    QVERIFY(m_topology->confirmSince(steadyNow()));
}

QTEST_GUILESS_MAIN(FailoverReportsTest)
#include "tst_failoverreports.moc"
