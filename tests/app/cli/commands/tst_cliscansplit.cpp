// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/command.h"
#include "redis/link/respreader.h"
#include "support/clifixture.h"
#include "support/tcpproxy.h"
#include "support/testsupport.h"
#include "watch/scanning/scansplit.h"

#include <QJsonArray>
#include <QLocalServer>
#include <QLocalSocket>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

/// A slow link to a server, with a proxy that replaces the cursors 1 to 15 while INFO still describes a real Redis.
class CursorProxy {
public:
    using Rewrite = std::function<QByteArray(quint64)>;

    CursorProxy(CliFixture& cli, Rewrite rewrite)
        : m_path(cli.server().socketPath())
        , m_rewrite(std::move(rewrite))
        , m_link(cli.path(u"proxy.sock"_s))
    {
        m_link.setDelay(std::chrono::milliseconds(5));
        m_server.listen(cli.path(u"proxy.sock"_s));
        QObject::connect(&m_server, &QLocalServer::newConnection, &m_server, [this] { accept(); });
        cli.setEnvironment(u"LOCKSCOPE_URI"_s, m_link.spec().redactedUri());
    }

    int starts = 0; ///< calls with the cursor 0
    int rangeStarts = 0;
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
    void noKeyIsMissedWhileTheTableIsResized_data();
    void noKeyIsMissedWhileTheTableIsResized();
    void onlyKnownServersAreSplit();
    void phpSessionsAreSampledButMagentoLocksAreFound_data();
    void phpSessionsAreSampledButMagentoLocksAreFound();

private:
    static constexpr int lockCount = 1000;
    static void fill(CliFixture& cli)
    {
        cli.ask({ "DEBUG", "POPULATE", "65000", "item" });
        cli.ask({ "EVAL", "for i = 1, ARGV[1] do redis.call('SET', 'lock:' .. i, redis.sha1hex(i), 'EX', 600) end", "0",
            QByteArray::number(lockCount) });
    }
    static QByteArray sameCursor(quint64 cursor) { return QByteArray::number(cursor); }
};

void CliScanSplitTest::noLockIsMissedWhateverTheCursors_data()
{
    QTest::addColumn<QByteArray>("replacement");
    QTest::addColumn<quint64>("offset");
    QTest::newRow("Redis") << QByteArray() << quint64(0);
    QTest::newRow("unknown cursors are refused") << QByteArray("invalid") << quint64(0);
    QTest::newRow("unknown cursors start again") << QByteArray("0") << quint64(0);
    QTest::newRow("unknown cursors end the scan") << QByteArray("18446744073709551615") << quint64(0);
    QTest::newRow("each range starts 500 keys late") << QByteArray() << quint64(64);
}

void CliScanSplitTest::noLockIsMissedWhateverTheCursors()
{
    QFETCH(const QByteArray, replacement);
    QFETCH(const quint64, offset);
    CliFixture cli(QStringLiteral(LOCKSCOPE_CLI));
    fill(cli);
    CursorProxy proxy(
        cli, [&](quint64 cursor) { return replacement.isEmpty() ? sameCursor(cursor + offset) : replacement; });
    const CliResult list = cli.run({ u"list"_s, u"--json"_s, u"--timeout=30s"_s });
    QCOMPARE(list.json().value(u"locks").toArray().size(), lockCount);
    QVERIFY(list.json()[u"server"][u"complete"].toBool());
    QVERIFY(proxy.rangeStarts > 0);
    QVERIFY(proxy.starts > 1 || proxy.stepsBack > 0);
    QCOMPARE(proxy.starts, replacement.isEmpty() && offset == 0 ? 1 : 2);
}

void CliScanSplitTest::someScansStaySequential_data()
{
    QTest::addColumn<QString>("command");
    QTest::newRow("gentle") << u"list --pace gentle"_s;
    QTest::newRow("filtered by the server") << u"list --match lock:*"_s;
    QTest::newRow("bulk release") << u"force-release --filter ttl<1h --dry-run"_s;
}

void CliScanSplitTest::someScansStaySequential()
{
    QFETCH(const QString, command);
    CliFixture cli(QStringLiteral(LOCKSCOPE_CLI));
    cli.ask({ "DEBUG", "POPULATE", "17000", "item" });
    cli.ask({ "SET", "lock:1", "7f9c2ba4e88f827d616045507605853e", "EX", "600" });
    CursorProxy proxy(cli, &sameCursor);
    const CliResult result = cli.run(command.split(u' '));
    QVERIFY2(result.out.contains("lock:1"), result.err.constData());
    QCOMPARE(proxy.stepsBack, 0);
}

void CliScanSplitTest::noKeyIsMissedWhileTheTableIsResized_data()
{
    QTest::addColumn<bool>("grows");
    QTest::newRow("grows") << true;
    QTest::newRow("shrinks") << false;
}

void CliScanSplitTest::noKeyIsMissedWhileTheTableIsResized()
{
    QFETCH(const bool, grows);
    constexpr int keyCount = 64'000;
    const auto server = SandboxServer::start();
    VERIFY_RESULT(server);
    BlockingClient client((*server)->socketPath());
    client.run({ "DEBUG", "POPULATE", QByteArray::number(keyCount), "item" });
    if (!grows) {
        // Leaves a table that is just full enough not to shrink yet.
        client.run({ "DEBUG", "POPULATE", "480000", "extra" });
        client.run({ "EVAL", "for i = 8000, 479999 do redis.call('DEL', 'extra:' .. i) end", "0" });
    }
    std::optional<ScanSplit> split = ScanSplit::from("0", 0, quint64(client.run({ "DBSIZE" }).number));
    QVERIFY(split);
    QSet<QByteArray> seen;
    for (int call = 0; !split->isFinished(); ++call) {
        const size_t range = split->takeDue().value_or(0);
        const BlockingClient::Answer page = client.run({ "SCAN", split->cursorOf(range), "COUNT", "500" });
        std::vector<QByteArrayView> keys;
        for (const BlockingClient::Answer& key : page.items.at(1).items)
            keys.emplace_back(key.text);
        QVERIFY(split->takeReply(range, page.items.at(0).text, keys));
        for (const QByteArrayView key : keys) {
            if (key.startsWith("item:"))
                seen.insert(key.toByteArray());
        }
        const QByteArray change = grows ? "'SET', 'extra:' .. i, 1" : "'DEL', 'extra:' .. i";
        client.run({ "EVAL", "for i = ARGV[1], ARGV[1] + 99 do redis.call(" + change + ") end", "0",
            QByteArray::number(call * 100) });
    }
    QCOMPARE(seen.size(), keyCount);
}

void CliScanSplitTest::onlyKnownServersAreSplit()
{
    const auto suits = [](const QByteArray& info, int roundTripMs = 30) {
        ServerFacts facts = factsIn(QByteArray("# Server " + info + " ").replace(' ', "\r\n"));
        facts.roundTrip = Milliseconds(roundTripMs);
        return suitsSplitScan(facts);
    };
    QVERIFY(suits("redis_version:8.8.0 redis_mode:standalone"));
    QVERIFY(suits("redis_version:7.2.4 redis_mode:cluster"));
    QVERIFY(suits("redis_version:7.2.4 valkey_version:9.1.0 server_mode:standalone"));
    QVERIFY(!suits("redis_version:8.8.0 redis_mode:standalone", 1));
    QVERIFY(!suits("redis_version:7.4.0 redis_mode:cluster"));
    QVERIFY(!suits("redis_version:7.2.4 valkey_version:8.0.0 server_mode:cluster"));
    QVERIFY(!suits("redis_version:9.0.0 redis_mode:standalone"));
    QVERIFY(!suits("redis_version:7.4.0 dragonfly_version:df-v1.30 redis_mode:standalone"));
    QVERIFY(!suits(""));
    QVERIFY(!ScanSplit::from("3000", 3000, 1'000'000)); // an offset
    QVERIFY(!ScanSplit::from("node-1:17", 3000, 1'000'000));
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
    CliFixture cli(QStringLiteral(LOCKSCOPE_CLI));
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
