// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/connectionchoice.h"

#include <QMainWindow>
#include <QPointer>

#include <functional>

class QStackedWidget;

namespace lockscope {

class ActionRegistry;
class DeploymentTabBar;
class MainWindow;
class ManualWindow;
class OverviewPage;
class SavedConnectionsFile;
class Settings;
struct JumpScope;
struct LockLink;
struct SavedConnection;

/// The program's one top-level window: the Overview, and a tab for each deployment. The shell only shows, hides and
/// closes tabs. It never forwards an action to "the current tab": every tab has its own actions and menus. GUI thread.
class ShellWindow final : public QMainWindow {
    Q_OBJECT
public:
    /// Creates a tab that nobody owns yet and that is connected to nothing.
    using TabMaker = std::function<MainWindow*()>;

    /// `settings` and `book` outlive it.
    ShellWindow(TabMaker makeTab, Settings& settings, const SavedConnectionsFile& book, QWidget* parent = nullptr);
    ~ShellWindow() override;

    /// Adds an unconnected tab and switches to it.
    MainWindow* openTab();
    /// As MainWindow::connectSaved(), but the tab has its name while it waits for the password.
    void connectSaved(MainWindow* tab, const SavedConnection& connection, const ConnectionChoice& wanted);
    /// These switch to the tab that already shows the deployment, if there is one.
    MainWindow* openSaved(const SavedConnection& connection);
    MainWindow* openAddress(const QList<ConnectionSpec>& masters);
    MainWindow* openLink(const LockLink& link, Environment environment = Environment::Unspecified);
    MainWindow* openRecording(const QString& file);
    /// For a start without a target: restores the last session's tabs. If there were none, opens `local` provided that
    /// its TCP port accepts a connection. Otherwise the Overview stays. startFinished() follows.
    void resume(const ConnectionChoice& local);
    /// Releases the locks that are held in any tab, and then closes the window. Asks nothing.
    void end();

    [[nodiscard]] const QList<MainWindow*>& tabs() const { return m_tabs; } ///< from left to right
    [[nodiscard]] MainWindow* currentTab() const; ///< null: the Overview
    void setCurrentTab(MainWindow* tab); ///< null: the Overview
    [[nodiscard]] OverviewPage* overview() const { return m_overview; }

Q_SIGNALS:
    void startFinished();

protected:
    void changeEvent(QEvent* event) override;
    void closeEvent(QCloseEvent* event) override;

private:
    void build();
    void wireOverview();
    void wireActions(const ActionRegistry& registry);
    void wireTab(MainWindow* tab);
    [[nodiscard]] MainWindow* spareTab();
    void addTab(MainWindow* tab);
    void removeTab(MainWindow* tab);
    [[nodiscard]] MainWindow* findTab(const std::function<bool(const ConnectionChoice&)>& isMeant);
    void showCurrent();
    void showSummary(MainWindow* tab);
    void swapDialogs(QWidget* before, const QWidget* after);
    void stepTab(int step);
    void askForRecording();
    void showPreferences();
    void showManual();
    void showGoTo();
    [[nodiscard]] JumpScope jumpScope();
    [[nodiscard]] bool restoreTabs();
    void storeTabs();
    void confirmClosing(QList<QPointer<MainWindow>> remaining);

    const TabMaker m_makeTab;
    Settings& m_settings;
    const SavedConnectionsFile& m_book;
    DeploymentTabBar* m_bar;
    QStackedWidget* m_stack;
    OverviewPage* m_overview;
    QList<MainWindow*> m_tabs; // tab i has index i + 1 in the bar
    MainWindow* m_spare = nullptr; // owns the Overview's connection dialogs, and becomes a tab when it connects
    QList<QPointer<QWidget>> m_hiddenDialogs; // of background tabs
    QHash<MainWindow*, ConnectionChoice> m_pending; // of tabs that are still waiting for their password
    QPointer<ManualWindow> m_manual;
    bool m_ownsStoredTabs = false; // a session with only demos and recordings leaves the stored tabs alone
    bool m_isClosing = false; // confirmed: nothing is asked or stored any more
};

} // namespace lockscope
