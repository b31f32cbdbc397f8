// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>

class QMenu;
class QWidget;

namespace lockscope {

class ActionRegistry;

/// Submenus that others own and fill. All are null on the Overview.
struct SharedMenus {
    QMenu* copy = nullptr;
    QMenu* columns = nullptr;
    QMenu* order = nullptr;
    QMenu* grouping = nullptr;
    QMenu* views = nullptr;
};
/// The menus that the menu bar shows while `owner` is the current tab. `owner` owns them. They have only the common
/// actions; Go to finds all, and a shortcut needs no menu.
[[nodiscard]] QList<QMenu*> makeMainMenus(const ActionRegistry& registry, const SharedMenus& shared, QWidget* owner);

} // namespace lockscope
