// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/secretfile.h"

#include "support/testsupport.h"

#include <QTemporaryDir>

using namespace lockscope;

class SecretFileTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void readsWhatAnyEditorSaves_data();
    void readsWhatAnyEditorSaves();
    void refusesAnEmptyFirstLine();
    void doubtsWhatNobodySees_data();
    void doubtsWhatNobodySees();
    void anEmptyFileIsTold();

private:
    [[nodiscard]] QString put(const QByteArray& bytes) const
    {
        QFile file(m_folder.filePath(QStringLiteral("secret")));
        return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() ? file.fileName() : QString();
    }
    const QTemporaryDir m_folder;
};

void SecretFileTest::readsWhatAnyEditorSaves_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::addColumn<QByteArray>("secret");
    QTest::newRow("plain") << QByteArray("s3cret-pw\n") << QByteArray("s3cret-pw");
    QTest::newRow("without a line end") << QByteArray("s3cret-pw") << QByteArray("s3cret-pw");
    QTest::newRow("byte-order mark") << QByteArray("\xEF\xBB\xBFs3cret-pw\r\n") << QByteArray("s3cret-pw");
    QTest::newRow("UTF-16") << QByteArray("\xFF\xFEp\0w\0\r\0\n\0", 10) << QByteArray("pw");
    for (const QByteArray& unmarked : { QByteArray("p\0w\0-\0x\0", 8), QByteArray("\0p\0w\0-\0x", 8) })
        QTest::addRow("no mark: %s", unmarked.toHex().constData()) << unmarked << unmarked;
    QTest::newRow("more lines") << QByteArray("pw\nuser: ops\n") << QByteArray("pw");
    QTest::newRow("old Mac") << QByteArray("pw\r") << QByteArray("pw");
    QTest::newRow("a blank may belong to it") << QByteArray(" pw \n") << QByteArray(" pw ");
    QTest::newRow("bytes that are no text") << QByteArray("\xAC\xED\r\x01\n") << QByteArray("\xAC\xED\r\x01");
    QTest::newRow("none") << QByteArray() << QByteArray();
    QTest::newRow("an empty line") << QByteArray("\n") << QByteArray();
}

void SecretFileTest::readsWhatAnyEditorSaves()
{
    QFETCH(QByteArray, bytes);
    QFETCH(QByteArray, secret);
    const Result<Secret> read = readSecretFile(put(bytes));
    VERIFY_RESULT(read);
    QCOMPARE(read->reveal(), secret);
}

void SecretFileTest::refusesAnEmptyFirstLine()
{
    const QString file = put("\ns3cret-pw\n");
    const Result<Secret> read = readSecretFile(file);
    QVERIFY(!read);
    QCOMPARE(read.error().kind, ErrorKind::Unreadable);
    QVERIFY(read.error().detail.startsWith(file));
    QVERIFY2(read.error().detail.contains(QStringLiteral("first line is empty")), qPrintable(read.error().detail));
}

void SecretFileTest::doubtsWhatNobodySees_data()
{
    QTest::addColumn<QByteArray>("secret");
    QTest::addColumn<QString>("doubt");
    QTest::newRow("nothing") << QByteArray("s3cret pw") << QString();
    QTest::newRow("of the world") << QByteArray("Schlüssel-7") << QString();
    QTest::newRow("none") << QByteArray() << QStringLiteral("is empty");
    QTest::newRow("blank") << QByteArray("s3cret-pw ") << QStringLiteral("a space");
    QTest::newRow("line end") << QByteArray("s3cret-pw\n") << QStringLiteral("a space");
    QTest::newRow("no-break space") << QByteArray("s3cret-pw\u00A0") << QStringLiteral("invisible character");
    QTest::newRow("Windows-1252") << QByteArray("Schl\xFCssel-7") << QStringLiteral("UTF-8");
    QTest::newRow("quotes") << QByteArray("\"s3cret-pw\"") << QStringLiteral("quotes");
}

void SecretFileTest::anEmptyFileIsTold()
{
    const QString file = put("");
    QVERIFY(secretDoubt(*readSecretFile(file)).contains(file + QStringLiteral(" is empty")));
}

void SecretFileTest::doubtsWhatNobodySees()
{
    QFETCH(QByteArray, secret);
    QFETCH(QString, doubt);
    const QString told = secretDoubt(Secret(secret, QStringLiteral("pw.txt")));
    QCOMPARE(told.isEmpty(), doubt.isEmpty());
    QVERIFY2(told.contains(doubt), qPrintable(told));
    QVERIFY(doubt.isEmpty() || told.contains(QStringLiteral("pw.txt")));
    QVERIFY(!told.contains(QStringLiteral("s3cret")) && !told.contains(QStringLiteral("ssel")));
}

QTEST_GUILESS_MAIN(SecretFileTest)
#include "tst_secretfile.moc"
