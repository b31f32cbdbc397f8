// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/mainmenu.h"

#include "common/actionregistry.h"
#include "tab/deploymenttab.h"

#include <QMenu>

namespace lockscope {

namespace {

/// Adds groups of actions with a separator between them.
QMenu* withActions(
    QMenu* menu, const ActionRegistry& registry, std::initializer_list<std::initializer_list<ActionId>> groups)
{
    for (const auto& group : groups) {
        if (!menu->isEmpty())
            menu->addSeparator();
        for (const ActionId id : group)
            menu->addAction(registry.action(id));
    }
    return menu;
}

QMenu* makeViewMenu(const ActionRegistry& registry, const SharedMenus& shared, QWidget* owner)
{
    using Id = ActionId;
    QMenu* view = withActions(
        new QMenu(DeploymentTab::tr("&View"), owner), registry, { { Id::GoTo }, { Id::ShowHistory, Id::GoToTime } });
    if (shared.columns) {
        view->addSeparator();
        shared.columns->setTitle(DeploymentTab::tr("&Columns"));
        shared.order->setTitle(DeploymentTab::tr("&Sort by"));
        for (QMenu* menu : { shared.columns, shared.order, shared.grouping, shared.views })
            view->addMenu(menu);
    }
    return withActions(view, registry, { { Id::Presentation, Id::WallBoard } });
}

} // namespace

QList<QMenu*> makeMainMenus(const ActionRegistry& registry, const SharedMenus& shared, QWidget* owner)
{
    using Id = ActionId;
    QMenu* file = withActions(new QMenu(DeploymentTab::tr("&File"), owner), registry,
        { { Id::Connect, Id::Connections, Id::SaveConnection, Id::ArmWrites },
            { Id::OpenRecording, Id::ExportIncident }, { Id::Preferences, Id::Quit } });
    QMenu* lock = withActions(new QMenu(DeploymentTab::tr("&Lock"), owner), registry,
        { { Id::Diagnose, Id::Acquire, Id::ForceRelease, Id::Undo }, { Id::ShowHolder, Id::ShowLockHistory } });
    if (shared.copy) {
        lock->addSeparator();
        lock->addMenu(shared.copy);
    }
    QMenu* tools = withActions(new QMenu(DeploymentTab::tr("&Tools"), owner), registry,
        { { Id::FindLocks, Id::LockFamilies }, { Id::ShowAlerts, Id::AlertRules, Id::Silences } });
    QMenu* help = withActions(
        new QMenu(DeploymentTab::tr("&Help"), owner), registry, { { Id::Manual, Id::Shortcuts }, { Id::About } });
    return { file, lock, makeViewMenu(registry, shared, owner), tools, help };
}

} // namespace lockscope
