// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/renewalhistories.h"

#include "support/trackedtable.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

class RenewalHistoriesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void historiesAreLimitedExceptForVisibleLocks();
    void silenceCountsFromTheLastInterruption_data();
    void silenceCountsFromTheLastInterruption();
};

void RenewalHistoriesTest::historiesAreLimitedExceptForVisibleLocks()
{
    TrackedTable table;
    RenewalHistories histories(table.locks, table.clock.now());
    const auto renew = [&](LockStore::Slot& slot) {
        ChangeHints hints;
        hints.extended = true;
        table.clock.advance(10s);
        histories.noteRenewal(slot, table.lease(30s), hints, table.clock.now());
        return !slot.record().extras->rhythm->beats.empty();
    };
    *table.locks.histories = RenewalHistories::mostHistories - 1;
    LockStore::Slot& first = table.add("first");
    LockStore::Slot& second = table.add("second");
    QVERIFY(renew(first));
    QVERIFY(!renew(second));
    histories.forget(first.record());
    QVERIFY(renew(second));

    LockStore::Slot& visible = table.add("visible");
    QVERIFY(!renew(visible));
    histories.setVisible({ visible.record().id, first.record().id });
    QVERIFY(renew(visible));
    QCOMPARE(*table.locks.histories, RenewalHistories::mostHistories + 1);
}

void RenewalHistoriesTest::silenceCountsFromTheLastInterruption_data()
{
    QTest::addColumn<int>("periodSeconds");
    QTest::addColumn<int>("interruptedSeconds");
    QTest::addColumn<int>("silentSeconds");
    QTest::newRow("short period") << 1 << 0 << 16;
    QTest::newRow("long period") << 20 << 0 << 71;
    QTest::newRow("short period, interrupted") << 1 << 12 << 28;
    QTest::newRow("long period, interrupted") << 20 << 65 << 136;
}

void RenewalHistoriesTest::silenceCountsFromTheLastInterruption()
{
    QFETCH(int, periodSeconds);
    QFETCH(int, interruptedSeconds);
    TrackedTable table;
    RenewalHistories histories(table.locks, table.clock.now());
    LockStore::Slot& slot = table.add("lock:import");
    ChangeHints hints;
    hints.extended = true;
    for (int renewal = 0; renewal < 4; ++renewal) {
        table.clock.advance(std::chrono::seconds(periodSeconds));
        histories.noteRenewal(slot, table.lease(30min), hints, table.clock.now());
        table.store().edit(slot).deadline = table.clock.now() + 30min;
        ++table.store().edit(slot).renewals;
    }

    int seconds = 0;
    while (!slot.record().extras->rhythm->isSilent() && seconds < 600) {
        table.clock.advance(1s);
        if (++seconds == interruptedSeconds)
            histories.noteInterruption(table.clock.now());
        histories.noteVerified(slot, table.clock.now());
    }
    QTEST(seconds, "silentSeconds");

    histories.noteRenewal(slot, table.lease(30min), hints, table.clock.now());
    QVERIFY(!slot.record().extras->rhythm->isSilent());
}

QTEST_GUILESS_MAIN(RenewalHistoriesTest)
#include "tst_renewalhistories.moc"
