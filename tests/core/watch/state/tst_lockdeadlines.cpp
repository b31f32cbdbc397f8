// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/lockdeadlines.h"

#include "support/trackedtable.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

class LockDeadlinesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void locksBecomeDueInOrderAndOnlyAtTheirPlace();
    void aSecondMeasurementNarrowsTheDeadline();
    void aLaterDeadlineIsARenewalUnlessTheClockWasSetBack();
    void aNotificationIsAwaitedOnlyBriefly();

private:
    struct Fixture : TrackedTable {
        LockDeadlines deadlines { clock, locks, LockEventWriter(clock, locks, true), true };
    };
};

void LockDeadlinesTest::locksBecomeDueInOrderAndOnlyAtTheirPlace()
{
    Fixture table;
    LockStore::Slot& late = table.add("late");
    LockStore::Slot& dropped = table.add("dropped");
    table.deadlines.set(late, table.lease(2s));
    table.deadlines.set(dropped, table.lease(500ms));
    table.deadlines.set(table.add("early"), table.lease(1s));
    table.deadlines.set(table.add("moved", 1), table.lease(700ms));
    table.deadlines.forget(dropped);
    table.clock.advance(1500ms);
    QCOMPARE(table.deadlines.takeDue({}, table.clock.now()).value_or(""), QByteArray("early"));
    QVERIFY(!table.deadlines.takeDue({}, table.clock.now()));
    QCOMPARE(late.record().state, LockState::Held);
    table.clock.advance(1s);
    QCOMPARE(table.deadlines.takeDue({}, table.clock.now()).value_or(""), QByteArray("late"));
    QCOMPARE(late.record().state, LockState::Due);
}

void LockDeadlinesTest::aSecondMeasurementNarrowsTheDeadline()
{
    Fixture table;
    LockStore::Slot& slot = table.add("lock");
    const SteadyTime truth = table.clock.now() + 10s;
    table.deadlines.set(slot, table.lease(10s, 400ms));
    QCOMPARE(slot.deadline, truth - 200ms);
    QVERIFY(LockDeadlines::isExpected(slot, table.reading(10s)));
    QVERIFY(!LockDeadlines::isExpected(slot, table.reading(11s)));
    table.deadlines.confirmByTtl(slot, table.reading(10s));
    QVERIFY(std::chrono::abs(slot.deadline - truth) <= 1ms);
    QVERIFY(table.locks.events->isEmpty());
}

void LockDeadlinesTest::aLaterDeadlineIsARenewalUnlessTheClockWasSetBack()
{
    Fixture table;
    LockStore::Slot& slot = table.add("lock");
    table.deadlines.set(slot, table.lease(10s));
    table.deadlines.doubtClock(true);
    table.deadlines.update(slot, table.reading(70s), {}, table.lease(70s));
    QVERIFY(table.deadlines.hasUnexplained());
    table.deadlines.explain({}, -60s);
    QCOMPARE(slot.record().renewals, 0U);
    table.deadlines.update(slot, table.reading(90s), {}, table.lease(90s));
    table.deadlines.explain({}, 0s);
    QCOMPARE(slot.record().renewals, 1U);
    QCOMPARE(table.locks.events->take().at(0).kind, LockEventKind::Renewed);
}

void LockDeadlinesTest::aNotificationIsAwaitedOnlyBriefly()
{
    Fixture table;
    LockStore::Slot& slot = table.add("lock");
    QVERIFY(table.deadlines.awaitNotification(slot));
    QVERIFY(table.deadlines.next() == table.clock.now() + socketSkew);
    table.clock.advance(socketSkew);
    QVERIFY(!table.deadlines.awaitNotification(slot));
}

QTEST_GUILESS_MAIN(LockDeadlinesTest)
#include "tst_lockdeadlines.moc"
