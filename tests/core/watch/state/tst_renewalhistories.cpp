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
};

void RenewalHistoriesTest::historiesAreLimitedExceptForVisibleLocks()
{
    TrackedTable table;
    RenewalHistories histories(table.locks);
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

QTEST_GUILESS_MAIN(RenewalHistoriesTest)
#include "tst_renewalhistories.moc"
