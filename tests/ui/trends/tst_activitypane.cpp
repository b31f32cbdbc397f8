// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/lockrequest.h"
#include "common/sessiontrace.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/filterbar.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "support/buildpaths.h"
#include "support/busyshop.h"
#include "support/contendedlock.h"
#include "tab/pastcontrol.h"
#include "trends/activitychart.h"
#include "trends/activitypane.h"
#include "trends/groupmetricsmodel.h"
#include "trends/groupmetricsview.h"
#include "ui/listrows.h"
#include "ui/onscreen.h"
#include "ui/shell/shellfixture.h"

#include <QAccessible>
#include <QComboBox>
#include <QHeaderView>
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

    ActivityPane* pane;
    GroupMetricsView* view;
    GroupMetricsModel* model;
};

/// A pane after 100 seconds of a BusyShop.
class PaneHost final : public QWidget {
public:
    PaneHost()
    {
        resize(1200, 600);
        ui.pane->resize(size());
        show();
        shop.work(100);
        refresh();
    }
    void refresh()
    {
        ui.pane->setTable(shop.table(), {});
        QCoreApplication::processEvents();
    }

    ActivityPane* pane = new ActivityPane(this);
    PaneParts ui { *this };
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
    void newsComesFirstUnlessPointedAtOrSorted();
    void equalRowsAndAllColumnsStay();
    void rowsAreLinks();
    void aNarrowOrUnobservedPaneStaysReadable();
    void theViewAndItsPeriodAreRemembered();
    void theKeyboardDoesEveryJob();
    void activityReplacesTheListAndFollowsTheSearch();
    void aFreeGroupHasARowAChartAndACard();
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

void ActivityPaneTest::rowsAreLinks()
{
    PaneHost host;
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

void ActivityPaneTest::aNarrowOrUnobservedPaneStaysReadable()
{
    PaneHost host;
    const PaneParts& ui = host.ui;
    ui.pane->resize(560, 600);
    QTRY_VERIFY(ui.view->isColumnHidden(int(MetricColumn::RateChart)));
    QCOMPARE(ui.view->horizontalHeader()->length(), ui.view->viewport()->width());

    host.shop.health = Health::Unreachable; // a group that has merely stopped would keep its row
    host.shop.tick(121);
    host.refresh();
    QVERIFY(ui.model->rowCount() == 0 && visibleText(host).contains(u"Not observed"));
}

void ActivityPaneTest::theViewAndItsPeriodAreRemembered()
{
    ShellFixture fixture;
    const DeploymentTab* tab = fixture.openFake(u"first"_s);
    QVERIFY(fixture.click("activityView"));
    PaneParts(*tab).pane->setPeriod(ActivityPeriod::QuarterHour);

    fixture.start();
    tab = fixture.openFake(u"second"_s);
    const PaneParts ui(*tab);
    QTRY_VERIFY(ui.view->isVisible() && !tab->view()->isVisible());
    QCOMPARE(ui.pane->period(), ActivityPeriod::QuarterHour);
}

void ActivityPaneTest::theKeyboardDoesEveryJob()
{
    const ShellFixture fixture;
    const DeploymentTab* tab = openActiveTab(fixture, u"shop"_s);
    QVERIFY(tab && QTest::qWaitForWindowActive(fixture.shell.get()));
    QVERIFY(ShellFixture::settle(tab));
    const PaneParts ui(*tab);
    const auto pressOnShelf = [&](Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
        fixture.action(ActionId::ShowHistory)->trigger();
        const auto row = int(ui.names().split(u' ').indexOf(u"lock:shelf"_s));
        ui.view->setCurrentIndex(ui.model->index(row, int(MetricColumn::Note)));
        QTest::keyClick(ui.view, key, modifiers);
    };

    pressOnShelf(Qt::Key_A, Qt::ControlModifier);
    QVERIFY(tab->view()->isVisible());
    QCOMPARE(tab->view()->selectedLocks().size(), tab->model()->totalCount());

    pressOnShelf(Qt::Key_H, Qt::ControlModifier);
    QCOMPARE(tab->filterBar()->text(), u"holder==process/web-1:201"_s);
    tab->filterBar()->setText({});

    pressOnShelf(Qt::Key_Return);
    QTRY_COMPARE(tab->pages().current(), ActionId::ShowHistory);
    QCOMPARE(tab->findChild<QComboBox*>(u"storyPeriod"_s)->currentText(), u"Last 2 minutes"_s);

    pressOnShelf(Qt::Key_Space);
    QCOMPARE(ui.view->horizontalHeader()->sortIndicatorSection(), int(MetricColumn::Note));
    QTest::keyClick(ui.view, Qt::Key_Escape);

    pressOnShelf(Qt::Key_Delete);
    ForceReleaseDialog* dialog = tab->forceRelease()->dialog();
    QVERIFY(dialog && dialog->review().count() == 1 && dialog->review().at(0).seen.key == "lock:shelf");
    dialog->reject();
}

void ActivityPaneTest::activityReplacesTheListAndFollowsTheSearch()
{
    const ShellFixture fixture;
    DeploymentTab* tab = openActiveTab(fixture, u"shop"_s);
    QVERIFY(tab);
    const PaneParts ui(*tab);
    QVERIFY(!ui.pane->isVisible());
    fixture.action(ActionId::ShowHistory)->trigger();
    QTRY_VERIFY(ui.view->isVisible() && !tab->view()->isVisible());

    // A search lists the locks themselves, and still narrows Activity.
    tab->filterBar()->setText(u"basket"_s);
    QVERIFY(tab->view()->isVisible() && !ui.pane->isVisible());
    QVERIFY(fixture.click("activityView"));
    QCOMPARE(ui.names(), u"lock:basket:*"_s);
    tab->filterBar()->setText({});
    QTest::keyClick(ui.view, Qt::Key_Escape);
    QTRY_VERIFY(tab->view()->isVisible() && !ui.pane->isVisible());

    // No command may act on a selection that the pane hides.
    const LockId shelf = static_cast<FakeDeployment*>(tab->deployment())->lock("lock:shelf")->id;
    tab->showLock(shelf);
    QTRY_VERIFY(fixture.action(ActionId::ForceRelease)->isEnabled());
    QVERIFY(fixture.click("activityView"));
    QTRY_VERIFY(!tab->view()->isVisible() && !fixture.action(ActionId::ForceRelease)->isEnabled());
    tab->showLock(shelf);
    QTRY_VERIFY(tab->view()->isVisible());
}

void ActivityPaneTest::aFreeGroupHasARowAChartAndACard()
{
    const ShellFixture fixture;
    const DeploymentTab* tab = openActiveTab(fixture, u"shop"_s);
    QVERIFY(tab);
    // The list has the last two minutes, whatever Activity shows.
    PaneParts(*tab).pane->setPeriod(ActivityPeriod::Day);
    groupList(*tab, ListGrouping::LockGroup);
    LockTableView* view = tab->view();
    const auto row = [tab] { return listRowOf(*tab->model(), u"lock:basket:*"_s); };
    QTRY_VERIFY_WITH_TIMEOUT(row() >= 0 && fixture.visible("rateTitle"), panePatience);
    QCOMPARE(tab->model()->index(row(), int(LockColumn::State)).data().toString(), u"free"_s);

    view->scrollTo(tab->model()->index(row(), 0));
    const int left = view->horizontalHeader()->length();
    const QImage chart
        = view->viewport()->grab({ left, view->rowViewportPosition(row()), 110, view->rowHeight(row()) }).toImage();
    bool hasBar = false;
    for (int x = 0; x < chart.width(); ++x)
        hasBar = hasBar || chart.pixel(x, chart.height() * 2 / 3) != chart.pixel(0, 1);
    QVERIFY(hasBar);

    QTest::mouseClick(view->viewport(), Qt::LeftButton, {}, { left + 20, cellCenter(*view, row()).y() });
    const auto card = [tab] { return visibleText(*tab->details()); };
    QTRY_VERIFY2(card().contains(u"Rate") && card().contains(u"released lock:basket:2"), qPrintable(card()));
    keepPicture(*fixture.shell, u"groups-free"_s);

    QTest::keyClick(view, Qt::Key_Return);
    QCOMPARE(tab->pages().current(), ActionId::ShowHistory);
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
    QVERIFY(tab && fixture.click("activityView"));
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
