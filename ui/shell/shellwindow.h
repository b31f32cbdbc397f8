// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tab/deploymenttab.h"

#include <QMainWindow>
#include <QPointer>

#include <functional>

class QStackedWidget;

namespace lockscope {

class ConnectionDialogs;
class DeploymentTabBar;
class ManualWindow;
class OverviewPage;

/// The program's one top-level window: the Overview, and a tab for each deployment. The shell owns the
/// application actions and their dialogs. Actions on locks belong to each tab and are never forwarded. GUI thread.
class ShellWindow final : public QMainWindow {
    Q_OBJECT
public:
    explicit ShellWindow(DeploymentTab::Services services, QWidget* parent = nullptr);
    ~ShellWindow() override;

    /// As DeploymentTab::setFamilyFile(), for the tabs that are opened from now on.
    void setFamilyFile(FamilyFileWatcher& file) { m_familyFile = &file; }

    /// Adds an unconnected tab and switches to it.
    DeploymentTab* openTab();
    /// As DeploymentTab::connectSaved(), but the tab has its name while it waits for the password.
    void connectSaved(DeploymentTab* tab, const SavedConnection& connection, const ConnectionChoice& wanted);
    /// These switch to the tab that already shows the deployment, if there is one.
    DeploymentTab* openSaved(const SavedConnection& connection);
    DeploymentTab* openAddress(const QList<ConnectionSpec>& masters);
    DeploymentTab* openLink(const LockLink& link, Environment environment = Environment::Unspecified);
    DeploymentTab* openRecording(const QString& file);
    /// For a start without a target: restores the last session's tabs. If there were none, opens `local` provided that
    /// its TCP port accepts a connection. Otherwise the Overview stays. startFinished() follows.
    void resume(const ConnectionChoice& local);
    /// Releases the locks that are held in any tab, and then closes the window. Asks nothing.
    void end();

    [[nodiscard]] const QList<DeploymentTab*>& tabs() const { return m_tabs; } ///< from left to right
    [[nodiscard]] DeploymentTab* currentTab() const; ///< null: the Overview
    void setCurrentTab(DeploymentTab* tab); ///< null: the Overview
    /// The actions of the current tab, or of the Overview. Both include the application actions.
    [[nodiscard]] const ActionRegistry& registry() const;
    [[nodiscard]] OverviewPage* overview() const { return m_overview; }

Q_SIGNALS:
    void startFinished();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void changeEvent(QEvent* event) override;
    void closeEvent(QCloseEvent* event) override;

private:
    void build();
    void wireOverview();
    void openTyped(const QList<ConnectionSpec>& masters, const QString& text);
    void wireActions();
    void followPresentation();
    void wireTab(DeploymentTab* tab);
    void removeTab(DeploymentTab* tab);
    [[nodiscard]] DeploymentTab* findTab(const std::function<bool(const ConnectionChoice&)>& isMeant);
    void showCurrent();
    void showSummary(DeploymentTab* tab);
    void swapDialogs(QWidget* before, const QWidget* after);
    void stepTab(int step);
    void openLinkText(const QString& text);
    void askForRecording();
    void showPreferences();
    void showManual();
    void showGoTo();
    [[nodiscard]] JumpScope jumpScope();
    [[nodiscard]] bool restoreTabs();
    void storeTabs();
    void confirmClosing(QList<QPointer<DeploymentTab>> remaining);

    const DeploymentTab::Services m_services;
    Settings& m_settings;
    const SavedConnectionsFile& m_book;
    FamilyFileWatcher* m_familyFile = nullptr;
    ActionRegistry* m_registry;
    QList<DeploymentTab*> m_tabs; // tab i has index i + 1 in the bar
    ConnectionDialogs* m_connectionDialogs;
    DeploymentTabBar* m_bar;
    QStackedWidget* m_stack;
    OverviewPage* m_overview;
    QList<QPointer<QWidget>> m_hiddenDialogs; // of background tabs
    QHash<DeploymentTab*, ConnectionChoice> m_pending; // of tabs that are still waiting for their password
    QPointer<ManualWindow> m_manual;
    bool m_ownsStoredTabs = false; // a session with only demos and recordings leaves the stored tabs alone
    bool m_isClosing = false; // confirmed: nothing is asked or stored any more
};

} // namespace lockscope
