// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/serialisedtext.h"

#include <QTest>

using namespace lockscope;

/// Tokens that a program's serializer has wrapped.
class SerialisedTextTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void oneTextIsUnwrapped_data();
    void oneTextIsUnwrapped();
    void anythingElseStaysAsItIs_data();
    void anythingElseStaysAsItIs();
};

void SerialisedTextTest::oneTextIsUnwrapped_data()
{
    QTest::addColumn<QByteArray>("value");
    const auto row = [](const char* name, const QByteArray& value) { QTest::newRow(name) << value; };
    row("php", "s:5:\"token\";");
    row("igbinary", QByteArray("\0\0\0\2\x11\5token", 11));
    row("igbinary, long form", QByteArray("\0\0\0\2\x12\0\5token", 12));
    row("java", QByteArray("\xac\xed\0\5t\0\5token", 12));
    row("pickle 2", QByteArray("\x80\2X\5\0\0\0tokenq\0.", 15));
    row("pickle 3", QByteArray("\x80\3X\5\0\0\0token.", 13));
    row("pickle 4", QByteArray("\x80\4\x95\x09\0\0\0\0\0\0\0\x8c\5token\x94.", 20));
    row("pickled bytes", QByteArray("\x80\4\x95\x09\0\0\0\0\0\0\0C\5token\x94.", 20));
    row("marshal", QByteArray("\4\bI\"\x0atoken\6:\6ET"));
    row("marshal, ASCII", QByteArray("\4\bI\"\x0atoken\6:\6EF"));
    row("json", "\"token\"");
}

void SerialisedTextTest::oneTextIsUnwrapped()
{
    QFETCH(QByteArray, value);
    QCOMPARE(textInside(value).toByteArray(), QByteArray("token"));
    // Cut anywhere, or with something behind it, it is no such text.
    for (qsizetype length = 0; length < value.size(); ++length)
        QVERIFY2(textInside(value.first(length)).isEmpty(), qPrintable(QString::number(length)));
    QVERIFY(textInside(QByteArray(value + 'x')).isEmpty());
}

void SerialisedTextTest::anythingElseStaysAsItIs_data()
{
    QTest::addColumn<QByteArray>("value");
    const auto row = [](const char* name, const QByteArray& value) { QTest::newRow(name) << value; };
    row("plain", "token");
    row("php, wrong length", "s:4:\"token\";");
    row("php, no length", "s::\"token\";");
    row("php, nothing in it", "s:0:\"\";");
    row("php, a number", "i:5;");
    row("pickle of the future", QByteArray("\x80\6\x8c\5token.", 10));
    row("json with escapes", "\"to\\nken\"");
    row("json, two texts", "\"to\",\"ken\"");
    row("json, nothing in it", "\"\"");
}

void SerialisedTextTest::anythingElseStaysAsItIs()
{
    QFETCH(QByteArray, value);
    QVERIFY(textInside(value).isEmpty());
}

QTEST_GUILESS_MAIN(SerialisedTextTest)
#include "tst_serialisedtext.moc"
