// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/savefile.h"
#include "support/buildpaths.h"
#include "support/tracefixture.h"
#include "trace/guards/tracesafety.h"

#include <QFile>
#include <QTcpServer>

#include <csignal>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

using namespace lockscope;

namespace {

const QString program = cliPath();

QString stopReason(const CliResult& result) { return result.json()[u"stopped_because"].toString(); }

bool isStopped(const QProcess& process)
{
    QFile status(QStringLiteral("/proc/%1/stat").arg(process.processId()));
    return status.open(QIODevice::ReadOnly) && status.readAll().contains(") T ");
}

/// Forwards connections to a server, but reads nothing from the server once a connection has started MONITOR.
class ChokingProxy : public QTcpServer {
public:
    explicit ChokingProxy(quint16 serverPort)
    {
        listen(QHostAddress::LocalHost);
        connect(
            this, &QTcpServer::newConnection, this, [this, serverPort] { link(nextPendingConnection(), serverPort); });
    }

private:
    static void link(QTcpSocket* client, quint16 serverPort)
    {
        auto* server = new QTcpSocket(client);
        server->setReadBufferSize(64 * 1024);
        server->connectToHost(QHostAddress::LocalHost, serverPort);
        connect(client, &QTcpSocket::disconnected, server, &QTcpSocket::abort);
        connect(client, &QTcpSocket::readyRead, server, [=] { server->write(client->readAll()); });
        connect(server, &QTcpSocket::readyRead, client, [=] {
            const QByteArray bytes = server->readAll();
            client->write(bytes);
            if (bytes.contains("] \"PING\""))
                disconnect(server, &QTcpSocket::readyRead, client, nullptr);
        });
    }
};

} // namespace

class CliTraceGuardsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void assessesTheLoad();
    void refusesWithoutMemoryHeadroom();
    void capsTimeAndBytes();
    void stopsWhenTheServerBuffers();
    void stopsWhenTheServerStalls();
    void namesARevokedPermission();
    void disconnectsBeforeBeingSuspended();
    void disconnectsBeforeSystemSleep();
    void reportsAfterCtrlC();
    void neverReconnects();
    void keepsReadingWhileOutputIsBlocked();
    void aDiagnosisAdmitsATraceThatWasCutShort();
};

void CliTraceGuardsTest::assessesTheLoad()
{
    const auto risks = [](int commands, int bytes, double cpuSeconds, int usedMegabytes, qint64 bufferLimit = 0) {
        const auto info = [usedMegabytes](int commandCount, int byteCount, double cpu) {
            return QStringLiteral("used_memory:%1\r\nmaxmemory:1000000000\r\ntotal_commands_processed:%2\r\n"
                                  "total_net_input_bytes:%3\r\nused_cpu_sys:1\r\nused_cpu_user:%4\r\n")
                .arg(usedMegabytes * 1'000'000)
                .arg(commandCount)
                .arg(byteCount)
                .arg(cpu)
                .toLatin1();
        };
        TraceNodeLoad load = traceLoadOf(info(0, 0, 0), info(commands, bytes, cpuSeconds), Milliseconds(1000));
        load.bufferLimitBytes = bufferLimit;
        return traceRisksOf(load, defaultTraceDuration).size();
    };
    QCOMPARE(risks(20'000, 1'000'000, 0.3, 100), 0);
    QCOMPARE(risks(120'000, 1'000'000, 0.2, 100), 1);
    QCOMPARE(risks(100, 10'000, 0.8, 100), 1);
    QCOMPARE(risks(1500, 15'000'000, 0.05, 100, 32'000'000), 1);
    QCOMPARE(risks(20'000, 1'000'000, 0.3, 900), 1);
    QCOMPARE(risks(20'000, 1'000'000, 0.3, 900, normalBufferLimitOf("normal 32000000 0 0 slave 1 1 1")), 0);
}

void CliTraceGuardsTest::refusesWithoutMemoryHeadroom()
{
    TraceFixture fixture(program, { QStringLiteral("--maxmemory"), QStringLiteral("8mb") });
    const CliResult result = fixture.trace(QStringLiteral("--duration 300ms"));
    QCOMPARE(result.status, 3);
    QCOMPARE(result.error()[u"code"].toString(), u"trace_unsafe");
    QCOMPARE(fixture.monitorCalls(), 0);
    QCOMPARE(fixture.trace(QStringLiteral("--duration 300ms --force")).status, 0);
    QCOMPARE(fixture.monitorCalls(), 1);
}

void CliTraceGuardsTest::capsTimeAndBytes()
{
    TraceFixture fixture(program);
    QCOMPARE(fixture.trace(QStringLiteral("--duration 6m")).status, 2);
    const auto process = fixture.startTrace(QStringLiteral("--duration 5m --max-size 1"));
    QVERIFY(fixture.waitUntilMonitored());
    fixture.client.run({ "SET", "page", QByteArray(1'500'000, 'x') });
    const CliResult result = CliFixture::finish(*process);
    QCOMPARE(stopReason(result), u"byte_limit");
    QCOMPARE(result.json()[u"complete"].toBool(true), false);
}

void CliTraceGuardsTest::stopsWhenTheServerBuffers()
{
    TraceFixture fixture(program, QStringLiteral("--maxmemory 24mb --maxmemory-policy volatile-lru").split(u' '));
    fixture.client.run({ "SET", "lock:a", "holder", "PX", "300000" });
    const ChokingProxy proxy(fixture.server->port());
    const auto process
        = fixture.startTrace(QStringLiteral("--duration 5m --uri redis://127.0.0.1:%1").arg(proxy.serverPort()));
    QVERIFY(fixture.waitUntilMonitored());
    const QByteArray page(100'000, 'x');
    const CliResult result = finishWhile(*process, [&] {
        for (int i = 0; i < 4; ++i)
            fixture.client.run({ "SET", "page", page });
    });
    QCOMPARE(stopReason(result), u"output_buffer");
    QVERIFY(fixture.waitUntilMonitored(false));
    QCOMPARE(fixture.client.run({ "GET", "lock:a" }).text, "holder");
}

void CliTraceGuardsTest::stopsWhenTheServerStalls()
{
    TraceFixture fixture(program);
    const auto process = fixture.startTrace(QStringLiteral("--duration 5m --timeout 20s"));
    QVERIFY(fixture.waitUntilMonitored());
    const CliResult result = finishWhile(*process, [&] { fixture.client.run({ "DEBUG", "SLEEP", "0.8" }); });
    QCOMPARE(stopReason(result), u"latency");
}

void CliTraceGuardsTest::namesARevokedPermission()
{
    TraceFixture fixture(program);
    const auto process = fixture.startTrace(QStringLiteral("--duration 5m"));
    QVERIFY(fixture.waitUntilMonitored());
    fixture.client.run({ "ACL", "SETUSER", "default", "-ping" });
    const CliResult result = finishWhile(*process, [] {});
    QCOMPARE(stopReason(result), u"check_refused");
    QVERIFY(result.json()[u"stop_detail"].toString().contains(u"ping", Qt::CaseInsensitive));
    QVERIFY(fixture.waitUntilMonitored(false));
}

void CliTraceGuardsTest::disconnectsBeforeBeingSuspended()
{
    TraceFixture fixture(program);
    const auto process = fixture.startTrace(QStringLiteral("--duration 5m"));
    QVERIFY(fixture.waitUntilMonitored());
    ::kill(pid_t(process->processId()), SIGTSTP);
    QTRY_VERIFY_WITH_TIMEOUT(isStopped(*process), 20'000);
    QVERIFY(fixture.waitUntilMonitored(false));
    ::kill(pid_t(process->processId()), SIGCONT);
    QCOMPARE(stopReason(CliFixture::finish(*process)), u"suspended");
    QCOMPARE(fixture.monitorCalls(), 1);
}

// Stand-ins for the two programs: the machine may have no logind, and a test must not suspend it.
void CliTraceGuardsTest::disconnectsBeforeSystemSleep()
{
    TraceFixture fixture(program);
    const QByteArray signal = "/org/freedesktop/login1: org.freedesktop.login1.Manager.PrepareForSleep (true,)";
    for (const auto& [name, script] : { std::pair("systemd-inhibit", QByteArray("shift 4; exec \"$@\"")),
             std::pair("gdbus", QByteArray("echo '" + signal + "'; exec sleep 60")) }) {
        const QString path = fixture.cli.path(QString::fromLatin1(name));
        QVERIFY(saveFile(path, "#!/bin/sh\n" + script + '\n'));
        QVERIFY(QFile::setPermissions(path, QFile::ReadOwner | QFile::ExeOwner));
    }
    fixture.cli.setEnvironment(
        QStringLiteral("PATH"), fixture.cli.path(QStringLiteral(".")) + u':' + qEnvironmentVariable("PATH"));
    QCOMPARE(stopReason(fixture.trace(QStringLiteral("--duration 5m"))), u"suspended");
    QVERIFY(fixture.waitUntilMonitored(false));
}

void CliTraceGuardsTest::reportsAfterCtrlC()
{
    TraceFixture fixture(program);
    const auto process = fixture.startTrace(QStringLiteral("--duration 5m"));
    QVERIFY(fixture.waitUntilMonitored());
    ::kill(pid_t(process->processId()), SIGINT);
    QCOMPARE(stopReason(CliFixture::finish(*process)), u"cancelled");
    QVERIFY(fixture.waitUntilMonitored(false));
}

void CliTraceGuardsTest::neverReconnects()
{
    TraceFixture fixture(program);
    int traces = 0;
    // Losing the guard's connection ends the trace as well.
    for (const QByteArray& name : { QByteArray("name=lockscope-monitor"), QByteArray("name=lockscope-trace") }) {
        const auto process = fixture.startTrace(QStringLiteral("--duration 5m"));
        QVERIFY(fixture.waitUntilMonitored());
        // Each round of the guard sends PING.
        const int pings = fixture.callsOf("ping");
        QTRY_VERIFY_WITH_TIMEOUT(fixture.callsOf("ping") > pings, 20'000);
        for (const QByteArrayList lines = fixture.client.run({ "CLIENT", "LIST" }).text.split('\n');
             const QByteArray& line : lines) {
            if (line.contains(name))
                fixture.client.run({ "CLIENT", "KILL", "ID", line.split(' ').first().mid(3) });
        }
        QCOMPARE(stopReason(CliFixture::finish(*process)), u"connection_lost");
        QCOMPARE(fixture.monitorCalls(), ++traces);
        QVERIFY(fixture.waitUntilMonitored(false));
    }
}

// Standard output and standard error are one full pipe that nobody reads.
void CliTraceGuardsTest::keepsReadingWhileOutputIsBlocked()
{
    TraceFixture fixture(program);
    const QString path = fixture.cli.path(QStringLiteral("pipe"));
    QCOMPARE(::mkfifo(qPrintable(path), 0600), 0);
    const int pipe = ::open(qPrintable(path), O_RDWR | O_NONBLOCK | O_CLOEXEC);
    const QByteArray filler(4096, ' ');
    while (::write(pipe, filler.constData(), size_t(filler.size())) > 0) { }
    QProcess process;
    process.setProcessEnvironment(fixture.cli.environment());
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.setStandardOutputFile(path);
    process.start(program, QStringLiteral("trace --yes --json --duration 1s").split(u' '));
    QVERIFY(fixture.waitUntilMonitored());
    QVERIFY(fixture.waitUntilMonitored(false));
    QCOMPARE(process.state(), QProcess::Running);
    ::close(pipe);
    QVERIFY(process.waitForFinished());
}

void CliTraceGuardsTest::aDiagnosisAdmitsATraceThatWasCutShort()
{
    TraceFixture fixture(program);
    const auto process = fixture.cli.start(QStringLiteral("diagnose --yes --force --duration 5m").split(u' '));
    QVERIFY(fixture.waitUntilMonitored());
    fixture.client.run({ "SET", "lock:a", "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b", "NX", "PX", "600000" });
    fixture.client.run({ "ACL", "SETUSER", "default", "-ping" });
    QVERIFY(fixture.waitUntilMonitored(false));
    fixture.client.run({ "ACL", "SETUSER", "default", "+ping" });
    process->terminate();
    const QByteArray text = CliFixture::finish(*process).out;
    QVERIFY2(text.contains(" with MONITOR."), text.constData());
}

QTEST_GUILESS_MAIN(CliTraceGuardsTest)
#include "tst_clitraceguards.moc"
