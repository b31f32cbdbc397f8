// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/actionregistry.h"
#include "common/session.h"
#include "connections/connectionchoice.h"
#include "tab/tabsummary.h"

#include <QPointer>
#include <QWidget>

class QMenu;
class QStatusBar;

namespace lockscope {

class AlertControl;
class BannerArea;
class ConnectionControl;
class Connector;
class DetailsControl;
class FamilyFileWatcher;
class FilterBar;
class ForceReleaseController;
class Guide;
class HeldLocks;
class LockDetailsPanel;
class LockTableModel;
class LockTableView;
class LocksPage;
class MessageStrip;
class MonitorControl;
class OperationControl;
class PageBar;
class PageList;
class PastControl;
class ProblemControl;
class RowControl;
class SavedConnectionsFile;
class SecretStore;
class Settings;
class StoryControl;
class TableControl;
class TimelineKeeper;
class WallBoard;
class WatchSession;
struct JumpScope;
struct LockLink;
struct SavedConnection;
struct WindowContext;

/// One deployment with its pages, as a tab of the ShellWindow. The tab owns its session, its connection, and the
/// actions and dialogs that act on its server, so nothing that starts in one tab can reach another tab's server. It
/// lays out the widgets of its controls and passes them the deployment's changes once a frame. GUI thread.
class DeploymentTab final : public QWidget {
    Q_OBJECT
public:
    struct Options {
        bool alwaysReadOnly = false; ///< the connect dialog cannot lift it
        bool rememberConnections = true;
        int verifyRate = 0; ///< the load budget in keys a second; 0: as remembered
        QString auditFile {}; ///< empty: the standard place
        bool records = false; ///< keeps what happens, for questions about the past
    };
    /// What all tabs share. The references outlive every tab.
    struct Services {
        DeploymentFactory factory;
        Settings& settings;
        const SavedConnectionsFile& book;
        SecretStore& secrets;
        Options options {};
    };
    /// `application`: the shell's actions, which outlive the tab.
    DeploymentTab(const Services& services, const ActionRegistry& application, QWidget* parent);
    ~DeploymentTab() override;

    /// The file that declares the operator's own families: what it installs is put to use, what is wrong in it is said.
    /// Outlives the window. Without one there is no dialog for it.
    void setFamilyFile(FamilyFileWatcher& file);
    /// Watches this from now on; says inline why that cannot be.
    void connectTo(const ConnectionChoice& choice);
    /// The same for a saved connection: what it leaves open is as the operator has it else. `note` says why its
    /// password is missing, or is empty.
    void connectNoted(const ConnectionChoice& choice, const QString& note);
    /// Fetches its password first. Which locks in which databases, and how changes are heard, says `wanted` alone.
    void connectSaved(const SavedConnection& connection, const ConnectionChoice& wanted);
    /// Leads to its servers and its lock, after a question where nobody has saved these servers.
    void openLink(const LockLink& link, Environment environment = Environment::Unspecified);

    /// Shows the Locks page and selects this lock.
    void showLock(LockId id);
    /// Shows the Locks page, enters this text into its search field, and acts as Enter does there.
    void search(const QString& text);
    /// Opens Go to with the commands of this tab and whatever `scope` adds.
    void openGoTo(JumpScope scope);
    /// Applies the settings that Preferences can change. Without `withBudget`, a budget from the command line stays.
    void applySettings(bool withBudget = true);
    void saveLayout(); ///< of the columns, for tabs that are opened later

    /// Gives back what is held here, and closes the tab as soon as the servers have answered. Asks nothing.
    void end();

    [[nodiscard]] const ActionRegistry& registry() const { return *m_registry; }
    [[nodiscard]] const Session& session() const { return *m_session; }
    [[nodiscard]] PageList& pages() const { return *m_pages; }
    [[nodiscard]] const QList<QMenu*>& menus() const { return m_menus; } ///< for the menu bar
    [[nodiscard]] QStatusBar* statusBar() const { return m_statusBar; }
    [[nodiscard]] Connector& connector() const;
    [[nodiscard]] const TabSummary& summary() const { return m_summary; }
    [[nodiscard]] LockTableModel* model() const;
    [[nodiscard]] LockTableView* view() const;
    [[nodiscard]] FilterBar* filterBar() const;
    [[nodiscard]] LockDetailsPanel* details() const;
    [[nodiscard]] PastControl* past() const { return m_past; }
    [[nodiscard]] HeldLocks* heldLocks() const { return m_heldLocks; }
    [[nodiscard]] ForceReleaseController* forceRelease() const;
    [[nodiscard]] Deployment* deployment() const { return m_session->deployment(); }
    [[nodiscard]] const WatchStatus& status() const { return m_session->status(); }

Q_SIGNALS:
    void statusShown(); ///< a delta and its status are on screen
    void connectionFailed(const lockscope::Error& error);
    void recordingRequested(const QString& file); ///< in a new tab
    void summaryChanged();
    void attentionWanted(); ///< the user has clicked an alert or a notification of this tab
    void closed();

protected:
    bool event(QEvent* event) override;
    void closeEvent(QCloseEvent* event) override;

private:
    void buildCentre();
    void buildLocksPage(const WindowContext& context);
    void buildStatusBar();
    void orderFocus();
    void buildMenus();
    void wireActions();
    void wireTable();
    void wireGuide();
    void wireAlerts();
    void wireSession();
    void wirePast();
    void wireTimeline();
    [[nodiscard]] QWidget* makeIncidentsPage();
    void restoreSettings();

    void followDeployment();
    void showDelta(LockDelta&& delta);
    void showLocks(LockDelta&& delta);
    void showPaused();
    void updateSummary();
    void showCurrentLock();
    void tellVisibleLocks();
    void toggleBoard();

    Settings& m_settings;
    const Options m_options;
    Session* m_session;
    ActionRegistry* m_registry;
    PageList* m_pages;
    MessageStrip* m_notice; // results and answers
    HeldLocks* m_heldLocks;

    // Each joins one thing that the window shows to the operator's actions.
    ConnectionControl* m_connection = nullptr;
    TableControl* m_table = nullptr;
    PastControl* m_past = nullptr;
    DetailsControl* m_details = nullptr;
    OperationControl* m_operations = nullptr;
    AlertControl* m_alerts = nullptr;
    MonitorControl* m_monitor = nullptr;
    ProblemControl* m_problems = nullptr;
    RowControl* m_rows = nullptr;
    StoryControl* m_story = nullptr;
    TimelineKeeper* m_timeline = nullptr;
    Guide* m_guide = nullptr;

    QStatusBar* m_statusBar;
    MessageStrip* m_families; // faults of the families file
    MessageStrip* m_linkQuestion; // before a link connects to a strange server
    MessageStrip* m_announcements = nullptr; // actions of other operators
    BannerArea* m_banners = nullptr;
    LocksPage* m_locksPage = nullptr;
    PageBar* m_pageBar = nullptr;
    QList<QMenu*> m_menus;
    TabSummary m_summary;
    QString m_recording; // shown instead of a server; empty: none
    QPointer<WallBoard> m_board;
    std::unique_ptr<WatchSession> m_watch; // null without a deployment
    bool m_hasUnseenLoss = false;
    bool m_mayClose = false; // nothing is held or under way, or the operator has said what becomes of it
};

} // namespace lockscope
