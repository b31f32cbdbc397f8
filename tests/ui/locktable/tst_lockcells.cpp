// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/lockcells.h"

#include <QTest>

using namespace lockscope;

class LockCellsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void cellsUseTheLastDeltaAndNameOwnHolds();
    void severalLibrariesAreRememberedUntilAReset();
};

void LockCellsTest::cellsUseTheLastDeltaAndNameOwnHolds()
{
    LockRecord lock;
    lock.key = "lock:a";
    lock.token = "secret";
    LockCells cells;
    const auto shown = [&](LockColumn column) { return cells.ofLock(lock, column, Qt::DisplayRole, {}).toString(); };
    QCOMPARE(shown(LockColumn::Node), QString());
    LockDelta delta;
    delta.status.nodes.emplace_back().name = QStringLiteral("redis-1:6379");
    cells.update(delta);
    QCOMPARE(shown(LockColumn::Node), QStringLiteral("redis-1:6379"));

    QCOMPARE(shown(LockColumn::Owner), QStringLiteral("–"));
    lock.id = pinnedIdOf(1);
    QCOMPARE(shown(LockColumn::Owner), QStringLiteral("you"));
    QCOMPARE(shown(LockColumn::State), QStringLiteral("yours"));
    QVERIFY(cells.ofLock(lock, LockColumn::Key, Qt::AccessibleTextRole, {}).toString().startsWith(u"yours, "));

    const LockEnding ending { lock, LockEnd::Expired, {}, true };
    QCOMPARE(cells.ofEnded(ending, LockColumn::State, Qt::DisplayRole, {}).toString(), QStringLiteral("expired"));
    QCOMPARE(cells.ofEnded(ending, LockColumn::Token, Qt::DisplayRole, {}).toString(), QStringLiteral("secret"));
}

void LockCellsTest::severalLibrariesAreRememberedUntilAReset()
{
    LockCells cells;
    const auto hasSeveralAfter = [&cells](int family, bool isReset) {
        LockRecord lock;
        lock.family = FamilyId(family);
        LockDelta delta;
        delta.reset = isReset;
        delta.changed.emplace_back(lock);
        cells.update(delta);
        return cells.hasSeveralFamilies();
    };
    QVERIFY(!hasSeveralAfter(1, false));
    QVERIFY(hasSeveralAfter(2, false));
    QVERIFY(hasSeveralAfter(1, false));
    QVERIFY(!hasSeveralAfter(2, true));
}

QTEST_GUILESS_MAIN(LockCellsTest)
#include "tst_lockcells.moc"
