// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <QIcon>
#include <QList>
#include <QPointer>
#include <QString>

#include <functional>

class QMenu;

namespace lockscope {

class ActionRegistry;
class LockTableModel;
struct LockLink;
struct SavedConnection;

/// Something that Go to leads to: a command, a view, a saved connection.
struct JumpPlace {
    QString title;
    QString detail; ///< sought in, too
    QString keys; ///< its shortcut; may be empty
    QIcon icon {};
    bool isEnabled = true;
    std::function<void()> go {};
};

[[nodiscard]] JumpPlace placeOfSaved(const SavedConnection& saved, std::function<void()> open);

/// Another tab whose locks Go to searches.
struct JumpTab {
    QString name;
    QPointer<const QObject> tab; ///< null once the tab is closed; the other members are then invalid
    const LockTableModel* model = nullptr;
    std::function<void(LockId)> showLock; ///< switches to the tab
};

/// What Go to offers beyond the current tab.
struct JumpScope {
    QList<JumpPlace> places;
    QList<JumpTab> tabs;
    std::function<void(const LockLink&)> openLink {}; ///< in the tab that shows its server
};

/// Everything that the menus offer at this moment, in their order, and then the commands that are in no menu.
[[nodiscard]] QList<JumpPlace> placesInMenus(const QList<QMenu*>& menus, const ActionRegistry& registry);

} // namespace lockscope
