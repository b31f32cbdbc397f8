// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "problems/answerline.h"
#include "problems/problemlist.h"
#include "tab/rowcontrol.h"

#include <QAbstractButton>
#include <QApplication>
#include <QMenu>
#include <QTest>

// Operates the answer line and the lock list of a tab. A line is valid until the event loop runs again.

namespace lockscope {

inline ProblemList* problemsOf(const QWidget& tab) { return tab.findChild<ProblemList*>(); }
inline AnswerLine* answerOf(const QWidget& tab) { return tab.findChild<AnswerLine*>(); }

/// The first line that `matches`; null if there is none.
inline ProblemLine* findLine(const QWidget& tab, const std::function<bool(const ProblemLine&)>& matches)
{
    for (int i = 0; ProblemLine* line = problemsOf(tab)->line(i); ++i) {
        if (!line->isOutdated && matches(*line))
            return line;
    }
    return nullptr;
}

inline ProblemLine* problemRowOf(const QWidget& tab, ProblemKind kind)
{
    return findLine(
        tab, [kind](const ProblemLine& line) { return line.row.problem && line.row.problem->kind == kind; });
}

inline ProblemLine* problemRowOf(const QWidget& tab, const QByteArray& key)
{
    return findLine(
        tab, [&key](const ProblemLine& line) { return line.row.problem && line.row.problem->keys.contains(key); });
}

/// All that the line and its tool tip say; empty for null.
inline QString spokenText(const ProblemLine* line) { return line ? line->cells().explanation : QString(); }

/// The same for all lines.
inline QString spokenProblems(const QWidget& tab)
{
    QStringList lines;
    for (int i = 0; const ProblemLine* line = problemsOf(tab)->line(i); ++i)
        lines += spokenText(line);
    return lines.join(u'\n');
}

/// Clicks Show in the answer line. For a further entry, does what its button on the Incidents page does.
inline void clickLine(const ProblemLine* line)
{
    for (const QWidgetList widgets = QApplication::topLevelWidgets(); const QWidget* window : widgets) {
        for (const QList<ProblemList*> lists = window->findChildren<ProblemList*>(); ProblemList * list : lists) {
            const int index = list->indexOf(line->row.id);
            if (list->line(index) != line)
                continue;
            if (index > 0)
                return list->showLine(index);
            return list->parent()->findChild<QAbstractButton*>(QStringLiteral("showAnswer"))->click();
        }
    }
    QFAIL("no tab has this line");
}

/// The visible entries of the selected row's menu.
inline QList<QAction*> rowActions(const QWidget& tab)
{
    QMenu* menu = tab.findChild<RowControl*>()->menu();
    Q_EMIT menu->aboutToShow();
    QList<QAction*> actions = menu->actions();
    actions.removeIf([](const QAction* action) { return !action->isVisible() || action->isSeparator(); });
    return actions;
}

/// Selects the line, unless that is null, and triggers this entry of the menu; false if the menu lacks it.
[[nodiscard]] inline bool triggerRowAction(const QWidget& tab, const ProblemLine* line, const QString& text)
{
    if (line)
        clickLine(line);
    const QList<QAction*> actions = rowActions(tab);
    const auto found = std::ranges::find(actions, text, &QAction::text);
    if (found != actions.end())
        (*found)->trigger();
    return found != actions.end();
}

inline void groupList(const QWidget& tab, ListGrouping grouping)
{
    const QList<QAction*> views = tab.findChild<QMenu*>(QStringLiteral("grouping"))->actions();
    (*std::ranges::find(views, QVariant(int(grouping)), &QAction::data))->trigger();
}

/// The row of the lock or group that shows this name; -1 if there is none.
inline int listRowOf(const LockTableModel& model, const QString& name)
{
    for (int row = 0; row < model.rowCount(); ++row) {
        if (!model.isGhost(row) && model.index(row, int(LockColumn::Key)).data().toString() == name)
            return row;
    }
    return -1;
}

inline QPoint cellCenter(const LockTableView& view, int row, LockColumn column = LockColumn::Key)
{
    return view.visualRect(view.model()->index(row, int(column))).center();
}

/// Moves the pointer without moving that of the window system, which other windows share.
inline void pointAt(const QAbstractScrollArea& view, const QPoint& point)
{
    QMouseEvent move(QEvent::MouseMove, point, view.viewport()->mapToGlobal(point), Qt::NoButton, Qt::NoButton, {});
    QCoreApplication::sendEvent(view.viewport(), &move);
}

inline void pointAway(QAbstractScrollArea& view)
{
    QEvent leave(QEvent::Leave);
    QCoreApplication::sendEvent(view.viewport(), &leave);
    QCoreApplication::sendEvent(&view, &leave);
}

} // namespace lockscope
