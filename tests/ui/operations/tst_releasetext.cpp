// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/releasetext.h"

#include "support/testsupport.h"

namespace lockscope {

class ReleaseTextTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void outcomesSpeak_data();
    void outcomesSpeak();
    void whatNeverLeftWasNotRefused();
};

void ReleaseTextTest::outcomesSpeak_data()
{
    QTest::addColumn<ReleaseOutcome>("outcome");
    QTest::addColumn<QString>("expected");
    QTest::newRow("released") << ReleaseOutcome::Released << QStringLiteral("Released");
    QTest::newRow("gone") << ReleaseOutcome::AlreadyGone << QStringLiteral("nothing was deleted");
    QTest::newRow("changed") << ReleaseOutcome::HolderChanged << QStringLiteral("now held with another token");
    QTest::newRow("refused") << ReleaseOutcome::Refused << QStringLiteral("Refused");
    QTest::newRow("unknown") << ReleaseOutcome::OutcomeUnknown << QStringLiteral("not retried");
}

void ReleaseTextTest::outcomesSpeak()
{
    QFETCH(ReleaseOutcome, outcome);
    QFETCH(QString, expected);
    ForceReleaseResult result;
    result.outcome = outcome;
    QVERIFY2(releaseResultText(result).contains(expected), qPrintable(releaseResultText(result)));
    QVERIFY(releaseSummary({ result, result }).startsWith(QLatin1Char('2')));
}

void ReleaseTextTest::whatNeverLeftWasNotRefused()
{
    ForceReleaseResult result;
    result.outcome = ReleaseOutcome::Refused;
    result.error = makeError(ErrorKind::ConnectionLost);
    QVERIFY(releaseResultText(result).startsWith(QStringLiteral("Not sent")));
    QCOMPARE(releaseSummary({ result }), QStringLiteral("1 not sent"));
    result.error = makeError(ErrorKind::Permission);
    QVERIFY(releaseResultText(result).startsWith(QStringLiteral("Refused")));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::ReleaseTextTest)
#include "tst_releasetext.moc"
