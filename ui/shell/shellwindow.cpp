// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/shellwindow.h"

#include "common/presentation.h"
#include "common/settings.h"
#include "common/style/icons.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaindialog.h"
#include "common/widgets/screenroom.h"
#include "common/widgets/separatorline.h"
#include "connections/connectionopener.h"
#include "connections/connectionsdialog.h"
#include "connections/connector.h"
#include "connections/locklink.h"
#include "jump/jumpdialog.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "operations/heldlocksquestion.h"
#include "shell/connectiondialogs.h"
#include "shell/deploymenttabbar.h"
#include "shell/firstattempt.h"
#include "shell/helpdialogs.h"
#include "shell/manualwindow.h"
#include "shell/overviewpage.h"
#include "shell/preferencesdialog.h"
#include "shell/storedtabs.h"
#include "shell/strayclickfilter.h"
#include "tab/deploymenttab.h"
#include "tab/pagebar.h"
#include "tab/pagelist.h"
#include "tab/pastcontrol.h"

#include <QApplication>
#include <QCloseEvent>
#include <QFileDialog>
#include <QFileOpenEvent>
#include <QMenuBar>
#include <QStackedWidget>
#include <QTcpSocket>
#include <QToolButton>

#include <algorithm>

namespace lockscope {

namespace {

constexpr QSize defaultShellSize { 1280, 800 };

QStringList storableUris(const QList<ConnectionSpec>& masters)
{
    QStringList uris;
    for (const ConnectionSpec& master : masters)
        uris += storableUri(master);
    return uris;
}

ConnectionChoice choiceOfMasters(const QList<ConnectionSpec>& masters)
{
    ConnectionChoice choice;
    choice.spec = masters.first();
    choice.furtherMasters = masters.sliced(1);
    return choice;
}

} // namespace

ShellWindow::ShellWindow(DeploymentTab::Services services, QWidget* parent)
    : QMainWindow(parent)
    , m_services(std::move(services))
    , m_settings(m_services.settings)
    , m_book(m_services.book)
    , m_registry(new ActionRegistry(this))
    , m_connectionDialogs(new ConnectionDialogs(
          m_services, m_tabs, [this] { return openTab(); }, this))
    , m_bar(new DeploymentTabBar(this))
    , m_stack(new QStackedWidget(this))
    , m_overview(new OverviewPage(*m_registry, m_settings, m_book, m_stack))
{
    build();
    wireActions();
    wireOverview();
    qApp->installEventFilter(this);
    qApp->installEventFilter(new StrayClickFilter(this));
    connect(m_bar, &QTabBar::currentChanged, this, &ShellWindow::showCurrent);
    connect(m_bar, &QTabBar::tabCloseRequested, this, [this](int index) {
        DeploymentTab* tab = m_tabs.at(index - 1);
        if (!mayLeave(*tab->heldLocks()))
            setCurrentTab(tab); // it will ask a question
        tab->close();
    });
    resize(fitToScreen(*this, defaultShellSize));
    restoreGeometry(m_settings.bytes(Setting::WindowGeometry));
    showCurrent();
    m_overview->setFocus(Qt::OtherFocusReason);
}

// The tabs and dialogs must go while this object is still a ShellWindow.
ShellWindow::~ShellWindow()
{
    m_bar->disconnect(this);
    qDeleteAll(findChildren<QDialog*>(Qt::FindDirectChildrenOnly));
    qDeleteAll(m_stack->findChildren<DeploymentTab*>(Qt::FindDirectChildrenOnly));
}

void ShellWindow::build()
{
    auto* add = new QToolButton(this);
    add->setObjectName(QStringLiteral("newTabButton"));
    add->setIcon(themedIcon(QStringLiteral("add")));
    add->setAutoRaise(true);
    const QAction* action = m_registry->action(ActionId::NewWindow);
    add->setToolTip(action->toolTip());
    add->setText(actionTitle(action));
    connect(add, &QToolButton::clicked, action, &QAction::trigger);
    auto* row = new QWidget(this);
    row->setBackgroundRole(QPalette::AlternateBase);
    row->setAutoFillBackground(true);
    addParts(paddedLayout<QHBoxLayout>(row, { fineMargin, 0, tightMargin, 0 }, 6), { m_bar, add, boxStretch(1) });
    m_stack->addWidget(m_overview);
    auto* centre = new QWidget(this);
    addParts(flushLayout<QVBoxLayout>(centre, 0), { row, separatorLine(centre), { m_stack, 1 } });
    setCentralWidget(centre);
}

void ShellWindow::wireOverview()
{
    connect(m_overview, &OverviewPage::addressChosen, this, &ShellWindow::openAddress);
    connect(m_overview, &OverviewPage::addressTyped, this, &ShellWindow::openTyped);
    connect(m_overview, &OverviewPage::savedChosen, this, &ShellWindow::openSaved);
    connect(
        m_overview, &OverviewPage::deploymentChosen, this, [this](int index) { setCurrentTab(m_tabs.value(index)); });
    connect(m_overview, &OverviewPage::linkChosen, this, &ShellWindow::openLinkText);
}

void ShellWindow::openLinkText(const QString& text)
{
    const Result<LockLink> link = parseLockLink(text);
    if (link) {
        openLink(*link);
        return;
    }
    setCurrentTab(nullptr);
    m_overview->notice().showError(link.error());
}

/// macOS passes files and links to the running application as events, not as arguments.
bool ShellWindow::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != QEvent::FileOpen || watched != qApp)
        return QMainWindow::eventFilter(watched, event);
    const QUrl url = static_cast<QFileOpenEvent*>(event)->url();
    if (url.isLocalFile())
        openRecording(url.toLocalFile());
    else
        openLinkText(url.toString(QUrl::FullyEncoded));
    return true;
}

void ShellWindow::wireActions()
{
    const auto on
        = [this](ActionId id, auto slot) { connect(m_registry->action(id), &QAction::triggered, this, slot); };
    on(ActionId::NewWindow, [this] {
        setCurrentTab(nullptr);
        m_overview->setFocus(Qt::ShortcutFocusReason);
    });
    on(ActionId::Connect, [this] { m_connectionDialogs->openForm(currentTab()); });
    on(ActionId::Connections, [this] { m_connectionDialogs->openSaved(); });
    on(ActionId::OpenRecording, &ShellWindow::askForRecording);
    on(ActionId::TrySandbox,
        [this] { openAddress({ *parseConnectionUri(QStringLiteral("sandbox:?workload=demo")) }); });
    on(ActionId::Preferences, &ShellWindow::showPreferences);
    on(ActionId::NextTab, [this] { stepTab(1); });
    on(ActionId::PreviousTab, [this] { stepTab(-1); });
    on(ActionId::GoTo, &ShellWindow::showGoTo);
    on(ActionId::Manual, &ShellWindow::showManual);
    on(ActionId::Shortcuts, [this] { showShortcuts(*m_registry, this); });
    on(ActionId::About, [this] { showAbout(this); });
    on(ActionId::Quit, [] { QApplication::closeAllWindows(); });
    on(ActionId::FullScreen,
        [this](bool isFull) { setWindowState(windowState().setFlag(Qt::WindowFullScreen, isFull)); });
    for (const ThemeMode mode : { ThemeMode::System, ThemeMode::Light, ThemeMode::Dark }) {
        on(ActionId(int(ActionId::ThemeSystem) + int(mode)), [this, mode] {
            m_settings.setThemeMode(mode);
            applyTheme(mode);
        });
    }
    connect(
        m_registry->action(ActionId::Presentation), &QAction::toggled, &Presentation::instance(), &Presentation::setOn);
    connect(&Presentation::instance(), &Presentation::changed, this, &ShellWindow::followPresentation);
    followPresentation();
}

void ShellWindow::followPresentation()
{
    m_registry->action(ActionId::Presentation)->setChecked(Presentation::isOn());
    for (const ActionId id : { ActionId::Connect, ActionId::Connections })
        m_registry->action(id)->setEnabled(!Presentation::isOn());
    if (Presentation::isOn())
        m_connectionDialogs->closeAll();
}

void ShellWindow::wireTab(DeploymentTab* tab)
{
    connect(tab->registry().action(ActionId::SaveConnection), &QAction::triggered, this,
        [this, tab] { m_connectionDialogs->offerToSave(*tab); });
    connect(tab, &DeploymentTab::recordingRequested, this, &ShellWindow::openRecording);
    connect(tab, &DeploymentTab::summaryChanged, this, [this, tab] { showSummary(tab); });
    connect(tab, &DeploymentTab::closed, this, [this, tab] { removeTab(tab); });
    connect(tab, &DeploymentTab::attentionWanted, this, [this, tab] {
        if (!QApplication::activeModalWidget()) // it would stand in front of the wrong tab
            setCurrentTab(tab);
        setWindowState(windowState() & ~Qt::WindowMinimized);
        raise();
        activateWindow();
    });
    connect(
        tab, &QWidget::windowTitleChanged, this, [this] { setWindowTitle(m_stack->currentWidget()->windowTitle()); });
    connect(&tab->connector(), &Connector::renamed, this, &ShellWindow::storeTabs);
    connect(&tab->connector(), &Connector::aboutToConnect, this, [this, tab] {
        m_pending.remove(tab);
        if (const ConnectionChoice& choice = tab->connector().choice(); choice.environment == Environment::Production) {
            for (const DeploymentTab* other : std::as_const(m_tabs))
                other->connector().protectLike(choice);
        }
        storeTabs();
    });
}

DeploymentTab* ShellWindow::openTab()
{
    auto* tab = new DeploymentTab(m_services, *m_registry, m_stack);
    if (m_familyFile)
        tab->setFamilyFile(*m_familyFile);
    wireTab(tab);
    m_tabs += tab;
    m_stack->addWidget(tab);
    m_bar->addDeployment();
    showSummary(tab);
    setCurrentTab(tab);
    tab->view()->setFocus(Qt::MouseFocusReason); // selects no row
    return tab;
}

void ShellWindow::removeTab(DeploymentTab* tab)
{
    const auto index = int(m_tabs.indexOf(tab));
    if (index < 0)
        return;
    // Its dialogs must not stay usable until the deferred deletion.
    for (QWidget* child : tab->findChildren<QWidget*>()) {
        if (child->isWindow())
            child->hide();
    }
    m_tabs.removeAt(index);
    m_pending.remove(tab);
    m_bar->removeTab(index + 1);
    showCurrent();
    m_stack->removeWidget(tab);
    tab->deleteLater();
    showSummary(nullptr);
    storeTabs();
    if (m_isClosing && m_tabs.isEmpty())
        close();
}

DeploymentTab* ShellWindow::findTab(const std::function<bool(const ConnectionChoice&)>& isMeant)
{
    for (DeploymentTab* tab : std::as_const(m_tabs)) {
        const bool isActive = tab->status().link != LinkState::Closed || m_pending.contains(tab);
        if (isActive && isMeant(m_pending.value(tab, tab->connector().choice()))) {
            setCurrentTab(tab);
            return tab;
        }
    }
    return nullptr;
}

DeploymentTab* ShellWindow::openSaved(const SavedConnection& connection)
{
    const ConnectionChoice choice = choiceOf(connection);
    if (DeploymentTab* open = findTab([&choice](const ConnectionChoice& other) {
            return other.savedName == choice.savedName
                && storableUris(other.masters()) == storableUris(choice.masters());
        }))
        return open;
    DeploymentTab* tab = openTab();
    ConnectionChoice wanted;
    wanted.listen = m_settings.listenChoice();
    connectSaved(tab, connection, wanted);
    return tab;
}

void ShellWindow::connectSaved(DeploymentTab* tab, const SavedConnection& connection, const ConnectionChoice& wanted)
{
    m_pending.insert(tab, choiceOf(connection));
    showSummary(tab);
    tab->connectSaved(connection, wanted);
}

DeploymentTab* ShellWindow::openAddress(const QList<ConnectionSpec>& masters)
{
    if (DeploymentTab* open = findTab([&masters](const ConnectionChoice& other) { return other.masters() == masters; }))
        return open;
    DeploymentTab* tab = openTab();
    tab->connectNoted(choiceOfMasters(masters), {});
    return tab;
}

void ShellWindow::openTyped(const QList<ConnectionSpec>& masters, const QString& text)
{
    if (findTab([&masters](const ConnectionChoice& other) { return other.masters() == masters; }))
        return;

    DeploymentTab* tab = openTab();
    watchFirstAttempt(*tab, [this, tab, text](const Error& error) {
        // A user who has moved on keeps the tab, which retries.
        if (tab != currentTab() || Presentation::isOn())
            return;
        tab->close();
        setCurrentTab(nullptr);
        m_overview->returnAddress(text, error);
    });
    tab->connectNoted(choiceOfMasters(masters), {});
}

DeploymentTab* ShellWindow::openLink(const LockLink& link, Environment environment)
{
    DeploymentTab* tab = findTab([&link](const ConnectionChoice& other) { return leadsTo(link, other.masters()); });
    if (!tab)
        tab = openTab();
    tab->openLink(link, environment);
    return tab;
}

DeploymentTab* ShellWindow::openRecording(const QString& file)
{
    DeploymentTab* tab = openTab();
    tab->past()->openFile(file);
    return tab;
}

DeploymentTab* ShellWindow::currentTab() const { return m_tabs.value(m_bar->currentIndex() - 1); }

const ActionRegistry& ShellWindow::registry() const { return currentTab() ? currentTab()->registry() : *m_registry; }

void ShellWindow::setCurrentTab(DeploymentTab* tab) { m_bar->setCurrentIndex(int(m_tabs.indexOf(tab)) + 1); }

void ShellWindow::stepTab(int step)
{
    m_bar->setCurrentIndex((m_bar->currentIndex() + step + m_bar->count()) % m_bar->count());
}

void ShellWindow::showCurrent()
{
    DeploymentTab* tab = currentTab();
    QWidget* page = tab ? static_cast<QWidget*>(tab) : m_overview;
    QWidget* before = m_stack->currentWidget();
    if (before != page) {
        switchStack(*m_stack, page);
        swapDialogs(before, page);
    }
    menuBar()->clear();
    for (QMenu* menu : tab ? tab->menus() : m_overview->menus())
        menuBar()->addMenu(menu);
    setWindowTitle(page->windowTitle());
}

// A dialog of one deployment must not stand in front of another one. A modal dialog keeps the user from switching.
void ShellWindow::swapDialogs(QWidget* before, const QWidget* after)
{
    const auto belongsTo = [](const QObject* dialog, const QWidget* tab) {
        while (dialog && dialog != tab)
            dialog = dialog->parent();
        return dialog != nullptr;
    };
    for (const QPointer<QWidget>& dialog : std::exchange(m_hiddenDialogs, {})) {
        if (!belongsTo(dialog, after))
            m_hiddenDialogs += dialog;
        else if (!Presentation::isOn())
            dialog->show();
        else
            dialog->close();
    }
    m_hiddenDialogs.removeAll(nullptr);
    for (QDialog* dialog : before->findChildren<QDialog*>()) {
        if (dialog->isWindow() && dialog->isVisible() && !dialog->isModal()) {
            dialog->hide();
            m_hiddenDialogs += dialog;
        }
    }
}

void ShellWindow::showSummary(DeploymentTab* tab)
{
    QList<TabSummary> all;
    for (DeploymentTab* open : std::as_const(m_tabs)) {
        all += open->summary();
        if (const auto pending = m_pending.constFind(open); pending != m_pending.cend()) {
            all.last().name = presentable(cleanLine(pending->savedName));
            all.last().environment = pending->environment;
            all.last().health = TabHealth::Connecting;
        }
        if (open == tab)
            m_bar->setSummary(int(all.size()), all.last());
    }
    m_overview->setDeployments(all);
}

void ShellWindow::askForRecording()
{
    auto* dialog = new QFileDialog(this, tr("Open recording"), {}, tr("Recordings (*.lockrec);;All files (*)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, &ShellWindow::openRecording);
    dialog->open();
}

void ShellWindow::showPreferences()
{
    auto* dialog = deletedOnClose(new PreferencesDialog(m_settings, this));
    connect(dialog, &PreferencesDialog::applied, this, [this](bool hasNewBudget) {
        for (DeploymentTab* tab : std::as_const(m_tabs))
            tab->applySettings(hasNewBudget);
    });
    dialog->open();
}

void ShellWindow::showManual()
{
    if (!m_manual) {
        m_manual = deletedOnClose(new ManualWindow(this));
    }
    m_manual->show();
    m_manual->raise();
    m_manual->activateWindow();
    const DeploymentTab* tab = currentTab();
    m_manual->showTopic(tab ? manualTopicOf(tab->pages().current()) : QStringLiteral("reference/window.md"));
}

JumpScope ShellWindow::jumpScope()
{
    JumpScope scope;
    scope.openLink = [this](const LockLink& link) { openLink(link); };
    for (DeploymentTab* tab : std::as_const(m_tabs)) {
        const auto search = [this, guarded = QPointer(tab)](const QString& text) {
            if (!guarded)
                return;
            setCurrentTab(guarded);
            guarded->search(text);
        };
        scope.tabs.insert(tab == currentTab() ? 0 : scope.tabs.size(), { tab->summary().name, search });
        if (tab == currentTab())
            continue;
        const auto show = [this, guarded = QPointer(tab)] { setCurrentTab(guarded); };
        scope.places.append(
            { tab->summary().name, tr("switch to this tab"), {}, themedIcon(QStringLiteral("connect")), true, show });
    }
    const Result<SavedConnections> book = m_book.load();
    if (!book || Presentation::isOn())
        return scope;
    for (const SavedConnection& saved : book->connections)
        scope.places += placeOfSaved(saved, [this, saved] { openSaved(saved); });
    return scope;
}

void ShellWindow::showGoTo()
{
    const JumpScope scope = jumpScope();
    if (DeploymentTab* tab = currentTab())
        return tab->openGoTo(scope);
    auto* dialog = deletedOnClose(
        new JumpDialog(scope.places + placesInMenus(m_overview->menus(), *m_registry), scope.tabs, this));
    connect(dialog, &JumpDialog::linkChosen, m_overview, &OverviewPage::linkChosen);
    dialog->open();
}

void ShellWindow::resume(const ConnectionChoice& local)
{
    if (restoreTabs()) {
        Q_EMIT startFinished();
        return;
    }
    auto* probe = new QTcpSocket(this);
    const auto finish = [this, probe, local](bool isReachable) {
        probe->disconnect(this);
        probe->deleteLater();
        if (isReachable && m_tabs.isEmpty())
            openTab()->connectTo(local);
        Q_EMIT startFinished();
    };
    connect(probe, &QTcpSocket::connected, this, [finish] { finish(true); });
    connect(probe, &QTcpSocket::errorOccurred, this, [finish] { finish(false); });
    probe->connectToHost(local.spec.endpoint().host, local.spec.endpoint().port);
}

bool ShellWindow::restoreTabs()
{
    const StoredTabs stored = parseStoredTabs(m_settings.bytes(Setting::OpenTabs));
    const Result<SavedConnections> book = m_book.load();
    for (ConnectionChoice choice : stored.tabs) {
        choice.listen = m_settings.listenChoice();
        // Protection that was added since must apply, and protection from the last session must not be lost.
        choice.environment = stricterOf(choice.environment, m_settings.environmentOf(choice.masters()));
        Result<SavedConnection> saved
            = book && !choice.savedName.isEmpty() ? book->find(choice.savedName) : fail(ErrorKind::Usage);
        DeploymentTab* tab = openTab();
        if (!saved) {
            choice.savedName.clear();
            tab->connectTo(choice);
            continue;
        }
        saved->environment = stricterOf(saved->environment, choice.environment);
        saved->readOnly = saved->readOnly || choice.readOnly;
        ConnectionChoice wanted; // the saved databases and patterns may have changed since
        wanted.listen = choice.listen;
        connectSaved(tab, *saved, wanted);
    }
    setCurrentTab(m_tabs.value(stored.current));
    storeTabs();
    return !stored.tabs.isEmpty();
}

void ShellWindow::storeTabs()
{
    if (m_isClosing)
        return;
    StoredTabs stored;
    for (DeploymentTab* tab : std::as_const(m_tabs)) {
        const ConnectionChoice choice = m_pending.value(tab, tab->connector().choice());
        if (choice.spec.endpoints.isEmpty())
            continue; // the demo, a recording, or nothing
        if (tab == currentTab())
            stored.current = int(stored.tabs.size());
        stored.tabs += choice;
    }
    m_ownsStoredTabs = m_ownsStoredTabs || !stored.tabs.isEmpty();
    if (m_ownsStoredTabs)
        m_settings.setValue(Setting::OpenTabs, storedTabsText(stored));
}

void ShellWindow::end()
{
    storeTabs();
    m_isClosing = true;
    if (m_tabs.isEmpty())
        close();
    const QList<DeploymentTab*> open = m_tabs;
    for (DeploymentTab* tab : open)
        tab->end();
}

void ShellWindow::confirmClosing(QList<QPointer<DeploymentTab>> remaining)
{
    remaining.removeIf([](const QPointer<DeploymentTab>& tab) { return !tab || mayLeave(*tab->heldLocks()); });
    if (remaining.isEmpty()) {
        storeTabs();
        m_isClosing = true;
        close();
        return;
    }
    DeploymentTab* tab = remaining.takeFirst();
    setCurrentTab(tab);
    afterHeldLocks(*tab->heldLocks(), tab, [this, remaining] { confirmClosing(remaining); });
}

void ShellWindow::closeEvent(QCloseEvent* event)
{
    if (!m_isClosing
        && !std::ranges::all_of(m_tabs, [](const DeploymentTab* tab) { return mayLeave(*tab->heldLocks()); })) {
        event->ignore();
        confirmClosing({ m_tabs.cbegin(), m_tabs.cend() });
        return;
    }
    storeTabs();
    m_isClosing = true;
    if (DeploymentTab* tab = currentTab() ? currentTab() : m_tabs.value(0))
        tab->saveLayout();
    m_settings.setValue(Setting::WindowGeometry, saveGeometry());
    QMainWindow::closeEvent(event);
}

void ShellWindow::changeEvent(QEvent* event)
{
    QMainWindow::changeEvent(event);
    if (event->type() == QEvent::WindowStateChange)
        m_registry->action(ActionId::FullScreen)->setChecked(isFullScreen());
}

} // namespace lockscope
