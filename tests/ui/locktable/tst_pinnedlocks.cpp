// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/presentation.h"
#include "locktable/filterbar.h"
#include "locktable/selectedholds.h"
#include "operations/ownlockbox.h"
#include "tab/tablecontrol.h"
#include "ui/listrows.h"
#include "ui/onscreen.h"
#include "ui/windowfixture.h"

#include <QAbstractItemModelTester>
#include <QLabel>
#include <QLineEdit>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace lockscope {

/// The operator's own locks as the first rows of the list, and the rows that must hold still around them.
class PinnedLocksTest final : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void theyComeFirstInEveryView();
    void aSearchIncludesThemOnlyIfTheyMatch();
    void theFilterStillGuardsTheOtherRows();
    void aGroupSkipsThem();
    void noRowMovesUnderThePointer();
    void theShortcutVisitsEachOfThem();
    void aLossIsReportedWithoutTheList();
    void presentationHidesTokensAndButtons();
    void aPausedOrderIsNamed();
    void aBusyKeyKeepsOneRowInASearch_data();
    void aBusyKeyKeepsOneRowInASearch();

private:
    quint64 acquire(const QByteArray& key);
    [[nodiscard]] QByteArray keys() const; ///< of all lock rows
    [[nodiscard]] QByteArray selectedKeys() const;
    [[nodiscard]] bool settle() const;

    std::unique_ptr<WindowFixture> m_ui;
    LockTableModel* m_model = nullptr;
    LockTableView* m_view = nullptr;
};

void PinnedLocksTest::init()
{
    m_ui = std::make_unique<WindowFixture>(FakeDeployment::Options { .locks = 0 });
    m_model = m_ui->window.model();
    m_view = m_ui->window.view();
    new QAbstractItemModelTester(m_model, QAbstractItemModelTester::FailureReportingMode::Fatal, m_model);
    m_view->sortByColumn(int(LockColumn::Key), Qt::AscendingOrder);
    m_ui->fake->put("job:1", "web-1:77:aa11aa11", 1h);
    m_ui->fake->put("job:3", "web-2:77:bb22bb22", 2h);
    QVERIFY(settle());
}

void PinnedLocksTest::cleanup()
{
    Presentation::instance().setOn(false);
    m_ui.reset();
}

bool PinnedLocksTest::settle() const
{
    const auto hasArrived = [this] { return m_model->totalCount() == m_ui->fake->lockCount(); };
    if (!QTest::qWaitFor(hasArrived, leastPatienceMs))
        return false;
    if (!m_model->isStill())
        m_model->settle();
    return true;
}

quint64 PinnedLocksTest::acquire(const QByteArray& key)
{
    const QByteArray token = "secret-of-" + key;
    m_ui->fake->put(key, token, 1h);
    return m_ui->window.heldLocks()->add(
        { .key = key, .token = token, .ttl = 1h, .validUntil = steadyNow() + 1h }, false);
}

QByteArray PinnedLocksTest::keys() const
{
    QByteArrayList all;
    for (int row = 0; row < m_model->rowCount(); ++row) {
        if (const LockRecord* lock = m_model->recordAt(row))
            all += lock->key;
    }
    return all.join(' ');
}

QByteArray PinnedLocksTest::selectedKeys() const
{
    QByteArrayList all;
    for (const QList<LockRecord> locks = m_view->selectedLocks(); const LockRecord& lock : locks)
        all += lock.key;
    return all.join(' ');
}

void PinnedLocksTest::theyComeFirstInEveryView()
{
    acquire("job:2");
    QVERIFY(settle());
    QCOMPARE(keys(), "job:2 job:1 job:3");
    QCOMPARE(m_model->liveRowCount(), 3);

    m_view->sortByColumn(int(LockColumn::Key), Qt::DescendingOrder);
    QCOMPARE(keys(), "job:2 job:3 job:1");
    m_ui->window.filterBar()->setText(u"job:1"_s);
    QCOMPARE(keys(), "job:2 job:1");
    groupList(m_ui->window, ListGrouping::Holder);
    QCOMPARE(keys(), "job:2 job:1");
    QVERIFY(m_model->rows().sections().sectionAt(1));
}

void PinnedLocksTest::aSearchIncludesThemOnlyIfTheyMatch()
{
    acquire("job:2");
    QVERIFY(settle());
    m_ui->action(ActionId::ShowHoldings)->trigger();
    QVERIFY(QTest::qWaitForWindowActive(&m_ui->window));
    FilterBar* filter = m_ui->window.filterBar();
    filter->focusSearch();

    filter->setText(u"job:3"_s);
    QCOMPARE(m_model->liveRowCount(), 1);
    QCOMPARE(selectedKeys(), "job:3");

    filter->setText(u"job:2"_s);
    QCOMPARE(m_model->liveRowCount(), 1);
    QCOMPARE(selectedKeys(), "job:2");
    QCOMPARE(m_view->accessibleDescription(), QString());

    filter->setText(u"nothing"_s);
    QCOMPARE(m_model->liveRowCount(), 0);
    QCOMPARE(selectedKeys(), "");
    QCOMPARE(m_view->accessibleDescription(), u"No locks match the filter"_s);
    keepPicture(m_ui->shell, u"pinned-no-match"_s);
}

void PinnedLocksTest::theFilterStillGuardsTheOtherRows()
{
    acquire("job:2");
    QVERIFY(settle());
    m_ui->window.filterBar()->setText(u"job:3"_s);
    QCOMPARE(keys(), "job:2 job:3");
    const TableControl* table = m_ui->window.findChild<TableControl*>();
    QVERIFY(table);

    QTest::mouseClick(m_view->viewport(), Qt::LeftButton, {}, cellCenter(*m_view, 0));
    QCOMPARE(selectedKeys(), "job:2");
    QCOMPARE(table->selection().filter, QString());

    QTest::mouseClick(m_view->viewport(), Qt::LeftButton, Qt::ControlModifier, cellCenter(*m_view, 1));
    QCOMPARE(table->selection().locks.size(), 2);
    QCOMPARE(table->selection().filter, u"job:3"_s);
}

void PinnedLocksTest::aGroupSkipsThem()
{
    acquire("job:2");
    QVERIFY(settle());
    groupList(m_ui->window, ListGrouping::LockGroup);
    QTest::mouseClick(m_view->viewport(), Qt::LeftButton, {}, cellCenter(*m_view, 1));
    QCOMPARE(selectedKeys(), "job:1 job:3");
    keepPicture(m_ui->shell, u"pinned-groups"_s);
}

void PinnedLocksTest::noRowMovesUnderThePointer()
{
    pointAt(*m_view, cellCenter(*m_view, 0));
    const quint64 id = acquire("job:2");
    QVERIFY(settle());
    QCOMPARE(keys(), "job:1 job:3");
    QCOMPARE(m_model->rows().waitingCount(), 1);
    m_view->releasePointer();
    QCOMPARE(keys(), "job:2 job:1 job:3");

    pointAt(*m_view, cellCenter(*m_view, 1));
    HeldLocks* own = m_ui->window.heldLocks();
    own->release(id);
    QTRY_COMPARE(own->heldCount(), 0);
    own->forget(id);
    QVERIFY(settle());
    QCOMPARE(keys(), "job:2 job:1 job:3");
    m_view->releasePointer();
    QCOMPARE(keys(), "job:1 job:3");
}

void PinnedLocksTest::theShortcutVisitsEachOfThem()
{
    QAction* next = m_ui->action(ActionId::ShowHoldings);
    next->trigger();
    QVERIFY(visibleText(m_ui->window).contains(u"You hold no locks"));

    acquire("job:8");
    acquire("job:2");
    m_ui->action(ActionId::ShowServer)->trigger();
    for (const char* key : { "job:8", "job:2", "job:8" }) {
        next->trigger();
        QCOMPARE(selectedKeys(), key);
        QVERIFY(m_ui->window.findChild<OwnLockBox*>()->isVisible());
    }

    QVERIFY(triggerRowAction(m_ui->window, nullptr, u"Release all"_s));
    QTRY_COMPARE(m_ui->fake->lockCount(), 2);
}

void PinnedLocksTest::aLossIsReportedWithoutTheList()
{
    HeldLocks* own = m_ui->window.heldLocks();
    const quint64 listed = acquire("job:2");
    QVERIFY(settle());

    own->add({ .key = "job:unwatched", .token = "mine", .ttl = 1h, .validUntil = steadyNow() + 1h }, false);
    QTRY_VERIFY_WITH_TIMEOUT(visibleText(m_ui->window).contains(u"You have lost the lock job:unwatched"), 30'000);
    QCOMPARE(own->find(listed)->state, HoldState::Held);

    m_view->setPaused(true);
    m_ui->fake->remove("job:2");
    QTRY_VERIFY_WITH_TIMEOUT(visibleText(m_ui->window).contains(u"You have lost the lock job:2"), 30'000);
}

void PinnedLocksTest::presentationHidesTokensAndButtons()
{
    acquire("job:2");
    m_ui->action(ActionId::ShowHoldings)->trigger();
    const auto* release = m_ui->window.findChild<QWidget*>(u"releaseOwnLock"_s);
    QVERIFY(release->isVisible());

    m_ui->action(ActionId::Presentation)->trigger();
    QVERIFY(!release->isVisible());
    QVERIFY(!triggerRowAction(m_ui->window, nullptr, u"Release"_s));
    QVERIFY(!visibleText(m_ui->window).contains(u"secret-of"));
    for (const int role : { Qt::DisplayRole, Qt::ToolTipRole, Qt::AccessibleTextRole }) {
        for (int column = 0; column < lockColumnCount; ++column)
            QVERIFY(!m_model->index(0, column).data(role).toString().contains(u"secret-of"));
    }

    m_ui->action(ActionId::Presentation)->trigger();
    QVERIFY(release->isVisible());
}

void PinnedLocksTest::aPausedOrderIsNamed()
{
    m_view->sortByColumn(int(LockColumn::Remaining), Qt::AscendingOrder);
    pointAt(*m_view, cellCenter(*m_view, 0));
    const auto* note = m_view->findChild<QLabel*>(u"waitingRows"_s);
    QVERIFY(!note->isVisible());

    m_ui->fake->put("job:1", "web-1:77:aa11aa11", 3h);
    QTRY_VERIFY(note->isVisible());
    QCOMPARE(note->text(), u"Order paused"_s);
    QCOMPARE(keys(), "job:1 job:3");
    keepPicture(m_ui->shell, u"order-paused"_s);

    m_view->releasePointer();
    QVERIFY(!note->isVisible());
    QCOMPARE(keys(), "job:3 job:1");
}

void PinnedLocksTest::aBusyKeyKeepsOneRowInASearch_data()
{
    QTest::addColumn<bool>("isPointedAt");
    QTest::newRow("rows move") << false;
    QTest::newRow("rows are still") << true;
}

void PinnedLocksTest::aBusyKeyKeepsOneRowInASearch()
{
    QFETCH(const bool, isPointedAt);
    m_ui->window.filterBar()->setText(u"lock:shipment"_s);
    ExtraRow result { .kind = ExtraRow::Kind::Match };
    result.match.key = "lock:shipment";
    m_model->setMatches({ result });
    if (isPointedAt)
        pointAt(*m_view, cellCenter(*m_view, 0));

    for (int hold = 0; hold < 3; ++hold) {
        const LockId id = m_ui->fake->put("lock:shipment", "token-" + QByteArray::number(hold), 1h);
        QTRY_VERIFY(m_model->rowOf(id) >= 0);
        QCOMPARE(m_model->rowCount(), 1);

        m_ui->fake->remove("lock:shipment");
        QVERIFY(settle());
        QCOMPARE(m_model->rowCount(), 1);
        QVERIFY(m_model->isGhost(0));
    }
}

} // namespace lockscope

QTEST_MAIN(lockscope::PinnedLocksTest)
#include "tst_pinnedlocks.moc"
