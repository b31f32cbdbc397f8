// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/slotcalendar.h"

#include "families/lockrole.h"
#include "support/testseed.h"
#include "support/trackedtable.h"
#include "watch/holds/holdreview.h"
#include "watch/state/holdreviewer.h"

#include <QTest>

#include <array>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

/// Locks of a few groups, which come and go at random, and the reviewer that follows them by the calendar.
struct ReviewedTable : TrackedTable {
    std::shared_ptr<HoldHistory> history = std::make_shared<HoldHistory>();
    HoldReviewer reviewer { clock, store(), history };

    void acquire(const QByteArray& key, Milliseconds ttl)
    {
        LockStore::Slot& slot = add(key);
        slot.deadline = ttl > 0ms ? clock.now() + ttl : noDeadline;
        store().edit(slot);
    }

    /// The second round has the groups that the first one has changed.
    void review()
    {
        reviewer.review({}, store().slotCount());
        reviewer.review({}, store().slotCount());
    }

    /// A lock for which a review would now come to another conclusion; empty if there is none.
    [[nodiscard]] QByteArray outdatedLock() const
    {
        const std::vector<SharedLock> all = store().all();
        QHash<QByteArray, quint32> peers;
        for (const SharedLock& lock : all)
            peers[peerPatternOf(lock->key)] += lock->heldFor(clock.now()) >= 2s ? 1 : 0;

        for (const SharedLock& lock : all) {
            const LockDoubts known = lock->extras->doubts ? *lock->extras->doubts : LockDoubts();
            const quint32 heldPeers = peers.value(peerPatternOf(lock->key));
            if (lock->heldFor(clock.now()) >= shortestSuspectHold
                && reviewedDoubts(*lock, history->usual(lock->key), heldPeers, clock.now()) != known)
                return lock->key;
        }
        return {};
    }
};

} // namespace

class ReviewCalendarTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void findsTheSlotsThatAreDue();
    void unchangedLocksAreNotDue();
    void noConclusionIsLate();
    void historyOfAHeldLockSurvivesOtherNames();
};

void ReviewCalendarTest::findsTheSlotsThatAreDue()
{
    const SteadyTime now = SteppedClock().now();
    SlotCalendar calendar;
    QVERIFY(!calendar.nextDue(0, now));
    calendar.set(5, now + 1s);
    calendar.set(700, now + 2s);
    calendar.wake(1000);
    QCOMPARE(calendar.nextDue(0, now), 1000U);
    QCOMPARE(calendar.nextDue(0, now + 2s), 5U);
    QCOMPARE(calendar.nextDue(6, now + 2s), 700U);

    calendar.set(1000, SlotCalendar::never);
    QVERIFY(!calendar.nextDue(701, now + 24h));
    calendar.wakeAll();
    QCOMPARE(calendar.nextDue(701, now), 701U);
}

void ReviewCalendarTest::unchangedLocksAreNotDue()
{
    ReviewedTable table;
    for (int i = 0; i < 3000; ++i)
        table.acquire("lock:idle:" + QByteArray::number(i), 1h);
    table.acquire("lock:busy:1", 1h);
    table.clock.advance(1min);
    table.review();
    QVERIFY(!table.store().reviews().nextDue(0, table.clock.now() + 20min));

    // With room for one review, it is that of the lock whose group has changed.
    for (int i = 0; i < 3; ++i)
        table.history->note("lock:busy:2", 100ms);
    QVERIFY(table.reviewer.review({}, 1));
    QVERIFY(!table.reviewer.isBehind());
}

void ReviewCalendarTest::noConclusionIsLate()
{
    const std::array<QByteArray, 4> groups { "lock:order:", "lock:report:", "lock:mail:", "leader:" };
    const std::array<Milliseconds, 4> ttls { 0ms, 2min, 20min, 3h };
    QRandomGenerator random(testSeed());
    ReviewedTable table;
    for (int step = 0; step < 3000; ++step) {
        const QByteArray key = groups[random.bounded(4)] + QByteArray::number(random.bounded(12));
        LockStore::Slot* slot = table.store().find(0, key);
        const int action = random.bounded(20);
        if (action == 0)
            table.history->note(key, Milliseconds(1 << random.bounded(8, 16)));
        else if (action == 1 && slot)
            table.store().remove(*slot);
        else if (action == 2 && slot)
            table.store().edit(*slot).renewals += 1;
        else if (action == 3 && !slot)
            table.acquire(key, ttls[random.bounded(4)]);

        table.clock.advance(Milliseconds(random.bounded(4000)));
        table.review();
        QCOMPARE(table.outdatedLock(), QByteArray());
    }
}

void ReviewCalendarTest::historyOfAHeldLockSurvivesOtherNames()
{
    ReviewedTable table;
    table.acquire("lock:report:1", 0ms);
    for (int i = 0; i < 3; ++i)
        table.history->note("lock:report:2", 100ms);
    table.clock.advance(1min);

    for (int i = 0; i < 5 * int(HoldHistory::maximumPatterns); ++i) {
        const QByteArray word { QByteArray(1, char('g' + i % 20)) + char('g' + i / 20 % 20) + char('g' + i / 400) };
        table.history->note(QByteArray("lock:a" + word + "e"), 100ms);
        if (i % 100 == 0)
            table.review();
    }
    QVERIFY(table.history->usual("lock:report:1"));
}

QTEST_GUILESS_MAIN(ReviewCalendarTest)
#include "tst_reviewcalendar.moc"
