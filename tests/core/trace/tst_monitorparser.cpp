// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/monitorcapture.h"
#include "support/testseed.h"
#include "trace/effects/monitorparser.h"

#include <QTest>

using namespace lockscope;

namespace {

struct ParsedMonitorOutput {
    QList<QByteArrayList> arguments;
    QByteArrayList origins; ///< `time db client`
    int malformed = 0;
    bool isWhole = false;
};

ParsedMonitorOutput parseMonitorOutput(const QByteArray& text, qsizetype chunkSize = 1 << 20)
{
    ParsedMonitorOutput parsed;
    MonitorParser parser(
        [&parsed](const MonitorLine& line) {
            QByteArrayList arguments;
            for (const std::string_view argument : line.arguments)
                arguments += QByteArray(argument.data(), qsizetype(argument.size()));
            parsed.arguments += arguments;
            parsed.origins += QByteArray::number(line.timeUs) + ' ' + QByteArray::number(line.database) + ' '
                + QByteArray(line.client.data(), qsizetype(line.client.size()));
        },
        [&parsed](const MonitorLine*) { ++parsed.malformed; });
    for (qsizetype at = 0; at < text.size(); at += chunkSize)
        parser.feed(text.mid(at, chunkSize));
    parsed.isWhole = parser.finish();
    return parsed;
}

} // namespace

class MonitorParserTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void readsEveryKindOfClient();
    void restoresAnyBytesInAnyChunks();
    void keepsOptionsAfterAHugeValue();
    void discardsArgumentsOfUnrelatedCommands();
    void recoversAfterAMalformedLine_data();
    void recoversAfterAMalformedLine();
    void detectsEveryCutInsideAnArgument();
};

void MonitorParserTest::readsEveryKindOfClient()
{
    const ParsedMonitorOutput parsed = parseMonitorOutput("+OK\r\n"
                                                          "+17.000001 [0 10.0.0.1:5] \"GET\" \"a\"\r\n"
                                                          "17.5 [15 [::1]:6] \"get\" \"b\"\n\n"
                                                          "18.000000 [2 unix:/run/a b.sock] \"Get\" \"\"\n"
                                                          "19.000000 [2 lua] \"GET\" \"c\"");
    QCOMPARE(parsed.origins,
        QByteArrayList(
            { "17000001 0 10.0.0.1:5", "17500000 15 [::1]:6", "18000000 2 unix:/run/a b.sock", "19000000 2 " }));
    QCOMPARE(parsed.arguments, QList<QByteArrayList>({ { "a" }, { "b" }, { "" }, { "c" } }));
    QCOMPARE(parsed.malformed, 0);
    QVERIFY(parsed.isWhole);
}

void MonitorParserTest::restoresAnyBytesInAnyChunks()
{
    QRandomGenerator random(testSeed());
    MonitorCapture capture;
    QList<QByteArrayList> expected;
    for (int line = 0; line < 200; ++line) {
        QByteArrayList arguments(random.bounded(1, 6));
        for (QByteArray& argument : arguments) {
            for (int size = random.bounded(30); size > 0; --size)
                argument += char(random.bounded(256));
        }
        capture.command("10.0.0.1:5", QByteArrayList { "DEL" } + arguments);
        expected += arguments;
    }
    for (const qsizetype chunkSize : { 1, 2, 7, 4096 })
        QCOMPARE(parseMonitorOutput(capture.text(), chunkSize).arguments, expected);
}

void MonitorParserTest::keepsOptionsAfterAHugeValue()
{
    const ParsedMonitorOutput parsed
        = parseMonitorOutput("1.0 [0 a:1] \"SET\" \"k\" \"" + QByteArray(300'000, 'x') + "\" \"NX\"\n", 16'384);
    QCOMPARE(parsed.arguments,
        QList<QByteArrayList>({ { "k", QByteArray(MonitorParser::longestArgument + 1, 'x'), "NX" } }));
}

void MonitorParserTest::discardsArgumentsOfUnrelatedCommands()
{
    QCOMPARE(parseMonitorOutput("1.0 [0 a:1] \"XADD\" \"mail\" \"*\" \"to\" \"private\"\n").arguments,
        QList<QByteArrayList>(1));
}

void MonitorParserTest::recoversAfterAMalformedLine_data()
{
    QTest::addColumn<QByteArray>("line");
    QTest::newRow("prose") << QByteArray("Error: Server closed the connection");
    QTest::newRow("open quote") << QByteArray("1.0 [0 a:1] \"GET\" \"k");
    QTest::newRow("open quote, unrelated command") << QByteArray("1.0 [0 a:1] \"XADD\" \"k");
    QTest::newRow("bad escape") << QByteArray("1.0 [0 a:1] \"GET\" \"\\xZZ\"");
    QTest::newRow("open escape") << QByteArray("1.0 [0 a:1] \"GET\" \"\\");
    QTest::newRow("huge time") << QByteArray("99999999999999999.0 [0 a:1] \"GET\" \"k\"");
    QTest::newRow("negative database") << QByteArray("1.0 [-1 a:1] \"GET\" \"k\"");
    QTest::newRow("endless header") << QByteArray(100'000, '7');
}

void MonitorParserTest::recoversAfterAMalformedLine()
{
    QFETCH(QByteArray, line);
    const ParsedMonitorOutput parsed = parseMonitorOutput(line + "\n2.0 [0 a:1] \"GET\" \"next\"\n", 100);
    QCOMPARE(parsed.malformed, 1);
    QCOMPARE(parsed.arguments, QList<QByteArrayList>({ { "next" } }));
}

void MonitorParserTest::detectsEveryCutInsideAnArgument()
{
    const QByteArray line = R"(1.0 [0 a:1] "DEL" "a\x00\"b")";
    for (qsizetype size = 1; size < line.size(); ++size) {
        if (line.first(size).trimmed().endsWith("\"DEL\""))
            continue;
        const ParsedMonitorOutput parsed = parseMonitorOutput(line.first(size));
        QVERIFY2(!parsed.isWhole && parsed.arguments.isEmpty(), line.first(size).constData());
    }
}

QTEST_GUILESS_MAIN(MonitorParserTest)
#include "tst_monitorparser.moc"
