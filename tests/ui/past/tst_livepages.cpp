// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertcontrol.h"
#include "alerts/alertrulesdialog.h"
#include "base/text/translations.h"
#include "common/lockrequest.h"
#include "common/presentation.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "doctor/doctorpage.h"
#include "doctor/findingcard.h"
#include "incidents/incidentspage.h"
#include "incidents/timelinekeeper.h"
#include "locktable/filterbar.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "past/holdspanel.h"
#include "past/recordingkeeper.h"
#include "problems/problemlist.h"
#include "server/serverpage.h"
#include "story/storypage.h"
#include "stresslab/runview.h"
#include "stresslab/stresslabwindow.h"
#include "stresslab/violationmodel.h"
#include "support/buildpaths.h"
#include "tab/pastcontrol.h"
#include "ui/livewindow.h"

#include <QApplication>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QSignalSpy>
#include <QTabWidget>
#include <QTableView>
#include <QToolButton>

namespace lockscope {

using namespace Qt::StringLiterals;

/// History, Doctor, Alerts and the stress lab on a real server. With $LOCKSCOPE_SCREENS_DIR, saves pictures of them.
class LivePagesTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void goToTimeShowsWhoHeldTheLock();
    void aHistoryRowLeadsToALockThatTheFilterHides();
    void holdersOnOneHostDiffer();
    void aSmallHoldsPanelShowsTheEnding();
    void theFilterHasAnAlertButton();
    void theRowMenuOpensTheLocksHistory();
    void presentationModeHidesRecordedHolders();
    void theServerPageHasEarlierRoundTrips();
    void pagesFitASmallWindow_data();
    void pagesFitASmallWindow();

private:
    static constexpr int patienceMs = LiveWindow::patienceMs;

    static void checkFit(QWidget& page, const QString& name);
    [[nodiscard]] bool waitForHolds(size_t count) const;
    [[nodiscard]] LockHistory recorded() const;
    void showHolds() const;
    [[nodiscard]] Session& session() const { return *m_live->part<Session>(); }

    std::unique_ptr<LiveWindow> m_live;
};

void LivePagesTest::init()
{
    m_live = std::make_unique<LiveWindow>(cliPath(), "[rule deploys]\nfilter = lock:deploy\n");
    m_live->hold("lock:deploy", "web-1:11");
    m_live->hold("lock:order:7", "web-2:22");
    QVERIFY(waitForHolds(2));
}

void LivePagesTest::cleanup()
{
    Presentation::instance().setOn(false);
    m_live.reset();
}

LockHistory LivePagesTest::recorded() const
{
    Result<Recording> recording = Recording::open(m_live->window->past()->file());
    return recording ? historyOf(*recording, {}) : LockHistory();
}

void LivePagesTest::showHolds() const
{
    sendLockRequest(*m_live->window->view(), LockRequest::Action::History, {});
    m_live->part<StoryPage>()->showHoldsOf({});
}

bool LivePagesTest::waitForHolds(size_t count) const
{
    return QTest::qWaitFor([&] { return recorded().intervals.size() == count; }, patienceMs);
}

void LivePagesTest::goToTimeShowsWhoHeldTheLock()
{
    const QDateTime then = QDateTime::currentDateTimeUtc();
    m_live->hold("lock:later", "web-3:33");
    QVERIFY(waitForHolds(3));
    showHolds();
    m_live->action(ActionId::GoToTime)->trigger();
    auto* entry = m_live->part<QLineEdit>("timeEntry");
    for (const QString& refused : { u"soon"_s, u"2999-01-01 03:12"_s }) {
        entry->setText(refused);
        QTest::keyClick(entry, Qt::Key_Return);
        QVERIFY(entry->isVisible());
    }
    const qint64 wanted = std::min(then.toMSecsSinceEpoch(), recorded().intervals.back().fromMs - 1);
    entry->setText(QDateTime::fromMSecsSinceEpoch(wanted).toUTC().toString(Qt::ISODateWithMs));
    QTest::keyClick(entry, Qt::Key_Return);
    QTRY_VERIFY_WITH_TIMEOUT(session().past().has_value(), patienceMs);
    QCOMPARE(session().past().value_or(PastMoment()).atMs, wanted);
    QTRY_COMPARE_WITH_TIMEOUT(m_live->window->model()->totalCount(), 2, patienceMs);
}

void LivePagesTest::aHistoryRowLeadsToALockThatTheFilterHides()
{
    m_live->window->filterBar()->setText(u"order"_s);
    QTRY_COMPARE_WITH_TIMEOUT(m_live->window->model()->rowCount(), 1, patienceMs);
    showHolds();
    auto* page = m_live->part<HoldsPanel>();
    const HistoryModel* model = page->model();
    QTRY_COMPARE_WITH_TIMEOUT(model->rowCount(), 2, patienceMs);
    auto* list = page->findChild<QTableView*>();
    list->setCurrentIndex(model->match(model->index(0, HistoryModel::Key), Qt::DisplayRole, u"lock:deploy"_s).value(0));
    QTest::keyClick(list, Qt::Key_Return);
    QTRY_COMPARE_WITH_TIMEOUT(m_live->window->view()->selectedLocks().value(0).key, "lock:deploy", patienceMs);
    QVERIFY(session().past().has_value());
}

/// Two redis-py tokens: version 1 UUIDs with the same node ID.
void LivePagesTest::holdersOnOneHostDiffer()
{
    const QByteArrayList tokens { "64796c5bdc1f11f09a3e0242ac110002", "7b20e4d1dc1f11f08c510242ac110002" };
    for (const QByteArray& token : tokens)
        m_live->hold("lock:py:" + token.left(1), token);
    QVERIFY(waitForHolds(4));
    const QString print = QString::fromLatin1(shownPrint(tokenPrintOf(tokens.first())));
    showHolds();
    const HistoryModel* model = m_live->part<HoldsPanel>()->model();
    QTRY_COMPARE_WITH_TIMEOUT(model->rowCount(), 4, patienceMs);
    const auto holder = [model](int role) {
        const QModelIndexList found = model->match(model->index(0, HistoryModel::Key), Qt::DisplayRole, u"lock:py:6"_s);
        return found.value(0).siblingAtColumn(HistoryModel::Holder).data(role).toString();
    };
    QVERIFY2(holder(Qt::DisplayRole).startsWith(print), qPrintable(holder(Qt::DisplayRole)));
    QVERIFY(holder(Qt::ToolTipRole).contains(print) && !holder(Qt::ToolTipRole).contains(u"64796c5b"));

    QAction* hint = m_live->part<QMenu>("storyExport")->actions().constLast();
    QCOMPARE(hint->text(), u"Record token &prefixes…");
    const QSignalSpy opened(m_live->action(ActionId::Preferences), &QAction::triggered);
    hint->trigger();
    QCOMPARE(opened.size(), 1);
    m_live->settings.setValue(Setting::RecordingTokenPrefix, true);
    m_live->window->applySettings();
    const auto reloadedHolder = [&] {
        m_live->part<HoldsPanel>()->reload();
        return holder(Qt::DisplayRole);
    };
    QTRY_VERIFY_WITH_TIMEOUT(reloadedHolder().startsWith(u"64796c5b"), patienceMs);
    QVERIFY(holder(Qt::ToolTipRole).contains(u"64796c5b"));
}

void LivePagesTest::aSmallHoldsPanelShowsTheEnding()
{
    m_live->host->shell.resize(720, 720);
    showHolds();
    const auto* page = m_live->part<HoldsPanel>();
    QTRY_COMPARE_WITH_TIMEOUT(page->model()->rowCount(), 2, patienceMs);
    const QTableView* view = page->view();
    QTRY_VERIFY_WITH_TIMEOUT(page->width() < 720
            && view->viewport()->rect().contains(view->visualRect(page->model()->index(0, HistoryModel::Ended))),
        patienceMs);
    QVERIFY(page->model()->index(0, HistoryModel::HeldFor).data(Qt::TextAlignmentRole).toInt() & Qt::AlignLeft);
}

void LivePagesTest::theFilterHasAnAlertButton()
{
    auto* button = m_live->window->filterBar()->findChild<QToolButton*>(u"alertOnFilterButton"_s);
    QVERIFY(button && !button->isVisible());
    m_live->window->filterBar()->setText(u"lock:order:*"_s);
    QVERIFY(button->isVisible());
    for (const bool isPresenting : { true, false }) {
        Presentation::instance().setOn(isPresenting);
        QCOMPARE(button->isVisible(), !isPresenting);
    }
    button->click();
    QVERIFY(m_live->part<AlertRulesDialog>());
    QVERIFY(std::ranges::any_of(m_live->part<AlertRulesDialog>()->findChildren<QLineEdit*>(),
        [](const QLineEdit* edit) { return edit->text() == u"lock:order:*"; }));
    m_live->window->filterBar()->setText({});
    QVERIFY(!button->isVisible());
}

void LivePagesTest::theRowMenuOpensTheLocksHistory()
{
    QAction* history = m_live->action(ActionId::ShowLockHistory);
    QVERIFY(!history->isEnabled());
    QTRY_COMPARE_WITH_TIMEOUT(m_live->window->model()->rowCount(), 2, patienceMs);
    const LockRecord lock = *m_live->window->model()->recordAt(1);
    m_live->window->view()->selectLock(lock.id);
    Q_EMIT m_live->window->view()->lockMenuRequested({});
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    QVERIFY(menu && menu->actions().contains(history));
    menu->close();
    history->trigger();
    m_live->part<StoryPage>()->showHoldsOf({});
    const auto* page = m_live->part<HoldsPanel>();
    QVERIFY(page && page->isVisible());
    QTRY_COMPARE_WITH_TIMEOUT(page->model()->rowCount(), 1, patienceMs);
    QCOMPARE(page->model()->index(0, HistoryModel::Key).data().toString(), QString::fromUtf8(lock.key));
}

void LivePagesTest::presentationModeHidesRecordedHolders()
{
    HoldsPanel page({});
    page.setFile(m_live->window->past()->keeper().file(), false);
    page.show();
    page.reload();
    QTRY_COMPARE_WITH_TIMEOUT(page.model()->rowCount(), 2, patienceMs);
    for (const bool isOn : { false, true }) {
        Presentation::instance().setOn(isOn);
        QCOMPARE(page.model()->index(0, HistoryModel::Holder).data().toString().contains(u"web-"), !isOn);
    }
}

void LivePagesTest::theServerPageHasEarlierRoundTrips()
{
    // This copy only shows when the window has had enough statuses.
    const auto history = std::make_shared<RateHistory>();
    const QMetaObject::Connection feed = connect(&session(), &Session::statusChanged, this,
        [this, history] { history->note(session().status(), QDateTime::currentMSecsSinceEpoch()); });
    const auto stop = qScopeGuard([&feed] { disconnect(feed); });
    const auto isMeasured
        = [](const RateHistory::Sample& sample) { return sample.values[size_t(Rate::RoundTrip)] > 0; };
    QTRY_VERIFY_WITH_TIMEOUT(std::ranges::count_if(history->samples(), isMeasured) >= 3, patienceMs);
    QVERIFY(!m_live->part<ServerPage>());
    m_live->action(ActionId::ShowServer)->trigger();
    const auto* page = m_live->part<ServerPage>();
    QVERIFY(page);
    QVERIFY(std::ranges::count_if(page->history().samples(), isMeasured) >= 2);
}

/// Shows the page large and light, and then small and dark.
void LivePagesTest::checkFit(QWidget& page, const QString& name)
{
    for (const auto& [size, mode] :
        { std::pair(QSize(1200, 760), ThemeMode::Light), std::pair(QSize(600, 520), ThemeMode::Dark) }) {
        page.resize(size);
        applyTheme(mode);
        for (int pass = 0; pass < 4; ++pass) // nested layouts settle one level at a time
            QCoreApplication::processEvents();
        if (const QString folder = qEnvironmentVariable("LOCKSCOPE_SCREENS_DIR"); !folder.isEmpty())
            page.grab().save(
                u"%1/%2-%3-%4.png"_s.arg(folder, name, QString::fromLatin1(QTest::currentDataTag())).arg(size.width()));
        QVERIFY2(page.size() == size && page.minimumSizeHint().width() <= size.width(), qPrintable(name));
        const QList<QScrollArea*> areas = page.findChildren<QScrollArea*>();
        for (const QScrollArea* area : areas)
            QVERIFY2(!area->isVisible() || area->widget()->width() <= area->viewport()->width(), qPrintable(name));
    }
}

void LivePagesTest::pagesFitASmallWindow_data()
{
    QTest::addColumn<QLocale>("language");
    QTest::newRow("en") << QLocale(u"en_US"_s);
    QTest::newRow("zh") << QLocale(u"zh_CN"_s); // last: the translation stays installed
}

void LivePagesTest::pagesFitASmallWindow()
{
    QFETCH(QLocale, language);
    installTranslations(*qApp, language);
    StressLabWindow lab(m_live->settings);
    lab.show();
    lab.setup()->setStrategy("set-nx");
    lab.setup()->useDemonstration();
    lab.setup()->setRunsChecks(false);
    checkFit(lab, u"lab-settings"_s);
    lab.start();
    QTRY_VERIFY_WITH_TIMEOUT(lab.view()->violations()->rowCount() > 0, patienceMs);
    lab.stop();
    QTRY_VERIFY_WITH_TIMEOUT(!lab.isRunning(), patienceMs);
    checkFit(lab, u"lab-run"_s);
    lab.showPage(StressLabWindow::Page::Comparison);
    checkFit(lab, u"lab-compare"_s);
    lab.hide();

    AlertWatch& alerts = m_live->part<AlertControl>()->watch();
    QTRY_COMPARE_WITH_TIMEOUT(alerts.firingCount(), 1, patienceMs);
    IncidentsPage panel({}, session(), m_live->settings, *m_live->part<AlertControl>(), *m_live->part<TimelineKeeper>(),
        *m_live->part<ProblemList>(), nullptr);
    AlertRulesDialog rules(alerts);
    HoldsPanel history({});
    history.setFile(m_live->window->past()->keeper().file(), false);
    DoctorPage doctor(session());
    for (QWidget* page : std::initializer_list<QWidget*> { &panel, &rules, &history, &doctor })
        page->show();
    history.reload();
    QTRY_VERIFY_WITH_TIMEOUT(!doctor.cards().isEmpty() && history.model()->rowCount() > 0, patienceMs);
    checkFit(panel, u"alerts"_s);
    checkFit(rules, u"rules"_s);
    checkFit(history, u"history"_s);
    history.resize(1200, 200); // short enough for a scroll bar
    const QTableView* holds = history.findChild<QTableView*>();
    QTRY_COMPARE_WITH_TIMEOUT(holds->horizontalHeader()->length(), holds->viewport()->width(), patienceMs);
    checkFit(doctor, u"doctor"_s);
}

} // namespace lockscope

QTEST_MAIN(lockscope::LivePagesTest)
#include "tst_livepages.moc"
