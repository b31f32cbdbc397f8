// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/durationtext.h"
#include "locks/lockage.h"
#include "table/lockcolumn.h"

#include <QTest>

using namespace lockscope;

class LockColumnTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyColumnIsComplete();
    void namesAndHeadersAreStable();
    void anUncertainAgeHasOneSign();
};

void LockColumnTest::everyColumnIsComplete()
{
    for (int i = 0; i < lockColumnCount; ++i) {
        const LockColumnSpec& spec = lockColumnSpec(LockColumn(i));
        QVERIFY(spec.id);
        QVERIFY2(spec.header && spec.title && spec.tip && spec.value, spec.id);
        QVERIFY2(bool(spec.rank) != bool(spec.sortText), spec.id);
        QVERIFY2(spec.window.least > 0 && spec.window.least <= spec.window.usual, spec.id);
        QVERIFY2(spec.terminal.cells > 0 || spec.terminal.share > 0, spec.id);
        QVERIFY2(lockColumnByName(QString::fromLatin1(spec.id).toUpper()) == spec.column, spec.id);
    }
    QStringList names = lockColumnNames();
    QCOMPARE(names.removeDuplicates(), 0);
}

void LockColumnTest::namesAndHeadersAreStable()
{
    const QStringList stable = QStringLiteral(
        "state=STATE key=KEY family=FAMILY token=TOKEN owner=OWNER "
        "remaining=REMAINING ttl=REMAINING held=HELD renewals=RENEWALS database=DB db=DB node=NODE rhythm=RHYTHM "
        "waiters=WAITERS suspicion=SCORE")
                                   .split(u' ');
    for (const QString& pair : stable) {
        const std::optional<LockColumn> column = lockColumnByName(pair.section(u'=', 0, 0));
        QVERIFY2(column, qPrintable(pair));
        QCOMPARE(QString::fromLatin1(lockColumnSpec(*column).header), pair.section(u'=', 1));
    }
}

void LockColumnTest::anUncertainAgeHasOneSign()
{
    const LockCellStyle style { 0, 0, wholeSecondsText };
    const auto cell = [&style](const AgeEvidence& evidence) {
        LockRecord lock;
        lock.firstSeen = lock.verifiedAt = SteadyTime(std::chrono::hours(1));
        setAge(lock, evidence);
        return lockCell(lock, LockColumn::Held, style, lock.firstSeen, {});
    };
    QCOMPARE(cell({ .storedMs = 165'000 }), u"2 m 45 s");
    QCOMPARE(cell({ .tokenMs = 165'000 }), u"\u2264 2 m 45 s");
    QVERIFY(cell({ .idleSeconds = 165 }).startsWith(u"\u2265 2 m 4"));
    const QString estimate = cell({ .idleSeconds = 165, .idleDoubt = AgeDoubt::Scripts });
    QVERIFY2(estimate.startsWith(u"idle 2 m 4") && estimate.endsWith(u" s"), qPrintable(estimate));
}

QTEST_GUILESS_MAIN(LockColumnTest)
#include "tst_lockcolumn.moc"
