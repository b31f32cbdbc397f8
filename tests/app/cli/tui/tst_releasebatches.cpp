// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/releasebatches.h"

#include <QTest>

using namespace lockscope;

class ReleaseBatchesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void saysWhatIsLeftAfterEachBatch();
    void keepsTheResultsOfClosedBatchesInOrder();
};

void ReleaseBatchesTest::saysWhatIsLeftAfterEachBatch()
{
    const qsizetype limit = ReleaseSelection::ofKeys({ { "lock:0" } }).limit();
    QList<LockRecord> locks(limit + 2);
    for (qsizetype i = 0; i < locks.size(); ++i)
        locks[i].key = "lock:" + QByteArray::number(i);
    cli::ReleaseBatches batches(ReleaseSelection::ofRows(locks, {}, {}, {}));
    const auto pageOf = [&batches](const ReleaseReview& review) {
        QString page;
        for (const cli::LockAnswer& answer : batches.answers(review, false, {}))
            page += answer.text + u'\n';
        return page;
    };
    const ReleaseReview first = batches.next();
    QCOMPARE(first.count(), limit);
    QVERIFY(batches.hasNext());
    QVERIFY(pageOf(first).contains(u"(2 remaining)"));
    const ReleaseReview second = batches.next();
    QVERIFY(!batches.hasNext());
    QVERIFY(!pageOf(second).contains(u"remaining"));
    QCOMPARE(cli::ReleaseBatches::summary(second), QStringLiteral("Released 0 of 2 locks."));
}

void ReleaseBatchesTest::keepsTheResultsOfClosedBatchesInOrder()
{
    cli::ReleaseBatches batches({});
    ForceReleaseResult result;
    result.outcome = ReleaseOutcome::Released;
    result.target.key = "lock:a";
    batches.close({ result }, "restored a\n");
    batches.close({}, {});
    result.target.key = "lock:b";
    batches.close({ result }, {});
    QCOMPARE(batches.closedText({}, {}), QByteArray("lock:a: released\nrestored a\nlock:b: released\n"));
}

QTEST_GUILESS_MAIN(ReleaseBatchesTest)
#include "tst_releasebatches.moc"
