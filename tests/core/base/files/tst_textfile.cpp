// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/textfile.h"

#include "support/testsupport.h"

#include <QStringEncoder>
#include <QTemporaryDir>

#include <array>
#include <thread>

#include <unistd.h>

using namespace lockscope;

namespace {

const QString sample = QStringLiteral("name = küche\nkey = a:*\n");

QByteArray encoded(QStringConverter::Encoding encoding, QStringConverter::Flag flag, const QString& text = sample)
{
    QStringEncoder encoder(encoding, flag);
    const QByteArray bytes = encoder(text);
    return bytes;
}

} // namespace

class TextFileTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void readsWhatAnyEditorSaves_data();
    void readsWhatAnyEditorSaves();
    void leavesBytesThatAreNoText();
    void namesWhatNobodySees_data();
    void namesWhatNobodySees();
    void waitsForAllOfStandardInput();
    void tellsWhyAFileCannotBeRead();
    void saysWhereJsonIsWrong_data();
    void saysWhereJsonIsWrong();
};

void TextFileTest::readsWhatAnyEditorSaves_data()
{
    QTest::addColumn<QByteArray>("bytes");
    using C = QStringConverter;
    QString windows = sample;
    windows.replace(u'\n', QStringLiteral("\r\n"));
    QString mac = sample;
    mac.replace(u'\n', u'\r');
    QTest::newRow("as it is") << sample.toUtf8();
    QTest::newRow("UTF-8 with mark") << encoded(C::Utf8, C::Flag::WriteBom);
    QTest::newRow("UTF-16 of Windows") << encoded(C::Utf16LE, C::Flag::WriteBom, windows);
    QTest::newRow("UTF-16 of others") << encoded(C::Utf16BE, C::Flag::WriteBom);
    QTest::newRow("UTF-32") << encoded(C::Utf32LE, C::Flag::WriteBom);
    QTest::newRow("line ends of Windows") << windows.toUtf8();
    QTest::newRow("line ends of old Macs") << mac.toUtf8();
}

void TextFileTest::readsWhatAnyEditorSaves()
{
    QFETCH(QByteArray, bytes);
    QCOMPARE(plainText(bytes), sample.toUtf8());
}

void TextFileTest::leavesBytesThatAreNoText()
{
    QCOMPARE(plainText("Schl\xfcssel"), QByteArray("Schl\xfcssel"));
    QCOMPARE(plainText(QByteArray("a\0b", 3)), QByteArray("a\0b", 3));
    QCOMPARE(plainText(""), QByteArray());
    using C = QStringConverter;
    for (const C::Encoding encoding : { C::Utf16LE, C::Utf16BE, C::Utf32LE, C::Utf32BE }) {
        const QByteArray unmarked = encoded(encoding, C::Flag::Default);
        QCOMPARE(plainText(unmarked), unmarked);
    }
}

void TextFileTest::namesWhatNobodySees_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("name");
    QTest::newRow("plain") << QByteArray("a b\tc\n") << QString();
    QTest::newRow("letters of the world") << QByteArray("küche 厨房 🔑") << QString();
    QTest::newRow("no-break space") << QByteArray("a\u00A0b") << QStringLiteral("U+00A0 (no-break space)");
    QTest::newRow("zero width space") << QByteArray("a\u200B") << QStringLiteral("U+200B (zero width space)");
    QTest::newRow("without a name here") << QByteArray("\u2066a") << QStringLiteral("U+2066");
    QTest::newRow("control") << QByteArray("a\x01") << QStringLiteral("U+0001");
    QTest::newRow("Windows-1252") << QByteArray("k\xfc"
                                                "che")
                                  << QStringLiteral("the byte 0xfc, which is not valid UTF-8");
    QTest::newRow("cut off") << QByteArray("k\xc3") << QStringLiteral("the byte 0xc3, which is not valid UTF-8");
}

void TextFileTest::namesWhatNobodySees()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, name);
    QCOMPARE(unseenIn(text), name);
}

void TextFileTest::waitsForAllOfStandardInput()
{
    std::array<int, 2> ends {};
    QCOMPARE(::pipe(ends.data()), 0);
    QVERIFY(::dup2(ends[0], STDIN_FILENO) == STDIN_FILENO);
    const auto say = [&ends](const char* line) { return ::write(ends[1], line, 4) == 4; };

    QVERIFY(say("one\n")); // and nothing more for now
    QCOMPARE(readText(QStringLiteral("-"), 100, TextPart::FirstLine).value_or(QByteArray()), QByteArray("one\n"));
    QVERIFY(say("two\n"));
    std::thread slow([&] {
        std::this_thread::sleep_for(std::chrono::milliseconds(50));
        say("six\n");
        ::close(ends[1]);
    });
    const Result<QByteArray> text = readText(QStringLiteral("-"), 100);
    slow.join();
    QCOMPARE(text.value_or(QByteArray()), QByteArray("two\nsix\n"));
}

void TextFileTest::tellsWhyAFileCannotBeRead()
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("text"));
    const Result<QByteArray> absent = readText(path, 10);
    QVERIFY(!absent);
    QCOMPARE(absent.error().kind, ErrorKind::Unreadable);
    QVERIFY(absent.error().detail.startsWith(path));

    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("0123456789\n");
    file.close();
    QVERIFY(!readText(path, 10));
    QCOMPARE(readText(path, 11).value_or(QByteArray()), QByteArray("0123456789\n"));
    const Result<QByteArray> ofFolder = readText(folder.path(), 10);
    QVERIFY(!ofFolder);
    QVERIFY2(ofFolder.error().detail.contains(QStringLiteral("folder")), qPrintable(ofFolder.error().detail));
}

void TextFileTest::saysWhereJsonIsWrong_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("where");
    const auto row = [](const char* name, const char* text, const char* where) {
        QTest::newRow(name) << QByteArray(text) << QString::fromUtf8(where);
    };
    row("comment", "{\n  // ours\n \"a\": 1 }", "line 2, column 3: ");
    row("comment at the end", "{}\n# ours\n", "line 2, column 1: ");
    row("no member after a comma", "[{ \"a//b\": 1,\n}\n  ]", "line 2, column 1: ");
    row("curly quotes", "{\n\"é\": “b” }", "line 2, column 6: ");
    row("single quotes", "{ 'a': 1 }", "line 1, column 3: ");
    row("cut off", "{\n \"a\": 1", "line 2, column ");
    row("empty", "", "line 1, column 1: the file is empty");
    row("out of a chat", "```json\n{}\n```\n", "line 1, column 1: ");
}

void TextFileTest::saysWhereJsonIsWrong()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, where);
    const Result<QJsonDocument> document = parseJson(text);
    QVERIFY(!document);
    QCOMPARE(document.error().kind, ErrorKind::Unreadable);
    QVERIFY2(document.error().detail.startsWith(where), qPrintable(document.error().detail));
}

QTEST_GUILESS_MAIN(TextFileTest)
#include "tst_textfile.moc"
