// SPDX-License-Identifier: GPL-3.0-or-later
#include "mainwindow/mainmenu.h"

#include "mainwindow/actionregistry.h"
#include "mainwindow/mainwindow.h"

#include <QApplication>
#include <QMenu>
#include <QMenuBar>

namespace lockscope {

namespace {

/// All windows of the program, as they are when it opens.
void fillWindowMenu(QMenu* menu, const QWidget* own)
{
    menu->clear();
    for (QWidget* widget : QApplication::topLevelWidgets()) {
        auto* window = qobject_cast<MainWindow*>(widget);
        if (!window)
            continue;
        QAction* action = menu->addAction(window->windowTitle().replace(QLatin1Char('&'), QStringLiteral("&&")));
        action->setCheckable(true);
        action->setChecked(window == own);
        QObject::connect(action, &QAction::triggered, window, [window] {
            window->raise();
            window->activateWindow();
        });
    }
}

} // namespace

void buildMainMenu(QMenuBar& bar, const ActionRegistry& registry, const SharedMenus& shared)
{
    using Id = ActionId;
    QMenu* menu = nullptr;
    const auto begin = [&](const QString& title) { menu = bar.addMenu(title); };
    // Groups of actions, with a line between them.
    const auto add = [&](std::initializer_list<Id> ids) {
        if (!menu->isEmpty())
            menu->addSeparator();
        for (const Id id : ids)
            menu->addAction(registry.action(id));
    };
    const auto addShared = [&](QMenu* own, const QString& title) {
        own->setTitle(title);
        menu->addMenu(own);
    };

    begin(MainWindow::tr("&Connection"));
    add({ Id::Connections, Id::Connect, Id::SaveConnection, Id::NewWindow, Id::TrySandbox, Id::FindLocks,
        Id::LockFamilies, Id::Refresh, Id::DeepScan, Id::EnableNotifications });
    add({ Id::ArmWrites, Id::ShowAudit });
    add({ Id::Quit });

    begin(MainWindow::tr("&Lock"));
    add({ Id::Acquire, Id::ForceRelease, Id::Trace, Id::Look, Id::Why, Id::ShowValue, Id::ShowHolder });
    menu->addSeparator();
    menu->addActions(shared.copy->actions());

    begin(MainWindow::tr("&Table"));
    add({ Id::GoTo, Id::Filter, Id::FocusTable });
    add({ Id::PauseTable, Id::FoldBrief, Id::ShowEnded });
    menu->addSeparator();
    addShared(shared.columns, MainWindow::tr("&Columns shown"));
    addShared(shared.order, MainWindow::tr("&Sort by"));
    menu->addMenu(shared.views);

    begin(MainWindow::tr("&View"));
    add({ Id::ShowDetails, Id::ShowActivity, Id::ShowGroups, Id::ShowHoldings, Id::ShowAlerts });
    add({ Id::ShowServer, Id::ShowDoctor, Id::ShowStressLab });
    add({ Id::ShowTimeline, Id::PreviousChange, Id::NextChange, Id::ShowPresent, Id::ShowHistory });
    add({ Id::PauseActivity, Id::SelectedActivity });
    add({ Id::ThemeSystem, Id::ThemeLight, Id::ThemeDark });
    add({ Id::WallBoard, Id::Presentation });
    add({ Id::ReduceMotion, Id::FullScreen });
    QMenu* windows = menu->addMenu(MainWindow::tr("&Windows"));
    QObject::connect(
        windows, &QMenu::aboutToShow, windows, [windows, own = bar.window()] { fillWindowMenu(windows, own); });

    begin(MainWindow::tr("&Help"));
    add({ Id::Shortcuts, Id::About });
}

} // namespace lockscope
