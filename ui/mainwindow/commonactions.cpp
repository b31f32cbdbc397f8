// SPDX-License-Identifier: GPL-3.0-or-later
#include "mainwindow/commonactions.h"

#include "common/settings.h"
#include "mainwindow/actionregistry.h"
#include "mainwindow/helpdialogs.h"

#include <QApplication>
#include <QWidget>

namespace lockscope {

void wireCommonActions(const ActionRegistry& registry, Settings& settings, QWidget* owner)
{
    const auto on = [&registry, owner](ActionId id, auto slot) {
        QObject::connect(registry.action(id), &QAction::triggered, owner, slot);
    };
    on(ActionId::Quit, [] { QApplication::closeAllWindows(); });
    on(ActionId::FullScreen, [owner](bool isFull) {
        QWidget* window = owner->window();
        window->setWindowState(window->windowState().setFlag(Qt::WindowFullScreen, isFull));
    });
    on(ActionId::Shortcuts, [&registry, owner] { showShortcuts(registry, owner); });
    on(ActionId::About, [owner] { showAbout(owner); });
    for (const ThemeMode mode : { ThemeMode::System, ThemeMode::Light, ThemeMode::Dark }) {
        on(ActionId(int(ActionId::ThemeSystem) + int(mode)), [&settings, mode] {
            settings.setThemeMode(mode);
            applyTheme(mode);
        });
    }
}

} // namespace lockscope
