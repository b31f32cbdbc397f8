// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/locktableview.h"

#include "common/settingsmigration.h"
#include "common/style/motion.h"
#include "common/style/theme.h"
#include "locktable/frameclock.h"
#include "locktable/lockcolumns.h"
#include "locktable/locktablemodel.h"
#include "support/randomlocks.h"
#include "support/steppedclock.h"
#include "support/testseed.h"
#include "support/testsupport.h"
#include "ui/listrows.h"

#include <QAbstractItemModelTester>
#include <QClipboard>
#include <QDataStream>
#include <QGuiApplication>
#include <QHeaderView>
#include <QMenu>
#include <QScrollBar>
#include <QSignalSpy>

#include <random>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

LockRecord lock(quint32 slot, SteadyTime deadline)
{
    LockRecord record;
    record.id = { slot, 1 };
    record.key = "lock:" + QByteArray::number(slot);
    record.token = "token-" + QByteArray::number(slot);
    record.deadline = deadline;
    record.lease = 10min;
    record.firstSeen = SteadyTime();
    return record;
}

LockDelta locks(quint32 count, SteadyTime now)
{
    LockDelta delta;
    for (quint32 i = 0; i < count; ++i)
        delta.changed.push_back(lock(i, now + 1min + i * 1s));
    return delta;
}

LockDelta only(const LockRecord& record)
{
    LockDelta delta;
    delta.changed.push_back(record);
    return delta;
}

} // namespace

class TestLockTableView : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void selectionStaysWithItsLocks();
    void selectionSurvivesRandomTraffic();
    void currentLockThatEndsIsNotReplaced();
    void keyboardGoesOnWhereTheLockWas();
    void scrolledViewStaysInPlace();
    void sortsByHeader_data();
    void sortsByHeader();
    void stillWhileAiming();
    void spacePauses();
    void ghostsCannotBeChosen();
    void cuesArePaintedAndFade();
    void aCueIsFainterThanTheSelection();
    void aTokenStandsOnTheBaselineOfItsRow();
    void enterAndDoubleClickActivate();
    void copiesKeys();
    void menuByKeyboardAndMouse();
    void layoutIsRemembered();
    void garbageIsNoLayout();
    void anUntouchedOldLayoutTakesTheNewOrder();
    void aLayoutOfTheFormerTableGainsTheToken();
    void shortenedKeysLookDifferent();
    void aNarrowColumnKeepsTheHoldersName();
    void theWorstAndOldestComeFirst();
    void keyColumnTakesTheRest();
    void columnsGiveWayInANarrowWindow();
    void settledColumnsTakeRoomOnlyFromTheKey();
    void columnsAreChosen();
    void selectAllHasALimit();
    void allSelectedIsNotEverything();
    void sortsByMenu();
    void homeAndEnd();
    void focusSelectsWhatItShows();
    void clockRunsOnlyWhileSeen();
    void visibleLocksAreTold();
    void countdownIsPainted();
    void rowsStayUnderAMovingPointer();

private:
    [[nodiscard]] QList<int> selectedSlots() const;
    [[nodiscard]] QPoint middleOf(int row) const;

    std::unique_ptr<SteppedClock> m_clock;
    std::unique_ptr<LockTableModel> m_model;
    std::unique_ptr<QAbstractItemModelTester> m_tester;
    std::unique_ptr<LockTableView> m_view;
};

void TestLockTableView::init()
{
    m_clock = std::make_unique<SteppedClock>();
    m_model = std::make_unique<LockTableModel>(*m_clock);
    m_tester = std::make_unique<QAbstractItemModelTester>(
        m_model.get(), QAbstractItemModelTester::FailureReportingMode::Fatal);
    m_view = std::make_unique<LockTableView>(m_model.get());
    m_view->resize(1100, 500);
    m_view->sortByColumn(int(LockColumn::Remaining), Qt::AscendingOrder);
    m_view->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_view.get()));
    m_view->setFocus();
}

void TestLockTableView::cleanup()
{
    m_view.reset();
    m_tester.reset();
    m_model.reset();
}

QList<int> TestLockTableView::selectedSlots() const
{
    QList<int> slots_;
    const QList<LockRecord> selected = m_view->selectedLocks();
    for (const LockRecord& record : selected)
        slots_.append(int(record.id.slot));
    std::sort(slots_.begin(), slots_.end());
    return slots_;
}

QPoint TestLockTableView::middleOf(int row) const
{
    return m_view->visualRect(m_model->index(row, int(LockColumn::Key))).center();
}

void TestLockTableView::selectionStaysWithItsLocks()
{
    m_model->apply(locks(10, m_clock->now()));
    QTest::mouseClick(m_view->viewport(), Qt::LeftButton, {}, middleOf(2));
    QTest::mouseClick(m_view->viewport(), Qt::LeftButton, Qt::ControlModifier, middleOf(4));
    QCOMPARE(selectedSlots(), (QList<int> { 2, 4 }));
    QCOMPARE(m_view->currentLock(), (LockId { 4, 1 }));
    QSignalSpy current(m_view.get(), &LockTableView::currentLockChanged);
    m_model->apply(only(lock(2, m_clock->now() + 1h)));
    m_model->apply(only(lock(20, m_clock->now() + 1s)));
    QTRY_COMPARE(m_model->rowOf({ 2, 1 }), 10);
    QCOMPARE(selectedSlots(), (QList<int> { 2, 4 }));
    QCOMPARE(m_view->currentLock(), (LockId { 4, 1 }));
    m_model->sort(int(LockColumn::Key), Qt::DescendingOrder);
    QCOMPARE(selectedSlots(), (QList<int> { 2, 4 }));
    QCOMPARE(current.size(), 0);
}

void TestLockTableView::selectionSurvivesRandomTraffic()
{
    const quint32 seed = testSeed();
    RandomLocks traffic(seed);
    std::mt19937 random(seed);
    m_model->apply(traffic.next(150));
    QSet<LockId> expected;
    for (int row = 0; row < m_model->rowCount(); row += 3) {
        m_view->selectionModel()->select(
            m_model->index(row, 0), QItemSelectionModel::Select | QItemSelectionModel::Rows);
        expected.insert(m_model->recordAt(row)->id);
    }
    for (int step = 0; step < 40; ++step) {
        m_model->apply(traffic.next(step % 4 == 0 ? 80 : 3));
        if (step % 10 == 5)
            m_model->sort(int(random() % lockColumnCount));
        m_model->setStill(true);
        m_model->setStill(false);
        if (step % 5 != 4)
            continue;
        erase_if(expected, [&](const LockId& id) { return !m_model->record(id); });
        QSet<LockId> selected;
        const QList<LockRecord> now = m_view->selectedLocks();
        for (const LockRecord& record : now)
            selected.insert(record.id);
        QCOMPARE(selected, expected);
    }
}

void TestLockTableView::currentLockThatEndsIsNotReplaced()
{
    m_model->apply(locks(10, m_clock->now()));
    m_view->selectLock({ 5, 1 });
    QSignalSpy current(m_view.get(), &LockTableView::currentLockChanged);
    QSignalSpy count(m_view.get(), &LockTableView::selectionCountChanged);
    LockDelta delta;
    delta.removed.push_back({ 5, 1 });
    m_model->apply(std::move(delta));
    QTRY_COMPARE(m_model->rowCount(), 9);
    QVERIFY(!m_view->currentLock().isValid());
    QVERIFY(m_view->selectedLocks().isEmpty());
    QCOMPARE(current.size(), 1);
    QVERIFY(!current[0][0].value<LockId>().isValid());
    QCOMPARE(count.last()[0].toInt(), 0);
    // The same where rows are permuted and not removed one by one.
    m_view->selectLock({ 6, 1 });
    LockDelta moved = only(lock(0, m_clock->now() + 1h));
    moved.removed.push_back({ 6, 1 });
    moved.changed.push_back(lock(30, m_clock->now() + 1s));
    m_model->apply(std::move(moved));
    QTRY_COMPARE(m_model->rowOf({ 6, 1 }), -1);
    QVERIFY(!m_view->currentLock().isValid());
    QVERIFY(!current.last()[0].value<LockId>().isValid());
}

void TestLockTableView::keyboardGoesOnWhereTheLockWas()
{
    m_model->apply(locks(10, m_clock->now()));
    m_view->selectLock({ 5, 1 });
    LockDelta delta;
    delta.removed.push_back({ 5, 1 });
    m_model->apply(std::move(delta));
    QTRY_COMPARE(m_model->rowCount(), 9);
    QTest::keyClick(m_view.get(), Qt::Key_Down);
    QCOMPARE(m_view->currentLock(), (LockId { 6, 1 }));
}

void TestLockTableView::scrolledViewStaysInPlace()
{
    m_model->apply(locks(300, m_clock->now()));
    QTRY_VERIFY(m_view->verticalScrollBar()->maximum() > 200 * m_view->rowHeight(0));
    m_view->verticalScrollBar()->setValue(100 * m_view->rowHeight(0) + 7);
    const LockId top = m_view->visibleLocks().front();
    const int y = m_view->rowViewportPosition(m_model->rowOf(top));
    LockDelta delta;
    for (quint32 i = 0; i < 40; ++i)
        delta.changed.push_back(lock(1000 + i, m_clock->now() + i * 100ms));
    delta.changed.push_back(lock(105, m_clock->now() + 10h)); // a visible one leaves
    delta.removed.push_back({ 3, 1 });
    m_model->apply(std::move(delta));
    QTRY_COMPARE(m_model->rowCount(), 339);
    QCOMPARE(m_view->visibleLocks().front(), top);
    QCOMPARE(m_view->rowViewportPosition(m_model->rowOf(top)), y);
}

void TestLockTableView::sortsByHeader_data()
{
    QTest::addColumn<int>("column");
    for (int column = 0; column < lockColumnCount; ++column)
        QTest::addRow("%d", column) << column;
}

void TestLockTableView::sortsByHeader()
{
    QFETCH(int, column);
    m_model->apply(locks(20, m_clock->now()));
    m_view->setColumnHidden(column, false);
    m_view->scrollTo(m_model->index(0, column));
    QHeaderView* header = m_view->horizontalHeader();
    const QPoint at(header->sectionViewportPosition(column) + header->sectionSize(column) / 2, header->height() / 2);
    QTest::mouseClick(header->viewport(), Qt::LeftButton, {}, at);
    QCOMPARE(m_model->sortSpec().column, LockColumn(column));
    const Qt::SortOrder first = m_model->sortSpec().order;
    QTest::mouseClick(header->viewport(), Qt::LeftButton, {}, at);
    QVERIFY(m_model->sortSpec().order != first);
}

void TestLockTableView::stillWhileAiming()
{
    m_model->apply(locks(10, m_clock->now()));
    QTest::mousePress(m_view->viewport(), Qt::LeftButton, {}, middleOf(2));
    QVERIFY(m_model->isStill());
    QTest::mouseRelease(m_view->viewport(), Qt::LeftButton, {}, middleOf(2));
    QTRY_VERIFY(!m_model->isStill());
    QTest::keyClick(m_view.get(), Qt::Key_Down);
    QVERIFY(m_model->isStill());
    QTest::keyClick(m_view.get(), Qt::Key_Up);
    QTRY_VERIFY(!m_model->isStill());
    QTest::keyClick(m_view.get(), Qt::Key_A);
    QVERIFY(!m_model->isStill());
    QMenu menu;
    menu.addAction(QStringLiteral("Something"));
    connect(m_view.get(), &LockTableView::lockMenuRequested, &menu, [&](const QPoint& at) { menu.popup(at); });
    const QDeadlineTimer longestStillness(5000); // a starved machine can outlast it
    QTest::keyClick(m_view.get(), Qt::Key_F10, Qt::ShiftModifier);
    QVERIFY(m_model->isStill());
    QTest::qWait(250);
    QVERIFY(m_model->isStill() || longestStillness.hasExpired());
    menu.close();
    QTRY_VERIFY(!m_model->isStill());
}

void TestLockTableView::spacePauses()
{
    m_model->apply(locks(10, m_clock->now()));
    QSignalSpy paused(m_view.get(), &LockTableView::pausedChanged);
    QTest::keyClick(m_view.get(), Qt::Key_Space);
    QVERIFY(m_view->isPaused());
    QCOMPARE(paused.size(), 1);
    m_model->apply(locks(20, m_clock->now()));
    QTest::qWait(150);
    QCOMPARE(m_model->rowCount(), 10);
    QTest::keyClick(m_view.get(), Qt::Key_Space);
    QVERIFY(!m_view->isPaused());
    QCOMPARE(m_model->rowCount(), 20);
}

void TestLockTableView::ghostsCannotBeChosen()
{
    m_model->setGhostTime(3s);
    m_model->apply(locks(5, m_clock->now()));
    m_view->selectLock({ 2, 1 });
    LockDelta delta;
    delta.removed.push_back({ 2, 1 });
    LockEvent event;
    event.id = { 2, 1 };
    event.kind = LockEventKind::Expired;
    delta.events.push_back(event);
    m_model->apply(std::move(delta));
    QTest::qWait(150); // longer than the structure interval
    QCOMPARE(m_model->rowCount(), 5);
    QCOMPARE(m_model->liveRowCount(), 4);
    QCOMPARE(m_model->index(2, int(LockColumn::State)).data().toString(), QStringLiteral("expired"));
    QVERIFY(m_model->index(2, 0).data(Qt::AccessibleTextRole).toString().contains(QStringLiteral("lock:2 (expired")));
    QVERIFY(m_view->selectedLocks().isEmpty());
    QTest::mouseClick(m_view->viewport(), Qt::LeftButton, {}, middleOf(2));
    QVERIFY(m_view->selectedLocks().isEmpty());
    m_view->selectAll();
    QCOMPARE(selectedSlots(), (QList<int> { 0, 1, 3, 4 }));
    m_view->copyKeys();
    QVERIFY(!QGuiApplication::clipboard()->text().contains(QStringLiteral("lock:2")));
    const std::vector<LockId> visible = m_view->visibleLocks();
    QCOMPARE(visible.size(), size_t(4));
    const QModelIndex held = m_model->index(2, int(LockColumn::Held));
    const QString heldThen = held.data().toString();
    m_clock->advance(2s);
    QCOMPARE(held.data().toString(), heldThen);
    m_clock->advance(1s);
    QTRY_COMPARE(m_model->rowCount(), 4);
}

void TestLockTableView::cuesArePaintedAndFade()
{
    m_model->apply(locks(5, m_clock->now()));
    QTRY_COMPARE(m_model->rowCount(), 5);
    const auto cell = [&](LockColumn column) {
        const QRect at = m_view->visualRect(m_model->index(1, int(column)));
        return m_view->viewport()->grab(QRect(at.topLeft(), QSize(6, at.height()))).toImage();
    };
    const QImage before = cell(LockColumn::Owner);
    LockRecord handed = lock(1, m_clock->now() + 1min + 1s);
    handed.token = "token-2";
    m_model->apply(only(handed));
    QVERIFY(cell(LockColumn::Owner) != before);
    QVERIFY(cell(LockColumn::Owner) != cell(LockColumn::Key));
    const QImage strong = cell(LockColumn::Owner);
    m_clock->advance(1500ms);
    QVERIFY(cell(LockColumn::Owner) != strong); // it fades…
    setMotionReduced(true);
    QCOMPARE(cell(LockColumn::Owner), strong); // …or stands still
    setMotionReduced(false);
    m_clock->advance(3s);
    QCOMPARE(cell(LockColumn::Owner), before);
}

void TestLockTableView::aCueIsFainterThanTheSelection()
{
    LockRecord acquired = lock(0, m_clock->now() + 1min);
    acquired.acquiredAt = m_clock->now();
    m_model->apply(only(acquired));
    QTRY_COMPARE(m_model->rowCount(), 1);

    for (const ThemeMode mode : { ThemeMode::Dark, ThemeMode::Light }) {
        applyTheme(mode);
        const auto strength = [this] {
            QCoreApplication::processEvents();
            const QPoint at = m_view->visualRect(m_model->index(0, int(LockColumn::Key))).topLeft() + QPoint(2, 3);
            const QColor color = m_view->viewport()->grab().toImage().pixelColor(at);
            return std::abs(qGray(color.rgb()) - qGray(currentColors().base.rgb()));
        };
        m_view->clearSelection();
        const int ofCue = strength();
        m_view->selectLock(acquired.id);
        QVERIFY(ofCue > 0 && ofCue < strength());
    }
}

void TestLockTableView::aTokenStandsOnTheBaselineOfItsRow()
{
    LockRecord record = lock(0, m_clock->now() + 1min);
    record.key = record.token = "HHHH";
    m_model->apply(only(record));
    QTRY_COMPARE(m_model->rowCount(), 1);
    m_view->clearFocus();
    m_view->clearSelection();

    const auto baseline = [this](LockColumn column) {
        const QImage cell = m_view->viewport()->grab(m_view->visualRect(m_model->index(0, int(column)))).toImage();
        int lowest = -1;
        for (int i = 0; i < cell.width() * cell.height(); ++i) {
            if (std::abs(qGray(cell.pixel(i % cell.width(), i / cell.width())) - qGray(cell.pixel(0, 0))) > 60)
                lowest = i / cell.width();
        }
        return lowest;
    };

    // Without these fonts, Qt substitutes one whose ascent may equal that of the tokens.
    for (const char* family : { "Roboto", "Noto Sans CJK SC", "DejaVu Serif" }) {
        for (int size = 9; size <= 16; ++size) {
            m_view->setFont(QFont(QString::fromLatin1(family), size));
            QVERIFY(baseline(LockColumn::Key) > 0);
            QCOMPARE(baseline(LockColumn::Token), baseline(LockColumn::Key));
        }
    }
}

void TestLockTableView::enterAndDoubleClickActivate()
{
    m_model->apply(locks(10, m_clock->now()));
    QSignalSpy activated(m_view.get(), &LockTableView::lockActivated);
    m_view->selectLock({ 3, 1 });
    QTest::keyClick(m_view.get(), Qt::Key_Return);
    QCOMPARE(activated.size(), 1);
    QCOMPARE(activated[0][0].value<LockId>(), (LockId { 3, 1 }));
    QTest::mouseClick(m_view->viewport(), Qt::LeftButton, {}, middleOf(1));
    QTest::mouseDClick(m_view->viewport(), Qt::LeftButton, {}, middleOf(1));
    QCOMPARE(activated.size(), 2);
    QCOMPARE(activated[1][0].value<LockId>(), (LockId { 1, 1 }));
}

void TestLockTableView::copiesKeys()
{
    m_model->apply(locks(3, m_clock->now()));
    LockRecord binary = lock(3, m_clock->now() + 1h);
    binary.key = QByteArray("a\xff", 2);
    m_model->apply(only(binary));
    QTRY_COMPARE(m_model->rowCount(), 4);
    m_view->selectAll();
    QTest::keyClick(m_view.get(), Qt::Key_C, Qt::ControlModifier);
    QCOMPARE(QGuiApplication::clipboard()->text(), QStringLiteral("lock:0\nlock:1\nlock:2\n\"a\\xff\""));
}

void TestLockTableView::menuByKeyboardAndMouse()
{
    m_model->apply(locks(10, m_clock->now()));
    m_view->selectLock({ 3, 1 });
    QSignalSpy menu(m_view.get(), &LockTableView::lockMenuRequested);
    QTest::keyClick(m_view.get(), Qt::Key_F10, Qt::ShiftModifier);
    QCOMPARE(menu.size(), 1);
    const QRect row = m_view->visualRect(m_view->currentIndex());
    const QPoint asked = m_view->viewport()->mapFromGlobal(menu[0][0].toPoint());
    QVERIFY(qAbs(asked.y() - row.bottom()) < row.height());
    QContextMenuEvent event(QContextMenuEvent::Mouse, middleOf(1), m_view->viewport()->mapToGlobal(middleOf(1)));
    QCoreApplication::sendEvent(m_view->viewport(), &event);
    QCOMPARE(menu.size(), 2);
    QCOMPARE(m_view->viewport()->mapFromGlobal(menu[1][0].toPoint()), middleOf(1));
}

void TestLockTableView::layoutIsRemembered()
{
    QHeaderView* header = m_view->horizontalHeader();
    header->moveSection(header->visualIndex(int(LockColumn::Owner)), 0);
    m_view->setColumnHidden(int(LockColumn::Token), true);
    m_view->setColumnHidden(int(LockColumn::Node), false);
    header->resizeSection(int(LockColumn::Family), 177);
    m_view->sortByColumn(int(LockColumn::Held), Qt::DescendingOrder);
    const QByteArray saved = m_view->saveLayout();

    LockTableModel model(*m_clock);
    LockTableView other(&model);
    other.resize(m_view->size());
    other.show();
    QVERIFY(QTest::qWaitForWindowExposed(&other));
    other.restoreLayout(saved);
    QCOMPARE(other.horizontalHeader()->visualIndex(int(LockColumn::Owner)), 0);
    QVERIFY(other.isColumnHidden(int(LockColumn::Token)));
    QVERIFY(!other.isColumnHidden(int(LockColumn::Node)));
    QVERIFY(other.isColumnHidden(int(LockColumn::Database)));
    QCOMPARE(other.columnWidth(int(LockColumn::Family)), 177);
    QCOMPARE(model.sortSpec(), (LockSort { LockColumn::Held, Qt::DescendingOrder }));
    QCOMPARE(other.saveLayout(), saved);
}

void TestLockTableView::garbageIsNoLayout()
{
    const QByteArray saved = m_view->saveLayout();
    std::mt19937 random(7);
    for (int i = 0; i < 500; ++i) {
        QByteArray garbage = saved;
        if (i % 3 == 0)
            garbage.truncate(int(random() % size_t(garbage.size())));
        else
            garbage[qsizetype(random() % size_t(garbage.size()))] = char(random());
        m_view->restoreLayout(garbage);
        QVERIFY(!m_view->isColumnHidden(int(LockColumn::Key)));
        QVERIFY(m_view->horizontalHeader()->length() < 50000);
    }
    m_view->restoreLayout({});
    m_view->restoreLayout("no layout");
    m_view->restoreLayout(saved);
    QCOMPARE(m_view->saveLayout(), saved);
}

/// As version 1 wrote it: all columns by their number, and those from `firstHidden` on not shown.
static QByteArray layoutOfVersion1(const QByteArray& sortColumn, int firstHidden)
{
    QByteArray saved;
    QDataStream stream(&saved, QIODevice::WriteOnly);
    stream.setVersion(QDataStream::Qt_6_0);
    const QList<QByteArray> ids { "state", "key", "family", "token", "owner", "remaining", "held", "renewals",
        "database", "node", "rhythm", "waiters", "suspicion" };
    stream << quint8(1) << sortColumn << false << true << quint8(ids.size());
    for (int i = 0; i < ids.size(); ++i)
        stream << ids[i] << qint32(100) << qint32(i) << (i >= firstHidden);
    return saved;
}

void TestLockTableView::anUntouchedOldLayoutTakesTheNewOrder()
{
    m_view->restoreLayout(migratedLayout(layoutOfVersion1("remaining", 8)));
    QCOMPARE(m_model->sortSpec(), usualLockSort);
    QVERIFY(m_view->isColumnHidden(int(LockColumn::Renewals)));
    // What somebody has chosen stays.
    m_view->restoreLayout(migratedLayout(layoutOfVersion1("key", 8)));
    QCOMPARE(m_model->sortSpec(), (LockSort { LockColumn::Key, Qt::AscendingOrder }));
    QVERIFY(!m_view->isColumnHidden(int(LockColumn::Token)));
    m_view->restoreLayout(migratedLayout(layoutOfVersion1("remaining", 9)));
    QCOMPARE(m_model->sortSpec(), (LockSort { LockColumn::Remaining, Qt::AscendingOrder }));
    QVERIFY(!m_view->isColumnHidden(int(LockColumn::Database)));
}

void TestLockTableView::aLayoutOfTheFormerTableGainsTheToken()
{
    m_view->setColumnHidden(int(LockColumn::Token), true);
    m_view->setColumnWidth(int(LockColumn::Owner), 111);
    const QByteArray saved = m_view->saveLayout();
    m_view->restoreLayout(saved);
    QVERIFY(m_view->isColumnHidden(int(LockColumn::Token)));

    m_view->restoreLayout(migratedLayout(saved.chopped(1))); // as version 0.5 wrote it
    const QHeaderView* header = m_view->horizontalHeader();
    QVERIFY(!m_view->isColumnHidden(int(LockColumn::Token)));
    QCOMPARE(header->visualIndex(int(LockColumn::Token)), header->visualIndex(int(LockColumn::Owner)) + 1);
    QCOMPARE(m_view->columnWidth(int(LockColumn::Owner)), 111);
}

void TestLockTableView::shortenedKeysLookDifferent()
{
    LockDelta delta;
    for (quint32 i = 0; i < 2; ++i) {
        LockRecord record = lock(i, m_clock->now() + 1h);
        record.key = record.token = QByteArray(100, 'x') + char('a' + i) + QByteArray(100, 'x');
        delta.changed.push_back(record);
    }
    m_model->apply(std::move(delta));
    for (const LockColumn column : { LockColumn::Key, LockColumn::Token }) {
        const auto picture = [&](int row) {
            return m_view->viewport()
                ->grab(m_view->visualRect(m_model->index(row, int(column))).adjusted(0, 2, 0, -2))
                .toImage();
        };
        QVERIFY(!picture(1).isNull() && picture(0) != picture(1));
    }
}

void TestLockTableView::aNarrowColumnKeepsTheHoldersName()
{
    LockDelta delta;
    for (const char* owner : { "transfer-a (10.20.30.40:38800)", "transfer-a" }) {
        LockRecord record = lock(quint32(delta.changed.size()), m_clock->now() + 1h);
        record.extras.set(&LockExtras::owner, QString::fromLatin1(owner));
        delta.changed.push_back(record);
    }
    m_model->apply(std::move(delta));
    const auto picture = [&](int row) {
        return m_view->viewport()
            ->grab(m_view->visualRect(m_model->index(row, int(LockColumn::Owner))).adjusted(0, 2, 0, -2))
            .toImage();
    };
    m_view->setColumnWidth(int(LockColumn::Owner), 300);
    QVERIFY(picture(0) != picture(1));
    m_view->setColumnWidth(int(LockColumn::Owner), 120);
    QCOMPARE(picture(0), picture(1));
}

void TestLockTableView::theWorstAndOldestComeFirst()
{
    m_view->sortByColumn(int(usualLockSort.column), usualLockSort.order);
    LockDelta delta;
    for (quint32 i = 0; i < 4; ++i) {
        LockRecord record = lock(i, m_clock->now() + 10s);
        record.firstSeen = m_clock->now() - i * 1min;
        delta.changed.push_back(record);
    }
    LockRecord endless = lock(4, noDeadline);
    endless.state = LockState::NoTtl;
    endless.confidence = 1;
    endless.firstSeen = m_clock->now();
    delta.changed.push_back(endless);
    m_model->apply(std::move(delta));
    const auto order = [this] {
        QList<quint32> found;
        for (int row = 0; const LockRecord* record = m_model->recordAt(row); ++row)
            found += record->id.slot;
        return found;
    };
    QTRY_COMPARE(order(), (QList<quint32> { 4, 3, 2, 1, 0 }));
    QCOMPARE(m_model->stuckCount(), 1);
    // A renewal moves nothing.
    LockRecord renewed = *m_model->record({ 1, 1 });
    renewed.deadline += 10min;
    ++renewed.renewals;
    QSignalSpy moves(m_model.get(), &LockTableModel::structureChanged);
    m_model->apply(only(renewed));
    QCOMPARE(m_model->record({ 1, 1 })->renewals, 1U);
    QTest::qWait(150); // longer than the structure interval
    QCOMPARE(moves.size(), 0);
}

void TestLockTableView::keyColumnTakesTheRest()
{
    const auto rest = [&] { return m_view->viewport()->width() - m_view->horizontalHeader()->length(); };
    m_view->resize(1600, 500);
    QTRY_COMPARE(rest(), 0);
    m_view->setColumnWidth(int(LockColumn::Owner), 100);
    QCOMPARE(rest(), 0);
    m_view->setColumnWidth(int(LockColumn::Key), 200);
    m_view->resize(1700, 500);
    QTRY_VERIFY(rest() > 0);
    QCOMPARE(m_view->columnWidth(int(LockColumn::Key)), 200);
}

void TestLockTableView::columnsGiveWayInANarrowWindow()
{
    const auto width = [&](LockColumn column) { return m_view->columnWidth(int(column)); };
    m_view->resize(2000, 500);
    QTRY_VERIFY(width(LockColumn::Key) > 300);
    const int holder = width(LockColumn::Owner);
    m_view->setColumnWidth(int(LockColumn::Family), 150);
    m_view->resize(900, 500);
    QTRY_VERIFY(width(LockColumn::Owner) < holder);
    QCOMPARE(m_view->horizontalHeader()->length(), m_view->viewport()->width());
    QCOMPARE(width(LockColumn::Family), 150); // what the operator has set
    m_view->setColumnHidden(int(LockColumn::Remaining), true);
    m_view->setColumnHidden(int(LockColumn::Remaining), false);
    m_view->resize(2000, 500);
    QTRY_COMPARE(width(LockColumn::Owner), holder);
    QCOMPARE(width(LockColumn::Family), 150);
}

void TestLockTableView::settledColumnsTakeRoomOnlyFromTheKey()
{
    const auto widths = [this] {
        QList<int> all;
        for (int column = 0; column < lockColumnCount; ++column)
            all += m_view->columnWidth(column);
        return all;
    };
    m_view->resize(1300, 500);
    m_model->apply(locks(3, m_clock->now()));
    m_view->setColumnsSettled(true);
    QTRY_VERIFY(m_view->viewport()->width() > 1200 && m_model->rowCount() == 3);
    const QList<int> settled = widths();
    const int tokenLeft = m_view->columnViewportPosition(int(LockColumn::Token));

    // Under the pointer come a holder, waiters, and so many rows that the list scrolls.
    pointAt(*m_view, middleOf(1));
    LockRecord waitedFor = lock(1, m_clock->now() + 1min + 1s);
    waitedFor.extras.set(&LockExtras::owner, QStringLiteral("billing-worker-7 (10.0.0.5:40312) · thread 57"));
    waitedFor.extras.set(&LockExtras::waiters, 3);
    m_model->apply(only(waitedFor));
    m_view->setColumnWanted(LockColumn::Waiters, true);
    m_view->resize(1300, 80);
    QTest::qWait(1000); // longer than the pause between two measurements
    QCOMPARE(widths(), settled);

    pointAway(*m_view);
    QTRY_VERIFY_WITH_TIMEOUT(!m_view->isColumnHidden(int(LockColumn::Waiters)), 30'000);
    QVERIFY(m_view->columnWidth(int(LockColumn::Owner)) > settled.at(int(LockColumn::Owner)));
    QCOMPARE(m_view->columnViewportPosition(int(LockColumn::Token)), tokenLeft);
    QCOMPARE(m_view->horizontalHeader()->length(), m_view->viewport()->width());

    // A restart empties the list, and then a very long key arrives.
    const QList<int> grown = widths();
    waitedFor = lock(0, m_clock->now() + 1min);
    waitedFor.key = QByteArray(200, 'k');
    LockDelta restart = only(waitedFor);
    restart.reset = true;
    m_model->apply(std::move(restart));
    m_view->setColumnWanted(LockColumn::Waiters, false);
    m_view->setFamilyRedundant(true);
    m_view->resize(1300, 500);
    QTest::qWait(1000);
    QCOMPARE(widths(), grown);

    m_view->resize(1310, 500);
    QTRY_VERIFY(m_view->isColumnHidden(int(LockColumn::Waiters)) && m_view->isColumnHidden(int(LockColumn::Family)));
    QVERIFY(m_view->columnWidth(int(LockColumn::Token)) < grown.at(int(LockColumn::Token)));
}

void TestLockTableView::columnsAreChosen()
{
    QMenu* menu = m_view->columnMenu();
    Q_EMIT menu->aboutToShow();
    QAction* owner = menu->actions()[int(LockColumn::Owner)];
    QVERIFY(owner->isChecked());
    owner->trigger();
    QVERIFY(m_view->isColumnHidden(int(LockColumn::Owner)));
    QVERIFY(!menu->actions()[int(LockColumn::Key)]->isEnabled());
    menu->actions().last()->trigger();
    QVERIFY(!m_view->isColumnHidden(int(LockColumn::Owner)));
}

void TestLockTableView::selectAllHasALimit()
{
    m_model->apply(locks(200, m_clock->now()));
    m_view->selectAll();
    QCOMPARE(m_view->selectedLocks().size(), 200);
    m_tester.reset();
    LockDelta delta = locks(20000, m_clock->now());
    delta.reset = true;
    m_model->apply(std::move(delta));
    QTRY_COMPARE(m_model->rowCount(), 20000);
    QSignalSpy refused(m_view.get(), &LockTableView::selectionRefused);
    m_view->selectRow(5); // Del must not act on this lock after the refusal
    m_view->selectAll();
    QVERIFY(m_view->selectedLocks().isEmpty());
    QCOMPARE(refused.size(), 1);
    m_view->setFocus();
    QTest::keyClick(m_view.get(), Qt::Key_Home);
    QTest::keyClick(m_view.get(), Qt::Key_End, Qt::ShiftModifier);
    QVERIFY(m_view->selectedLocks().size() <= 1);
    QCOMPARE(refused.size(), 2);
}

void TestLockTableView::homeAndEnd()
{
    m_model->apply(locks(100, m_clock->now()));
    QTest::keyClick(m_view.get(), Qt::Key_End);
    QCOMPARE(m_view->currentLock(), (LockId { 99, 1 }));
    QTest::keyClick(m_view.get(), Qt::Key_Home);
    QCOMPARE(m_view->currentLock(), (LockId { 0, 1 }));
    QTest::keyClick(m_view.get(), Qt::Key_PageDown);
    QVERIFY(m_view->currentIndex().row() > 5);
    QTest::keyClick(m_view.get(), Qt::Key_Down, Qt::ShiftModifier);
    QCOMPARE(m_view->selectedLocks().size(), 2);
}

void TestLockTableView::focusSelectsWhatItShows()
{
    m_view->clearFocus();
    m_model->apply(locks(3, m_clock->now()));
    QTRY_COMPARE(m_model->rowCount(), 3);
    m_view->setFocus(Qt::TabFocusReason);
    QCOMPARE(m_view->currentLock(), (LockId { 0, 1 }));
    QCOMPARE(selectedSlots(), QList<int> { 0 });
}

void TestLockTableView::clockRunsOnlyWhileSeen()
{
    const auto* clock = m_view->findChild<FrameClock*>();
    QVERIFY(clock);
    QTRY_VERIFY(clock->isRunning());
    m_view->setPaused(true);
    QVERIFY(clock->isRunning()); // time does not stop
    m_view->setPaused(false);
    m_view->hide();
    QTRY_VERIFY(!clock->isRunning());
    m_view->show();
    QTRY_VERIFY(clock->isRunning());
}

void TestLockTableView::allSelectedIsNotEverything()
{
    m_model->apply(locks(300, m_clock->now()));
    m_view->selectAll();
    QCOMPARE(m_view->selectedLocks().size(), 300);
    // As many come as go, and one moves: a permutation of the whole table.
    LockDelta delta;
    for (quint32 i = 0; i < 60; ++i) {
        delta.removed.push_back({ i * 3, 1 });
        delta.changed.push_back(lock(1000 + i, m_clock->now() + 1min + i * 3s));
        delta.changed.push_back(lock(i * 3 + 1, m_clock->now() + 1h));
    }
    m_model->apply(std::move(delta));
    QTRY_VERIFY(m_model->rowOf({ 1000, 1 }) >= 0);
    const QList<LockRecord> selected = m_view->selectedLocks();
    QCOMPARE(selected.size(), 240);
    QVERIFY(std::all_of(selected.begin(), selected.end(), [](const LockRecord& one) { return one.id.slot < 1000; }));
}

void TestLockTableView::sortsByMenu()
{
    m_model->apply(locks(3, m_clock->now()));
    QMenu* menu = m_view->sortMenu();
    Q_EMIT menu->aboutToShow();
    const QList<QAction*> actions = menu->actions();
    QVERIFY(actions[int(LockColumn::Remaining)]->isChecked());
    actions[int(LockColumn::Key)]->trigger();
    actions.last()->trigger();
    QCOMPARE(m_model->sortSpec(), (LockSort { LockColumn::Key, Qt::DescendingOrder }));
    QCOMPARE(m_model->recordAt(0)->key, QByteArray("lock:2"));
    Q_EMIT menu->aboutToShow();
    QVERIFY(actions.last()->isChecked());

    actions[int(LockColumn::Remaining)]->trigger();
    QCOMPARE(m_model->sortSpec(), (LockSort { LockColumn::Remaining, Qt::AscendingOrder }));
}

void TestLockTableView::visibleLocksAreTold()
{
    m_model->apply(locks(300, m_clock->now()));
    QSignalSpy visible(m_view.get(), &LockTableView::visibleLocksChanged);
    QTRY_VERIFY(!visible.isEmpty());
    visible.clear();
    m_view->verticalScrollBar()->setValue(50 * m_view->rowHeight(0));
    QTRY_COMPARE(visible.size(), 1);
    QCOMPARE(m_view->visibleLocks().front(), (LockId { 50, 1 }));
    QVERIFY(m_view->visibleLocks().size() < 40);
}

void TestLockTableView::countdownIsPainted()
{
    m_model->apply(locks(2, m_clock->now()));
    QTRY_COMPARE(m_model->rowCount(), 2);
    const QRect cell = m_view->visualRect(m_model->index(0, int(LockColumn::Remaining)));
    const QImage image = m_view->viewport()->grab(cell).toImage();
    const auto colorsIn = [&](const QRect& part) {
        QSet<QRgb> colors;
        for (int x = part.left(); x <= part.right(); ++x) {
            for (int y = part.top(); y <= part.bottom(); ++y)
                colors.insert(image.pixel(x, y));
        }
        return colors.size();
    };
    // Smooth text has many shades; the bar has its own and the track's.
    QVERIFY(colorsIn(image.rect().adjusted(image.width() * 2 / 3, 2, -2, -2)) > 3);
    QVERIFY(colorsIn(image.rect().adjusted(0, 0, -image.width() * 2 / 3, 0)) >= 3);
}

void TestLockTableView::rowsStayUnderAMovingPointer()
{
    m_model->apply(locks(10, m_clock->now()));
    QMouseEvent move(QEvent::MouseMove, middleOf(2), middleOf(2), Qt::NoButton, {}, {});
    QCoreApplication::sendEvent(m_view->viewport(), &move);
    QVERIFY(m_model->isStill());
    QEvent leave(QEvent::Leave);
    QCoreApplication::sendEvent(m_view->viewport(), &leave);
    QTRY_VERIFY_WITH_TIMEOUT(!m_model->isStill(), 30'000);
}

QTEST_MAIN(TestLockTableView)
#include "tst_locktableview.moc"
