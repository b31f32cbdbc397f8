// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/confreader.h"

#include "support/testsupport.h"

using namespace lockscope;

class ConfReaderTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void classifiesLines_data();
    void classifiesLines();
    void numbersLinesAndOmitsBlankOnes();
    void onlyTextHasUnicodeSpacesAndEqualsSigns();
    void unclosedHeaderDependsOnTheFormat();
    void faultsOfOneLineKeepTheirOrder();
};

void ConfReaderTest::classifiesLines_data()
{
    QTest::addColumn<ConfLineKind>("kind");
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QByteArray>("value");
    const auto row = [](const char* line, ConfLineKind kind, const char* key = "", const char* value = "") {
        QTest::newRow(line) << kind << QByteArray(key) << QByteArray(value);
    };
    row("  # a = b", ConfLineKind::Comment);
    row(";[a]", ConfLineKind::Comment);
    row(" [rule a=b] # c", ConfLineKind::Header);
    row("[a = b", ConfLineKind::Header);
    row("a=b", ConfLineKind::Entry, "a", "b");
    row("\ta b =  'c = d' # e \r", ConfLineKind::Entry, "a b", "'c = d' # e");
    row("a =", ConfLineKind::Entry, "a");
    row(" = a", ConfLineKind::Malformed);
    row("a", ConfLineKind::Malformed);
}

void ConfReaderTest::classifiesLines()
{
    QFETCH(ConfLineKind, kind);
    QFETCH(QByteArray, key);
    QFETCH(QByteArray, value);
    const QByteArray bytes = QTest::currentDataTag();
    const auto lines = readConfLines(bytes);
    QCOMPARE(lines.size(), 1);
    QCOMPARE(lines[0].kind, kind);
    QCOMPARE(lines[0].text.toByteArray(), bytes.trimmed());
    QCOMPARE(lines[0].key.toByteArray(), key);
    QCOMPARE(lines[0].value.toByteArray(), value);

    const QString text = QString::fromUtf8(bytes);
    const ConfLine<QStringView> line = readConfLine(text);
    QCOMPARE(line.kind, kind);
    QCOMPARE(line.key.toUtf8(), key);
    QCOMPARE(line.value.toUtf8(), value);
}

void ConfReaderTest::numbersLinesAndOmitsBlankOnes()
{
    QList<int> numbers;
    for (const auto& line : readConfLines("\n[a]\r\n \t\r\n# b\n\nc = d"))
        numbers.append(line.number);
    QCOMPARE(numbers, (QList<int> { 2, 4, 6 }));
    QVERIFY(readConfLines({}).isEmpty());
    QCOMPARE(readConfLine(u" \r").kind, ConfLineKind::Blank);
}

void ConfReaderTest::onlyTextHasUnicodeSpacesAndEqualsSigns()
{
    const QString text = QStringLiteral("\u3000a\uFF1D\u00A0b");
    QCOMPARE(readConfLine(text).key.toString(), QStringLiteral("a"));
    QCOMPARE(readConfLine(text).value.toString(), QStringLiteral("b"));
    const QByteArray bytes = text.toUtf8();
    QCOMPARE(readConfLines(bytes).constFirst().kind, ConfLineKind::Malformed);
}

void ConfReaderTest::unclosedHeaderDependsOnTheFormat()
{
    const auto lines = readConfLines("[a = b\n[c] = d\n[e", UnclosedHeader::IsNoHeader);
    QCOMPARE(lines.size(), 3);
    QCOMPARE(lines[0].key.toByteArray(), QByteArray("[a"));
    QCOMPARE(lines[1].kind, ConfLineKind::Header);
    QCOMPARE(lines[2].kind, ConfLineKind::Malformed);
}

void ConfReaderTest::faultsOfOneLineKeepTheirOrder()
{
    QList<ConfFault> faults { { 9, QStringLiteral("z") }, { 9, QStringLiteral("a") }, { 2, QStringLiteral("m") } };
    sortByLine(faults);
    QStringList texts;
    for (const ConfFault& fault : std::as_const(faults))
        texts += faultText(fault, QStringLiteral("f"));
    QCOMPARE(texts.join(u'|'), QStringLiteral("f:2: m|f:9: z|f:9: a"));
}

QTEST_GUILESS_MAIN(ConfReaderTest)
#include "tst_confreader.moc"
