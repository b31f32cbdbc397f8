// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/platform/hostsystem.h"

#include <QAction>
#include <QHash>
#include <QList>
#include <QObject>

namespace lockscope {

/// Everything that the window can do. Each has a text, a shortcut and a group for the list of shortcuts.
enum class ActionId : quint8 {
    Connections,
    Connect,
    SaveConnection,
    NewWindow,
    OpenRecording,
    TrySandbox,
    FindLocks,
    LockFamilies,
    Refresh,
    DeepScan,
    EnableNotifications,
    ArmWrites,
    ShowAudit,
    Preferences,
    CloseTab,
    Quit,
    Acquire,
    ForceRelease,
    Undo,
    Trace,
    Diagnose,
    FocusProblems,
    ExportIncident,
    Look,
    Why,
    ShowValue,
    ShowHolder,
    ShowLockHistory,
    CopyKey,
    CopyToken,
    CopyJson,
    CopyRedisCli,
    CopyLink,
    CopyNote,
    Filter,
    PauseTable,
    ShowBrief,
    OpenViews,
    SaveView,
    AlertOnFilter,
    ChooseColumns,
    FocusTable,
    GoTo,
    ShowDetails,
    ShowMonitor,
    ShowServer,
    ShowDoctor,
    ShowStressLab,
    ShowHoldings,
    ShowAlerts,
    AlertRules,
    Silences,
    ShowEnded,
    ReduceMotion,
    ThemeSystem,
    ThemeLight,
    ThemeDark,
    WallBoard,
    Presentation,
    FullScreen,
    GoToTime,
    PreviousChange,
    NextChange,
    ShowPresent,
    ShowHistory,
    ShowIncidents,
    NextTab,
    PreviousTab,
    Manual,
    Shortcuts,
    About,
};
inline constexpr int actionCount = int(ActionId::About) + 1;

/// True for the actions that exist once, in the shell. All others exist once for each tab.
[[nodiscard]] bool isApplicationAction(ActionId id);

/// The action's default shortcuts on a system. On macOS, Qt maps Ctrl to Command and Meta to Control.
[[nodiscard]] QList<QKeySequence> shortcutsOf(ActionId id, HostSystem conventions = hostSystem);

/// Creates the actions from one table. Menus, toolbars and the list of shortcuts take them from here.
class ActionRegistry final : public QObject {
    Q_OBJECT
public:
    /// The shell's registry. Its tab actions are disabled placeholders for the Overview's menus.
    explicit ActionRegistry(QWidget* shell);
    /// A tab's registry, which shares the application actions of `shell`. `shell` outlives it. The shortcuts of the
    /// tab's own actions work only while `tab` is visible.
    ActionRegistry(const ActionRegistry& shell, QWidget* tab);

    [[nodiscard]] QAction* action(ActionId id) const { return m_actions.at(qsizetype(id)); }
    [[nodiscard]] const QList<QAction*>& actions() const { return m_actions; }
    /// Heading of the group that the action is listed under.
    [[nodiscard]] QString group(ActionId id) const;

private:
    [[nodiscard]] QAction* create(ActionId id);

    QList<QAction*> m_actions; // by ActionId
};

/// Plain text of an action, without mnemonic and dots.
[[nodiscard]] QString actionTitle(const QAction* action);

} // namespace lockscope
