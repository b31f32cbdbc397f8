// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/changes/lockmirror.h"
#include "support/randomlocks.h"
#include "support/steppedclock.h"
#include "support/testseed.h"

#include <QTest>

#include <algorithm>

using namespace lockscope;

/// Who applies every delta has the same locks as who made them.
class TestLockMirror : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void followsEveryDelta();
    void slotThatIsUsedAgainIsAnotherLock();
};

void TestLockMirror::followsEveryDelta()
{
    RandomLocks locks(testSeed());
    LockMirror mirror;
    for (int i = 0; i < 200; ++i) {
        mirror.apply(locks.next(50));
        QCOMPARE(mirror.size(), qsizetype(locks.all().size()));
    }
    for (const LockRecord& lock : locks.all()) {
        const SharedLock* known = mirror.find(lock.id);
        QVERIFY(known && (*known)->key == lock.key && (*known)->token == lock.token);
    }
    const SteppedClock clock;
    const LockSnapshot whole = mirror.snapshot(clock);
    QCOMPARE(whole.locks.size(), locks.all().size());
    QCOMPARE(whole.takenAt, clock.now());
    LockDelta anew;
    anew.reset = true;
    mirror.apply(anew);
    QCOMPARE(mirror.size(), 0);
}

void TestLockMirror::slotThatIsUsedAgainIsAnotherLock()
{
    LockRecord first;
    first.id = { 7, 1 };
    LockRecord second;
    second.id = { 7, 2 };
    LockMirror mirror;
    mirror.put(first);
    mirror.put(second);
    QCOMPARE(mirror.size(), 1);
    QVERIFY(!mirror.find(first.id));
    QVERIFY(!mirror.remove(first.id)); // its end comes late
    QVERIFY(mirror.find(second.id));
    QVERIFY(mirror.remove(second.id));
    QCOMPARE(mirror.size(), 0);
}

QTEST_GUILESS_MAIN(TestLockMirror)
#include "tst_lockmirror.moc"
