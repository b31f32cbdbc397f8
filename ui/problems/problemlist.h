// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problems/problemcolumns.h"
#include "problems/problemline.h"

#include <QDeadlineTimer>

namespace lockscope {

class LockTableModel;
class TableFreeze;

/// The current problems above the lock list, one line each, followed by one gray line for the leads, the remarks and
/// the ended problems. It is hidden while it is empty, but keeps the room of a gray line that comes and goes. No line
/// goes or moves while the user aims at a line or at a lock below, and none comes while the user aims at a lock. Its
/// buttons send a LockRequest. GUI thread.
class ProblemList final : public QListWidget {
    Q_OBJECT

public:
    /// The references outlive it.
    ProblemList(const ProblemReport& report, const LockTableModel& table, const LockTrends& trends, QWidget* parent);

    /// Call it after the report or the trends have changed.
    void refresh();
    void forget(); ///< for another deployment
    void setShowsPast(bool showsPast); ///< problems are those of the present, so the list is then hidden
    /// While the lock list is paused, problems still end, but no line comes or moves.
    void setPaused(bool isPaused) { m_isPaused = isPaused; }
    /// See ProblemLineSetting.
    void setCircumstances(const CommandTarget& target, bool canTrace, bool isConfirmed);
    void setLeadsExpanded(bool isExpanded);
    /// Gives each problem its line even while the rows hold still, takes the focus, and selects the line with this id.
    /// Without such a line, it selects the most severe problem.
    void choose(const QByteArray& id = {});

    [[nodiscard]] const LockOutline& outline() const { return m_outline; }
    [[nodiscard]] ProblemLine* line(int index) const { return static_cast<ProblemLine*>(item(index)); }
    [[nodiscard]] ProblemLine* selectedLine() const; ///< null unless a current problem or lead is selected
    /// The ids of the problems that have no line because the rows hold still, the worst first.
    [[nodiscard]] QByteArrayList withheldProblems() const;
    /// Null unless the problem is current. Valid until the next refresh().
    [[nodiscard]] const Problem* currentProblem(const QByteArray& id) const;
    [[nodiscard]] const ProblemColumns& columns() const;
    /// The texts of a line as they are painted in `rect`.
    [[nodiscard]] QList<ProblemColumns::Label> labelsOf(const ProblemLine& line, const QRect& rect) const;

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    void refreshed();
    void lineChosen(); ///< by the user; see selectedLine()
    void diagnoseRequested(); ///< by the button of a line
    void menuRequested(const QPoint& globalPosition); ///< for the selected line

protected:
    void paintEvent(QPaintEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    [[nodiscard]] QList<OutlineRow> wantedRows() const;
    void placeLines(const QList<OutlineRow>& rows);
    void updateLinesInPlace(QList<OutlineRow> rows);
    void foldLeads();
    void keepRoomOfFold(bool hasFold);
    void forgetCells();
    [[nodiscard]] bool isLockListStill() const;
    [[nodiscard]] int mostLines() const { return m_areLeadsExpanded ? 10 : 6; } ///< further lines scroll
    [[nodiscard]] int shownHeight() const;
    void open(const ProblemLine& line);
    void release(const ProblemLine& line);
    void press(const ProblemLine& line, ProblemButton button);
    /// The whole fold line is a button, for which this returns ProblemButton::None.
    [[nodiscard]] std::optional<ProblemButton> buttonAt(const QPoint& point) const;

    ProblemLineSetting m_setting;
    const LockTableModel& m_table;
    LockOutline m_outline;
    mutable std::optional<ProblemColumns> m_columns; // as last painted
    TableFreeze* m_freeze;
    QPoint m_pointer { -1, -1 };
    std::optional<std::pair<QByteArray, ProblemButton>> m_pressedButton; // with the id of its line
    QDeadlineTimer m_foldIsRecent;
    bool m_hasFold = false;
    bool m_isFoldBlinking = false;
    bool m_areLeadsExpanded = false;
    bool m_isPaused = false;
    bool m_showsPast = false;
    bool m_isArranging = false;
};

} // namespace lockscope
