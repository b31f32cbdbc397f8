// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QAction>
#include <QHash>
#include <QList>
#include <QObject>

namespace lockscope {

/// Everything that the main window can do. Each has a text, a shortcut and a group for the list of shortcuts.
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
    Trace,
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
    FoldBrief,
    OpenViews,
    SaveView,
    AlertOnFilter,
    ChooseColumns,
    FocusTable,
    GoTo,
    ShowDetails,
    ShowActivity,
    ShowGroups,
    ShowServer,
    ShowDoctor,
    ShowStressLab,
    ShowHoldings,
    ShowAlerts,
    PauseActivity,
    SelectedActivity,
    ShowEnded,
    ReduceMotion,
    ThemeSystem,
    ThemeLight,
    ThemeDark,
    WallBoard,
    Presentation,
    FullScreen,
    ShowTimeline,
    GoToTime,
    PreviousChange,
    NextChange,
    ShowPresent,
    ShowHistory,
    NextTab,
    PreviousTab,
    Manual,
    Shortcuts,
    About,
};
inline constexpr int actionCount = int(ActionId::About) + 1;

/// Makes all actions of one tab, from one table; menus, toolbar, context menu and the list of shortcuts take them from
/// here.
class ActionRegistry final : public QObject {
    Q_OBJECT
public:
    /// The actions are added to `window`, so that their shortcuts work only while that widget is visible.
    explicit ActionRegistry(QWidget* window);

    [[nodiscard]] QAction* action(ActionId id) const { return m_actions.at(qsizetype(id)); }
    [[nodiscard]] const QList<QAction*>& actions() const { return m_actions; }
    /// Heading of the group that the action is listed under.
    [[nodiscard]] QString group(ActionId id) const;

private:
    QList<QAction*> m_actions; // by ActionId
};

/// Plain text of an action, without mnemonic and dots.
[[nodiscard]] QString actionTitle(const QAction* action);

} // namespace lockscope
