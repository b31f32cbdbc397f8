// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/command.h"
#include "redis/link/respreader.h"
#include "redis/serverfacts.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/groupfixture.h"
#include "support/tcpproxy.h"
#include "support/testsupport.h"
#include "watch/scanning/scansplit.h"

#include <QJsonArray>
#include <QLocalServer>
#include <QLocalSocket>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

/// A slow link to a server, with a proxy that replaces the small cursors, at which ranges begin, while INFO still
/// describes a real Redis.
class CursorProxy {
public:
    using Rewrite = std::function<QByteArray(quint64)>;

    /// `socket`: of another server than the fixture's.
    CursorProxy(CliFixture& cli, Rewrite rewrite, const QString& socket = {})
        : m_path(socket.isEmpty() ? cli.server().socketPath() : socket)
        , m_rewrite(std::move(rewrite))
        , m_link(cli.path(u"proxy.sock"_s))
    {
        m_link.setDelay(std::chrono::milliseconds(5));
        m_server.listen(cli.path(u"proxy.sock"_s));
        QObject::connect(&m_server, &QLocalServer::newConnection, &m_server, [this] { accept(); });
        cli.setEnvironment(u"LOCKSCOPE_URI"_s, m_link.spec().redactedUri());
    }

    [[nodiscard]] TcpProxy& link() { return m_link; }

    int starts = 0; ///< calls with the cursor 0
    int rangeStarts = 0;
    int filteredCalls = 0; ///< with MATCH
    int unfilteredCalls = 0;
    int stepsBack = 0; ///< calls that continue at an earlier position than the previous call, as only a split scan does

private:
    void accept()
    {
        QLocalSocket* client = m_server.nextPendingConnection();
        auto* server = new QLocalSocket(client);
        server->connectToServer(m_path);
        QObject::connect(server, &QLocalSocket::readyRead, client, [=] { client->write(server->readAll()); });
        QObject::connect(client, &QLocalSocket::readyRead, server, [=, this, reader = std::make_shared<RespReader>()] {
            while (client->bytesAvailable() > 0) {
                reader->feed(client->read(RespReader::maxFeed));
                while (reader->next() == RespReader::Progress::Reply)
                    server->write(rewritten(reader->reply()).wire());
            }
        });
    }

    Command rewritten(ReplyView request)
    {
        QList<QByteArray> words;
        for (const ReplyView word : request)
            words += word.toByteArray();
        const quint64 cursor = words.first() == "SCAN" ? words[1].toULongLong() : ScanSplit::mostRanges;
        starts += cursor == 0 ? 1 : 0;
        if (words.first() == "SCAN") {
            ++(words.contains("MATCH") ? filteredCalls : unfilteredCalls);
            // Cursors are ordered by their reversed bits, so the lowest differing bit decides.
            const quint64 difference = cursor ^ std::exchange(m_lastCursor, cursor);
            stepsBack += cursor != 0 && difference != 0 && (cursor & difference & -difference) == 0 ? 1 : 0;
        }
        // A sequential scan can reach a small cursor by chance, so the second attempt is left alone.
        if (starts < 2 && cursor > 0 && cursor < ScanSplit::mostRanges) {
            ++rangeStarts;
            words[1] = m_rewrite(cursor);
        }
        return Command(words);
    }

    const QString m_path;
    const Rewrite m_rewrite;
    QLocalServer m_server;
    quint64 m_lastCursor = 0;
    TcpProxy m_link;
};

} // namespace

class CliScanSplitTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void noLockIsMissedWhateverTheCursors_data();
    void noLockIsMissedWhateverTheCursors();
    void someScansStaySequential_data();
    void someScansStaySequential();
    void aReplicaIsSplit();
    void phpSessionsAreSampledButMagentoLocksAreFound_data();
    void phpSessionsAreSampledButMagentoLocksAreFound();

private:
    static constexpr int lockCount = 1000;
    static constexpr const char* addLocks
        = "for i = 1, ARGV[1] do redis.call('SET', 'lock:' .. i, redis.sha1hex(i), 'EX', 600) end";
    static void fill(CliFixture& cli)
    {
        cli.ask({ "DEBUG", "POPULATE", "65000", "item" });
        cli.ask({ "EVAL", addLocks, "0", QByteArray::number(lockCount) });
    }
    static QByteArray sameCursor(quint64 cursor) { return QByteArray::number(cursor); }
};

void CliScanSplitTest::noLockIsMissedWhateverTheCursors_data()
{
    QTest::addColumn<QByteArray>("replacement");
    QTest::addColumn<quint64>("offset");
    QTest::addColumn<bool>("hasMatch");
    QTest::newRow("Redis") << QByteArray() << quint64(0) << false;
    QTest::newRow("unknown cursors are refused") << QByteArray("invalid") << quint64(0) << false;
    QTest::newRow("unknown cursors start again") << QByteArray("0") << quint64(0) << false;
    QTest::newRow("unknown cursors end the scan") << QByteArray("18446744073709551615") << quint64(0) << false;
    QTest::newRow("each range starts 500 keys late") << QByteArray() << quint64(64) << false;
    QTest::newRow("--match: Redis") << QByteArray() << quint64(0) << true;
    QTest::newRow("--match: each range starts 500 keys late") << QByteArray() << quint64(64) << true;
}

void CliScanSplitTest::noLockIsMissedWhateverTheCursors()
{
    QFETCH(const QByteArray, replacement);
    QFETCH(const quint64, offset);
    QFETCH(const bool, hasMatch);
    CliFixture cli(cliPath());
    fill(cli);
    CursorProxy proxy(
        cli, [&](quint64 cursor) { return replacement.isEmpty() ? sameCursor(cursor + offset) : replacement; });
    QStringList arguments { u"list"_s, u"--json"_s, u"--timeout=30s"_s };
    if (hasMatch) {
        arguments += u"--match=lock:*"_s;
        // Locks that do not match, some of which are on the pages that the server does not filter.
        cli.ask({ "EVAL", QByteArray(addLocks).replace("'lock:'", "'other:lock:'"), "0", "200" });
    }
    const CliResult list = cli.run(arguments);
    QVERIFY(!hasMatch || proxy.filteredCalls > proxy.unfilteredCalls);
    QCOMPARE(list.json().value(u"locks").toArray().size(), lockCount);
    QVERIFY(list.json()[u"server"][u"complete"].toBool());
    QVERIFY(proxy.rangeStarts > 0);
    QVERIFY(proxy.starts > 1 || proxy.stepsBack > 0);
    QCOMPARE(proxy.starts, replacement.isEmpty() && offset == 0 ? 1 : 2);
}

void CliScanSplitTest::someScansStaySequential_data()
{
    QTest::addColumn<QString>("command");
    QTest::newRow("control") << u"list --match lock:*"_s;
    QTest::newRow("gentle") << u"list --match lock:* --pace gentle"_s;
    QTest::newRow("bulk release") << u"force-release --match lock:* --filter ttl<1h --dry-run"_s;
}

void CliScanSplitTest::someScansStaySequential()
{
    QFETCH(const QString, command);
    CliFixture cli(cliPath());
    cli.ask({ "DEBUG", "POPULATE", "17000", "item" });
    cli.ask({ "SET", "lock:1", "7f9c2ba4e88f827d616045507605853e", "EX", "600" });
    CursorProxy proxy(cli, &sameCursor);
    const auto process = cli.start(command.split(u' '));
    if (command.endsWith(u"gentle")) {
        // A split begins with the third call. The remaining 150 calls can take minutes on a loaded machine.
        QTRY_VERIFY_WITH_TIMEOUT(proxy.filteredCalls + proxy.unfilteredCalls >= 20, 60'000);
        process->kill();
        (void)CliFixture::finish(*process);
    } else {
        const CliResult result = CliFixture::finish(*process);
        QVERIFY2(result.out.contains("lock:1"), result.err.constData());
    }
    QCOMPARE(proxy.stepsBack > 0, QByteArray(QTest::currentDataTag()) == "control");
}

void CliScanSplitTest::aReplicaIsSplit()
{
    CliFixture cli(cliPath());
    GroupFixture servers;
    SandboxServer::Options options;
    options.tcp = true;
    options.arguments = { u"--repl-diskless-sync-delay"_s, u"0"_s };
    servers.addServer(options);
    servers.addServer();
    servers.run(0, { "DEBUG", "POPULATE", "30000", "item" });
    servers.run(0, { "EVAL", addLocks, "0", QByteArray::number(lockCount) });
    CursorProxy replica(cli, &sameCursor, servers.server(1).socketPath());
    servers.run(1,
        { "CONFIG", "SET", "replica-announce-ip", "127.0.0.1", "replica-announce-port",
            QByteArray::number(replica.link().spec().endpoint().port) });
    servers.run(1, { "REPLICAOF", "127.0.0.1", QByteArray::number(servers.server(0).port()) });
    QTRY_VERIFY_WITH_TIMEOUT(servers.run(0, { "INFO" }).text.contains("state=online")
            && servers.run(1, { "INFO" }).text.contains("master_link_status:up"),
        30'000);
    TcpProxy master(servers.server(0).socketPath());
    master.setDelay(std::chrono::milliseconds(5));
    ConnectionSpec spec = master.spec();
    spec.scanOnReplica = true;
    const CliResult list = cli.run({ u"list"_s, u"--json"_s, u"--timeout=30s"_s, u"--uri"_s, spec.redactedUri() });
    QCOMPARE(list.json().value(u"locks").toArray().size(), lockCount);
    QCOMPARE(replica.starts, 1);
    QVERIFY(replica.stepsBack > 0);
}

void CliScanSplitTest::phpSessionsAreSampledButMagentoLocksAreFound_data()
{
    QTest::addColumn<bool>("isSlow");
    QTest::newRow("loopback") << false;
    QTest::newRow("split") << true;
}

void CliScanSplitTest::phpSessionsAreSampledButMagentoLocksAreFound()
{
    QFETCH(const bool, isSlow);
    CliFixture cli(cliPath());
    cli.ask({ "EVAL",
        "for i = 1, 60000 do local key = 'sess_' .. redis.sha1hex(i):sub(1, 26) "
        "if i % 1200 == 0 then redis.call('HSET', key, 'data', 'cart|a:0:{}', 'lock', 1, 'pid', 'web-2|' .. i) "
        "else redis.call('SET', key, 'user|i:' .. i .. ';cart|a:0:{}') end redis.call('EXPIRE', key, 1440) end",
        "0" });
    const auto proxy = isSlow ? std::make_unique<CursorProxy>(cli, &sameCursor) : nullptr;
    cli.ask({ "CONFIG", "RESETSTAT" });
    const CliResult list = cli.run({ u"list"_s, u"--json"_s, u"--timeout=30s"_s });
    QCOMPARE(list.json().value(u"locks").toArray().size(), 50);
    QVERIFY(list.json().value(u"sampled_out").toInt() > 40'000);
    const qint64 commands = infoNumber(cli.ask({ "INFO", "stats" }), "total_commands_processed");
    QVERIFY2(commands < 50'000, qPrintable(QString::number(commands))); // three for each session before
}

QTEST_GUILESS_MAIN(CliScanSplitTest)
#include "tst_cliscansplit.moc"
