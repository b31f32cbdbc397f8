// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/serverprofile.h"

#include <QRegularExpression>
#include <QTcpServer>

#include <csignal>

using namespace lockscope;

namespace {

/// Forwards connections until the cable is pulled. After that, neither side receives data or learns of a disconnect.
class UnpluggableProxy : public QTcpServer {
public:
    explicit UnpluggableProxy(quint16 serverPort)
    {
        listen(QHostAddress::LocalHost);
        connect(this, &QTcpServer::newConnection, m_cable.get(), [this, serverPort] {
            QTcpSocket* client = nextPendingConnection();
            auto* server = new QTcpSocket(client);
            server->setReadBufferSize(4096);
            server->connectToHost(QHostAddress::LocalHost, serverPort);
            forward(client, server);
            forward(server, client);
        });
    }
    void unplug() { m_cable.reset(); }

private:
    void forward(QTcpSocket* from, QTcpSocket* to)
    {
        connect(from, &QTcpSocket::readyRead, m_cable.get(), [from, to] { to->write(from->readAll()); });
        connect(from, &QTcpSocket::disconnected, m_cable.get(), [to] { to->disconnectFromHost(); });
    }

    std::unique_ptr<QObject> m_cable = std::make_unique<QObject>();
};

/// The memory of the trace's connections, with their buffers.
qint64 traceConnectionMemory(const QByteArray& clientList)
{
    static const QRegularExpression entry(
        QStringLiteral("name=lockscope-(?:monitor|trace|deadline) .* tot-mem=(\\d+)"));
    qint64 bytes = 0;
    for (auto matches = entry.globalMatch(QString::fromLatin1(clientList)); matches.hasNext();)
        bytes += matches.next().capturedView(1).toLongLong();
    return bytes;
}

/// Waits until the server has closed the MONITOR connection, and returns an upper bound for the memory that the trace
/// has used: it counts all output since the call, although the kernel buffers some of it. -1 if the trace goes on.
qint64 costOfStalledTrace(ProfileFixture& fixture)
{
    const qint64 trafficBefore = fixture.trafficBytes();
    qint64 connections = 0;
    const auto hasEnded = [&] {
        QTest::qWait(100);
        const QByteArray list = fixture.client.run({ "CLIENT", "LIST" }).text;
        connections = std::max(connections, traceConnectionMemory(list));
        return !list.contains("name=lockscope-monitor");
    };
    return QTest::qWaitFor(hasEnded, leastPatienceMs) ? connections + fixture.trafficBytes() - trafficBefore : -1;
}

} // namespace

class CliTraceBudgetTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theServerEndsTheTraceOfAFrozenProcess();
    void theServerEndsTheTraceAfterALinkFailure();
    void stopsWhenTrafficOutgrowsTheBudget();
    void warnsOfEviction_data();
    void warnsOfEviction();
    void refusesWithoutABound_data();
    void refusesWithoutABound();
};

void CliTraceBudgetTest::theServerEndsTheTraceOfAFrozenProcess()
{
    ProfileFixture fixture(cliPath(), ServerProfile::Full);
    QVERIFY(fixture.infoValue("evicted_keys") > 0);
    BlockingClient bystander(fixture.server->socketPath());
    const auto process = fixture.cli.start(QStringLiteral("diagnose lock:job --yes --json --duration 5m").split(u' '));
    QVERIFY(fixture.waitUntilMonitored());
    bystander.run({ "SET", "lock:job", "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b", "NX", "PX", "600000" });

    ::kill(pid_t(process->processId()), SIGSTOP);
    const qint64 cost = costOfStalledTrace(fixture);
    bystander.run({ "DEL", "lock:job" });
    // A signal that arrives during a trace would end it as canceled.
    ::kill(pid_t(process->processId()), SIGCONT);
    QByteArray notes;
    QTRY_VERIFY_WITH_TIMEOUT((notes += process->readAllStandardError()).contains("continues without MONITOR"), 30'000);
    process->terminate();
    const CliResult result = CliFixture::finish(*process);

    QVERIFY2(cost > 0 && cost <= ProfileFixture::memoryLimit / 100, QByteArray::number(cost).constData());
    QCOMPARE(fixture.rejectedWrites(), 0);
    QCOMPARE(bystander.run({ "PING" }).text, "PONG");
    // The time without a trace is neither an all-clear nor evidence against the holder.
    QCOMPARE(result.json().value(u"complete").toBool(true), false);
    QVERIFY2(!tracedEntry(result, "blind_spots", "kind", "trace_stopped").isEmpty(), result.out.constData());
    QVERIFY2(result.json().value(u"problems").toArray().isEmpty(), result.out.constData());
}

void CliTraceBudgetTest::theServerEndsTheTraceAfterALinkFailure()
{
    ProfileFixture fixture(cliPath(), ServerProfile::Full);
    UnpluggableProxy proxy(fixture.server->port());
    const auto process = fixture.startTrace(
        QStringLiteral("lock:job --duration 5m --uri redis://127.0.0.1:%1").arg(proxy.serverPort()));
    QVERIFY(fixture.waitUntilMonitored());

    proxy.unplug();
    const qint64 cost = costOfStalledTrace(fixture);
    QVERIFY2(cost > 0 && cost <= ProfileFixture::memoryLimit / 100, QByteArray::number(cost).constData());
    QCOMPARE(fixture.rejectedWrites(), 0);
    process->kill();
    QVERIFY(process->waitForFinished());
}

void CliTraceBudgetTest::stopsWhenTrafficOutgrowsTheBudget()
{
    ProfileFixture fixture(cliPath(), ServerProfile::Full);
    const auto process = fixture.startTrace(QStringLiteral("lock:job --duration 5m"));
    QVERIFY(fixture.waitUntilMonitored());

    const QByteArray video(500'000, 'v');
    const CliResult result = finishWhile(*process, [&] {
        fixture.client.run({ "SET", "cache:video", video, "EX", "60" });
    });
    // Which guard notices it first depends on how fast Lockscope reads.
    const QString reason = result.json().value(u"stopped_because").toString();
    QVERIFY2(reason == u"memory" || reason == u"output_buffer" || reason == u"latency" || reason == u"suspended",
        result.out.constData());
    QCOMPARE(result.json().value(u"complete").toBool(true), false);
    QVERIFY(fixture.waitUntilMonitored(false));
}

void CliTraceBudgetTest::warnsOfEviction_data()
{
    QTest::addColumn<QString>("option");
    QTest::newRow("text") << QStringLiteral("--verbose");
    QTest::newRow("quiet") << QStringLiteral("--quiet");
    QTest::newRow("json") << QStringLiteral("--json");
}

void CliTraceBudgetTest::warnsOfEviction()
{
    QFETCH(QString, option);
    ProfileFixture fixture(cliPath(), ServerProfile::Full);
    const CliResult result = fixture.cli.run(QString(u"trace lock:job --yes --duration 300ms " + option).split(u' '));

    QVERIFY2(result.status == 0 && result.err.count("evict keys, including held locks") == 1, result.err.constData());
    QCOMPARE(result.json().value(u"warnings").toArray().size(), option == u"--json" ? 1 : 0);
}

void CliTraceBudgetTest::refusesWithoutABound_data()
{
    QTest::addColumn<QString>("serverOptions");
    QTest::addColumn<QString>("reason");
    QTest::newRow("no CLIENT KILL") << QStringLiteral("--user default on nopass ~* &* +@all -client|kill")
                                    << QStringLiteral("CLIENT KILL");
    QTest::newRow("no eviction") << QStringLiteral("--maxmemory-policy noeviction") << QStringLiteral("cannot evict");
}

void CliTraceBudgetTest::refusesWithoutABound()
{
    QFETCH(QString, serverOptions);
    QFETCH(QString, reason);
    ProfileFixture fixture(cliPath(), ServerProfile::Full, serverOptions);

    const CliResult trace = fixture.trace(QStringLiteral("lock:job"));
    QCOMPARE(trace.status, 3);
    QVERIFY2(trace.error().value(u"message").toString().contains(reason), trace.err.constData());

    const CliResult diagnosis
        = fixture.cli.run(QStringLiteral("diagnose lock:job --yes --json --duration 1s").split(u' '));
    QVERIFY2(diagnosis.json().value(u"trace_refusal").toString().contains(reason), diagnosis.out.constData());
    QCOMPARE(fixture.monitorCalls(), 0);
}

QTEST_GUILESS_MAIN(CliTraceBudgetTest)
#include "tst_clitracebudget.moc"
