// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/topology/topologymap.h"
#include "reports/tracejson.h"
#include "support/buildpaths.h"
#include "support/clusterfixture.h"
#include "support/monitorcapture.h"
#include "support/sentinelfixture.h"
#include "support/testseed.h"
#include "support/tracefixture.h"
#include "trace/analysis/traceanalysis.h"
#include "trace/node/capturefilter.h"

#include <QRegularExpression>

using namespace lockscope;

namespace {

constexpr char firstHolderToken[] = "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b";
constexpr char otherHolderToken[] = "a81e5c7d2b9f4e6a0c3d8b7f1e5a9c2d";

TraceReport filteredReport(const QByteArray& text, qsizetype chunkSize = 1 << 20)
{
    TraceAnalysis analysis;
    CaptureFilter filter(analysis.addNode());
    for (qsizetype at = 0; at < text.size(); at += chunkSize)
        filter.feed(text.mid(at, chunkSize));
    const bool isWhole = filter.finish();
    TraceReport report = analysis.report();
    report.stop = isWhole ? TraceStop::None : TraceStop::TruncatedInput;
    report.bytes = 0;
    return report;
}

/// Two locks with observed holders.
MonitorCapture twoHeldLocks()
{
    MonitorCapture capture;
    capture.extend("10.0.0.1:1", "lock:a", firstHolderToken);
    capture.extend("10.0.0.2:1", "lock:b", otherHolderToken);
    capture.command("10.0.0.3:1", { "PING" });
    return capture;
}

QByteArray randomCapture(QRandomGenerator& random)
{
    MonitorCapture capture = twoHeldLocks();
    const QByteArrayList keys { "lock:a", "lock:b", "lock:\"caf\xc3\xa9\\\n", "lock:{7}" };
    for (int step = 0; step < 25; ++step, capture.wait(random.bounded(400))) {
        const QByteArray client = "10.0.0." + QByteArray::number(random.bounded(3)) + ":51234";
        const QByteArray& key = keys[random.bounded(4)];
        const QByteArray token = random.bounded(2) == 0 ? firstHolderToken : otherHolderToken;
        const int choice = random.bounded(5);
        if (choice < 2)
            capture.setNx(client, key, token);
        else if (choice == 2)
            capture.extend(client, key, token);
        else if (choice == 3)
            capture.release(client, key, token);
        else // Without any padding, this value alone on a line is identical to a command in CSV.
            capture.command(
                client, { "SET", "log", QByteArray(1 + random.bounded(9000), 'x') + R"(1.5 [0 a:1] "DEL" "lock:a")" });
    }
    return capture.text();
}

QByteArrayList wrappedLines(const QByteArrayList& lines, int width, bool atSpaces)
{
    QByteArrayList wrapped;
    for (QByteArray line : lines) {
        while (line.size() > width) {
            const qsizetype space = atSpaces ? line.lastIndexOf("\" \"", width - 2) + 1 : 0;
            wrapped += line.left(space > 0 ? space : width);
            line = line.mid(space > 0 ? space + 1 : width);
        }
        wrapped += line;
    }
    return wrapped;
}

QByteArray decoratedCapture(const QByteArray& clean, QRandomGenerator& random)
{
    const auto pick = [&random](const QByteArrayList& choices) { return choices[random.bounded(int(choices.size()))]; };
    QByteArrayList lines = clean.chopped(1).split('\n');
    const bool isCsv = random.bounded(4) == 0;
    const QByteArray log = pick({ "", "", "redis-1  | ", "[pod/redis-0/redis] ", "2026-12-26T12:00:0%.123456789Z ",
        "Dec 26 12:00:0% web redis-cli[81]: " });
    for (QByteArray& line : lines) {
        if (isCsv)
            line = '"' + line.replace('\\', "\\\\").replace('"', "\\\"") + '"';
        line.prepend(QByteArray(log).replace('%', QByteArray::number(random.bounded(10))));
    }
    if (random.bounded(2) == 0)
        lines = wrappedLines(lines, random.bounded(45, 160), !isCsv && random.bounded(2) == 0);
    lines.prepend(
        pick({ "$ redis-cli MONITOR", "127.0.0.1:6379> monitor", "Script started on 2026-12-26", "```text" }));
    lines += pick({ "", "^C", "^C\nuser@host:~$ ", "```", "command terminated with exit code 130" });
    const QByteArray indent = pick({ "", "", "    ", "> ", "> > ", "\t" });
    const QByteArray lineEnd = pick({ "\n", "\r\n", "\x1b[0m\r\n" });
    QByteArray text = pick({ "", "\x1b]0;title\a\x1b[?2004l" });
    const bool isColored = random.bounded(3) == 0;
    for (QByteArray& line : lines)
        text += indent + (isColored ? line.replace("lock", "\x1b[01;31m\x1b[Klock\x1b[m\x1b[K") : line) + lineEnd;
    return text;
}

QStringList blindSpotKinds(const CliResult& result)
{
    QStringList kinds;
    for (const QJsonArray spots = result.json()[u"blind_spots"].toArray(); const QJsonValue& spot : spots)
        kinds += spot[u"kind"].toString();
    return result.json()[u"complete"].toBool(true) ? QStringList(QString::fromUtf8(result.out + result.err)) : kinds;
}

QStringList traceWords(const QString& uri, const QString& rest)
{
    return QStringList { QStringLiteral("--uri"), uri } + QString(u"trace --yes --force " + rest).split(u' ');
}

} // namespace

class TraceCoverageTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void decoratedCapturesEqualCleanOnes();
    void aWrappedValueIsNoCommand();
    void badLineAffectsOnlyWhatItCouldChange_data();
    void badLineAffectsOnlyWhatItCouldChange();
    void readsOtherServersFormats();
    void admitsLongKeysAndOpaqueScripts();
    void namesForeignFormats();
    void admitsUnreadableKeys();
    void followsAClusterNodeAndAdmitsASlotMove();
    void followsASentinelAndAdmitsReplicaAndFailover();
};

void TraceCoverageTest::decoratedCapturesEqualCleanOnes()
{
    QRandomGenerator random(testSeed());
    for (int run = 0; run < 150; ++run) {
        const QByteArray clean = randomCapture(random);
        const TraceReport expected = filteredReport(clean);
        QVERIFY(expected.isComplete() && expected.locks.size() >= 2);
        const QByteArray decorated = decoratedCapture(clean, random);
        const QByteArray json = traceToJson(filteredReport(decorated, random.bounded(1, 5000)));
        QVERIFY2(json == traceToJson(expected), QByteArray(json.left(400) + '\n' + decorated.left(1500)).constData());
    }
}

void TraceCoverageTest::aWrappedValueIsNoCommand()
{
    MonitorCapture capture = twoHeldLocks();
    capture.command("10.0.0.3:1", { "SET", "log", R"(1.5 [0 a:1] "DEL" "lock:a")" });
    capture.command("10.0.0.3:1", { "PING" });

    const QByteArray wrapped = QByteArray(capture.text()).replace(R"( "log" )", "\n\"log\" ");
    QCOMPARE(traceToJson(filteredReport(wrapped)), traceToJson(filteredReport(capture.text())));
}

void TraceCoverageTest::badLineAffectsOnlyWhatItCouldChange_data()
{
    QTest::addColumn<QByteArray>("line");
    QTest::addColumn<int>("holders");
    const QByteArray header = "1790000000.000100 [0 10.0.0.3:1] ";
    QTest::newRow("prose") << QByteArray("Here is where it hangs:") << 2;
    QTest::newRow("cut read") << QByteArray(header + R"("GET" "lock:)") << 2;
    QTest::newRow("cut write of another key") << QByteArray(header + R"("SET" "page" "<ht)") << 2;
    QTest::newRow("cut write of one lock") << QByteArray(header + R"("SET" "lock:a" ...)") << 1;
    QTest::newRow("cut key") << QByteArray(header + R"("SET" "lock:)") << 0;
    QTest::newRow("cut DEL") << QByteArray(header + R"("DEL" "page" "lo)") << 0;
    QTest::newRow("lost header") << QByteArray(R"(.3:1] "DEL" "lock:a")") << 0;
    QTest::newRow("omission") << QByteArray("[...]") << 0;
    QTest::newRow("second capture") << QByteArray("OK") << 0;
}

void TraceCoverageTest::badLineAffectsOnlyWhatItCouldChange()
{
    QFETCH(QByteArray, line);
    QFETCH(int, holders);
    const TraceReport report
        = filteredReport(twoHeldLocks().text() + line + "\n1790000000.000200 [0 10.0.0.3:1] \"PING\"\n");
    QCOMPARE(
        std::ranges::count_if(report.locks, [](const TracedLock& lock) { return !lock.holders.isEmpty(); }), holders);
    QVERIFY(!report.isComplete());
}

void TraceCoverageTest::readsOtherServersFormats()
{
    const std::pair<const char*, const char*> forms[] = {
        { "+17.500000 [0 a:1] %\r\n", "+18.000042 [0 a:1] %\r\n" },
        { "+17.500000 [__namespace a:1] %\r\n", "+18.42 [__namespace a:1] %\r\n" }, // Kvrocks
        { "+17.5000006 [0 a:1] %\r\n", "+18.426 [0 a:1] %\r\n" }, // Dragonfly
        { "$30\r\n17.500000 [0 0.0.0.0:0] %\r\n", "$30\r\n18.000042 [0 0.0.0.0:0] %\r\n" }, // Upstash
    };
    for (const auto& [first, second] : forms) {
        TraceAnalysis analysis;
        NodeTrace& node = analysis.addNode();
        node.feed(QByteArray(first).append(second).replace('%', R"("SETNX" "lock:a" "1")"));
        QCOMPARE(node.nowUs() - node.firstUs(), 500'042);
        QVERIFY(analysis.report().isComplete() && analysis.report().find(0, "lock:a"));
    }
}

void TraceCoverageTest::admitsLongKeysAndOpaqueScripts()
{
    MonitorCapture capture;
    capture.command("10.0.0.1:1", { "SET", QByteArray(2000, 'k'), "<html> cached page" });
    QVERIFY(filteredReport(capture.text()).isComplete());
    capture.setNx("10.0.0.1:1", "lock:" + QByteArray(2000, 'k'), firstHolderToken);
    QVERIFY(filteredReport(capture.text()).coverage.has(BlindSpot::Kind::LongKeys));

    MonitorCapture filtered;
    for (int call = 0; call < 4; ++call)
        filtered.script("10.0.0.1:1", { "lock:a" }, { firstHolderToken }, {});
    QVERIFY(filteredReport(filtered.text()).coverage.has(BlindSpot::Kind::UnparsedInput));
}

void TraceCoverageTest::namesForeignFormats()
{
    const std::pair<QByteArray, const char*> inputs[] = { { "\xfd\x37zXZ", "xz" }, { "BZh91AY", "bzip2" },
        { "REDIS0010", "RDB" }, { "12:00:00.123 [0 10.0.0.1:1] \"GET\" \"k\"\n", "times of day" },
        { "1790000000.000100 [0 10.0.0.1:1] &quot;GET&quot;\n", "HTML entities" } };
    for (const auto& [input, name] : inputs) {
        QCOMPARE(filteredReport(input).commands, 0);
        QVERIFY2(foreignCaptureText(input, false).contains(QLatin1StringView(name)), name);
    }
}

void TraceCoverageTest::admitsUnreadableKeys()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "SET", "lock:b:1", firstHolderToken });
    fixture.client.run({ "ACL", "SETUSER", "default", "resetkeys", "~lock:a:*" });
    QCOMPARE(blindSpotKinds(fixture.trace(QStringLiteral("lock:b:1 --force --duration 2s"))),
        { QStringLiteral("unreadable_keys") });
    const CliResult quiet = fixture.cli.run(QStringLiteral("trace --yes --force --quiet --duration 300ms").split(u' '));
    QVERIFY2(quiet.err.contains("incomplete") && !quiet.out.contains("No locks were observed"),
        QByteArray(quiet.out + quiet.err).constData());
}

void TraceCoverageTest::followsAClusterNodeAndAdmitsASlotMove()
{
    ClusterFixture cluster(2, false);
    QVERIFY(cluster.waitUntilOk());
    const QByteArray key = cluster.keyOn(1, "lock:");
    cluster.set(1, key, firstHolderToken);
    CliFixture cli(cliPath());
    const QString uri = u"redis://" + cluster.nameOf(0);
    for (const QString& scope : { QString::fromLatin1(key), QStringLiteral("--quiet") }) {
        const CliResult result = cli.run(traceWords(uri, scope + u" --json --duration 1s"));
        QVERIFY2(tracedEntry(result, "locks", "key", key)[u"state"] == QJsonValue(QStringLiteral("held")),
            QByteArray(result.out + result.err).constData());
    }
    const CliResult alone = cli.run(traceWords(uri + u"?follow=no", QStringLiteral("--json --duration 300ms")));
    QCOMPARE(blindSpotKinds(alone), { QStringLiteral("partial_deployment") });

    cluster.servers().run(1, { "CONFIG", "RESETSTAT" });
    const auto process = cli.start(traceWords(uri, QString::fromLatin1(key) + u" --json --duration 4s"));
    QTRY_VERIFY_WITH_TIMEOUT(
        cluster.servers().run(1, { "INFO", "commandstats" }).text.contains("cmdstat_getrange"), 20'000);
    cluster.beginMove(clusterSlotOf(key), 1, 0);
    cluster.moveKeys(clusterSlotOf(key), 1, 0);
    cluster.finishMove(clusterSlotOf(key), 0);
    const CliResult moved = CliFixture::finish(*process);
    QCOMPARE(blindSpotKinds(moved), { QStringLiteral("slot_move") });
    QCOMPARE(tracedEntry(moved, "locks", "key", key)[u"state"].toString(), u"unknown");
}

void TraceCoverageTest::followsASentinelAndAdmitsReplicaAndFailover()
{
    SentinelFixture sentinels;
    QVERIFY(sentinels.waitUntilSettled());
    sentinels.servers().run(0, { "SET", "lock:a", firstHolderToken });
    CliFixture cli(cliPath());
    const QString sentinel = u"redis://" + sentinels.spec().endpoints.last().text();
    const CliResult followed = cli.run(traceWords(sentinel, QStringLiteral("lock:a --json --duration 1s")));
    QVERIFY2(followed.json()[u"complete"].toBool() && !tracedEntry(followed, "locks", "key", "lock:a").isEmpty(),
        QByteArray(followed.out + followed.err).constData());

    const QString replica = sentinels.servers().server(1).tcpSpec().redactedUri();
    QCOMPARE(blindSpotKinds(cli.run(traceWords(replica, QStringLiteral("--json --duration 300ms")))),
        { QStringLiteral("replica") });

    const auto process = cli.start(traceWords(replica, QStringLiteral("lock:a --json --duration 3s")));
    QTRY_VERIFY_WITH_TIMEOUT(sentinels.servers().run(1, { "CLIENT", "LIST" }).text.contains("flags=O"), 20'000);
    sentinels.servers().run(1, { "REPLICAOF", "NO", "ONE" });
    QVERIFY(blindSpotKinds(CliFixture::finish(*process)).contains(u"failover"));
}

QTEST_GUILESS_MAIN(TraceCoverageTest)
#include "tst_tracecoverage.moc"
