// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QIcon>
#include <QList>
#include <QString>

#include <functional>

class QMenu;

namespace lockscope {

class ActionRegistry;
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
    QString synonym {}; ///< another title that finds it; not displayed
};

[[nodiscard]] JumpPlace placeOfSaved(const SavedConnection& saved, std::function<void()> open);

/// A tab to whose search Go to can pass the typed text.
struct JumpTab {
    QString name;
    std::function<void(const QString&)> search; ///< switches to the tab; does nothing once it is closed
};

/// What Go to offers beyond the current tab.
struct JumpScope {
    QList<JumpPlace> places;
    QList<JumpTab> tabs; ///< the current one first
    std::function<void(const LockLink&)> openLink {}; ///< in the tab that shows its server
};

/// Everything that the menus offer at this moment, in their order, and then the commands that are in no menu.
[[nodiscard]] QList<JumpPlace> placesInMenus(const QList<QMenu*>& menus, const ActionRegistry& registry);
/// Adds the commands of the selected row's menu whose names `places` lacks, such as Release.
void addPlacesOfSelection(QList<JumpPlace>& places, QMenu* rowMenu);

} // namespace lockscope
