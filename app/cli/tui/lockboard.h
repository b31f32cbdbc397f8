// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/options/tablechoice.h"
#include "cli/tui/boardcolumns.h"
#include "cli/tui/boardmenu.h"
#include "cli/tui/boardselection.h"
#include "cli/tui/boardtable.h"
#include "cli/tui/boardtrends.h"
#include "cli/tui/lineeditor.h"
#include "cli/tui/lockpage.h"
#include "cli/tui/tracescreen.h"
#include "deployment/problemwatch.h"
#include "table/lockgroups.h"

#include <QTimer>

namespace lockscope::cli {

class PastPlayer;

/// `watch` on a terminal: the locks on the whole screen, and what can be done with them by keys.
class LockBoard final : public QObject {
    Q_OBJECT
public:
    /// `deployment` and `choice` outlive it.
    LockBoard(const TableChoice& choice, Deployment& deployment);
    /// The past; `title` says which.
    LockBoard(const TableChoice& choice, PastPlayer& player, QString title);
    ~LockBoard() override;

    /// The connection that printed commands, such as the undo command, refer to.
    void setCommandTarget(const CommandTarget& target) { m_commandTarget = target; }
    void take(LockDelta&& delta);
    void fitSize();
    void stopProcess(); ///< after a running trace has disconnected
    /// Something was sent and has no outcome yet: whoever ends the program now does not see it.
    [[nodiscard]] bool isSending() const { return m_page && m_page->isSending(); }
    /// What was done to locks, a line each: the screen goes, and this should stay.
    [[nodiscard]] QByteArray results() const;

Q_SIGNALS:
    void endWanted();
    void changed(); ///< isSending()

private:
    enum class MenuKind : quint8 { Help, Sort, Groups, Activity, Problems };

    LockBoard(const TableChoice& choice, Deployment* deployment, PastPlayer* player, QString title);
    [[nodiscard]] SteadyTime now() const;
    void arrange();

    void onPressed(const TerminalInput& input);
    void takeForFilter(const TerminalInput& input);
    void takeForMenu(const TerminalInput& input);
    void takeForTable(const TerminalInput& input);
    [[nodiscard]] bool takeForPast(const TerminalInput& input);
    void click(QPoint cell, bool isDouble);
    void moveBy(const TerminalInput& input);
    [[nodiscard]] bool takeForSelection(const TerminalInput& input);
    void openPage();
    void showPage(std::unique_ptr<LockPage> page);
    void closePage();
    void openTrace(bool ofAllLocks);
    void closeTrace();
    void diagnose();
    void openProblems();
    void openProblem(const Problem& problem);
    void openHelp();
    void openSort();
    void openGroups(LockGrouping grouping);
    void openActivity();
    void refreshActivity();
    void chooseFromMenu();
    void sortBy(LockColumn column);

    void draw();
    void drawTable();
    void drawTop(int width);
    void drawRow(int line, qsizetype row, const std::vector<BoardColumn>& columns);
    void drawBottom(const RowRun& rows);
    [[nodiscard]] int topLines() const; ///< above the first row
    [[nodiscard]] int gutter() const; ///< cells before the first column, for the selection marks
    [[nodiscard]] std::vector<BoardColumn> shownColumns() const;
    [[nodiscard]] QStringList tableKeys() const;
    [[nodiscard]] QString stateText() const;
    [[nodiscard]] QString countText() const;

    const TableChoice& m_choice;
    Deployment* const m_deployment; // null: the past
    PastPlayer* const m_player; // null: the present
    const QString m_title;
    Terminal m_terminal;
    BoardTable m_table;
    BoardSelection m_selection;
    QString m_notice; // until the next key
    WatchStatus m_status;
    QString m_filter;
    LockSort m_sort;
    bool m_isStuckOnly = false;
    std::optional<LineEditor> m_filterLine; // while it is typed
    QString m_filterBefore;
    std::optional<BoardMenu> m_menu;
    MenuKind m_menuKind = MenuKind::Help;
    LockGrouping m_grouping = LockGrouping::Holder;
    QStringList m_groupWords; // what each line of the menu filters by
    std::unique_ptr<LockPage> m_page;
    std::unique_ptr<LockPage> m_undoable; // the last closed page that has locks to restore
    TraceFlow m_trace;
    ProblemWatch m_problems { m_trace };
    BoardTrends m_trends { m_table, m_problems, m_status };
    QList<LockPlace> m_menuGroups; // as the activity menu shows them
    std::vector<Problem> m_menuProblems; // as the menu shows them
    bool m_wasDiagnosed = false; // the operator has asked for an answer
    int m_problemLines = 0; // as last drawn
    int m_remarkLines = 0; // below the problems
    std::optional<TraceScreen> m_traceScreen; // covers the table and the page
    QByteArray m_results; // of pages that are closed
    CommandTarget m_commandTarget;
    std::vector<LockId> m_visible;
    QTimer m_soon; // after changes
    QTimer m_tick; // for countdowns
};

} // namespace lockscope::cli
