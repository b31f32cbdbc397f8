// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/lockcolumn.h"

#include <QTest>

using namespace lockscope;

class LockColumnTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyColumnIsComplete();
    void namesAndHeadersAreStable();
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

QTEST_GUILESS_MAIN(LockColumnTest)
#include "tst_lockcolumn.moc"
