// SPDX-License-Identifier: GPL-3.0-or-later
#include "jump/jumpplace.h"

#include "common/actionregistry.h"
#include "common/style/icons.h"
#include "connections/savedconnections.h"

#include <QCoreApplication>
#include <QMenu>
#include <QPointer>
#include <QSet>

#include <algorithm>

namespace lockscope {

namespace {

JumpPlace placeOfAction(QAction* action, const QString& path)
{
    const QPointer<QAction> guarded(action);
    return { actionTitle(action), path, QKeySequence::listToString(action->shortcuts(), QKeySequence::NativeText),
        action->icon(), action->isEnabled(), [guarded] {
            if (guarded)
                guarded->trigger();
        } };
}

void addPlacesIn(QMenu* menu, const QString& path, QList<JumpPlace>& places, QSet<const QAction*>& seen)
{
    Q_EMIT menu->aboutToShow(); // some are filled only then
    for (QAction* action : menu->actions()) {
        const QString title = actionTitle(action);
        if (QMenu* below = action->menu()) {
            addPlacesIn(below, path + QStringLiteral(" › ") + title, places, seen);
            continue;
        }
        if (action->isSeparator() || title.isEmpty() || seen.contains(action))
            continue;
        seen.insert(action);
        places.append(placeOfAction(action, path));
    }
}

} // namespace

JumpPlace placeOfSaved(const SavedConnection& saved, std::function<void()> open)
{
    return { cleanLine(saved.name),
        QCoreApplication::translate("lockscope::Guide", "saved connection %1").arg(cleanGroup(saved.group)), {},
        themedIcon(QStringLiteral("server")), true, std::move(open) };
}

QList<JumpPlace> placesInMenus(const QList<QMenu*>& menus, const ActionRegistry& registry)
{
    QList<JumpPlace> places;
    QSet<const QAction*> seen;
    for (QMenu* menu : menus)
        addPlacesIn(menu, actionTitle(menu->menuAction()), places, seen);

    for (int i = 0; i < actionCount; ++i) {
        if (QAction* action = registry.action(ActionId(i)); !seen.contains(action))
            places.append(placeOfAction(action, registry.group(ActionId(i))));
    }

    // People look for the dialog by what is in it.
    const QAction* preferences = registry.action(ActionId::Preferences);
    for (JumpPlace& place : places) {
        if (place.title == actionTitle(preferences))
            place.detail = preferences->statusTip();
        if (place.title == actionTitle(registry.action(ActionId::Undo)))
            place.synonym = QCoreApplication::translate("lockscope::Guide", "Undo force-release");
        if (place.title == actionTitle(registry.action(ActionId::Presentation)))
            place.synonym = QCoreApplication::translate("lockscope::Guide", "Hide tokens and hosts");
    }
    return places;
}

void addPlacesOfSelection(QList<JumpPlace>& places, QMenu* rowMenu)
{
    QList<JumpPlace> offered;
    QSet<const QAction*> seen;
    addPlacesIn(rowMenu, QCoreApplication::translate("lockscope::Guide", "Selected row"), offered, seen);

    for (const JumpPlace& place : std::as_const(offered)) {
        if (place.isEnabled && std::ranges::count(std::as_const(places), place.title, &JumpPlace::title) == 0)
            places += place;
    }
}

} // namespace lockscope
