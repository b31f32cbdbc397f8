// SPDX-License-Identifier: GPL-3.0-or-later
#include "mainwindow/mainwindow.h"

#include "activity/activitypanel.h"
#include "alerts/alertcontrol.h"
#include "alerts/alertspanel.h"
#include "board/wallboard.h"
#include "common/clipboard.h"
#include "common/messagestrip.h"
#include "common/screenroom.h"
#include "common/sessiontrace.h"
#include "common/settings.h"
#include "connections/armstrip.h"
#include "connections/choicetarget.h"
#include "connections/completenessstrip.h"
#include "connections/connectionstrip.h"
#include "deployment/watchsession.h"
#include "families/familiesdialog.h"
#include "families/familyfaults.h"
#include "families/familyfilewatcher.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/filterbar.h"
#include "locktable/groupspanel.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "locktable/viewsmenu.h"
#include "mainwindow/connectioncontrol.h"
#include "mainwindow/detailscontrol.h"
#include "mainwindow/guide.h"
#include "mainwindow/helpdialogs.h"
#include "mainwindow/mainmenu.h"
#include "mainwindow/operationcontrol.h"
#include "mainwindow/pagelist.h"
#include "mainwindow/pastcontrol.h"
#include "mainwindow/presentationswitch.h"
#include "mainwindow/serverwindows.h"
#include "mainwindow/statuspanel.h"
#include "mainwindow/tablecontrol.h"
#include "mainwindow/tracecontrol.h"
#include "operations/heldlocksquestion.h"
#include "operations/holdingspanel.h"
#include "past/recordingkeeper.h"
#include "past/recordingsign.h"

#include <QActionGroup>
#include <QApplication>
#include <QCloseEvent>
#include <QDockWidget>
#include <QMenu>
#include <QMenuBar>
#include <QSplitter>
#include <QStatusBar>
#include <QTimer>
#include <QToolBar>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace lockscope {

namespace {

constexpr std::chrono::milliseconds frameTime { 16 };
constexpr QSize defaultSize { 1280, 800 };
constexpr int detailsWidth = 310;
constexpr int narrowestBar = 800; // below what it wants when all is said; the filter gives way
constexpr int activityHeight = 190;
constexpr int roomForActivity = 700; // the table needs it in a lower window
constexpr int settingsVersion = 1; // of the docks' layout

} // namespace

MainWindow::MainWindow(DeploymentFactory factory, Settings& settings, const Options& options, QWidget* parent)
    : QMainWindow(parent)
    , m_settings(settings)
    , m_options(options)
    , m_session(new Session(this))
    , m_registry(new ActionRegistry(this))
    , m_pages(new PageList(*m_registry, this))
    , m_notice(new MessageStrip(this))
    , m_heldLocks(new HeldLocks(*m_session, this))
    , m_alerts(new AlertControl(this))
    , m_activity(new ActivityModel(ActivityModel::defaultCapacity, this))
    , m_activityPanel(new ActivityPanel(m_activity, m_registry->action(ActionId::PauseActivity),
          m_registry->action(ActionId::SelectedActivity), this))
    , m_statusPanel(new StatusPanel(*m_session, statusBar()))
    , m_families(new MessageStrip(this))
    , m_linkQuestion(new MessageStrip(this))
{
    const WindowContext context { this, *m_session, *m_registry, *m_pages, settings, *m_notice, options.auditFile };
    m_connection = new ConnectionControl(
        context, std::move(factory), *m_heldLocks, { options.alwaysReadOnly, options.rememberConnections });
    m_connection->useBudgetOf(*m_statusPanel->loadMeter(), options.verifyRate);
    m_table = new TableControl(context);
    m_past = new PastControl(*m_session, *m_registry, settings, { options.records, options.auditFile }, this);
    m_details = new DetailsControl(context, m_connection->connector(), *m_table, m_past->keeper());
    m_operations = new OperationControl(context, *m_heldLocks, *m_table, *details());
    m_guide = new Guide(*m_session, m_connection->connector(), *m_table, *details(), *m_notice, *m_linkQuestion, this);
    auto* serverWindows = new ServerWindows(context, m_connection->connector());
    connect(serverWindows, &ServerWindows::recordingRequested, this, &MainWindow::recordingRequested);
    new TraceControl(context, *m_table, *details());
    new PresentationSwitch(context);
    buildBar();
    buildCentre();
    buildDocks();
    buildMenus();
    wireActions();
    wireTable();
    wireGuide();
    wireAlerts();
    wireSession();
    wirePast();
    restoreSettings();
    m_session->setDeployment(nullptr);
    setTabOrder(filterBar()->focusProxy(), view());
    view()->setFocus();
}

// Those who subscribe to the session, or are shown what the window owns, must not outlive either.
MainWindow::~MainWindow()
{
    m_session->setDeployment(nullptr);
    delete m_pages;
    delete m_connection;
}

LockTableModel* MainWindow::model() const { return m_table->model(); }

LockTableView* MainWindow::view() const { return m_table->view(); }

FilterBar* MainWindow::filterBar() const { return m_table->filterBar(); }

LockDetailsPanel* MainWindow::details() const { return m_details->panel(); }

ForceReleaseController* MainWindow::forceRelease() const { return m_operations->forceRelease(); }

void MainWindow::setFamilyFile(FamilyFileWatcher& file)
{
    m_registry->action(ActionId::LockFamilies)->setEnabled(true);
    m_pages->addWindow(ActionId::LockFamilies, [this, &file] {
        auto* dialog = new FamiliesDialog(file, *m_session, this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        return dialog;
    });
    connect(&file, &FamilyFileWatcher::installed, this, [this] {
        if (deployment())
            deployment()->useNewFamilies();
    });
    followFamilyFaults(file, *m_families);
}

void MainWindow::setConnections(const SavedConnectionsFile& book, SecretStore& secrets)
{
    m_connection->setBook(book, secrets);
}

void MainWindow::openConnections() { m_pages->open(ActionId::Connections); }

void MainWindow::connectTo(const ConnectionChoice& choice) { m_connection->connector().connectTo(choice); }

void MainWindow::connectNoted(const ConnectionChoice& choice, const QString& note)
{
    m_connection->connector().connectNoted(choice, note);
}

void MainWindow::connectSaved(const SavedConnection& connection, const ConnectionChoice& wanted)
{
    m_connection->connector().connectSaved(connection, wanted);
}

void MainWindow::openLink(const LockLink& link, Environment environment) { m_guide->openLink(link, environment); }

// One row above everything: which server, how whole the picture is, what is looked for, and the main actions.
void MainWindow::buildBar()
{
    auto* content = new QWidget(this);
    content->setMinimumWidth(narrowestBar); // bad news must not push the window over the edge of the screen
    auto* row = new QHBoxLayout;
    row->setContentsMargins(8, 4, 8, 4);
    row->setSpacing(12);
    row->addWidget(m_connection->server());
    row->addWidget(m_connection->completeness());
    row->addWidget(m_alerts->badge());
    row->addWidget(filterBar(), 1);
    for (const ActionId id : { ActionId::Trace, ActionId::Acquire, ActionId::ForceRelease }) {
        auto* button = new QToolButton(content);
        button->setDefaultAction(m_registry->action(id));
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        row->addWidget(button);
    }
    auto* layout = new QVBoxLayout(content);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_connection->armStrip());
    layout->addLayout(row);
    QToolBar* bar = addToolBar(tr("Actions"));
    bar->setObjectName(QStringLiteral("toolBar"));
    bar->setMovable(false);
    // How complete the list is must not be hidden by a click.
    bar->toggleViewAction()->setEnabled(false);
    bar->addWidget(content);
}

void MainWindow::buildCentre()
{
    m_notice->setClosable(true);
    m_linkQuestion->hide();
    auto* centre = new QWidget(this);
    auto* layout = new QVBoxLayout(centre);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_linkQuestion);
    layout->addWidget(m_past->strip());
    for (QWidget* strip : m_connection->strips())
        layout->addWidget(strip);
    layout->addWidget(m_families);
    layout->addWidget(m_notice);
    layout->addWidget(m_operations->undoStrip());
    layout->addWidget(filterBar()->remarks());
    auto* splitter = new QSplitter(Qt::Vertical, this);
    splitter->setObjectName(QStringLiteral("timelineSplitter"));
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(view());
    splitter->addWidget(m_past->timeline());
    splitter->setStretchFactor(0, 1);
    connect(m_registry->action(ActionId::ShowTimeline), &QAction::toggled, splitter, [this, splitter] {
        const int wanted = m_past->timeline()->sizeHint().height();
        splitter->setSizes({ splitter->height() - wanted, wanted });
    });
    layout->addWidget(splitter, 1);
    statusBar()->insertPermanentWidget(0, m_past->sign());
    setCentralWidget(centre);
}

void MainWindow::buildDocks()
{
    const auto add = [this](ActionId id, const char* name, QWidget* content, Qt::DockWidgetArea area) {
        return m_pages->addDock(id, QString::fromLatin1(name), content, area);
    };
    QDockWidget* shownLock = add(ActionId::ShowDetails, "detailsDock", details(), Qt::RightDockWidgetArea);
    QDockWidget* activity = add(ActionId::ShowActivity, "activityDock", m_activityPanel, Qt::BottomDockWidgetArea);
    add(ActionId::ShowGroups, "groupsDock", m_table->groups(), Qt::LeftDockWidgetArea)->hide();
    QDockWidget* holdings
        = add(ActionId::ShowHoldings, "holdingsDock", m_operations->holdings(), Qt::RightDockWidgetArea);
    tabifyDockWidget(shownLock, holdings);
    holdings->hide();
    QDockWidget* alerts = add(ActionId::ShowAlerts, "alertsDock", m_alerts->panel(), Qt::BottomDockWidgetArea);
    tabifyDockWidget(activity, alerts);
    alerts->hide();
    // The details use the whole height: they have more lines than the stream is worth.
    setCorner(Qt::BottomRightCorner, Qt::RightDockWidgetArea);
    leaveCopyKeyToText(*this);
    for (QDockWidget* dock : m_pages->docks())
        leaveCopyKeyToText(*dock); // one that floats is a window of its own
}

void MainWindow::buildMenus()
{
    auto* lockMenu = new QMenu(this);
    for (const ActionId id : { ActionId::ForceRelease, ActionId::Acquire, ActionId::Trace, ActionId::Look,
             ActionId::Why, ActionId::ShowValue, ActionId::ShowHolder })
        lockMenu->addAction(m_registry->action(id));
    lockMenu->addSeparator();
    lockMenu->addMenu(m_details->copyMenu());
    lockMenu->addMenu(m_table->markMenu());
    connect(view(), &LockTableView::lockMenuRequested, lockMenu, [lockMenu](const QPoint& at) { lockMenu->popup(at); });
    buildMainMenu(*menuBar(), *m_registry,
        { m_details->copyMenu(), view()->columnMenu(), view()->sortMenu(), m_table->viewsMenu() });
}

void MainWindow::wireActions()
{
    const auto on
        = [this](ActionId id, auto slot) { connect(m_registry->action(id), &QAction::triggered, this, slot); };
    m_registry->action(ActionId::LockFamilies)->setEnabled(false); // until there is a file
    on(ActionId::NewWindow, [this] { Q_EMIT newWindowRequested(std::nullopt, QString()); });
    on(ActionId::Quit, [] { QApplication::closeAllWindows(); });
    on(ActionId::GoTo, [this] { m_guide->ask(*menuBar()); });
    on(ActionId::WallBoard, &MainWindow::toggleBoard);
    on(ActionId::FullScreen, [this](bool full) { setWindowState(windowState().setFlag(Qt::WindowFullScreen, full)); });
    on(ActionId::Shortcuts, [this] { showShortcuts(*m_registry, this); });
    on(ActionId::About, [this] { showAbout(this); });
    auto* themes = new QActionGroup(this);
    for (const ThemeMode mode : { ThemeMode::System, ThemeMode::Light, ThemeMode::Dark }) {
        QAction* action = themes->addAction(m_registry->action(ActionId(int(ActionId::ThemeSystem) + int(mode))));
        action->setChecked(mode == appliedTheme());
        connect(action, &QAction::triggered, this, [this, mode] {
            m_settings.setThemeMode(mode);
            applyTheme(mode);
        });
    }
}

void MainWindow::wireTable()
{
    connect(view(), &LockTableView::currentLockChanged, this, &MainWindow::showCurrentLock);
    connect(view(), &LockTableView::lockActivated, this, [this] {
        m_pages->open(ActionId::ShowDetails);
        details()->look();
    });
    connect(view(), &LockTableView::visibleLocksChanged, this, &MainWindow::tellVisibleLocks);
    connect(view(), &LockTableView::pausedChanged, m_statusPanel, &StatusPanel::setPaused);
    connect(view(), &LockTableView::pausedChanged, this, &MainWindow::showPaused);
    connect(m_session, &Session::statusChanged, this, &MainWindow::showPaused);
    connect(m_activityPanel, &ActivityPanel::keyActivated, this,
        [this](const QByteArray& key, qint32 database, quint16 node) {
            if (!m_table->select(key, database, node))
                m_table->tellMissing(key);
        });
}

void MainWindow::wireGuide()
{
    connect(m_guide, &Guide::led, this, [this] { m_pages->open(ActionId::ShowDetails); });
}

void MainWindow::wireAlerts()
{
    connect(filterBar(), &FilterBar::filterChanged, this, [this] { m_alerts->setFilter(filterBar()->text()); });
    connect(m_alerts, &AlertControl::panelWanted, this, [this] { m_pages->open(ActionId::ShowAlerts); });
    connect(m_alerts, &AlertControl::noticesChanged, this, [this] { model()->setNoticed(m_alerts->noticedLocks()); });
    connect(m_alerts, &AlertControl::lockWanted, this, [this](const NoticedLock& lock) {
        if (model()->rowOf(lock.id) >= 0)
            view()->selectLock(lock.id);
        else
            m_table->tellMissing(lock.key);
    });
}

void MainWindow::wireSession()
{
    const Connector& connector = m_connection->connector();
    connect(&connector, &Connector::aboutToConnect, this, [this, &connector] {
        m_past->keeper().setServers(connector.choice().masters());
        m_table->setUser(connector.choice().spec.user);
    });
    connect(&connector, &Connector::newWindowRequested, this, &MainWindow::newWindowRequested);
    connect(m_connection, &ConnectionControl::failed, this, &MainWindow::connectionFailed);
    connect(m_session, &Session::deploymentChanged, this, &MainWindow::followDeployment);
}

void MainWindow::wirePast()
{
    m_pages->addWindow(ActionId::ShowHistory, [this] { return m_past->makeHistory(); });
    connect(m_past, &PastControl::momentRead, this, [this](LockDelta all) { showLocks(std::move(all)); });
    connect(m_past, &PastControl::lockWanted, this,
        [this](const LockName& lock) { m_table->select(lock.key, lock.database); });
    connect(m_past, &PastControl::failed, m_notice, &MessageStrip::showError);
    connect(m_past, &PastControl::fileOpened, m_connection, &ConnectionControl::setRecording);
    connect(m_session, &Session::momentChanged, this, [this] {
        const qint64 until = m_session->past() ? m_session->past()->atMs : 0;
        m_activity->setUntil(until);
        details()->showEventsUntil(until);
    });
}

void MainWindow::followDeployment()
{
    m_watch.reset();
    m_activity->clear();
    m_activityPanel->setSelectedLock(std::nullopt);
    if (!deployment())
        return;
    const ConnectionChoice& choice = m_connection->connector().choice();
    WatchSession::Options options { choice.masters(), commandTarget(choice), frameTime };
    options.consumer = [this](LockDelta&& delta) { showDelta(std::move(delta)); };
    options.windowAlerts = &m_alerts->watch();
    if (Result<std::unique_ptr<WatchSession>> opened = WatchSession::open(*deployment(), std::move(options)))
        m_watch = std::move(*opened);
    else
        m_notice->showError(opened.error());
}

void MainWindow::showDelta(LockDelta&& delta)
{
    const auto events = std::make_shared<const std::vector<LockEvent>>(delta.events);
    m_activity->append(events);
    details()->appendEvents(events);
    m_session->trace().flow().take(delta);
    const WatchStatus status = delta.status;
    const LockId next = m_guide->nextHold(delta.changed);
    const bool isShown = !m_past->holdsBack(delta);
    if (isShown)
        showLocks(std::move(delta));
    m_session->setStatus(status);
    if (isShown && next.isValid())
        m_guide->follow(next);
    Q_EMIT statusShown();
}

// Where all is told anew, locks have other ids: the shown one is found again by its name.
void MainWindow::showLocks(LockDelta&& delta)
{
    const std::optional<LockRecord>& shown = details()->lock();
    if (!shown || !delta.reset) {
        m_table->apply(std::move(delta));
        if (shown)
            details()->updateLock(model()->record(shown->id));
        return;
    }
    const auto same = std::find_if(delta.changed.begin(), delta.changed.end(),
        [&shown](const SharedLock& lock) { return lock->key == shown->key && lock->database == shown->database; });
    const SharedLock found = same == delta.changed.end() ? SharedLock() : *same;
    m_table->apply(std::move(delta));
    details()->updateLock(found ? &*found : nullptr);
    if (found)
        view()->selectLock(found->id);
}

void MainWindow::showPaused()
{
    m_connection->completeness()->setPaused(
        view()->isPaused() ? std::optional<qsizetype>(model()->heldBackCount()) : std::nullopt);
}

void MainWindow::showCurrentLock()
{
    const QModelIndex current = view()->currentIndex();
    // What the row shows, even where its lock has just ended: what is copied must be what is aimed at.
    const LockRecord* record = current.isValid() ? model()->recordAt(current.row()) : nullptr;
    if (!record)
        return;
    details()->showLock(*record);
    if (model()->isGhost(current.row()))
        details()->updateLock(nullptr);
    m_activityPanel->setSelectedLock(ActivityFilter { record->key, record->database, record->node });
    m_past->setLock(LockName { record->key, record->database });
    tellVisibleLocks();
}

// The selected lock counts as seen, wherever it is: its details are on screen.
void MainWindow::tellVisibleLocks()
{
    if (!deployment() || m_session->past())
        return;
    std::vector<LockId> ids = view()->visibleLocks();
    const std::optional<LockRecord>& shown = details()->lock();
    if (shown && shown->id.isValid() && !details()->isGone()
        && std::find(ids.begin(), ids.end(), shown->id) == ids.end())
        ids.insert(ids.begin(), shown->id);
    deployment()->setVisibleLocks(ids);
}

void MainWindow::toggleBoard()
{
    if (m_board) {
        m_board->close();
        return;
    }
    m_board = new WallBoard(*m_session, *model(), this);
    m_board->setAttribute(Qt::WA_DeleteOnClose);
    m_board->addAction(m_registry->action(ActionId::WallBoard)); // its key closes it, too
    m_board->show();
}

void MainWindow::restoreSettings()
{
    resize(fitToScreen(*this, defaultSize));
    QDockWidget* activity = m_pages->dock(ActionId::ShowActivity);
    activity->setVisible(height() >= roomForActivity);
    resizeDocks({ m_pages->dock(ActionId::ShowDetails) }, { detailsWidth }, Qt::Horizontal);
    resizeDocks({ activity }, { activityHeight }, Qt::Vertical);
    restoreGeometry(m_settings.bytes(Setting::WindowGeometry));
    restoreState(m_settings.bytes(Setting::WindowState), settingsVersion);
    view()->restoreLayout(m_settings.bytes(Setting::TableLayout));
    m_activityPanel->restoreLayout(m_settings.bytes(Setting::ActivityLayout));
    m_pages->checkActions();
}

void MainWindow::saveSettings()
{
    m_settings.setValue(Setting::WindowGeometry, saveGeometry());
    m_settings.setValue(Setting::WindowState, saveState(settingsVersion));
    m_settings.setValue(Setting::TableLayout, view()->saveLayout());
    m_settings.setValue(Setting::ActivityLayout, m_activityPanel->saveLayout());
}

void MainWindow::changeEvent(QEvent* event)
{
    QMainWindow::changeEvent(event);
    if (event->type() == QEvent::WindowStateChange)
        m_registry->action(ActionId::FullScreen)->setChecked(isFullScreen());
}

void MainWindow::end()
{
    connect(m_heldLocks, &HeldLocks::allReleased, this, [this] {
        m_mayClose = true;
        close();
    });
    m_heldLocks->releaseAll();
}

void MainWindow::closeEvent(QCloseEvent* event)
{
    if (!m_mayClose && !mayLeave(*m_heldLocks)) {
        event->ignore();
        afterHeldLocks(*m_heldLocks, this, [this] {
            m_mayClose = true;
            close();
        });
        return;
    }
    saveSettings();
    QMainWindow::closeEvent(event);
}

} // namespace lockscope
