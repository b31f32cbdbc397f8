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
        new QMenu(DeploymentTab::tr("&View"), owner), registry, { { Id::GoTo, Id::Filter, Id::Refresh } });
    view->addSeparator();
    withActions(view->addMenu(DeploymentTab::tr("&Page")), registry,
        { { Id::FocusTable, Id::ShowHistory }, { Id::ShowIncidents, Id::ShowAlerts, Id::ShowAudit },
            { Id::ShowServer, Id::ShowDoctor }, { Id::ShowStressLab }, { Id::NextTab, Id::PreviousTab } });
    withActions(view->addMenu(DeploymentTab::tr("Pa&nels")), registry, { { Id::ShowDetails, Id::ShowHoldings } });
    QMenu* table = withActions(view->addMenu(DeploymentTab::tr("Ta&ble")), registry,
        { { Id::ShowMonitor, Id::PauseTable, Id::FoldBrief, Id::ShowEnded } });
    if (shared.columns) {
        table->addSeparator();
        shared.columns->setTitle(DeploymentTab::tr("&Columns shown"));
        shared.order->setTitle(DeploymentTab::tr("&Sort by"));
        for (QMenu* menu : { shared.columns, shared.order, shared.views })
            table->addMenu(menu);
    }
    withActions(view->addMenu(DeploymentTab::tr("Ti&me")), registry,
        { { Id::GoToTime, Id::PreviousChange, Id::NextChange, Id::ShowPresent } });
    return withActions(view, registry, { { Id::Presentation, Id::WallBoard, Id::FullScreen } });
}

} // namespace

QList<QMenu*> makeMainMenus(const ActionRegistry& registry, const SharedMenus& shared, QWidget* owner)
{
    using Id = ActionId;
    QMenu* file = withActions(new QMenu(DeploymentTab::tr("&File"), owner), registry,
        { { Id::NewWindow, Id::Connect, Id::Connections, Id::OpenRecording, Id::TrySandbox },
            { Id::SaveConnection, Id::ExportIncident, Id::ArmWrites }, { Id::Preferences },
            { Id::CloseTab, Id::Quit } });
    QMenu* lock = withActions(new QMenu(DeploymentTab::tr("&Lock"), owner), registry,
        { { Id::Diagnose, Id::FocusProblems }, { Id::Acquire, Id::ForceRelease, Id::Trace },
            { Id::Look, Id::Why, Id::ShowValue, Id::ShowHolder, Id::ShowLockHistory } });
    if (shared.copy) {
        lock->addSeparator();
        lock->addMenu(shared.copy);
    }
    QMenu* tools = withActions(new QMenu(DeploymentTab::tr("&Tools"), owner), registry,
        { { Id::FindLocks, Id::LockFamilies, Id::AlertOnFilter }, { Id::DeepScan, Id::EnableNotifications } });
    QMenu* help = withActions(
        new QMenu(DeploymentTab::tr("&Help"), owner), registry, { { Id::Manual, Id::Shortcuts }, { Id::About } });
    return { file, lock, makeViewMenu(registry, shared, owner), tools, help };
}

} // namespace lockscope
