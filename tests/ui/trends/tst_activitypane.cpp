// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/lockrequest.h"
#include "common/sessiontrace.h"
#include "locktable/filterbar.h"
#include "support/buildpaths.h"
#include "support/busyshop.h"
#include "support/contendedlock.h"
#include "tab/pastcontrol.h"
#include "trends/activitychart.h"
#include "trends/activitypane.h"
#include "trends/activitysplitter.h"
#include "trends/groupmetricsmodel.h"
#include "trends/groupmetricsview.h"
#include "ui/listrows.h"
#include "ui/onscreen.h"
#include "ui/shell/shellfixture.h"

#include <QAccessible>
#include <QComboBox>
#include <QHeaderView>
#include <QJsonObject>
#include <QSignalSpy>
#include <QStringListModel>
#include <QUuid>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace lockscope {

namespace {

constexpr int panePatience = 60'000;

/// The parts of the pane in `root`.
struct PaneParts {
    explicit PaneParts(const QWidget& root)
        : pane(root.findChild<ActivityPane*>())
        , view(root.findChild<GroupMetricsView*>())
        , model(root.findChild<GroupMetricsModel*>())
    {
    }

    [[nodiscard]] QString names() const
    {
        QStringList all;
        for (int row = 0; row < model->rowCount(); ++row)
            all += text(row, MetricColumn::Group);
        return all.join(u' ');
    }
    [[nodiscard]] QString text(int row, MetricColumn column) const
    {
        return model->index(row, int(column)).data().toString();
    }
    [[nodiscard]] QRect cell(int row, MetricColumn column) const
    {
        return view->visualRect(model->index(row, int(column)));
    }
    [[nodiscard]] int percent() const { return qRound(100.0 * pane->height() / pane->parentWidget()->height()); }

    ActivityPane* pane;
    GroupMetricsView* view;
    GroupMetricsModel* model;
};

/// A pane below an empty list, after 100 seconds of a BusyShop.
class PaneHost final : public QWidget {
public:
    PaneHost()
    {
        locks->setModel(&held);
        locks->verticalHeader()->setMinimumSectionSize(22);
        locks->verticalHeader()->setDefaultSectionSize(22);
        resize(1200, 600);
        splitter->setParent(this);
        splitter->resize(size());
        show();
        shop.work(100);
        refresh();
    }
    void refresh()
    {
        ui.pane->setTable(shop.table(), {});
        QCoreApplication::processEvents();
    }

    QStringListModel held;
    QTableView* locks = new QTableView;
    ActivitySplitter* splitter = new ActivitySplitter(locks, *locks, new ActivityPane(nullptr));
    PaneParts ui { *splitter };
    BusyShop shop;
    QList<LockSubject> opened;

protected:
    bool event(QEvent* event) override
    {
        if (event->type() != LockRequest::eventType)
            return QWidget::event(event);
        opened += static_cast<LockRequest*>(event)->subject;
        event->accept();
        return true;
    }
};

/// Opens a tab with one held lock and two active groups; null if the pane does not show them.
DeploymentTab* openActiveTab(const ShellFixture& fixture, const QString& name)
{
    DeploymentTab* tab = fixture.openFake(name);
    const PaneParts ui(*tab);
    if (!QTest::qWaitFor([&ui] { return ui.model->table().observedMs > 0; }, panePatience))
        return nullptr;

    auto* fake = static_cast<FakeDeployment*>(tab->deployment());
    for (const char* key : { "lock:basket:1", "lock:basket:2", "lock:shelf" })
        fake->put(key, "web-1:201:0badcafe", 1h);
    fake->remove("lock:basket:1");
    fake->remove("lock:basket:2");
    const auto isShown = [&ui] { return ui.names().contains(u"lock:basket:*") && ui.names().contains(u"lock:shelf"); };
    return QTest::qWaitFor(isShown, panePatience) ? tab : nullptr;
}

} // namespace

class ActivityPaneTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { applyTheme(ThemeMode::Light); }
    void chartsHaveBarsHatchingAndATimeAxis();
    void chartsHaveATextAlternative();
    void thePaneTakesWhatAShortListLeaves();
    void newsComesFirstUnlessPointedAtOrSorted();
    void equalRowsAndAllColumnsStay();
    void aDraggedDividerStaysWithoutRows();
    void rowsAreLinks();
    void withoutActivityOrRoomOnlyTheHeaderShows();
    void thePaneDoesNotOpenUnderThePointer();
    void theSizeIsRemembered();
    void theKeyboardReachesAGroupAndKeepsTheSelection();
    void historyExpandsThePaneWhichFollowsTheSearch();
    void pollingIsMarked();
    void thePaneSendsNoRequests();
    void aRealServerIsMeasuredTracedAndRecorded();
};

void ActivityPaneTest::chartsHaveBarsHatchingAndATimeAxis()
{
    const PaneHost host;
    const QImage picture = host.ui.view->viewport()->grab().toImage();
    const auto inkPercent = [&](MetricColumn column, int bar) {
        const QRect area = ActivityChart(host.ui.model->table(), host.ui.cell(0, column)).barRect(bar);
        int inked = 0;
        for (int y = area.top(); y <= area.bottom(); ++y)
            inked += picture.pixelColor(area.left(), y) != currentColors().base ? 1 : 0;
        return 100 * inked / area.height();
    };

    constexpr int unobserved = 3;
    constexpr int usual = 20;
    constexpr int slow = 35;
    QCOMPARE(inkPercent(MetricColumn::HoldChart, slow), 100);
    QVERIFY(inkPercent(MetricColumn::HoldChart, usual) < 15);
    QCOMPARE(inkPercent(MetricColumn::RateChart, usual), 100);
    QVERIFY(inkPercent(MetricColumn::RateChart, slow) < 25);
    QVERIFY(
        inkPercent(MetricColumn::RateChart, unobserved) > 0 && inkPercent(MetricColumn::RateChart, unobserved) < 25);

    const ActivityChart chart(host.ui.model->table(), host.ui.cell(0, MetricColumn::HoldChart));
    QCOMPARE(chart.ticks(host.font()).value(chart.barRect(39).right()),
        QDateTime::fromMSecsSinceEpoch(BusyShop::startMs + 60'000).toString(u"HH:mm:ss"));
}

void ActivityPaneTest::chartsHaveATextAlternative()
{
    const PaneHost host;
    const QAccessibleTableInterface* table = QAccessible::queryAccessibleInterface(host.ui.view)->tableInterface();
    const auto spoken = [table](MetricColumn column) { return table->cellAt(0, int(column))->text(QAccessible::Name); };
    QVERIFY(spoken(MetricColumn::RateChart).contains(u"The rate ranged from 3.0/s at "));
    QVERIFY(spoken(MetricColumn::HoldChart).contains(u"lock:inventory took 320 ms instead of 20 ms from "));
    QVERIFY(spoken(MetricColumn::HoldChart).endsWith(u"Not observed for 20 s."));
    QVERIFY(table->cellAt(0, 0)->text(QAccessible::Description).contains(u"Longest hold: 320 ms"));
}

void ActivityPaneTest::thePaneTakesWhatAShortListLeaves()
{
    PaneHost host;
    host.locks->setAttribute(Qt::WA_UnderMouse, false);
    QCOMPARE(host.ui.pane->height(), host.ui.pane->fullHeight());

    // From here on, its rows need more than the list leaves.
    const auto heightAfter = [&host](int locks, int seconds) {
        host.held.setStringList(QStringList(locks));
        for (int passed = 0; passed < seconds; passed += 10) {
            for (char name = 'g'; name <= 'z'; ++name)
                host.shop.use(QByteArray("lock:job") + name, 1, 10);
            host.shop.work(10);
            host.refresh();
        }
        return host.ui.pane->height();
    };
    const auto listRoom = [&host] { return host.locks->viewport()->height() / host.locks->rowHeight(0); };
    heightAfter(9, 30);
    QCOMPARE(listRoom(), 9);
    const int belowShortList = heightAfter(4, 10);
    QCOMPARE(listRoom(), 4);

    // Locks that come and go do not move the divider.
    for (const int locks : { 8, 4, 7, 4 })
        QCOMPARE(heightAfter(locks, 10), belowShortList);

    host.ui.pane->setAttribute(Qt::WA_UnderMouse);
    QCOMPARE(heightAfter(40, 20), belowShortList);
    host.ui.pane->setAttribute(Qt::WA_UnderMouse, false);
    const int belowLongList = heightAfter(40, 10);
    QCOMPARE(host.ui.percent(), 32);
    QCOMPARE(heightAfter(4, 10), belowShortList);
    QVERIFY(host.splitter->choices().isEmpty());

    // The split of the user wins, even if it equals the default.
    host.splitter->setChoices({ { u"percent"_s, 32 } });
    QCOMPARE(heightAfter(2, 10), belowLongList);
    QCOMPARE(host.splitter->choices().value(u"percent").toInt(), 32);

    // The window shrinks while the user points at a row of the pane.
    host.ui.pane->setAttribute(Qt::WA_UnderMouse);
    host.splitter->resize(host.width(), host.splitter->height() - 30);
    QCOMPARE(heightAfter(2, 10), belowLongList);
    Q_EMIT host.ui.pane->resizeRequested(1);
    QVERIFY(host.ui.pane->height() > belowLongList);
}

void ActivityPaneTest::newsComesFirstUnlessPointedAtOrSorted()
{
    PaneHost host;
    const PaneParts& ui = host.ui;
    const auto use = [&host](const char* key, LockEventKind ending) {
        host.shop.use(key, 1, 1, ending);
        host.shop.tick();
        host.refresh();
    };
    use("lock:audit", LockEventKind::Released);
    const QString original = u"lock:inventory lock:cart:* lock:audit"_s;
    QCOMPARE(ui.names(), original);
    QVERIFY(ui.text(0, MetricColumn::Note).startsWith(u"16× slower from "));
    QCOMPARE(ui.text(0, MetricColumn::Waiting), u"–"_s);

    pointAt(*ui.view, ui.cell(0, MetricColumn::Group).center());
    use("lock:audit", LockEventKind::Expired);
    QCOMPARE(ui.names(), original);
    QCOMPARE(ui.text(2, MetricColumn::Note), u"1 of 2 expired"_s);
    pointAway(*ui.view);
    host.refresh();
    const QString newsFirst = u"lock:audit lock:inventory lock:cart:*"_s;
    QCOMPARE(ui.names(), newsFirst);

    ui.view->setCurrentIndex(ui.model->index(0, int(MetricColumn::Rate)));
    QTest::mouseClick(
        ui.view->horizontalHeader()->viewport(), Qt::LeftButton, {}, ui.cell(0, MetricColumn::Rate).center());
    use("lock:audit", LockEventKind::Expired);
    QCOMPARE(ui.names(), u"lock:cart:* lock:inventory lock:audit"_s);
    QCOMPARE(ui.view->currentIndex().row(), 2);

    QTest::keyClick(ui.view, Qt::Key_Space);
    QTest::keyClick(ui.view, Qt::Key_Space);
    QCOMPARE(ui.view->horizontalHeader()->sortIndicatorSection(), -1);
    QCOMPARE(ui.names(), newsFirst);
}

void ActivityPaneTest::equalRowsAndAllColumnsStay()
{
    PaneHost host;
    const auto widths = [&host] {
        QList<int> all;
        for (int column = 0; column < metricColumnCount; ++column)
            all += host.ui.view->columnWidth(column);
        return all;
    };
    const QList<int> before = widths();
    const QString names = host.ui.names();

    // No group has known waiters. Expiries would put the carts first in the default order.
    host.ui.model->sort(int(MetricColumn::Waiting), Qt::DescendingOrder);
    host.shop.use("lock:cart:1", 3000, 1, LockEventKind::Expired);
    for (char name = 'g'; name <= 'z'; ++name)
        host.shop.use("lock:" + QByteArray(70, name), 1, 10);
    host.shop.tick();
    host.refresh();
    QVERIFY2(host.ui.names().startsWith(names + u' '), qPrintable(host.ui.names()));
    QCOMPARE(widths(), before);
}

void ActivityPaneTest::aDraggedDividerStaysWithoutRows()
{
    PaneHost host;
    const auto growthAfterDrag = [&host](int pixels) {
        const int before = host.ui.pane->height();
        QSplitterHandle* handle = host.splitter->handle(1);
        const QPoint grip = handle->rect().center();
        QTest::mousePress(handle, Qt::LeftButton, {}, grip);
        QTest::mouseMove(handle, grip - QPoint(0, pixels));
        QTest::mouseRelease(handle, Qt::LeftButton, {}, grip);
        return host.ui.pane->height() - before;
    };
    const int growth = growthAfterDrag(40);
    QCOMPARE(growthAfterDrag(41), growth + 1); // it does not snap

    const int dragged = host.ui.pane->height();
    host.ui.pane->setTable({}, {});
    QCoreApplication::processEvents();
    QCOMPARE(host.ui.pane->height(), dragged);
}

void ActivityPaneTest::rowsAreLinks()
{
    PaneHost host;
    host.splitter->setChoices({ { u"percent"_s, 50 } }); // leaves room below the rows
    host.refresh();
    const PaneParts& ui = host.ui;
    const ActivityChart chart(ui.model->table(), ui.cell(0, MetricColumn::HoldChart));
    QTest::mouseClick(ui.view->viewport(), Qt::LeftButton, {}, ui.cell(1, MetricColumn::Group).center());
    QTest::mouseClick(ui.view->viewport(), Qt::LeftButton, {}, chart.barRect(35).center());
    QTest::mouseClick(ui.view->viewport(), Qt::LeftButton, {}, ui.view->viewport()->rect().bottomLeft());
    QTest::keyClick(ui.view, Qt::Key_A, Qt::ControlModifier);

    QVERIFY(!ui.view->selectionModel()->hasSelection());
    QCOMPARE(host.opened.size(), 2);
    QCOMPARE(host.opened.at(0).pattern, "lock:cart:*");
    QVERIFY(host.opened.at(1).pattern.isEmpty());
    QCOMPARE(host.opened.at(1).locks.at(0).key, "lock:inventory");
    QCOMPARE(host.opened.at(1).atMs, BusyShop::startMs + 50'000);
}

void ActivityPaneTest::withoutActivityOrRoomOnlyTheHeaderShows()
{
    PaneHost host;
    const PaneParts& ui = host.ui;
    host.splitter->resize(560, 200);
    QTRY_VERIFY(!ui.view->isVisible());
    host.splitter->resize(560, 600);
    QTRY_VERIFY(ui.view->isVisible() && ui.view->isColumnHidden(int(MetricColumn::RateChart)));
    QCOMPARE(ui.view->horizontalHeader()->length(), ui.view->viewport()->width());

    host.shop.health = Health::Unreachable; // a group that has merely stopped would keep its row
    host.shop.tick(121);
    host.refresh();
    QVERIFY(!ui.view->isVisible() && visibleText(host).contains(u"Not observed"));
    QTRY_COMPARE(ui.pane->height(), ui.pane->headerHeight());
}

void ActivityPaneTest::thePaneDoesNotOpenUnderThePointer()
{
    PaneHost host;
    host.splitter->move(host.mapFromGlobal(QCursor::pos()) - QPoint(100, 500));
    const auto opensWith = [&host](int locks, bool isPointedAt) {
        host.held.setStringList(QStringList(locks));
        host.ui.pane->setTable({}, {});
        host.splitter->widget(0)->setAttribute(Qt::WA_UnderMouse, isPointedAt);
        host.ui.pane->setTable(host.shop.table(), {});
        return !host.ui.view->isHidden();
    };

    QVERIFY(opensWith(2, true)); // the pointer is below the last row
    QVERIFY(!opensWith(40, true));
    QVERIFY(opensWith(40, false));
}

void ActivityPaneTest::theSizeIsRemembered()
{
    ShellFixture fixture;
    QVERIFY(openActiveTab(fixture, u"first"_s));
    PaneParts ui(*fixture.shell->currentTab());
    QTRY_COMPARE(ui.pane->height(), ui.pane->fullHeight());
    const int automatic = ui.percent();

    QSplitterHandle* handle = fixture.shell->currentTab()->findChild<ActivitySplitter*>()->handle(1);
    QTest::mousePress(handle, Qt::LeftButton, {}, { 5, 1 });
    QTest::mouseMove(handle, { 5, -80 });
    QTest::mouseRelease(handle, Qt::LeftButton, {}, { 5, 1 });
    const int dragged = ui.percent();
    QVERIFY(dragged > automatic + 8);

    QVERIFY(QTest::qWaitForWindowActive(fixture.shell.get()));
    ui.pane->focusRows();
    QTest::keyClick(ui.view, Qt::Key_Up, Qt::AltModifier | Qt::ShiftModifier);
    QTRY_COMPARE(ui.percent(), dragged + 5);
    ui.pane->setPeriod(ActivityPeriod::QuarterHour);
    QTest::keyClick(fixture.visible("activityFold"), Qt::Key_Space);
    QTRY_COMPARE(ui.pane->height(), ui.pane->headerHeight());

    fixture.start();
    QVERIFY(openActiveTab(fixture, u"second"_s));
    ui = PaneParts(*fixture.shell->currentTab());
    QVERIFY(!ui.view->isVisible() && ui.pane->period() == ActivityPeriod::QuarterHour);
    QVERIFY(fixture.click("activityFold"));
    QTRY_COMPARE(ui.percent(), dragged + 5);
}

void ActivityPaneTest::theKeyboardReachesAGroupAndKeepsTheSelection()
{
    const ShellFixture fixture;
    const DeploymentTab* tab = openActiveTab(fixture, u"shop"_s);
    QVERIFY(tab && QTest::qWaitForWindowActive(fixture.shell.get()));
    QVERIFY(ShellFixture::settle(tab));
    tab->view()->selectLock(static_cast<FakeDeployment*>(tab->deployment())->lock("lock:shelf")->id);
    QTRY_VERIFY(tab->view()->selectionModel()->hasSelection());
    const LockId selected = tab->view()->currentLock();
    const auto press = [&fixture](Qt::Key key) { QTest::keyClick(fixture.shell->focusWidget(), key); };

    tab->view()->setFocus();
    for (const char* name : { "activityFold", "activityPeriod", "activityExpand", "activityGroups" }) {
        press(Qt::Key_Tab);
        QCOMPARE(fixture.shell->focusWidget()->objectName(), QLatin1StringView(name));
    }
    press(Qt::Key_Right);
    press(Qt::Key_Space);
    QCOMPARE(PaneParts(*tab).view->horizontalHeader()->sortIndicatorSection(), int(MetricColumn::Note));

    const QSignalSpy releases(fixture.action(ActionId::ForceRelease), &QAction::triggered);
    press(Qt::Key_Delete);
    QVERIFY(releases.isEmpty());
    press(Qt::Key_Return);
    QTRY_COMPARE(tab->pages().current(), ActionId::ShowHistory);
    QVERIFY(tab->view()->currentLock() == selected);
    QCOMPARE(tab->findChild<QComboBox*>(u"storyPeriod"_s)->currentText(), u"Last 2 minutes"_s);
}

void ActivityPaneTest::historyExpandsThePaneWhichFollowsTheSearch()
{
    const ShellFixture fixture;
    DeploymentTab* tab = openActiveTab(fixture, u"shop"_s);
    QVERIFY(tab);
    const PaneParts ui(*tab);
    fixture.action(ActionId::ShowHistory)->trigger();
    QTRY_VERIFY(ui.view->isVisible() && !tab->view()->isVisible() && ui.percent() == 100);

    tab->filterBar()->setText(u"basket"_s);
    QCOMPARE(ui.names(), u"lock:basket:*"_s);
    tab->filterBar()->setText({});
    QTest::keyClick(ui.view, Qt::Key_Escape);
    QTRY_VERIFY(tab->view()->isVisible() && ui.pane->height() == ui.pane->fullHeight());

    // No command may act on a selection that the pane hides.
    const LockId shelf = static_cast<FakeDeployment*>(tab->deployment())->lock("lock:shelf")->id;
    tab->showLock(shelf);
    QTRY_VERIFY(fixture.action(ActionId::ForceRelease)->isEnabled());
    QVERIFY(fixture.click("activityExpand"));
    QTRY_VERIFY(!tab->view()->isVisible() && !fixture.action(ActionId::ForceRelease)->isEnabled());
    tab->showLock(shelf);
    QTRY_VERIFY(tab->view()->isVisible());
}

void ActivityPaneTest::pollingIsMarked()
{
    const ShellFixture fixture;
    const DeploymentTab* tab = openActiveTab(fixture, u"shop"_s);
    QVERIFY(tab);
    auto* fake = static_cast<FakeDeployment*>(tab->deployment());
    fake->changeStatus([](WatchStatus& status) { status.listening = ListenMode::Polling; });
    QTRY_VERIFY_WITH_TIMEOUT(PaneParts(*tab).text(0, MetricColumn::Rate).startsWith(u"≥ "), panePatience);
}

void ActivityPaneTest::thePaneSendsNoRequests()
{
    const ShellFixture fixture;
    const DeploymentTab* tab = openActiveTab(fixture, u"shop"_s);
    QVERIFY(tab && fixture.click("activityExpand"));
    const PaneParts ui(*tab);
    for (int period = 0; period < activityPeriodCount; ++period) {
        ui.pane->setPeriod(ActivityPeriod(period));
        QTRY_COMPARE_WITH_TIMEOUT(ui.model->table().barMs, activityBarMs(ActivityPeriod(period)), panePatience);
        QVERIFY(ui.names().contains(u"lock:shelf"));
    }

    const auto* fake = static_cast<FakeDeployment*>(tab->deployment());
    QCOMPARE(fake->inspections() + fake->refreshes() + fake->serverInspections() + fake->valueRequests().size(), 0);
}

void ActivityPaneTest::aRealServerIsMeasuredTracedAndRecorded()
{
    TraceFixture server(cliPath());
    const ShellFixture fixture;
    const DeploymentTab* tab = fixture.shell->openSaved(fixture.save(u"shop"_s, server.server->tcpSpec()));
    const PaneParts ui(*tab);
    QTimer orders;
    connect(&orders, &QTimer::timeout, this, [&server, order = 0]() mutable {
        server.client.run({ "DEL", "lock:order:" + QByteArray::number(order) });
        server.client.run({ "SET", "lock:order:" + QByteArray::number(++order),
            QUuid::createUuid().toByteArray(QUuid::Id128), "NX", "PX", "600000" });
    });
    orders.start(50ms);
    QTRY_VERIFY_WITH_TIMEOUT(ui.model->rows().value(0).total.lengths.count() >= 20, panePatience);
    QCOMPARE(ui.names(), u"lock:order:*"_s);
    QVERIFY(!ui.model->table().hasWaits);
    const qint64 earlierMs = QDateTime::currentMSecsSinceEpoch();

    auto* trace = tab->findChild<SessionTrace*>();
    trace->prepare(nullptr);
    QTRY_COMPARE_WITH_TIMEOUT(trace->flow().step(), TraceFlow::Step::AwaitingConsent, panePatience);
    trace->flow().start(true);
    QTRY_VERIFY_WITH_TIMEOUT(ui.model->table().hasWaits, panePatience);
    trace->flow().cancel();

    const auto isRecorded = [&] {
        Result<Recording> recording = Recording::open(tab->past()->file());
        return recording && historyOf(*recording, {}).lastMs > earlierMs;
    };
    QTRY_VERIFY_WITH_TIMEOUT(isRecorded(), panePatience);
    tab->past()->go(earlierMs);
    QTRY_COMPARE_WITH_TIMEOUT(ui.model->table().endMs, earlierMs + 1, panePatience);
    QCOMPARE(ui.names(), u"lock:order:*"_s);
}

} // namespace lockscope

QTEST_MAIN(lockscope::ActivityPaneTest)
#include "tst_activitypane.moc"
