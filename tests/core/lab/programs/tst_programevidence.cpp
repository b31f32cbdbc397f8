// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programevidence.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

/// When skipped time proves nothing about a program. tst_clistressprogram runs real programs.
class ProgramEvidenceTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void timesAreFoundInValues();
    void aKeyOfThePastPeriodHasNoRival();
};

void ProgramEvidenceTest::timesAreFoundInValues()
{
    const auto holdsTime = [](const QByteArray& value) {
        SnapshotKey key;
        key.parts = { value };
        return mayHoldTime(key);
    };

    QVERIFY(holdsTime("web-1:" + QByteArray::number(QDateTime::currentMSecsSinceEpoch() + 300'000)));
    QVERIFY(holdsTime("since 14:05") && holdsTime("20310406"));
    QVERIFY(!holdsTime("worker-17") && !holdsTime("10.0.0.17:8080") && !holdsTime("1"));
}

void ProgramEvidenceTest::aKeyOfThePastPeriodHasNoRival()
{
    const QDateTime now = QDateTime::fromString(QStringLiteral("2031-04-06T14:05:00Z"), Qt::ISODate);
    QVERIFY(isNamedAfterPeriod("digest:2031-04-06", 24h, now));
    QVERIFY(isNamedAfterPeriod("digest:2031-04-06T14", 1h, now));
    QVERIFY(isNamedAfterPeriod("slot:" + QByteArray::number(now.toSecsSinceEpoch() / 300), 5min, now));

    QVERIFY(!isNamedAfterPeriod("digest:2031-04-06", 1h, now));
    QVERIFY(!isNamedAfterPeriod("order:42", 24h, now));
}

QTEST_GUILESS_MAIN(ProgramEvidenceTest)
#include "tst_programevidence.moc"
