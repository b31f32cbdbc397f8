// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/actionregistry.h"

#include "common/addedkey.h"
#include "common/style/icons.h"

#include <QWidget>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

enum class Group : quint8 { Connection, Lock, Table, View, Help };

struct ActionEntry {
    ActionId id;
    Group group;
    const char* name; ///< object name, stable
    const char* text; ///< context lockscope::ActionRegistry
    const char* icon; ///< empty: none
    const char* shortcuts; ///< separated by ", " as QKeySequence lists them
    const char* tip;
    bool checkable = false;
};

constexpr ActionEntry actionTable[actionCount] = {
    { ActionId::Connections, Group::Connection, "connections",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Saved c&onnections…"), "server", "Ctrl+Shift+O",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Add, edit, test and open saved connections") },
    { ActionId::Connect, Group::Connection, "connect", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Connect…"),
        "connect", "Ctrl+O",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Change the server or the connection options of this tab") },
    { ActionId::SaveConnection, Group::Connection, "saveConnection",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Save this connection…"), "star", "Ctrl+Alt+S",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Name and save this tab's connection") },
    { ActionId::NewWindow, Group::Connection, "newWindow", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&New tab"),
        "add", "Ctrl+Shift+K",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Show the Overview to open another deployment") },
    { ActionId::OpenRecording, Group::Connection, "openRecording",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Open &recording…"), "recording", "Ctrl+Alt+O",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Open a recording in a new tab") },
    { ActionId::TrySandbox, Group::Connection, "trySandbox",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Try the san&dbox"), "sandbox", "Ctrl+Alt+B",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry",
            "Start a temporary local server with demo locks, where you can safely try out features") },
    { ActionId::FindLocks, Group::Connection, "findLocks",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Discover key patterns…"), "search", "Ctrl+Shift+L",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Sample the keyspace to discover lock key patterns") },
    { ActionId::LockFamilies, Group::Connection, "lockFamilies",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Lock libraries…"), "lock", "Ctrl+Shift+F",
        QT_TRANSLATE_NOOP(
            "lockscope::ActionRegistry", "Show the supported lock libraries and your custom library definitions") },
    { ActionId::Refresh, Group::Connection, "refresh", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Refresh"),
        "refresh", "F5", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Rescan the keyspace now") },
    { ActionId::DeepScan, Group::Connection, "deepScan", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Deep scan"),
        "refresh", "Shift+F5",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Read every candidate key instead of sampling large groups") },
    { ActionId::EnableNotifications, Group::Connection, "enableNotifications",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Enable notifications…"), "activity", "Ctrl+Shift+N",
        QT_TRANSLATE_NOOP(
            "lockscope::ActionRegistry", "Enable keyspace notifications on the server (asks for confirmation)") },
    { ActionId::ArmWrites, Group::Connection, "armWrites",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Enable &writes…"), "arm", "Ctrl+Shift+W",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Allow this tab to write to production for up to 10 minutes") },
    { ActionId::ShowAudit, Group::Connection, "showAudit",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Audit log…"), "audit", "Ctrl+Shift+A",
        QT_TRANSLATE_NOOP(
            "lockscope::ActionRegistry", "Show the actions performed on locks, with their reasons and outcomes") },
    { ActionId::Preferences, Group::Connection, "preferences",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Preferences…"), "preferences", "Ctrl+,",
        QT_TRANSLATE_NOOP(
            "lockscope::ActionRegistry", "Configure the language, theme, recording, server load and safety limit") },
    { ActionId::CloseTab, Group::Connection, "closeTab", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Close &tab"),
        "close", "Ctrl+W", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Stop watching this deployment") },
    { ActionId::Quit, Group::Connection, "quit", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Quit"), "quit",
        "Ctrl+Q", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Close Lockscope") },
    { ActionId::Acquire, Group::Lock, "acquire", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Acquire…"), "acquire",
        "Ctrl+N", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Acquire a lock manually") },
    { ActionId::ForceRelease, Group::Lock, "forceRelease",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Force-release…"), "force-release", "Del, Ctrl+Shift+R",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Review and force-release the selected locks") },
    { ActionId::Undo, Group::Lock, "undo", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Restore locks…"), "restore",
        "Ctrl+Z",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry",
            "Restore the locks of the last force-release, or of the selected audit entry") },
    { ActionId::Trace, Group::Lock, "trace", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Diagnos&e this lock"),
        "trace", "F6",
        QT_TRANSLATE_NOOP(
            "lockscope::ActionRegistry", "Trace the selected lock to find its holders, waiters and problems") },
    { ActionId::Diagnose, Group::Lock, "diagnose", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Diagnose…"),
        "doctor", "F7",
        QT_TRANSLATE_NOOP(
            "lockscope::ActionRegistry", "Trace all locks for up to 70 seconds and list any problems found") },
    { ActionId::FocusProblems, Group::Lock, "focusProblems",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Go to the &problems"), "warning", "Shift+F7",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Move the focus to the most severe problem") },
    { ActionId::ExportIncident, Group::Lock, "exportIncident",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "E&xport incident…"), "", "Ctrl+Alt+E",
        QT_TRANSLATE_NOOP(
            "lockscope::ActionRegistry", "Save the problems, holders, timeline and audit log entries in one file") },
    { ActionId::Look, Group::Lock, "look", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Re&load lock"), "refresh",
        "Ctrl+R", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Reload the selected lock from the server") },
    { ActionId::Why, Group::Lock, "why", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Why this state?"), "help",
        "Ctrl+I", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Explain the lock's state and show the evidence") },
    { ActionId::ShowValue, Group::Lock, "showValue", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Show the &value…"),
        "value", "Ctrl+U",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Show the key's value as text, bytes or elements") },
    { ActionId::ShowHolder, Group::Lock, "showHolder",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Show this &holder's locks"), "holder", "Ctrl+H",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Show only this holder's locks in the table") },
    { ActionId::ShowLockHistory, Group::Lock, "showLockHistory",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Histor&y of this lock"), "history", "Ctrl+Alt+Y",
        QT_TRANSLATE_NOOP(
            "lockscope::ActionRegistry", "Show what happened to the selected lock, with one lane for each client") },
    { ActionId::CopyKey, Group::Lock, "copyKey", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Copy &key"), "copy",
        "Ctrl+C", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Copy the key") },
    { ActionId::CopyToken, Group::Lock, "copyToken", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Copy &token"),
        "copy", "Ctrl+Shift+T", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Copy the holder's token") },
    { ActionId::CopyJson, Group::Lock, "copyJson", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Copy as &JSON"),
        "copy", "Ctrl+Shift+J",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Copy the lock as JSON, in lockscope-cli format") },
    { ActionId::CopyRedisCli, Group::Lock, "copyRedisCli",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Copy as redis-cli co&mmands"), "copy", "Ctrl+Shift+X",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry",
            "Copy commands that inspect the lock and release it if the token still matches") },
    { ActionId::CopyLink, Group::Lock, "copyLink", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Copy l&ink"), "copy",
        "Ctrl+Alt+L",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Copy a link that opens this lock on this server") },
    { ActionId::CopyNote, Group::Lock, "copyNote",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Copy an incident &note"), "copy", "Ctrl+Alt+N",
        QT_TRANSLATE_NOOP(
            "lockscope::ActionRegistry", "Copy a Markdown summary of the lock, holder, evidence and actions") },
    { ActionId::Filter, Group::Table, "filter", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Fil&ter"), "search",
        "Ctrl+F, Ctrl+L",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Search for a job, key or holder, or filter the table") },
    { ActionId::PauseTable, Group::Table, "pauseTable", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Pause"),
        "pause", "Ctrl+P",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry",
            "Freeze the table while monitoring continues (you can also press Space in the table)"),
        true },
    { ActionId::ShowBrief, Group::Table, "foldBrief",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Sh&ow short-lived locks"), "", "Ctrl+B",
        QT_TRANSLATE_NOOP(
            "lockscope::ActionRegistry", "List short-lived locks below the others, and refresh them once a second"),
        true },
    { ActionId::OpenViews, Group::Table, "openViews", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Saved &views"),
        "star", "Ctrl+Shift+V", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Choose a saved view") },
    { ActionId::SaveView, Group::Table, "saveView", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Save this view…"),
        "star", "Ctrl+Shift+S",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Save the current filter, sort order and columns") },
    { ActionId::AlertOnFilter, Group::Table, "alertOnFilter",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Alert &on this filter…"), "notifications", "Ctrl+Alt+A",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Create an alert rule from the filter") },
    { ActionId::ChooseColumns, Group::Table, "chooseColumns",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "C&olumns"), "columns", "Ctrl+Shift+C",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Choose which columns are shown") },
    { ActionId::FocusTable, Group::Table, "focusTable", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Locks"),
        "lock", "Ctrl+T", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Show the problems and locks") },
    { ActionId::GoTo, Group::Table, "goTo", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Go to…"), "search",
        "Ctrl+K", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Find a command, saved connection or view") },
    { ActionId::ShowDetails, Group::View, "showDetails", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Details"),
        "details", "Ctrl+D",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Show or hide the details of the selected lock"), true },
    { ActionId::ShowMonitor, Group::View, "showMonitor",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Next g&rouping"), "groups", "Ctrl+G, Ctrl+Alt+G",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Step through the views Groups, Holders and All") },
    { ActionId::ShowServer, Group::View, "showServer", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Ser&ver"),
        "server", "Ctrl+Shift+I",
        QT_TRANSLATE_NOOP(
            "lockscope::ActionRegistry", "Show server details, scan coverage and the load that Lockscope generates") },
    { ActionId::ShowDoctor, Group::View, "showDoctor", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Doct&or"),
        "doctor", "Ctrl+Shift+D",
        QT_TRANSLATE_NOOP(
            "lockscope::ActionRegistry", "Check whether this deployment is safe for locks, and review permissions") },
    { ActionId::ShowStressLab, Group::View, "showStressLab",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Stress la&b"), "lab", "Ctrl+Shift+B",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Test the safety and performance of a locking strategy") },
    { ActionId::ShowHoldings, Group::View, "showHoldings", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "M&y locks"),
        "acquire", "Ctrl+Shift+H",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Select the next lock that you hold") },
    { ActionId::ShowAlerts, Group::View, "showAlerts", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Al&erts"),
        "notifications", "Ctrl+Shift+M", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Show the current alerts") },
    { ActionId::AlertRules, Group::View, "alertRules", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Alert &rules…"),
        "", "Ctrl+Alt+R", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Edit and preview the alert rules") },
    { ActionId::Silences, Group::View, "silences", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Silences…"), "",
        "Ctrl+Alt+U", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Silence alerts, or end a silence") },
    { ActionId::ShowEnded, Group::View, "showEnded", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Ended locks"), "",
        "Ctrl+Shift+G",
        QT_TRANSLATE_NOOP(
            "lockscope::ActionRegistry", "Keep locks visible for one second after they are released or expire"),
        true },
    { ActionId::ReduceMotion, Group::View, "reduceMotion",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Reduce &motion"), "", "Ctrl+Alt+M",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Highlight changes without animation"), true },
    { ActionId::ThemeSystem, Group::View, "themeSystem",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Theme: &system"), "theme", "Ctrl+Alt+0",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Use the system's light or dark theme") },
    { ActionId::ThemeLight, Group::View, "themeLight", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Theme: &light"),
        "", "Ctrl+Alt+1", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Always light") },
    { ActionId::ThemeDark, Group::View, "themeDark", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Theme: dar&k"), "",
        "Ctrl+Alt+2", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Always dark") },
    { ActionId::WallBoard, Group::View, "wallBoard", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Wall board"), "",
        "F9", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Show a full-screen dashboard; Esc closes it") },
    { ActionId::Presentation, Group::View, "presentation",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Presentation &mode"), "", "F8",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Hide tokens and hosts, and disable force-release"), true },
    { ActionId::FullScreen, Group::View, "fullScreen", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Full screen"),
        "", "F11", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Switch to full screen"), true },
    { ActionId::GoToTime, Group::View, "goToTime", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Go to &time…"),
        "history", "Ctrl+J",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Show the locks as they were at an earlier time") },
    { ActionId::PreviousChange, Group::View, "previousChange",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Previous change"), "", "Alt+Left",
        QT_TRANSLATE_NOOP(
            "lockscope::ActionRegistry", "Go to the previous acquisition or release of the selected lock") },
    { ActionId::NextChange, Group::View, "nextChange", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Next change"),
        "", "Alt+Right",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Go to the next acquisition or release of the selected lock") },
    { ActionId::ShowPresent, Group::View, "showPresent",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Ba&ck to live"), "", "Esc",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Return to the live view") },
    { ActionId::ShowHistory, Group::View, "showHistory", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Activity"),
        "history", "Ctrl+Y, Ctrl+Shift+Y, Ctrl+E",
        QT_TRANSLATE_NOOP(
            "lockscope::ActionRegistry", "Expand the Activity pane; repeat to list the holds of all locks") },
    { ActionId::ShowIncidents, Group::View, "showIncidents",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Incidents"), "warning", "Ctrl+Shift+U",
        QT_TRANSLATE_NOOP(
            "lockscope::ActionRegistry", "Show current and past incidents, with their alerts and actions") },
    { ActionId::NextTab, Group::View, "nextTab", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Next tab"), "",
        "Ctrl+Tab, Ctrl+PgDown", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Switch to the next tab") },
    { ActionId::PreviousTab, Group::View, "previousTab", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Previous tab"),
        "", "Ctrl+Shift+Tab, Ctrl+PgUp", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Switch to the previous tab") },
    { ActionId::Manual, Group::Help, "manual", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Manual"), "help", "F1",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Open the manual at the section for the current page") },
    { ActionId::Shortcuts, Group::Help, "shortcuts",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&Keyboard shortcuts"), "keyboard", "Ctrl+/",
        QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "List all actions and their shortcuts") },
    { ActionId::About, Group::Help, "about", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "&About Lockscope"), "info",
        "Shift+F1", QT_TRANSLATE_NOOP("lockscope::ActionRegistry", "Version and license") },
};

QString withShortcut(const QString& tip, const QAction* action)
{
    return tip + QStringLiteral(" (") + action->shortcut().toString(QKeySequence::NativeText) + QLatin1Char(')');
}

/// Where macOS reserves the usual shortcut, or has a standard one. Null: the usual shortcut applies.
const char* macShortcuts(ActionId id)
{
    switch (id) {
    case ActionId::ShowHolder:
        return "Ctrl+Alt+I";
    case ActionId::ReduceMotion:
        return "Meta+Ctrl+M";
    case ActionId::FullScreen:
        return "Meta+Ctrl+F";
    case ActionId::NextTab:
        return "Meta+Tab, Ctrl+}";
    case ActionId::PreviousTab:
        return "Meta+Shift+Tab, Ctrl+{";
    case ActionId::Manual:
        return "Ctrl+?, F1";
    default:
        return nullptr;
    }
}

/// macOS moves these actions to the application menu. By default, Qt would guess the role from the translated text.
QAction::MenuRole menuRoleOf(ActionId id)
{
    switch (id) {
    case ActionId::Preferences:
        return QAction::PreferencesRole;
    case ActionId::About:
        return QAction::AboutRole;
    case ActionId::Quit:
        return QAction::QuitRole;
    default:
        return QAction::NoRole;
    }
}

} // namespace

QList<QKeySequence> shortcutsOf(ActionId id, HostSystem conventions)
{
    const char* replacement = conventions == HostSystem::MacOs ? macShortcuts(id) : nullptr;
    QString list = QString::fromLatin1(replacement ? replacement : actionTable[int(id)].shortcuts);
    return QKeySequence::listFromString(list.replace(QStringLiteral(", "), QStringLiteral("; ")));
}

bool isApplicationAction(ActionId id)
{
    constexpr std::array ids { ActionId::Connections, ActionId::Connect, ActionId::NewWindow, ActionId::OpenRecording,
        ActionId::TrySandbox, ActionId::Preferences, ActionId::Quit, ActionId::GoTo, ActionId::NextTab,
        ActionId::PreviousTab, ActionId::ThemeSystem, ActionId::ThemeLight, ActionId::ThemeDark, ActionId::FullScreen,
        ActionId::Presentation, ActionId::Manual, ActionId::Shortcuts, ActionId::About };
    return std::ranges::find(ids, id) != ids.end();
}

ActionRegistry::ActionRegistry(QWidget* shell)
    : QObject(shell)
{
    for (const ActionEntry& entry : actionTable) {
        QAction* action = create(entry.id);
        if (isApplicationAction(entry.id))
            shell->addAction(action);
        else
            action->setEnabled(false);
    }
}

ActionRegistry::ActionRegistry(const ActionRegistry& shell, QWidget* tab)
    : QObject(tab)
{
    for (const ActionEntry& entry : actionTable) {
        if (isApplicationAction(entry.id))
            m_actions.append(shell.action(entry.id));
        else
            tab->addAction(create(entry.id));
    }
}

QAction* ActionRegistry::create(ActionId id)
{
    Q_ASSERT(m_actions.size() == qsizetype(id));
    const ActionEntry& entry = actionTable[int(id)];
    auto* action = new QAction(tr(entry.text), this);
    action->setObjectName(QString::fromLatin1(entry.name));
    action->setShortcuts(shortcutsOf(id));
    action->setMenuRole(menuRoleOf(id));
    action->setCheckable(entry.checkable);
    action->setIconText(actionTitle(action)); // buttons have no use for the keys of menus
    if (*entry.icon)
        action->setIcon(themedIcon(QString::fromLatin1(entry.icon)));
    action->setToolTip(withShortcut(tr(entry.tip), action));
    action->setStatusTip(tr(entry.tip));
    m_actions.append(action);
    return action;
}

QString ActionRegistry::group(ActionId id) const
{
    switch (actionTable[int(id)].group) {
    case Group::Connection:
        return tr("Deployment");
    case Group::Lock:
        return tr("Lock");
    case Group::Table:
        return tr("Table");
    case Group::View:
        return tr("View");
    case Group::Help:
        break;
    }
    return tr("Help");
}

QString actionTitle(const QAction* action)
{
    QString text = withoutAddedKey(action->text());
    text.remove(QLatin1Char('&'));
    text.remove(QChar(0x2026));
    return text;
}

} // namespace lockscope
