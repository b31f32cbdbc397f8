// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/csvfield.h"

#include "audit/auditappender.h"
#include "audit/auditlog.h"
#include "memory/auditbook.h"
#include "reports/audittext.h"
#include "reports/releasereport.h"
#include "support/auditsupport.h"
#include "support/savetrials.h"
#include "support/testsupport.h"

#include <QRegularExpression>

using namespace lockscope;

/// What goes into a spreadsheet comes back as it was.
class CsvFieldTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void marksWhatWouldChange_data();
    void marksWhatWouldChange();
    void anExportHasItsMark();
    void keysComeBackWhole_data();
    void keysComeBackWhole();
    void exportsAreSavedSafely();

private:
    static QStringList lastLine(const QByteArray& csv);
};

void CsvFieldTest::marksWhatWouldChange_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<bool>("isMarked");
    for (const char* text :
        { "", "lock:a", "küche:7:lock", "42", "0", "127.0.0.1:6379", "cache-1:6380", "10.0.0.3",
            "2026-12-23T13:37:34.643Z", "13029f9e", "7c9e6679-7425-40de-944b-e07fc1f90ae7", "a=1", "3 locks", "march" })
        QTest::newRow(text) << QString::fromUtf8(text) << false;
    for (const char* text : { "00123", "1E5", "96986e59", "00021962", "12345678901234567890", "3-4", "2026-03", "1/2",
             "12:30", "1.10", "1,234", "TRUE", "false", "5%", "MARCH1", "1-Mar", "2026-03-01 12:00", "(5)", "=1+1",
             "+49 30 123456", "-1", "@SUM(1)", " =1+1", "＝1+1", "＋1", "－1", "＠a", "'quoted" })
        QTest::newRow(text) << QString::fromUtf8(text) << true;
}

void CsvFieldTest::marksWhatWouldChange()
{
    QFETCH(QString, text);
    QFETCH(bool, isMarked);
    const QString expected = (isMarked ? QStringLiteral("\"'") : QStringLiteral("\"")) + text + QLatin1Char('"');
    QCOMPARE(QString::fromUtf8(csvField(text)), expected);
}

void CsvFieldTest::anExportHasItsMark()
{
    const QTemporaryDir folder;
    const AuditLog log(folder.filePath(QStringLiteral("audit.sqlite")));
    AuditIntent intent = exampleIntent("küche:8:lock");
    intent.ticket = QStringLiteral("00123");
    VERIFY_RESULT(AuditAppender(log.file()).appendIntents({ intent }));
    const QString path = folder.filePath(QStringLiteral("post-mortem.csv"));
    VERIFY_RESULT(AuditBook(log.file()).exportNow(path, {}));
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray text = file.readAll();
    QVERIFY(text.startsWith("\xEF\xBB\xBFid,"));
    QVERIFY2(text.contains("\"küche:8:lock\"") && text.contains("\"'00123\""), text.constData());
}

/// The fields of the last line, without their quotes and the apostrophe in front.
QStringList CsvFieldTest::lastLine(const QByteArray& csv)
{
    QStringList fields;
    static const QRegularExpression field(QStringLiteral("(?:^|,)(?:\"((?:[^\"]|\"\")*)\"|([^,\"]*))"));
    for (auto found = field.globalMatch(QString::fromUtf8(csv.trimmed().split('\n').last())); found.hasNext();) {
        QString text = found.next().captured(1).replace(QLatin1StringView("\"\""), QLatin1StringView("\""));
        fields += text.startsWith(QLatin1Char('\'')) ? text.mid(1) : text;
    }
    return fields;
}

void CsvFieldTest::keysComeBackWhole_data()
{
    QTest::addColumn<QByteArray>("key");
    for (const QByteArray& key : { QByteArray("lock:a"), QByteArray("=1+1"), QByteArray("\uff1d1+1"),
             QByteArray("a\tb\nc\r\n"), QByteArray("say \"hi\", twice"), QByteArray("\u202elock"),
             QByteArray("a\0b", 3), QByteArray("1E5"), QByteArray("00123"), QByteArray("a\\x09b"),
             QByteArray("\xff\xfe"), QByteArray("'quoted'"), QByteArray(" ") })
        QTest::newRow(key.toPercentEncoding().constData()) << key;
}

void CsvFieldTest::keysComeBackWhole()
{
    QFETCH(QByteArray, key);
    AuditEntry entry;
    entry.key = key;
    ForceReleaseResult result;
    result.target.key = key;
    const AuditFileForm form = auditCsvForm();
    for (const QByteArray& csv : { QByteArray(form.begin + form.entry(entry)), releaseReportCsv({}, { result }) }) {
        const QList<QByteArray> names = csv.split('\r').first().split(',');
        const QStringList fields = lastLine(csv);
        QCOMPARE(fields.size(), names.size());
        const QByteArray text = fields[names.indexOf("key")].toUtf8();
        const QByteArray bytes = QByteArray::fromBase64(fields[names.indexOf("key_base64")].toLatin1());
        QCOMPARE(bytes.isEmpty() ? text : bytes, key);
    }
}

void CsvFieldTest::exportsAreSavedSafely()
{
    const QTemporaryDir folder;
    const AuditLog log(folder.filePath(QStringLiteral("audit.sqlite")));
    VERIFY_RESULT(AuditAppender(log.file()).appendIntents(QList<AuditIntent>(20, exampleIntent())));
    for (const QString& name : { QStringLiteral("report.csv"), QStringLiteral("report.json") })
        VERIFY_SAVES_SAFELY(name, "the report of the last incident\n", [&log](const QString& path) {
            const Result<qint64> written = AuditBook(log.file()).exportNow(path, {});
            return written ? Status() : fail(written.error());
        });
}

QTEST_GUILESS_MAIN(CsvFieldTest)
#include "tst_csvfield.moc"
