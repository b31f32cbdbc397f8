// SPDX-License-Identifier: GPL-3.0-or-later
#include "activity/activitymodel.h"

#include <QAbstractItemModelTester>
#include <QTest>

namespace lockscope {

class ActivityModelTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void showsTheNewestEventsOfOneLock();
    void gapsConcernEveryLock();
    void aPossibleSecretIsWithheld();
    void tokensAreEscaped();

private:
    static EventBatch batchOf(const QByteArray& key, qint64 atMs, LockEventKind kind = LockEventKind::Acquired)
    {
        LockEvent event;
        event.key = key;
        event.atMs = atMs;
        event.kind = kind;
        event.token = "\xff";
        return std::make_shared<const std::vector<LockEvent>>(1, event);
    }

    static QString tipOf(const ActivityModel& model)
    {
        return model.index(0, int(ActivityColumn::Event)).data(Qt::ToolTipRole).toString();
    }
};

void ActivityModelTest::showsTheNewestEventsOfOneLock()
{
    ActivityModel model(10);
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    model.setFilter({ "lock:even" });
    for (int ms = 1; ms <= 100; ++ms)
        model.append(batchOf(ms % 2 == 0 ? "lock:even" : "lock:odd", ms));
    QCOMPARE(model.rowCount(), 10);
    QCOMPARE(model.eventAt(0)->atMs, 100);
    QCOMPARE(model.eventAt(9)->atMs, 82);
    model.setFilter({ "lock:odd" });
    QCOMPARE(model.rowCount(), 5);
    QCOMPARE(model.eventAt(0)->atMs, 99);
    model.setUntil(95);
    QCOMPARE(model.eventAt(0)->atMs, 95);
    model.setFilter({ "lock:odd", 3 });
    QCOMPARE(model.rowCount(), 0);
}

void ActivityModelTest::gapsConcernEveryLock()
{
    ActivityModel model;
    model.append(batchOf({}, 5, LockEventKind::Gap));
    QCOMPARE(model.rowCount(), 0);
    model.setFilter({ "lock:a" });
    QVERIFY(tipOf(model).contains(u"missing"));
}

void ActivityModelTest::aPossibleSecretIsWithheld()
{
    LockEvent event;
    event.key = "shop:password";
    event.kind = LockEventKind::HolderChanged;
    event.token = "zebra-new";
    event.previousToken = "zebra-old";
    for (const bool isOfPossibleLock : { false, true }) {
        event.isOfPossibleLock = isOfPossibleLock;
        ActivityModel model;
        model.setFilter({ event.key });
        model.append(std::make_shared<const std::vector<LockEvent>>(1, event));
        QCOMPARE(tipOf(model).contains(u"zebra"), !isOfPossibleLock);
    }
}

void ActivityModelTest::tokensAreEscaped()
{
    ActivityModel model;
    model.setFilter({ "lock:a" });
    model.append(batchOf("lock:a", 1));
    QVERIFY(tipOf(model).contains(u"\\xff"));
}

} // namespace lockscope

QTEST_MAIN(lockscope::ActivityModelTest)
#include "tst_activitymodel.moc"
