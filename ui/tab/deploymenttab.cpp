// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/deploymenttab.h"

#include "alerts/alertcontrol.h"
#include "board/wallboard.h"
#include "common/clipboard.h"
#include "common/presentation.h"
#include "common/sessiontrace.h"
#include "common/settings.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaindialog.h"
#include "common/widgets/separatorline.h"
#include "common/widgets/taborder.h"
#include "connections/armstrip.h"
#include "connections/choicetarget.h"
#include "connections/connectionstrip.h"
#include "connections/passwordform.h"
#include "deployment/watchsession.h"
#include "families/familiesdialog.h"
#include "families/familyfaults.h"
#include "families/familyfilewatcher.h"
#include "incidents/diagnosismessage.h"
#include "incidents/incidentspage.h"
#include "incidents/timelinekeeper.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/filterbar.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "locktable/possiblesection.h"
#include "locktable/trendsampler.h"
#include "locktable/viewsmenu.h"
#include "operations/heldlocks.h"
#include "operations/heldlocksquestion.h"
#include "past/recordingkeeper.h"
#include "past/recordingsign.h"
#include "problems/answerline.h"
#include "problems/diagnosequestion.h"
#include "problems/groupdeclarer.h"
#include "problems/problemlist.h"
#include "story/searchresults.h"
#include "tab/activitycontrol.h"
#include "tab/announcementstrip.h"
#include "tab/bannerarea.h"
#include "tab/connectioncontrol.h"
#include "tab/detailscontrol.h"
#include "tab/guide.h"
#include "tab/lockspage.h"
#include "tab/mainmenu.h"
#include "tab/monitorcontrol.h"
#include "tab/operationcontrol.h"
#include "tab/pagebar.h"
#include "tab/pagelist.h"
#include "tab/pagesubject.h"
#include "tab/pastcontrol.h"
#include "tab/presentationswitch.h"
#include "tab/problemcontrol.h"
#include "tab/releasemessage.h"
#include "tab/requestcontrol.h"
#include "tab/rowcontrol.h"
#include "tab/serverwindows.h"
#include "tab/statusitem.h"
#include "tab/storycontrol.h"
#include "tab/tablecontrol.h"

#include <QCloseEvent>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QStackedWidget>
#include <QStatusBar>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace lockscope {

namespace {

constexpr std::chrono::milliseconds frameTime { 16 };

/// Keys that act on the lock table. On other pages they belong to the page.
bool isKeyOfLockTable(const QKeyEvent& event)
{
    return event.matches(QKeySequence::Copy) || event.key() == Qt::Key_Delete || event.key() == Qt::Key_F5
        || event.key() == Qt::Key_Escape;
}

} // namespace

DeploymentTab::DeploymentTab(const Services& services, const ActionRegistry& application, QWidget* parent)
    : QWidget(parent)
    , m_settings(services.settings)
    , m_options(services.options)
    , m_session(new Session(this))
    , m_registry(new ActionRegistry(application, this))
    , m_pages(new PageList(*m_registry, this))
    , m_notice(new MessageStrip(this))
    , m_heldLocks(new HeldLocks(*m_session, this))
    , m_alerts(new AlertControl(this))
    , m_statusBar(new QStatusBar(this))
    , m_families(new MessageStrip(this))
    , m_linkQuestion(new MessageStrip(this))
{
    const WindowContext context { this, *m_session, *m_registry, *m_pages, m_settings, *m_notice, m_options.auditFile };
    m_connection = new ConnectionControl(context, services.factory, *m_heldLocks,
        { services.book, services.secrets, m_options.alwaysReadOnly, m_options.rememberConnections });
    m_table = new TableControl(context);
    m_past = new PastControl(*m_session, *m_registry, m_settings, { m_options.records, m_options.auditFile }, this);
    m_details = new DetailsControl(context, m_connection->connector(), *m_table, m_past->keeper());
    PageSubject& subject = m_details->subject();
    m_operations = new OperationControl(context, subject, *m_heldLocks, *m_table, *details());
    m_guide = new Guide(*m_session, m_connection->connector(), *m_table, *details(), *m_notice, *m_linkQuestion, this);
    auto* serverWindows = new ServerWindows(context, m_connection->connector(), *model());
    connect(serverWindows, &ServerWindows::recordingRequested, this, &DeploymentTab::recordingRequested);
    buildLocksPage(context);
    new RequestControl(context, subject, *m_table, *m_guide, *m_operations, *m_story, *serverWindows);
    buildCentre();
    wireTimeline();
    buildStatusBar();
    new PresentationSwitch(context, *m_banners);
    buildMenus();
    wireActions();
    wireTable();
    wireGuide();
    wireAlerts();
    wireSession();
    wirePast();
    m_pages->addPage(ActionId::ShowIncidents, [this] { return makeIncidentsPage(); });
    restoreSettings();
    m_session->setDeployment(nullptr);
    orderFocus();
    view()->setFocus();
}

// Those who subscribe to the session, or are shown what the window owns, must not outlive either.
DeploymentTab::~DeploymentTab()
{
    blockSignals(true);
    m_session->setDeployment(nullptr);
    blockSignals(false);
    delete m_pages;
    delete m_connection;
}

Connector& DeploymentTab::connector() const { return m_connection->connector(); }

LockTableModel* DeploymentTab::model() const { return m_table->model(); }

LockTableView* DeploymentTab::view() const { return m_table->view(); }

FilterBar* DeploymentTab::filterBar() const { return m_table->filterBar(); }

LockDetailsPanel* DeploymentTab::details() const { return m_details->panel(); }

ForceReleaseController* DeploymentTab::forceRelease() const { return m_operations->forceRelease(); }

void DeploymentTab::setFamilyFile(FamilyFileWatcher& file)
{
    m_registry->action(ActionId::LockFamilies)->setEnabled(true);
    m_pages->addWindow(
        ActionId::LockFamilies, [this, &file] { return deletedOnClose(new FamiliesDialog(file, *m_session, this)); });
    connect(&file, &FamilyFileWatcher::installed, this, [this] {
        if (deployment())
            deployment()->useNewFamilies();
    });
    followFamilyFaults(file, *m_families);
    m_monitor->declarer().setFile(file);
}

void DeploymentTab::connectTo(const ConnectionChoice& choice) { m_connection->connector().connectTo(choice); }

void DeploymentTab::connectNoted(const ConnectionChoice& choice, const QString& note)
{
    m_connection->connector().connectNoted(choice, note);
}

void DeploymentTab::connectSaved(const SavedConnection& connection, const ConnectionChoice& wanted)
{
    m_connection->connector().connectSaved(connection, wanted);
}

void DeploymentTab::openLink(const LockLink& link, Environment environment) { m_guide->openLink(link, environment); }

void DeploymentTab::showLock(LockId id)
{
    m_pages->open(ActionId::FocusTable);
    m_guide->showLock(id);
}

void DeploymentTab::search(const QString& text)
{
    m_pages->open(ActionId::FocusTable);
    filterBar()->focusSearch();
    filterBar()->setText(text);
    m_story->results()->chooseFirst();
    m_guide->showTyped();
}

void DeploymentTab::openGoTo(JumpScope scope)
{
    scope.places += placesInMenus(m_menus, *m_registry);
    if (view()->isVisible()) // on another page, the command would act on a row that the user cannot see
        addPlacesOfSelection(scope.places, m_rows->menu());
    m_guide->ask(scope);
}

void DeploymentTab::buildLocksPage(const WindowContext& context)
{
    m_monitor = new MonitorControl(context, *m_table, connector().choice());
    m_problems = new ProblemControl(context, connector(), *m_table);
    ProblemList* problems = m_monitor->problems();
    m_rows = new RowControl(context,
        { *problems, *m_table, *details(), *m_details->copyMenu(), m_monitor->declarer(), connector(),
            m_operations->ownLocks() });
    const auto* activity = new ActivityControl(context, *m_table, m_monitor->sampler(), *m_past);
    connect(activity, &ActivityControl::summed, m_monitor, &MonitorControl::setActivity);
    m_story
        = new StoryControl(context, *m_table, m_details->subject(), *m_past, *activity->pane(), m_monitor->sampler());
    m_locksPage = new LocksPage(context,
        { m_monitor->answer(), filterBar(), view(), details(), details()->takeHeading(), m_table->holderHint(),
            m_table->possibleLocks(), m_story->results(), m_rows->menu(), m_rows->normalAction(), activity->pane() });
    connect(m_story, &StoryControl::activityWanted, m_locksPage, &LocksPage::showActivity);

    model()->setGrouping(m_locksPage->grouping());
    connect(m_locksPage, &LocksPage::groupingChanged, view(), &LockTableView::releasePointer);
    connect(m_locksPage, &LocksPage::groupingChanged, model(), &LockTableModel::setGrouping);
    connect(details(), &LockDetailsPanel::lockChanged, m_locksPage,
        [this] { m_locksPage->setHasLock(details()->lock() || details()->hasFinding()); });
    connect(m_locksPage, &LocksPage::detailsClosed, this, [this] {
        view()->setFocus(Qt::OtherFocusReason);
        m_rows->clear();
    });
    connect(m_locksPage, &LocksPage::listHidden, m_rows, &RowControl::clear);
    connect(view()->selectionModel(), &QItemSelectionModel::selectionChanged, m_locksPage, [this] {
        if (view()->selectionModel()->hasSelection())
            m_locksPage->showList();
    });
    leaveCopyKeyToText(*this);
}

void DeploymentTab::buildCentre()
{
    m_notice->setKeepsWarnings();
    m_linkQuestion->hide();
    // Outside the pages, because they concern the whole deployment.
    auto* content = new QVBoxLayout;
    m_banners = new BannerArea(*content, this);
    m_banners->add(m_linkQuestion, BannerArea::Kind::Question);
    m_banners->add(m_problems->question(), BannerArea::Kind::Question);
    m_connection->addBanners(*m_banners);
    m_banners->add(m_monitor->declarer().strip(), BannerArea::Kind::Result);
    m_families->setObjectName(QStringLiteral("familyFaults"));
    m_banners->add(m_families, BannerArea::Kind::Listed);
    m_monitor->listHintsOf(*m_banners);
    m_announcements = makeAnnouncementStrip(this);
    m_banners->add(m_announcements, BannerArea::Kind::News);
    m_banners->add(m_notice, BannerArea::Kind::Result);
    if (const QStringList faults = m_settings.faults(); !faults.isEmpty())
        m_notice->showMessage(Tone::Warning, tr("The settings file has errors."), faults.mid(0, 3).join(u'\n'));
    m_banners->add(m_operations->undoStrip(), BannerArea::Kind::Private);
    m_pageBar = new PageBar(*m_registry, *m_pages, this);
    connect(m_pageBar, &PageBar::pageClicked, this, [this](ActionId page) {
        if (page == ActionId::FocusTable)
            m_locksPage->showList();
    });
    addParts(content,
        { m_past->strip(), m_pageBar->viewBar(), { m_pages->stack(), 1 }, { m_connection->passwordForm(), 1 } });
    auto* row = new QHBoxLayout;
    addParts(row, { m_pageBar, { content, 1 } });
    auto* layout = flushLayout<QVBoxLayout>(this, 0);
    addParts(layout, { m_connection->armStrip(), { row, 1 } });
    addParts(layout, { separatorLine(this), m_statusBar });
}

void DeploymentTab::buildStatusBar()
{
    // Bad news must not push the window over the edge of the screen.
    m_connection->server()->setMinimumWidth(1);
    m_connection->server()->setContentsMargins(tightMargin, 0, 0, 0);
    statusBar()->addWidget(m_connection->server());
    statusBar()->addPermanentWidget(m_connection->statusItem());
    statusBar()->addPermanentWidget(m_past->sign());
    statusBar()->setSizeGripEnabled(false);
    statusBar()->setContentsMargins(tightMargin, 0, controlSpacing, 0);
    connect(m_past->sign(), &RecordingSign::preferencesWanted, m_registry->action(ActionId::Preferences),
        &QAction::trigger);
}

// Tab follows the layout, except that the filter leads straight to its matches.
void DeploymentTab::orderFocus()
{
    QList<QWidget*> stops = tabStops(layout());
    stops.removeAll(filterBar()->searchBox());
    stops.insert(stops.indexOf(view()), filterBar()->searchBox());

    // The messages float, so no layout has them. They come before every page.
    const auto isOnPage = [this](const QWidget* stop) { return m_pages->stack()->isAncestorOf(stop); };
    qsizetype place = std::ranges::find_if(stops, isOnPage) - stops.begin();
    for (const QList<QWidget*> messages = tabStops(m_banners->layout()); QWidget * stop : messages)
        stops.insert(place++, stop);

    for (qsizetype i = 1; i < stops.size(); ++i)
        setTabOrder(stops.at(i - 1), stops.at(i));
    // A page that is created later joins the end of the chain, behind the status bar.
    connect(m_pages, &PageList::pageCreated, this, [this](const QWidget* page) {
        QWidget* last = window()->previousInFocusChain();
        while (last != window() && !(page->isAncestorOf(last) && (last->focusPolicy() & Qt::TabFocus)))
            last = last->previousInFocusChain();
        if (last != window()) {
            setTabOrder(last, m_connection->statusItem());
            setTabOrder(m_connection->statusItem(), m_past->sign());
        }
    });
}

void DeploymentTab::buildMenus()
{
    m_menus = makeMainMenus(*m_registry,
        { m_details->copyMenu(), view()->columnMenu(), view()->sortMenu(), m_locksPage->groupingMenu(),
            m_table->viewsMenu() },
        this);
}

void DeploymentTab::wireActions()
{
    const auto on
        = [this](ActionId id, auto slot) { connect(m_registry->action(id), &QAction::triggered, this, slot); };
    m_registry->action(ActionId::LockFamilies)->setEnabled(false); // until there is a file
    on(ActionId::WallBoard, &DeploymentTab::toggleBoard);
    on(ActionId::CloseTab, &QWidget::close);
    on(ActionId::Filter, [this] {
        view()->releasePointer(); // the user is about to ask for other rows
        m_pages->open(ActionId::FocusTable);
        filterBar()->focusSearch();
    });
    for (const ActionId id :
        { ActionId::ShowHolder, ActionId::PauseTable, ActionId::OpenViews, ActionId::ChooseColumns })
        on(id, [this] { m_pages->open(ActionId::FocusTable); });
}

void DeploymentTab::wireTable()
{
    connect(view(), &LockTableView::currentLockChanged, this, &DeploymentTab::showCurrentLock);
    connect(view(), &LockTableView::lockActivated, this, [this] {
        if (details()->isVisible())
            return m_registry->action(ActionId::ShowLockHistory)->trigger();
        m_pages->open(ActionId::ShowDetails);
        details()->look();
    });
    connect(view(), &LockTableView::visibleLocksChanged, this, &DeploymentTab::tellVisibleLocks);
    connect(view(), &LockTableView::pausedChanged, this, &DeploymentTab::showPaused);
    connect(m_session, &Session::statusChanged, this, &DeploymentTab::showPaused);
}

void DeploymentTab::wireGuide()
{
    connect(m_guide, &Guide::led, this, [this] { m_pages->open(ActionId::ShowDetails); });
    connect(static_cast<QLineEdit*>(filterBar()->searchBox()), &QLineEdit::returnPressed, m_guide, &Guide::showTyped);
}

void DeploymentTab::wireAlerts()
{
    QAction* onFilter = m_registry->action(ActionId::AlertOnFilter);
    onFilter->setEnabled(false);
    connect(onFilter, &QAction::triggered, this, [this] { m_alerts->openRules(filterBar()->text().trimmed()); });
    connect(filterBar(), &FilterBar::filterChanged, this,
        [this, onFilter] { onFilter->setEnabled(!filterBar()->text().trimmed().isEmpty()); });
    connect(m_registry->action(ActionId::AlertRules), &QAction::triggered, this, [this] { m_alerts->openRules({}); });
    connect(m_registry->action(ActionId::Silences), &QAction::triggered, this, [this] { m_alerts->openSilences({}); });
    const auto showAlert = [this](const QString& noticeId) {
        static_cast<IncidentsPage*>(m_pages->open(ActionId::ShowIncidents))->selectAlert(noticeId);
    };
    connect(m_registry->action(ActionId::ShowAlerts), &QAction::triggered, this, [showAlert] { showAlert({}); });
    connect(m_alerts, &AlertControl::noticeWanted, this, &DeploymentTab::attentionWanted);
    connect(m_alerts, &AlertControl::noticeWanted, this, showAlert);
    connect(m_alerts, &AlertControl::noticesChanged, this, &DeploymentTab::updateSummary);
}

void DeploymentTab::wireSession()
{
    const Connector& connector = m_connection->connector();
    connect(&connector, &Connector::aboutToConnect, this, [this, &connector] {
        m_past->keeper().setServers(connector.choice().masters());
        m_past->keeper().setRecorder(
            connector.choice().recorder, connector.choice().databases, commandTarget(connector.choice()));
        m_table->setUser(connector.choice().spec.user);
    });
    connect(&connector, &Connector::renamed, this, &DeploymentTab::updateSummary);
    connect(m_connection, &ConnectionControl::failed, this, &DeploymentTab::connectionFailed);
    connect(m_session, &Session::deploymentChanged, this, &DeploymentTab::followDeployment);
    connect(m_session, &Session::statusChanged, this, &DeploymentTab::updateSummary);
    connect(m_heldLocks, &HeldLocks::lost, this, [this] {
        m_hasUnseenLoss = !isVisible();
        updateSummary();
    });
    connect(model(), &LockTableModel::countsChanged, this, &DeploymentTab::updateSummary);
    connect(&m_session->trace(), &SessionTrace::tallyChanged, this, &DeploymentTab::updateSummary);
}

void DeploymentTab::wirePast()
{
    m_past->setSubject(m_details->subject());
    connect(m_past, &PastControl::momentRead, this, [this](LockDelta all) {
        m_pages->open(ActionId::FocusTable);
        showLocks(std::move(all));
    });
    connect(m_past, &PastControl::lockReached, this, [this](LockId id) {
        if (model()->rowOf(id) >= 0)
            view()->selectLock(id);
        else
            m_guide->showLock(id);
    });
    connect(m_past, &PastControl::failed, m_notice, &MessageStrip::showError);
    connect(&m_past->keeper(), &RecordingKeeper::recorderWarned, m_notice,
        [this](const QString& text) { m_notice->showMessage(Tone::Warning, presentable(text)); });
    connect(&m_past->keeper(), &RecordingKeeper::recorderRecovered, m_notice, [this](const QString& warning) {
        if (m_notice->text() == presentable(warning))
            m_notice->clear();
    });
    connect(
        &m_past->keeper(), &RecordingKeeper::recorderAlertsFetched, &m_alerts->watch(), &AlertWatch::setRecorderAlerts);
    connect(&m_alerts->watch(), &AlertWatch::silenceAdded, &m_past->keeper(), &RecordingKeeper::shareSilence);
    connect(m_past, &PastControl::fileOpened, m_connection, &ConnectionControl::setRecording);
    connect(m_past, &PastControl::fileOpened, this, [this](const QString& file) {
        m_recording = file;
        updateSummary();
    });
    connect(m_session, &Session::momentChanged, this,
        [this] { details()->showEventsUntil(m_session->past() ? m_session->past()->atMs : 0); });
}

void DeploymentTab::wireTimeline()
{
    m_timeline = new TimelineKeeper(*m_session, m_alerts->watch(), m_monitor->sampler().trends(), this);
    connect(m_monitor, &MonitorControl::answered, m_timeline, &TimelineKeeper::setAnswers);
    connect(m_timeline, &TimelineKeeper::newsChanged, m_pageBar, &PageBar::setHasNews);

    auto* message = new DiagnosisMessage(*m_session, *m_timeline, this);
    m_banners->add(message->strip(), BannerArea::Kind::Private);
    connect(m_pages, &PageList::currentChanged, message, [message](ActionId page) {
        if (page == ActionId::ShowIncidents) // which has the result too
            message->strip()->clear();
    });
    connect(message, &DiagnosisMessage::resultWanted, this,
        [this] { static_cast<IncidentsPage*>(m_pages->open(ActionId::ShowIncidents))->selectDiagnosis(); });
}

QWidget* DeploymentTab::makeIncidentsPage()
{
    auto* page = new IncidentsPage(
        m_options.auditFile, *m_session, m_settings, *m_alerts, *m_timeline, *m_monitor->problems(), this);
    const auto follow = [this, page] {
        const RecordingKeeper& keeper = m_past->keeper();
        page->setRecording(m_past->file(),
            !deployment() || keeper.isShared() || (keeper.isWantedHere() && keeper.isWantedAtAll()),
            deployment() && !m_past->isFileOpened() ? connector().choice().masters() : QList<ConnectionSpec>());
    };
    connect(&m_past->keeper(), &RecordingKeeper::changed, page, follow);
    connect(&m_past->keeper(), &RecordingKeeper::sharedChanged, page, follow);
    connect(m_session, &Session::deploymentChanged, page, follow);
    connect(m_past, &PastControl::fileOpened, page, follow);
    connect(&m_past->keeper(), &RecordingKeeper::sharedExtended, page, &IncidentsPage::readRecordingAgain);
    connect(page, &IncidentsPage::failed, m_notice, &MessageStrip::showError);
    connect(page, &IncidentsPage::succeeded, m_notice,
        [this](const QString& text) { m_notice->showMessage(Tone::Positive, text); });
    connect(page, &IncidentsPage::momentWanted, m_past, &PastControl::go);
    connect(page, &IncidentsPage::exportRequested, this,
        [this](const RecordedIncident& incident) { m_problems->exportRecorded(incident, m_past->file()); });
    follow();
    return page;
}

void DeploymentTab::followDeployment()
{
    m_watch.reset();
    m_announcements->clear();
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

void DeploymentTab::showDelta(LockDelta&& delta)
{
    m_session->trace().problems().take(delta);
    m_timeline->take(delta);
    showAnnouncements(*m_announcements, delta.announcements.received);
    m_monitor->sampler().take(delta);
    const auto events = std::make_shared<const std::vector<LockEvent>>(std::exchange(delta.events, {}));
    details()->appendEvents(events);
    m_operations->releaseMessage().noteEvents(*events);
    m_story->take(delta, events);
    // The table only uses the events that end a hold, and copying all of them is slow under heavy traffic.
    std::ranges::copy_if(
        *events, std::back_inserter(delta.events), [](const LockEvent& event) { return holdEndOf(event).has_value(); });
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
void DeploymentTab::showLocks(LockDelta&& delta)
{
    const std::optional<LockRecord>& shown = details()->lock();
    if (!shown || !delta.reset) {
        m_table->apply(std::move(delta));
        // The guide reads a key that the table does not list.
        if (shown && shown->id.isValid())
            details()->updateLock(model()->record(shown->id));
        return;
    }
    // An own hold keeps its id.
    if (const LockId own = shown->id; ownHoldOf(own) != 0) {
        m_table->apply(std::move(delta));
        return view()->followLock(own);
    }
    const auto same = std::find_if(delta.changed.begin(), delta.changed.end(),
        [&shown](const SharedLock& lock) { return lock->key == shown->key && lock->database == shown->database; });
    const SharedLock found = same == delta.changed.end() ? SharedLock() : *same;
    m_table->apply(std::move(delta));
    details()->updateLock(found ? &*found : nullptr);
    if (found)
        m_guide->follow(found->id);
}

void DeploymentTab::showPaused()
{
    m_connection->statusItem()->setPaused(
        view()->isPaused() ? std::optional<qsizetype>(model()->heldBackCount()) : std::nullopt);
}

void DeploymentTab::updateSummary()
{
    TabSummary summary = summarizeTab(*m_session, connector().choice(), m_recording, *model(), m_alerts->watch());
    summary.hasLostLock = m_hasUnseenLoss;
    if (std::exchange(m_summary, summary) == summary)
        return;
    m_pageBar->setAlertCount(summary.alerts.value_or(0), summary.alertTone());
    Q_EMIT summaryChanged();
}

void DeploymentTab::showCurrentLock()
{
    const QModelIndex current = view()->currentIndex();
    // What the row shows, even where its lock has just ended: what is copied must be what is aimed at.
    const LockRecord* record = current.isValid() ? model()->recordAt(current.row()) : nullptr;
    if (!record)
        return;
    details()->showLock(*record);
    if (model()->isGhost(current.row()))
        details()->updateLock(nullptr);
    m_past->setLock(LockName { record->key, record->database });
    tellVisibleLocks();
}

// The selected lock counts as seen, wherever it is: its details are on screen.
void DeploymentTab::tellVisibleLocks()
{
    if (!deployment() || m_session->past())
        return;
    std::vector<LockId> ids = view()->visibleLocks();
    const std::optional<LockRecord>& shown = details()->lock();
    if (shown && shown->id.isValid() && ownHoldOf(shown->id) == 0 && !details()->isGone()
        && std::find(ids.begin(), ids.end(), shown->id) == ids.end())
        ids.insert(ids.begin(), shown->id);
    deployment()->setVisibleLocks(ids);
}

void DeploymentTab::toggleBoard()
{
    if (m_board) {
        m_board->close();
        return;
    }
    m_board = deletedOnClose(new WallBoard(*m_session, *model(), this));
    m_board->addAction(m_registry->action(ActionId::WallBoard)); // its key closes it, too
    m_board->show();
}

void DeploymentTab::restoreSettings()
{
    view()->restoreLayout(m_settings.bytes(Setting::TableLayout));
    connector().setVerifyRate(m_options.verifyRate);
    applySettings(m_options.verifyRate == 0);
}

void DeploymentTab::applySettings(bool withBudget)
{
    if (withBudget)
        connector().setVerifyRate(std::max(defaultVerifyRate, m_settings.value(Setting::VerifyRate).toInt()));
    m_past->keeper().record();
    m_registry->action(ActionId::ReduceMotion)->setChecked(m_settings.value(Setting::ReducedMotion).toBool());
}

void DeploymentTab::saveLayout() { m_settings.setValue(Setting::TableLayout, view()->saveLayout()); }

bool DeploymentTab::event(QEvent* event)
{
    if (event->type() == QEvent::ShortcutOverride && m_pages->current() != ActionId::FocusTable
        && isKeyOfLockTable(*static_cast<QKeyEvent*>(event))) {
        event->accept();
        return true;
    }
    // The shortcut of a disabled action does nothing, so the user would not learn why.
    if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Delete
        && (view()->hasFocus() || m_monitor->answer()->hasFocus()) && m_details->subject().summary().canRelease
        && !m_registry->action(ActionId::ForceRelease)->isEnabled()) {
        sendLockRequest(*m_table, LockRequest::Action::Release, m_details->subject().all());
        event->accept();
        return true;
    }
    // Widgets that color themselves by the status do so again, in the new theme.
    if (event->type() == QEvent::PaletteChange)
        QMetaObject::invokeMethod(m_session, &Session::refreshRights, Qt::QueuedConnection);
    if (event->type() == QEvent::Show && std::exchange(m_hasUnseenLoss, false))
        updateSummary();
    return QWidget::event(event);
}

void DeploymentTab::end()
{
    connect(m_heldLocks, &HeldLocks::allReleased, this, [this] {
        m_mayClose = true;
        close();
    });
    m_heldLocks->releaseAll();
}

void DeploymentTab::closeEvent(QCloseEvent* event)
{
    if (!m_mayClose && !mayLeave(*m_heldLocks)) {
        event->ignore();
        afterHeldLocks(*m_heldLocks, this, [this] {
            m_mayClose = true;
            close();
        });
        return;
    }
    saveLayout();
    QWidget::closeEvent(event);
    Q_EMIT closed();
}

} // namespace lockscope
