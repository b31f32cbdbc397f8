// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/changes/changebacklog.h"

#include "locks/changes/lockmirror.h"
#include "support/testseed.h"

#include <QTest>

#include <algorithm>
#include <random>

using namespace lockscope;

namespace {

constexpr quint32 lockCount = 6000;

/// A watch and its consumer, with a backlog between them. A record's `renewals` is the number of its delta.
struct PacedWatch {
    std::vector<LockRecord> locks = std::vector<LockRecord>(lockCount);
    ChangeBacklog backlog {};
    LockMirror consumer {};
    LockDelta pending {};
    quint32 number = 1;

    PacedWatch()
    {
        for (quint32 slot = 0; slot < lockCount; ++slot)
            locks[slot].id = { slot, 1 };
        updateAll();
        publish(true);
    }

    [[nodiscard]] SteadyTime now() const { return SteadyTime() + std::chrono::seconds(number); }

    void update(quint32 slot) { locks[slot].renewals = number; }

    void updateAll()
    {
        for (quint32 slot = 0; slot < lockCount; ++slot)
            update(slot);
    }

    void addEvent(quint32 slot) { pending.events.emplace_back().id = locks[slot].id; }

    /// Another lock takes the slot. Within one delta, call it before update().
    void replace(quint32 slot)
    {
        if (locks[slot].renewals != number)
            pending.removed.push_back(locks[slot].id);
        ++locks[slot].id.generation;
        update(slot);
    }

    LockDelta publish(bool isComplete)
    {
        LockDelta delta = std::exchange(pending, {});
        for (const LockRecord& lock : locks) {
            if (delta.reset || lock.renewals == number)
                delta.changed.emplace_back(lock);
        }
        delta.status.completeness.complete = isComplete;
        delta.status.gapOpen = !isComplete;
        ++number;

        backlog.pace(delta, now());
        consumer.apply(delta);
        return delta;
    }

    /// The number of the consumer's record; 0 if the consumer lacks the lock.
    [[nodiscard]] quint32 seen(quint32 slot) const
    {
        const SharedLock* lock = consumer.find(locks[slot].id);
        return lock ? quint32((*lock)->renewals) : 0;
    }

    [[nodiscard]] bool isCurrent(quint32 slot) const { return seen(slot) == locks[slot].renewals; }

    [[nodiscard]] quint32 oldestSeen() const
    {
        quint32 oldest = number;
        for (quint32 slot = 0; slot < lockCount; ++slot)
            oldest = std::min(oldest, seen(slot));
        return oldest;
    }
};

} // namespace

class TestChangeBacklog : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aMassUpdateComesInParts();
    void visibleLocksDoNotWait();
    void aLockWhoseEventWasDroppedDoesNotWait();
    void completionFollowsTheUpdatesUnderAnyTraffic();
    void rowsAgreeWithEventsAndResets();
};

void TestChangeBacklog::aMassUpdateComesInParts()
{
    PacedWatch watch;
    QCOMPARE(watch.consumer.size(), qsizetype(lockCount)); // new locks do not wait
    QVERIFY(watch.consumer.status().completeness.complete);

    watch.updateAll();
    for (size_t sent = 0; sent < lockCount; sent += ChangeBacklog::mostChanges) {
        const LockDelta delta = watch.publish(false);
        QCOMPARE(delta.changed.size(), ChangeBacklog::mostChanges);
        QVERIFY(delta.status.gapOpen); // from the first part on
    }
    QVERIFY(watch.backlog.isEmpty());
    QCOMPARE(watch.oldestSeen(), 2U);
}

void TestChangeBacklog::visibleLocksDoNotWait()
{
    PacedWatch watch;
    watch.updateAll();
    watch.publish(true);
    QVERIFY(!watch.isCurrent(lockCount - 1));

    watch.backlog.setVisibleLocks({ watch.locks.back().id });
    watch.publish(true);
    QVERIFY(watch.isCurrent(lockCount - 1));
}

void TestChangeBacklog::aLockWhoseEventWasDroppedDoesNotWait()
{
    PacedWatch watch;
    watch.updateAll();
    watch.locks.back().verifiedAt = watch.now();
    watch.pending.eventsDropped = 1;

    QCOMPARE(watch.publish(true).changed.size(), ChangeBacklog::mostChanges);
    QVERIFY(watch.isCurrent(lockCount - 1));
}

void TestChangeBacklog::completionFollowsTheUpdatesUnderAnyTraffic()
{
    constexpr quint32 busyLocks = 2000;
    PacedWatch watch;
    watch.publish(false);
    const quint32 completedIn = watch.number;

    for (size_t sent = 0; !watch.consumer.status().completeness.complete; sent += ChangeBacklog::leastUpdates) {
        QVERIFY(sent <= lockCount);
        QVERIFY(watch.consumer.status().gapOpen);
        watch.updateAll();
        for (quint32 slot = 0; slot < busyLocks; ++slot)
            watch.addEvent(slot);
        QCOMPARE(watch.publish(true).changed.size(), busyLocks + ChangeBacklog::leastUpdates);
    }
    QVERIFY(watch.oldestSeen() >= completedIn);
    QVERIFY(!watch.consumer.status().gapOpen);
}

void TestChangeBacklog::rowsAgreeWithEventsAndResets()
{
    std::mt19937 random(testSeed());
    const auto anySlot = [&random] { return quint32(random() % lockCount); };
    PacedWatch watch;
    for (int step = 0; step < 60; ++step) {
        for (int i = 0; i < 50; ++i)
            watch.replace(anySlot());
        for (quint32 left = anySlot(); left > 0; --left)
            watch.update(anySlot());
        for (int i = 0; i < 200; ++i)
            watch.addEvent(anySlot());
        watch.pending.reset = step % 20 == 10;

        const LockDelta delta = watch.publish(random() % 4 != 0);
        QCOMPARE(watch.consumer.size(), qsizetype(lockCount));
        QVERIFY(watch.oldestSeen() > 0);
        QCOMPARE(delta.events.size(), size_t(200));
        for (const LockEvent& event : delta.events)
            QVERIFY(watch.isCurrent(event.id.slot));
        QVERIFY(!delta.reset || watch.backlog.isEmpty());
    }

    for (size_t sent = 0; sent <= lockCount; sent += ChangeBacklog::mostChanges)
        watch.publish(true);
    QVERIFY(watch.backlog.isEmpty());
    QVERIFY(watch.consumer.status().completeness.complete);
    for (quint32 slot = 0; slot < lockCount; ++slot)
        QVERIFY(watch.isCurrent(slot));
}

QTEST_GUILESS_MAIN(TestChangeBacklog)
#include "tst_changebacklog.moc"
