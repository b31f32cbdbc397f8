// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/typedbytes.h"
#include "base/text/bytetext.h"
#include "base/text/jsonwriter.h"

#include <QCryptographicHash>
#include <QTest>

namespace lockscope {

/// Keys and tokens as people type back what they were shown.
class TypedBytesTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void patternsComeBack();
    void everyFormIsReadBack_data();
    void everyFormIsReadBack();
    void exactBytesWin();
    void tokensAreFoundByFingerprint();
    void tokensAreFoundShortened();
    void patternsOfShortenedKeys();
    void tokensOfFiles_data();
    void tokensOfFiles();
};

void TypedBytesTest::everyFormIsReadBack_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::newRow("plain") << QByteArray("lock:orders:7");
    QTest::newRow("UTF-8") << QByteArray("k\xC3\xBC"
                                         "che:\xE9\x94\x81");
    QTest::newRow("no UTF-8") << QByteArray("lock:\xff\x00\x80 x", 10);
    QTest::newRow("serialised") << QByteArray("\xAC\xED\x00\x05t\x00\x04lock", 11);
    QTest::newRow("controls") << QByteArray("a\tb\nc\x1b[31m");
    QTest::newRow("hidden") << QByteArray("a\xE2\x80\x8B"
                                          "b\xE2\x80\xAE");
    QTest::newRow("quotes") << QByteArray("say \"hi\" \\ there");
    QTest::newRow("tag") << QByteArray("\xF3\xA0\x81\x81");
}

void TypedBytesTest::everyFormIsReadBack()
{
    QFETCH(QByteArray, bytes);
    JsonWriter writer;
    writer.beginObject();
    writer.bytes("key", bytes);
    writer.endObject();
    const QByteArray object = writer.take();
    const QByteArray inJson = object.sliced(object.indexOf(':') + 1).chopped(1); // with its quotes
    for (const QByteArray& shown : { bytes, displayText(bytes).toUtf8(), redisCliQuoted(bytes).toUtf8(), inJson,
             inJson.sliced(1).chopped(1), QByteArray(bytes + ' ') })
        QVERIFY2(readingsOf(shown).contains(bytes), shown.constData());
}

void TypedBytesTest::exactBytesWin()
{
    const QByteArray typed = "a\\x41";
    QCOMPARE(readingsOf(typed).first(), typed);
    QCOMPARE(tokenMeant(typed, { "aA", typed }), typed);
    QCOMPARE(tokenMeant(typed, { "aA" }), QByteArray("aA"));
    QCOMPARE(tokenMeant("other", { "aA" }), std::nullopt);
    QCOMPARE(readingsOf("lock:plain").size(), 1);
}

void TypedBytesTest::tokensAreFoundByFingerprint()
{
    const QByteArray token = "7c9e6679-7425-40de-944b-e07fc1f90ae7";
    const QByteArray digits = QCryptographicHash::hash(token, QCryptographicHash::Sha256).toHex();
    for (const QByteArray& typed : { QByteArray('#' + digits.first(8)), QByteArray('#' + digits.first(12).toUpper()),
             QByteArray('#' + digits), tokenFingerprint(token).toLatin1() })
        QCOMPARE(tokenMeant(typed, { "other", token }), token);
    QCOMPARE(tokenMeant('#' + digits.first(7), { token }), std::nullopt);
    QCOMPARE(tokenMeant('#' + digits.first(8), { "other" }), std::nullopt);
    // A token that looks so is itself.
    const QByteArray same = '#' + digits.first(8);
    QCOMPARE(tokenMeant(same, { token, same }), same);
}

void TypedBytesTest::tokensAreFoundShortened()
{
    const QByteArray token = "ADDED:2018-10-26T06:00:00.012Z@billing-7d9c5b-xk2p1";
    const QByteArray shown = displayText(token, 44).toUtf8();
    QVERIFY(isShortened(shown));
    QCOMPARE(tokenMeant(shown, { token }), token);
    QCOMPARE(tokenMeant(shown
                     + " \xC3\x97"
                       "2 +1",
                 { token, "x" }),
        token);
    const QByteArray twin = "ADDED:2018-10-26T06:00:00.019Z@billing-7d9c5b-xk2p1";
    QCOMPARE(displayText(twin, 44).toUtf8(), shown);
    QCOMPARE(tokenMeant(shown, { token, twin }), std::nullopt);
    QCOMPARE(tokenMeant("\xE2\x80\xA6", { token }), std::nullopt);
    QCOMPARE(tokenMeant("AD\xE2\x80\xA6p1", { token }), std::nullopt);
}

void TypedBytesTest::patternsOfShortenedKeys()
{
    QCOMPARE(patternOfShortened("lock:[a]*\xE2\x80\xA6tail\\x41"), QByteArray("lock:\\[a\\]\\**tailA"));
}

void TypedBytesTest::tokensOfFiles_data()
{
    QTest::addColumn<QByteArray>("line");
    QTest::addColumn<QByteArray>("token");
    QTest::newRow("alone") << QByteArray("7c9e-1") << QByteArray("7c9e-1");
    QTest::newRow("acquire") << QByteArray("token: 7c9e-1") << QByteArray("7c9e-1");
    QTest::newRow("acquire, escaped") << QByteArray("token: a\\xffb")
                                      << QByteArray("a\xff"
                                                    "b");
    QTest::newRow("acquire --json") << QByteArray(R"({"key":"lock:a","token":"7c\"9e","ttl_ms":60000})")
                                    << QByteArray("7c\"9e");
    QTest::newRow("acquire --json, bytes") << QByteArray(R"({"key":"a","token_base64":"/2I="})")
                                           << QByteArray("\xff"
                                                         "b");
    QTest::newRow("Notepad") << QByteArray("\xEF\xBB\xBF"
                                           "7c9e-1")
                             << QByteArray("7c9e-1");
    QTest::newRow("PowerShell") << QByteArray("\xFF\xFE"
                                              "7\0c\0\r\0",
        8) << QByteArray("7c");
    QTest::newRow("a token that is JSON") << QByteArray(R"({"owner":"a"})") << QByteArray(R"({"owner":"a"})");
}

void TypedBytesTest::tokensOfFiles()
{
    QFETCH(QByteArray, line);
    QFETCH(QByteArray, token);
    QCOMPARE(tokenOfLine(line), token);
}

void TypedBytesTest::patternsComeBack()
{
    for (const QByteArray& pattern : { QByteArray("lock:*"), QByteArray("lock:\\*:[a-z]?"), QByteArray("job 42:*"),
             QByteArray("\xff:*"), QByteArray("\"quoted\"*"),
             QByteArray("k\xc3\xbc"
                        "che:*"),
             QByteArray("a\\\\x41*"), QByteArray("\x01\n*", 3) }) {
        const QString shown = typedPattern(pattern);
        QCOMPARE(patternOfTyped(shown.toUtf8()), pattern);
        QVERIFY2(!shown.contains(QLatin1Char(' ')) || shown.startsWith(QLatin1Char('"')), qPrintable(shown));
    }
    QCOMPARE(patternOfTyped("lock:\\x2a*"), QByteArray("lock:\\**")); // a sign, not any text
    QCOMPARE(patternOfTyped("lock:\\u{200d}*"), QByteArray("lock:\xe2\x80\x8d*"));
    QCOMPARE(patternOfTyped("\\x4"), QByteArray("\\x4"));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::TypedBytesTest)
#include "tst_typedbytes.moc"
