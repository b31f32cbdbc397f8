// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/markfile.h"

#include "support/savetrials.h"
#include "support/testfiles.h"
#include "support/testsupport.h"

#include <QStringEncoder>
#include <QTemporaryDir>

using namespace lockscope;

/// What people write into marks.json is read as they meant it, or named; a key that was said to be no lock must not
/// come back as one.
class MarkFileTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void whatPeopleWriteIsRead_data();
    void whatPeopleWriteIsRead();
    void whatIsNotUnderstoodIsNamed_data();
    void whatIsNotUnderstoodIsNamed();
    void savingIsSafe();

private:
    static QByteArray file(const QByteArray& entry) { return "{\"version\": 1,\n\"marks\": [" + entry + "]}\n"; }
    const QTemporaryDir m_folder;
    const QString m_path = m_folder.filePath(QStringLiteral("marks.json"));
};

void MarkFileTest::whatPeopleWriteIsRead_data()
{
    QTest::addColumn<QByteArray>("text");
    const QByteArray plain = file(R"({"server": "h:1", "db": 3, "key": "job", "mark": "none"})");
    QTest::newRow("plain") << plain;
    QTest::newRow("capital") << QByteArray(plain).replace("\"none\"", "\"None \"");
    QTest::newRow("numbers as text") << QByteArray(plain).replace(" 3", "\"3\"").replace(" 1", " \"1\"");
    QTest::newRow("Windows") << "\xEF\xBB\xBF" + QByteArray(plain).replace("\n", "\r\n");
    QStringEncoder utf16(QStringConverter::Utf16LE, QStringConverter::Flag::WriteBom);
    const QByteArray encoded = utf16(QString::fromUtf8(plain));
    QTest::newRow("UTF-16") << encoded;
}

void MarkFileTest::whatPeopleWriteIsRead()
{
    QFETCH(QByteArray, text);
    QVERIFY(writeFile(m_path, text));
    const Result<QList<MarkedKey>> keys = MarkFile(m_path).load();
    VERIFY_RESULT(keys);
    QCOMPARE(keys->size(), 1);
    QCOMPARE(keys->first().database, 3);
    QCOMPARE(keys->first().key, QByteArray("job"));
    QVERIFY(keys->first().entry.mark == KeyMark::None);
}

void MarkFileTest::whatIsNotUnderstoodIsNamed_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("cause");
    QTest::newRow("word") << file(R"({"server": "h:1", "db": 0, "key": "job", "mark": "no"})")
                          << QStringLiteral("entry 1");
    QTest::newRow("database") << file(R"({"server": "h:1", "db": "all", "key": "job", "mark": "none"})")
                              << QStringLiteral("entry 1");
    QTest::newRow("no key") << file(R"({"server": "h:1", "db": 0, "keys": "job", "mark": "none"})")
                            << QStringLiteral("entry 1");
    QTest::newRow("comma") << file(R"({"server": "h:1", "key": "job", "mark": "none"},)")
                           << QStringLiteral("line 2, column");
    QTest::newRow("empty") << QByteArray() << QStringLiteral("the file is empty");
}

void MarkFileTest::whatIsNotUnderstoodIsNamed()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, cause);
    QVERIFY(writeFile(m_path, text));
    const Result<QList<MarkedKey>> keys = MarkFile(m_path).load();
    QVERIFY(!keys);
    QCOMPARE(keys.error().kind, ErrorKind::Unreadable);
    QVERIFY2(
        keys.error().detail.startsWith(m_path) && keys.error().detail.contains(cause), qPrintable(keys.error().detail));
    // What is not understood is never written over.
    QVERIFY(!MarkFile(m_path).mark(QStringLiteral("h:1"), 0, "other", KeyMark::Lock));
    QCOMPARE(fileContents(m_path), text);
}

void MarkFileTest::savingIsSafe()
{
    const QByteArray old = file(R"({"server": "h:1", "db": 3, "key": "job", "mark": "none"})");
    VERIFY_SAVES_SAFELY(QStringLiteral("marks.json"), old, [](const QString& path) {
        return MarkFile(path).mark(QStringLiteral("h:1"), 0, QByteArray(400, 'k'), KeyMark::None);
    });
}

QTEST_GUILESS_MAIN(MarkFileTest)
#include "tst_markfile.moc"
