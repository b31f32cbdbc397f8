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

QStringList commandWords(const char* line) { return QString::fromLatin1(line).split(u' '); }

/// A cache that is large enough to keep its subscribers. Only keys with a TTL are evicted.
void configureCache(TraceFixture& fixture)
{
    fixture.client.run({ "CONFIG", "SET", "client-output-buffer-limit", "pubsub 512kb 0 0" });
    fixture.client.run({ "CONFIG", "SET", "maxmemory-policy", "volatile-ttl" });
    fixture.client.run({ "CONFIG", "SET", "maxmemory", "100mb" });
}

void evictVolatileKeys(TraceFixture& fixture)
{
    fixture.client.run({ "CONFIG", "SET", "maxmemory", "1" });
    fixture.client.run({ "CONFIG", "SET", "maxmemory", "100mb" });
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
    void aBrokenTraceIsNoPass_data();
    void aBrokenTraceIsNoPass();
    void anUnreadKeyOrAMissingTraceIsNoPass_data();
    void anUnreadKeyOrAMissingTraceIsNoPass();
    void anUnreadMasterIsNoPass();
    void aWatchSaysWhyItPolls();
    void aDiagnosisReportsEvictions();
    void evictionsDecideTheCheck_data();
    void evictionsDecideTheCheck();
    void evictedLocksComeFirst();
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
    const CliResult diagnosis = fixture.cli.run(commandWords("diagnose --yes --duration 1s --fail-on-findings"));
    QVERIFY2(diagnosis.err.contains("or --no-trace"), diagnosis.err.constData());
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

void CliTraceGuardsTest::aBrokenTraceIsNoPass_data()
{
    QTest::addColumn<QStringList>("command");
    QTest::addColumn<int>("status");
    QTest::newRow("trace") << commandWords("trace --duration 5m --fail-on-findings") << 1;
    QTest::newRow("trace, without the option") << commandWords("trace --duration 5m") << 0;
    QTest::newRow("diagnose") << commandWords("diagnose --duration 4s --fail-on-findings") << 1;
}

void CliTraceGuardsTest::aBrokenTraceIsNoPass()
{
    QFETCH(QStringList, command);
    QFETCH(int, status);
    TraceFixture fixture(program);
    const auto process = fixture.cli.start(command + commandWords("--yes --force"));
    QVERIFY(fixture.waitUntilMonitored());
    for (const QByteArrayList lines = fixture.client.run({ "CLIENT", "LIST" }).text.split('\n');
         const QByteArray& line : lines) {
        if (line.contains("flags=O"))
            fixture.client.run({ "CLIENT", "KILL", "ID", line.split(' ').first().mid(3) });
    }
    const CliResult result = CliFixture::finish(*process);
    QCOMPARE(result.status, status);
    QCOMPARE(result.err.contains("the check is inconclusive"), status == 1);
}

void CliTraceGuardsTest::anUnreadKeyOrAMissingTraceIsNoPass_data()
{
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QByteArray>("acl");
    QTest::addColumn<QStringList>("command");
    QTest::addColumn<int>("status");
    const auto row = [](const char* key, const char* acl, const char* command, int status) {
        QTest::addRow("%s, %s, %s", key, acl, command)
            << QByteArray(key) << QByteArray(acl) << commandWords(command) << status;
    };
    row("lock:import", "resetkeys", "diagnose --yes --force", 1);
    row("lock:import", "resetkeys", "trace --yes --force", 1);
    row("page:1", "resetkeys", "diagnose --yes --force", 1);
    row("page:1", "resetkeys", "trace --yes --force", 1);
    row("page:1", "resetkeys", "diagnose --yes --force --match lock:*", 0);
    row("lock:import", "-monitor", "diagnose --yes --force", 1);
    row("lock:import", "-monitor", "trace --yes --force", 1);
    row("lock:import", "-monitor", "diagnose --no-trace", 0);
    row("lock:import", "allkeys", "diagnose", 1);
    row("lock:import", "allkeys", "diagnose --yes --force --db 1", 0);
}

void CliTraceGuardsTest::anUnreadKeyOrAMissingTraceIsNoPass()
{
    QFETCH(QByteArray, key);
    QFETCH(QByteArray, acl);
    QFETCH(QStringList, command);
    QFETCH(int, status);
    TraceFixture fixture(program);
    fixture.client.run({ "SET", key, "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b", "EX", "600" });
    fixture.client.run({ "ACL", "SETUSER", "default", acl });
    const CliResult result = fixture.cli.run(command + commandWords("--duration 1s --fail-on-findings"));
    QVERIFY2(result.status == status, QByteArray(result.out + result.err).constData());
    QCOMPARE(result.out.split('\n').first().contains("incomplete"), status == 1);
}

void CliTraceGuardsTest::anUnreadMasterIsNoPass()
{
    TraceFixture first(program);
    TraceFixture second(program);
    TraceFixture third(program);
    QStringList command = commandWords("diagnose --no-trace --duration 2s --fail-on-findings");
    for (const TraceFixture* fixture : { &first, &second, &third })
        command << QStringLiteral("--uri") << fixture->server->spec().redactedUri();
    third.server->kill();
    const CliResult result = first.cli.run(command);
    QVERIFY2(result.status == 1, QByteArray(result.out + result.err).constData());
}

void CliTraceGuardsTest::aWatchSaysWhyItPolls()
{
    TraceFixture fixture(program, commandWords("--maxmemory 12mb"));
    fixture.cli.setEnvironment(QStringLiteral("XDG_DATA_HOME"), fixture.cli.path(QStringLiteral("data")));
    for (const char* command : { "watch", "record", "watch --listen tracking", "record --listen notifications" }) {
        const auto process = fixture.cli.startWithProgress(commandWords(command));
        QVERIFY(CliFixture::waitUntilWatching(*process));
        process->terminate();
        const QByteArray said = CliFixture::finish(*process).err;
        const qsizetype notes = QByteArray(command).contains("--listen") ? 0 : 1;
        QVERIFY2(said.count("to protect its memory") == notes, said.constData());
    }
    const QStringList diagnose = commandWords("diagnose --no-trace --duration 1s");
    QVERIFY(fixture.cli.run(diagnose).err.contains("to protect its memory"));
    QCOMPARE(fixture.cli.run(diagnose + commandWords("--listen tracking")).err, "");
}

void CliTraceGuardsTest::aDiagnosisReportsEvictions()
{
    TraceFixture fixture(program);
    configureCache(fixture);
    fixture.client.run({ "SET", "page:old", "<html>", "EX", "600" });
    evictVolatileKeys(fixture);
    const QStringList command = commandWords("diagnose --yes --force --duration 3s --fail-on-findings");
    const CliResult calm = fixture.cli.run(command + commandWords("--json"));
    QCOMPARE(calm.json().value(u"evicted_key_count"), QJsonValue(0));

    // Evicting these leaves enough free memory for the trace to continue.
    for (const char* page : { "page:1", "page:2" }) {
        fixture.client.run({ "SETRANGE", page, "30000000", "x" });
        fixture.client.run({ "EXPIRE", page, "600" });
    }
    const QString file = fixture.cli.path(QStringLiteral("report.json"));
    const auto process = fixture.cli.startWithProgress(command + QStringList { QStringLiteral("--out"), file });
    QVERIFY(CliFixture::waitUntilWatching(*process));
    fixture.client.run({ "CONFIG", "SET", "maxmemory", "28mb" });
    const CliResult result = CliFixture::finish(*process);
    const QByteArray firstLine = result.out.split('\n').first();
    QVERIFY2(firstLine.contains("evicted 2 key") && firstLine.contains(" 0 known lock"), result.out.constData());

    QFile saved(file);
    QVERIFY(saved.open(QIODevice::ReadOnly));
    const QJsonObject report = CliResult { 0, saved.readAll(), {} }.json();
    QCOMPARE(report.value(u"evicted_key_count"), QJsonValue(2));

    // Whether the trace was still connecting at that moment depends on the machine's load.
    QCOMPARE(calm.status, 0);
    QCOMPARE(result.status, firstLine.contains("incomplete") ? 1 : 0);
    QCOMPARE(report.value(u"complete"), QJsonValue(result.status == 0));
}

void CliTraceGuardsTest::evictionsDecideTheCheck_data()
{
    QTest::addColumn<bool>("isSteady");
    QTest::newRow("once") << false;
    QTest::newRow("steadily") << true;
}

void CliTraceGuardsTest::evictionsDecideTheCheck()
{
    QFETCH(bool, isSteady);
    TraceFixture fixture(program);
    configureCache(fixture);
    const auto evictPages = [&fixture](int count) {
        for (int page = 0; page < count; ++page)
            fixture.client.run({ "SET", "page:" + QByteArray::number(page), "<html>", "EX", "600" });
        evictVolatileKeys(fixture);
    };
    if (isSteady)
        evictPages(5000);

    const auto process
        = fixture.cli.startWithProgress(commandWords("diagnose --no-trace --duration 7s --fail-on-findings"));
    QVERIFY(CliFixture::waitUntilWatching(*process));
    evictPages(1);
    while (isSteady && process->state() == QProcess::Running && !process->waitForFinished(100))
        evictPages(1);

    const CliResult result = CliFixture::finish(*process);
    const QByteArray firstLine = result.out.split('\n').first();
    QVERIFY2(firstLine.contains("The server evicted"), result.out.constData());
    QVERIFY2(firstLine.contains("incomplete") != isSteady, result.out.constData());
    QCOMPARE(result.status, isSteady ? 0 : 1);
}

void CliTraceGuardsTest::evictedLocksComeFirst()
{
    TraceFixture fixture(program);
    configureCache(fixture);
    fixture.client.run({ "SET", "lock:a", "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b", "EX", "600" });
    const auto process
        = fixture.cli.startWithProgress(commandWords("diagnose --no-trace --duration 3s --fail-on-findings"));
    QVERIFY(CliFixture::waitUntilWatching(*process));
    evictVolatileKeys(fixture);
    const CliResult result = CliFixture::finish(*process);
    const QByteArray firstLine = result.out.split('\n').first();
    QVERIFY2(firstLine.contains("problems: 1. The server evicted 1 key during the diagnosis. 1 known lock vanished."),
        result.out.constData());
    QCOMPARE(result.status, 5);
}

QTEST_GUILESS_MAIN(CliTraceGuardsTest)
#include "tst_clitraceguards.moc"
