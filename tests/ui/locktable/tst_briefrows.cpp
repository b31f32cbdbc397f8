// SPDX-License-Identifier: GPL-3.0-or-later
#include "lockdetails/lockdetailspanel.h"
#include "locktable/selectedholds.h"
#include "story/currenthold.h"
#include "support/steppedclock.h"
#include "ui/listrows.h"
#include "ui/windowfixture.h"

#include <QAbstractItemModelTester>
#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>

using namespace lockscope;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

constexpr int patience = 60'000;

/// Shows that the locks `cart:*` are brief.
LockDelta briefCartEndings()
{
    LockDelta delta;
    delta.status.link = LinkState::Ready;
    delta.events.resize(5);
    for (LockEvent& event : delta.events) {
        event.kind = LockEventKind::Released;
        event.key = "cart:1";
        event.hold = { .heldMs = 4, .isStartKnown = true };
    }
    return delta;
}

/// A list on a virtual clock, sorted by key: the long holds `job:*`, and the brief holds `cart:1` and `cart:2`.
struct BusyList {
    explicit BusyList(quint32 jobs = 2)
    {
        model.foldBrief(true);
        view.resize(1100, 400);
        view.sortByColumn(int(LockColumn::Key), Qt::AscendingOrder);
        view.show();
        QVERIFY(QTest::qWaitForWindowExposed(&view));

        model.apply(briefCartEndings());
        for (quint32 i = 0; i < jobs; ++i)
            acquire(100 + i);
        acquire(2);
        acquire(1);
        model.settle();
        model.refreshBrief();
    }

    void acquire(quint32 slot, const QByteArray& token = "first")
    {
        LockRecord lock;
        lock.id = { slot, 1 };
        lock.key = (slot < 100 ? "cart:" : "job:") + QByteArray::number(slot);
        lock.token = token;
        lock.confidence = 1;
        lock.firstSeen = clock.now();
        lock.acquiredAt = clock.now() - 12ms;
        lock.deadline = clock.now() + 9s;
        LockDelta delta;
        delta.changed.emplace_back(std::move(lock));
        model.apply(std::move(delta));
    }
    void release(quint32 slot, const HoldSummary& hold = {})
    {
        LockDelta delta;
        LockEvent& event = delta.events.emplace_back();
        event.id = { slot, 1 };
        event.kind = LockEventKind::Released;
        event.hold = hold;
        delta.removed = { event.id };
        model.apply(std::move(delta));
    }
    void click(int row, Qt::KeyboardModifiers modifiers = {})
    {
        QTest::mouseClick(view.viewport(), Qt::LeftButton, modifiers, cellCenter(view, row));
    }
    [[nodiscard]] QString cell(int row, LockColumn column) const
    {
        return model.index(row, int(column)).data().toString();
    }
    [[nodiscard]] QString keys() const
    {
        QStringList all;
        for (int row = 0; row < model.rowCount(); ++row)
            all += cell(row, LockColumn::Key);
        return all.join(u' ');
    }
    [[nodiscard]] QList<int> selectedRows() const { return view.selectedHolds().rows(); }

    SteppedClock clock;
    LockTableModel model { clock };
    QAbstractItemModelTester tester { &model, QAbstractItemModelTester::FailureReportingMode::Fatal };
    LockTableView view { &model };
};

/// The window has the real clock, so the hold is dated ahead and stays brief however slow the machine is.
void putBriefCart(const WindowFixture& ui, const QByteArray& token)
{
    ui.window.model()->apply(briefCartEndings());
    LockRecord lock = ui.fake->lock("cart:1") ? *ui.fake->lock("cart:1") : LockRecord();
    lock.key = "cart:1";
    lock.token = token;
    lock.firstSeen = lock.acquiredAt = steadyNow() + 10min;
    lock.deadline = lock.firstSeen + 9s;
    ui.fake->putRecord(lock);
    QVERIFY(ui.settle());
}

} // namespace

/// Brief holds in the lock list.
class BriefRowsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theyComeLastAsASnapshot();
    void aHugeSnapshotKeepsTheNewest();
    void theyMoveNoOtherRow();
    void theyStayStillUnderThePointer();
    void theyRefreshWhileThePointerRestsElsewhere();
    void aSelectedHoldKeepsItsRow();
    void rangesSkipThemExceptInASearch();
    void anEndedRowHasTheAnnouncedLength();
    void noActionTakesTheNextHolder_data();
    void noActionTakesTheNextHolder();
    void theCardIgnoresLaterHolds();
    void thePageKeepsAnEndedHold();
    void ctrlBHidesAndShowsThem();
};

void BriefRowsTest::theyComeLastAsASnapshot()
{
    BusyList list;
    list.clock.advance(700ms);
    list.release(1);
    list.acquire(2, "second");
    list.acquire(3);
    list.model.settle();

    QCOMPARE(list.keys(), u"job:100 job:101 cart:1 cart:2"_s);
    for (const int row : { 2, 3 }) {
        QCOMPARE(list.cell(row, LockColumn::Token), u"first"_s);
        QCOMPARE(list.cell(row, LockColumn::Remaining), u"9.0 s"_s);
        QCOMPARE(list.cell(row, LockColumn::Held), u"12 ms"_s);
    }
    QCOMPARE(list.view.visibleLocks().size(), size_t(2));

    QTRY_COMPARE_WITH_TIMEOUT(list.keys(), u"job:100 job:101 cart:2 cart:3"_s, patience);
    QCOMPARE(list.cell(2, LockColumn::Token), u"second"_s);
    list.view.sortByColumn(int(LockColumn::Key), Qt::DescendingOrder);
    QCOMPARE(list.keys(), u"job:101 job:100 cart:3 cart:2"_s);
}

void BriefRowsTest::aHugeSnapshotKeepsTheNewest()
{
    BusyList list;
    QVERIFY(list.model.listsAllBriefHolds());

    LockDelta delta;
    for (quint32 i = 0; i < BriefLocks::mostListedHolds; ++i) {
        LockRecord lock = *list.model.record({ 1, 1 });
        lock.id = { 1000 + i, 1 };
        lock.key = "cart:" + QByteArray::number(lock.id.slot);
        delta.changed.emplace_back(std::move(lock));
    }
    list.model.apply(std::move(delta));
    list.model.refreshBrief();
    QCOMPARE(size_t(list.model.rows().brief().count()), BriefLocks::mostListedHolds);
    QVERIFY(!list.model.listsAllBriefHolds());
    QCOMPARE(list.model.rowOf({ 1, 1 }), -1);

    list.model.setFilter(LockFilter::parse(QStringLiteral("cart")));
    list.model.settle();
    QVERIFY(list.model.rowOf({ 1, 1 }) >= 0);
}

void BriefRowsTest::theyMoveNoOtherRow()
{
    BusyList list(50);
    list.view.scrollToBottom();
    const auto topOfLastJob = [&list] {
        list.model.settle();
        list.model.refreshBrief();
        list.view.doItemsLayout();
        return list.view.rowViewportPosition(list.model.rowOf({ 149, 1 }));
    };
    const int top = topOfLastJob();

    list.release(1);
    list.release(2);
    QCOMPARE(topOfLastJob(), top);
    QCOMPARE(list.model.rowCount(), 50);

    for (quint32 slot = 3; slot < 9; ++slot)
        list.acquire(slot);
    QCOMPARE(topOfLastJob(), top);
    QCOMPARE(list.model.rowCount(), 56);
}

void BriefRowsTest::theyStayStillUnderThePointer()
{
    BusyList list;
    pointAt(list.view, cellCenter(list.view, 3));
    list.release(1);
    list.acquire(2, "second");
    list.acquire(102);
    QTest::qWait(2600); // until the pointer counts as resting
    list.model.refreshBrief();
    QCOMPARE(list.keys(), u"job:100 job:101 cart:1 cart:2"_s);
    QCOMPARE(list.cell(3, LockColumn::Token), u"first"_s);

    pointAway(list.view);
    QTRY_COMPARE_WITH_TIMEOUT(list.keys(), u"job:100 job:101 job:102 cart:2"_s, patience);
}

void BriefRowsTest::theyRefreshWhileThePointerRestsElsewhere()
{
    BusyList list;
    pointAt(list.view, cellCenter(list.view, 0));
    list.release(1);
    list.acquire(102);
    QTRY_COMPARE_WITH_TIMEOUT(list.keys(), u"job:100 job:101 job:102 cart:2"_s, patience);
    QVERIFY(list.model.isStill());
}

void BriefRowsTest::aSelectedHoldKeepsItsRow()
{
    BusyList list;
    list.click(2);
    list.click(3, Qt::ControlModifier);
    list.view.releasePointer();
    list.acquire(1, "second");
    list.model.refreshBrief();
    QCOMPARE(list.keys(), u"job:100 job:101 cart:1 cart:2 cart:1"_s);
    QCOMPARE(list.cell(2, LockColumn::State), u"ended"_s);
    QCOMPARE(list.selectedRows(), QList({ 2, 3 }));

    // Both held locks grow old, and move into the sort order.
    list.clock.advance(6s);
    list.model.refreshBrief();
    list.model.settle();
    QCOMPARE(list.keys(), u"cart:1 cart:2 job:100 job:101 cart:1"_s);
    QCOMPARE(list.selectedRows(), QList({ 1, 4 }));
    QCOMPARE(list.view.selectedLocks().size(), 1);
    QCOMPARE(list.view.selectedLocks().constFirst().key, QByteArray("cart:2"));
}

void BriefRowsTest::rangesSkipThemExceptInASearch()
{
    BusyList list;
    const QList jobs { 0, 1 };
    list.click(3);
    QTest::keyClick(&list.view, Qt::Key_A, Qt::ControlModifier);
    QCOMPARE(list.selectedRows(), jobs);
    for (const auto& [from, to] : { std::pair(3, 0), std::pair(0, 3) }) {
        list.click(from);
        list.click(to, Qt::ShiftModifier);
        QCOMPARE(list.selectedRows(), jobs);
        QVERIFY(jobs.contains(list.view.currentIndex().row()));
    }
    list.click(0);
    QTest::keyClick(&list.view, Qt::Key_End, Qt::ShiftModifier);
    QCOMPARE(list.selectedRows(), jobs);
    QTest::keyClick(&list.view, Qt::Key_Down);
    QCOMPARE(list.selectedRows(), QList { 2 });

    list.model.setFilter(LockFilter::parse(u"cart"_s));
    list.view.selectAll();
    QCOMPARE(list.keys(), u"cart:1 cart:2"_s);
    QCOMPARE(list.view.selectedLocks().size(), 2);
}

void BriefRowsTest::anEndedRowHasTheAnnouncedLength()
{
    BusyList list;
    list.model.setSearching(true);
    list.model.setFilter(LockFilter::parse(u"cart"_s));
    list.clock.advance(250ms);
    list.release(1, { .heldMs = 14, .isStartKnown = true });
    list.release(2, { .heldMs = 20, .isStartKnown = true, .isAmbiguous = true });
    QCOMPARE(list.cell(0, LockColumn::Held), u"14 ms"_s);
    QCOMPARE(list.cell(1, LockColumn::Held), u"≈ 20 ms"_s);
}

void BriefRowsTest::noActionTakesTheNextHolder_data()
{
    QTest::addColumn<bool>("isClickedFirst");
    QTest::addColumn<bool>("isFreeInBetween");
    QTest::addColumn<QByteArray>("nextToken");
    for (const bool isClickedFirst : { false, true }) {
        QTest::addRow("handover, %d", isClickedFirst) << isClickedFirst << false << "next-token"_ba;
        QTest::addRow("release, %d", isClickedFirst) << isClickedFirst << true << "next-token"_ba;
        QTest::addRow("same token, %d", isClickedFirst) << isClickedFirst << true << "drawn-token"_ba;
    }
}

void BriefRowsTest::noActionTakesTheNextHolder()
{
    QFETCH(const bool, isClickedFirst);
    QFETCH(const bool, isFreeInBetween);
    QFETCH(const QByteArray, nextToken);
    const WindowFixture ui({ .locks = 0 });
    LockTableView& view = *ui.window.view();
    const auto click = [&view] { QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, cellCenter(view, 0)); };
    QVERIFY(ui.settle());
    putBriefCart(ui, "drawn-token");
    ui.window.model()->refreshBrief();
    QVERIFY(ui.window.model()->rows().briefAt(0));

    pointAt(view, cellCenter(view, 0));
    if (isClickedFirst) {
        click();
        QVERIFY(ui.action(ActionId::ForceRelease)->isEnabled());
    }
    if (isFreeInBetween)
        ui.fake->remove("cart:1");
    putBriefCart(ui, nextToken);
    if (!isClickedFirst)
        click();

    for (const int rows : { 1, 2 }) { // before and after the next holder gets its row
        QCOMPARE(ui.window.model()->rowCount(), rows);
        QCOMPARE(view.selectedHolds().rows(), QList { 0 });
        QVERIFY(ui.window.details()->isGone());
        QVERIFY(!ui.action(ActionId::ForceRelease)->isEnabled());
        for (const ActionId copy : { ActionId::CopyToken, ActionId::CopyJson, ActionId::CopyRedisCli }) {
            QGuiApplication::clipboard()->clear();
            ui.action(copy)->trigger();
            QVERIFY(QGuiApplication::clipboard()->text().contains(u"drawn-token"));
        }
        view.releasePointer();
        ui.window.model()->refreshBrief();
    }
}

void BriefRowsTest::theCardIgnoresLaterHolds()
{
    const WindowFixture ui({ .locks = 0 });
    QVERIFY(ui.settle());
    putBriefCart(ui, "drawn-token");
    ui.window.model()->refreshBrief();
    ui.window.view()->selectRow(0);
    ui.fake->remove("cart:1");
    QVERIFY(ui.settle());

    LockEvent later = briefCartEndings().events.front();
    later.atMs = QDateTime::currentMSecsSinceEpoch() + Milliseconds(1h).count();
    LockDetailsPanel* details = ui.window.details();
    details->appendEvents(std::make_shared<const std::vector<LockEvent>>(1, later));
    const auto reason = [details] {
        details->updateLock(nullptr);
        return details->findChild<QLabel*>(u"reason"_s)->text();
    };
    QTRY_VERIFY_WITH_TIMEOUT(reason().startsWith(u"This hold has ended"), patience);
}

void BriefRowsTest::thePageKeepsAnEndedHold()
{
    for (const bool usesButton : { false, true }) {
        const WindowFixture ui({ .locks = 0 });
        QVERIFY(ui.settle());
        putBriefCart(ui, "drawn-token");
        ui.window.model()->refreshBrief();
        ui.window.view()->selectRow(0);
        ui.fake->remove("cart:1");
        putBriefCart(ui, "next-token");
        QVERIFY(ui.window.details()->isGone());

        if (usesButton)
            ui.window.details()->findChild<QPushButton*>(u"cardHistory"_s)->click();
        else
            ui.action(ActionId::ShowLockHistory)->trigger();
        const auto* card = ui.window.findChild<CurrentHold*>();
        QVERIFY(card);
        const auto target = [card] { return card->lock().value_or(LockSubject::Lock()).hold; };
        QTRY_VERIFY_WITH_TIMEOUT(target(), patience);
        QCOMPARE(target()->token, "drawn-token"_ba);
    }
}

void BriefRowsTest::ctrlBHidesAndShowsThem()
{
    const WindowFixture ui({ .locks = 0 });
    QVERIFY(ui.settle());
    ui.fake->put("job:1", "token", 10min);
    putBriefCart(ui, "drawn-token");
    QTRY_COMPARE_WITH_TIMEOUT(ui.window.model()->rowCount(), 2, patience);

    QAction* action = ui.action(ActionId::ShowBrief);
    QCOMPARE(action->shortcut(), QKeySequence(u"Ctrl+B"_s));
    QCOMPARE(Settings::keyOf(Setting::ShowBrief), u"table/showBrief"_s);
    for (const bool isShown : { false, true }) {
        action->trigger();
        QCOMPARE(ui.window.model()->rowCount(), isShown ? 2 : 1);
        QCOMPARE(ui.settings.value(Setting::ShowBrief).toBool(), isShown);
    }
}

QTEST_MAIN(BriefRowsTest)
#include "tst_briefrows.moc"
