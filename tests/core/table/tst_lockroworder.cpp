// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/testseed.h"
#include "table/lockroworder.h"

#include <QRandomGenerator>
#include <QTest>

#include <map>

using namespace lockscope;

class LockRowOrderTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void staysSorted_data();
    void staysSorted();

private:
    /// Counts rows as an item model would, and checks that each step changes exactly what it announced.
    struct Counter final : RowObserver {
        explicit Counter(const LockRowOrder& observed)
            : order(observed)
        {
        }
        void beforeRemoval(const RowRun& run) override
        {
            check();
            rows -= run.count;
        }
        void afterRemoval() override { check(); }
        void beforeInsertion(const RowRun& run) override
        {
            check();
            rows += run.count;
        }
        void afterInsertion() override { check(); }
        void beforePermutation(const LockViewPlan&) override
        {
            check();
            ++permutations;
        }
        void afterPermutation() override { check(); }
        void check() { QCOMPARE(qsizetype(order.rows().size()), rows); }

        const LockRowOrder& order;
        qsizetype rows = 0;
        int permutations = 0;
    };
};

void LockRowOrderTest::staysSorted_data()
{
    QTest::addColumn<int>("column");
    QTest::addColumn<bool>("isDescending");
    QTest::newRow("numbers with ties") << int(LockColumn::Renewals) << false;
    QTest::newRow("texts with equal ranks") << int(LockColumn::Key) << true;
}

void LockRowOrderTest::staysSorted()
{
    QFETCH(int, column);
    QFETCH(bool, isDescending);
    constexpr quint32 slotEnd = 1000;
    constexpr int steps = 100;
    QRandomGenerator random(testSeed());
    const auto present = std::make_shared<LockRows>();
    std::map<quint32, LockRecord> placed;
    const auto placedOf = [&placed](quint32 slot) -> const LockRecord& { return placed.at(slot); };
    LockRowOrder order;
    Counter counter(order);
    order.reserveSlots(slotEnd);
    LockArrangement arrangement;
    arrangement.rows = present;
    arrangement.order = LockOrder({ LockColumn(column), isDescending ? Qt::DescendingOrder : Qt::AscendingOrder });
    LockViewPlan plan = order.adopt(std::move(arrangement), {});
    order.carryOut(plan, nullptr);

    for (int step = 0; step < steps; ++step) {
        LockRowOrder::Changes changes;
        for (quint32 slot = random.bounded(5U); slot < slotEnd; slot += 1 + random.bounded(step % 5 ? 600U : 5U)) {
            (placed.contains(slot) ? changes.leaving : changes.entering).push_back(slot);
            LockRecord lock;
            lock.id = { slot, 1 };
            lock.renewals = random.bounded(20U);
            lock.key = "lock:orders:" + QByteArray::number(random.bounded(300));
            present->store(lock);
        }
        plan = order.plan(changes, *present, placedOf);
        order.carryOut(plan, &counter);
        for (const quint32 slot : changes.leaving)
            placed.erase(slot);
        for (const quint32 slot : changes.entering)
            placed[slot] = *present->at(slot);

        QCOMPARE(order.rows().size(), placed.size());
        QVERIFY(std::ranges::is_sorted(
            order.rows(), [&](quint32 a, quint32 b) { return order.order().less(placed.at(a), placed.at(b)); }));
        for (const quint32 slot : changes.entering)
            QCOMPARE(order.rows().at(size_t(order.rowOf(slot, placedOf))), slot);
    }
    QVERIFY(counter.permutations > 0 && counter.permutations < steps);
}

QTEST_GUILESS_MAIN(LockRowOrderTest)
#include "tst_lockroworder.moc"
