// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/typedmoment.h"
#include "support/testseed.h"
#include "support/testsupport.h"

#include <ctime>

using namespace lockscope;

/// Times as people type them and as logs print them, in a zone with daylight saving time.
class TypedMomentTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void isUnderstood_data();
    void isUnderstood();
    void isRefused_data();
    void isRefused();
    void aRepeatedHourIsAmbiguousOnceItHasRepeated();
    void mutatedTextIsHandled();

private:
    static QDateTime utc(const char* text) { return QDateTime::fromString(QLatin1StringView(text), Qt::ISODateWithMs); }
    const QDateTime m_now = utc("2025-07-01T10:00:00Z");
};

void TypedMomentTest::initTestCase()
{
    qputenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3");
    ::tzset();
}

void TypedMomentTest::isUnderstood_data()
{
    QTest::addColumn<QDateTime>("expected");
    for (const char* typed :
        { "03:12", "3:12", "3:12 am", "01:12 UTC", "today 03:12", "2025-07-01 3:12", "8h48m", "8 hours 48 minutes ago",
            "-528m", "2025-07-01T01:12:00Z", "2025-07-01t01:12:00z", "2025-07-01T03:12:00+02:00",
            "2025-07-01 01:12:00 UTC", "2025-07-01 09:12:00 +0800", "2025-07-01 09:12 UTC+8", "2025-07-01 03:12:00,000",
            "2025-07-01 01:12:00.000000000 +0000 UTC", "2025-07-01 03:12:00+02", "2025/07/01 03:12:00",
            "20250701T011200Z", "01 Jul 2025 03:12:00.000", "Tue, 01 Jul 2025 01:12:00 GMT",
            "[01/Jul/2025:01:12:00 +0000]", "Jul  1 03:12:00", "Tue Jul  1 03:12:00 CEST 2025",
            "Jul 1, 2025 3:12:00 AM", "01-Jul-2025 03:12:00", "01.07.2025 03:12", "06/30/2025 6:12 PM PDT",
            "2025-07-01T03:12+02:00[Europe/Berlin]", "@1751332320", "1751332320.000", "1751332320000" })
        QTest::newRow(typed) << utc("2025-07-01T01:12:00Z");
    QTest::newRow("now") << m_now;
    QTest::newRow("1.5h") << utc("2025-07-01T08:30:00Z");
    QTest::newRow("250ms") << utc("2025-07-01T09:59:59.750Z");
    QTest::newRow("23:00") << utc("2025-06-30T21:00:00Z");
    QTest::newRow("yesterday") << utc("2025-06-29T22:00:00Z");
    QTest::newRow("yesterday 03:12:05.25") << utc("2025-06-30T01:12:05.250Z");
    QTest::newRow("2025-01-15") << utc("2025-01-14T23:00:00Z");
    QTest::newRow("Dec 24 18:00") << utc("2024-12-24T17:00:00Z");
    QTest::newRow("2024-10-27 02:30 CEST") << utc("2024-10-27T00:30:00Z");
    QTest::newRow("2024-10-27 02:30 CET") << utc("2024-10-27T01:30:00Z");
}

void TypedMomentTest::isUnderstood()
{
    QFETCH(QDateTime, expected);
    const Result<qint64> moment = typedMoment(QString::fromLatin1(QTest::currentDataTag()), m_now);
    VERIFY_RESULT(moment);
    QCOMPARE(*moment, expected.toMSecsSinceEpoch());
}

void TypedMomentTest::isRefused_data()
{
    QTest::addColumn<QString>("advice");
    for (const char* typed : { " ", "soon", "12", "25:00", "13:00 pm", "2025-02-30", "2025-07-01 03.12", "2h tomorrow",
             "+2h", "99999999d", "03:12 +2500" })
        QTest::newRow(typed) << QString();
    QTest::newRow("2024-10-27 02:30") << QStringLiteral("2024-10-27T02:30:00+01:00");
    QTest::newRow("2025-03-30 02:30") << QString();
    QTest::newRow("07/01/2025 03:12") << QStringLiteral("2025-01-07");
    QTest::newRow("2025-07-01 03:12 CST") << QStringLiteral("CST");
    QTest::newRow("2025-07-01 03:12 Mars/Olympus") << QStringLiteral("Mars/Olympus");
}

void TypedMomentTest::isRefused()
{
    QFETCH(QString, advice);
    const Result<qint64> moment = typedMoment(QString::fromLatin1(QTest::currentDataTag()), m_now);
    QVERIFY(!moment);
    QCOMPARE(moment.error().kind, ErrorKind::Usage);
    QVERIFY2(moment.error().detail.contains(advice), qPrintable(moment.error().detail));
}

void TypedMomentTest::aRepeatedHourIsAmbiguousOnceItHasRepeated()
{
    QCOMPARE(typedMoment(u"02:30", utc("2024-10-27T00:45:00Z")).value_or(0),
        utc("2024-10-27T00:30:00Z").toMSecsSinceEpoch());
    QVERIFY(!typedMoment(u"02:30", utc("2024-10-27T01:45:00Z")));
}

void TypedMomentTest::mutatedTextIsHandled()
{
    QRandomGenerator random(testSeed());
    const QStringList samples { QStringLiteral("Tue, 01 Jul 2025 01:12:00.5 +0200"), QStringLiteral("1h30m ago"),
        QStringLiteral("2025-07-01T03:12Z"), QStringLiteral("@1751332320.5") };
    const QString alphabet = QStringLiteral("0199:-+./, TZdh@");
    constexpr qint64 tenMillenniaMs = 10'000LL * 366 * 86'400'000;
    for (int round = 0; round < 300; ++round) {
        QString text = samples.at(random.bounded(samples.size()));
        for (int edit = random.bounded(4); edit >= 0; --edit)
            text.replace(random.bounded(text.size()), random.bounded(2), alphabet.at(random.bounded(alphabet.size())));
        const Result<qint64> moment = typedMoment(text, m_now);
        QVERIFY2(
            moment ? std::abs(*moment) < tenMillenniaMs : moment.error().kind == ErrorKind::Usage, qPrintable(text));
    }
}

QTEST_GUILESS_MAIN(TypedMomentTest)
#include "tst_typedmoment.moc"
