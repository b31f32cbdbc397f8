// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "monitor/locktree.h"
#include "tab/tree/treecontrol.h"

#include <QAbstractButton>
#include <QMenu>
#include <QTest>

// Operates the lock tree of a tab. A row is valid until the event loop runs again.
namespace lockscope {

inline LockTree* treeOf(const QWidget& tab) { return tab.findChild<LockTree*>(); }

/// The fixtures start with the table.
inline void showTree(const QWidget& tab) { tab.findChild<QAbstractButton*>(QStringLiteral("treeButton"))->click(); }

/// The first top-level row that `matches`; null if there is none.
inline LockTreeItem* treeRow(const QWidget& tab, const std::function<bool(const LockTreeItem&)>& matches)
{
    for (int i = 0; LockTreeItem* item = treeOf(tab)->topRow(i); ++i) {
        if (!item->isOutdated && matches(*item))
            return item;
    }
    return nullptr;
}

inline LockTreeItem* problemRowOf(const QWidget& tab, ProblemKind kind)
{
    return treeRow(
        tab, [kind](const LockTreeItem& item) { return item.row.problem && item.row.problem->kind == kind; });
}

inline LockTreeItem* problemRowOf(const QWidget& tab, const QByteArray& key)
{
    return treeRow(
        tab, [&key](const LockTreeItem& item) { return item.row.problem && item.row.problem->keys.contains(key); });
}

inline LockTreeItem* namedRowOf(const QWidget& tab, const QString& name)
{
    return treeRow(tab, [&name](const LockTreeItem& item) { return item.text(LockTreeItem::Name) == name; });
}

/// What a screen reader says of the row; empty for null.
inline QString spokenText(const QTreeWidgetItem* item)
{
    return item ? item->data(LockTreeItem::Name, Qt::AccessibleTextRole).toString() : QString();
}

/// The same for all top-level rows.
inline QString spokenTree(const QWidget& tab)
{
    QStringList rows;
    for (int i = 0; const LockTreeItem* item = treeOf(tab)->topRow(i); ++i)
        rows += spokenText(item);
    return rows.join(u'\n');
}

inline QRect cellRect(const QTreeWidgetItem* item, LockTreeItem::Column column)
{
    QTreeWidget* tree = item->treeWidget();
    tree->scrollToItem(item);
    const QRect row = tree->visualItemRect(item);
    return { tree->columnViewportPosition(column), row.y(), tree->columnWidth(column), row.height() };
}

inline void clickCell(const QWidget& tab, const QTreeWidgetItem* item, LockTreeItem::Column column)
{
    showTree(tab);
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    QTest::mouseClick(treeOf(tab)->viewport(), Qt::LeftButton, {}, cellRect(item, column).center());
}

inline void clickMainAction(const QWidget& tab, const QTreeWidgetItem* item)
{
    clickCell(tab, item, LockTreeItem::Ttl);
}

/// Selects the row and triggers this entry of its menu; false if the menu lacks it.
[[nodiscard]] inline bool triggerRowAction(const QWidget& tab, QTreeWidgetItem* item, const QString& text)
{
    showTree(tab);
    treeOf(tab)->setCurrentItem(item, 0, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    QMenu* menu = tab.findChild<TreeControl*>()->menu();
    Q_EMIT menu->aboutToShow();
    const QList<QAction*> actions = menu->actions();
    const auto found = std::ranges::find(actions, text, &QAction::text);
    if (found != actions.end())
        (*found)->trigger();
    return found != actions.end();
}

} // namespace lockscope
