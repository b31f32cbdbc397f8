// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problems/problemline.h"

namespace lockscope {

class LockTableModel;
class TableFreeze;

/// The problems above the lock list, one line each, followed by one line for all leads. It is hidden while it is empty.
/// No line goes or moves while the user aims at a line or at a lock below, and none comes while the user aims at a
/// lock. Its buttons send a LockRequest. GUI thread.
class ProblemList final : public QListWidget {
    Q_OBJECT

public:
    /// The references outlive it.
    ProblemList(const ProblemReport& report, const LockTableModel& table, const LockTrends& trends, QWidget* parent);

    /// Call it after the report or the trends have changed.
    void refresh();
    void forget(); ///< for another deployment
    void setShowsPast(bool showsPast); ///< problems are those of the present, so the list is then hidden
    void setLeadsExpanded(bool isExpanded);
    /// Gives each problem its line even while the rows hold still, takes the focus, and selects the line with this id.
    /// Without such a line, it selects the most severe problem.
    void choose(const QByteArray& id = {});

    [[nodiscard]] const LockOutline& outline() const { return m_outline; }
    [[nodiscard]] ProblemLine* line(int index) const { return static_cast<ProblemLine*>(item(index)); }
    [[nodiscard]] ProblemLine* selectedLine() const; ///< null unless a current problem or lead is selected
    /// The ids of the problems that have no line because the rows hold still, the worst first.
    [[nodiscard]] QByteArrayList withheldProblems() const;
    [[nodiscard]] std::optional<FindingRowText> problemText(const QByteArray& id) const; ///< none unless it is current

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    void refreshed();
    void lineChosen(); ///< by the user; see selectedLine()
    void menuRequested(const QPoint& globalPosition); ///< for the selected line

protected:
    void resizeEvent(QResizeEvent* event) override;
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
    void wrapLeads();
    [[nodiscard]] int mostLines() const { return m_areLeadsExpanded ? 10 : 5; } ///< further lines scroll
    [[nodiscard]] int shownHeight() const;
    void open(const ProblemLine& line);
    [[nodiscard]] std::optional<LockRequest::Action> buttonAt(const QPoint& point) const;

    const ProblemReport& m_report;
    const LockTableModel& m_table;
    const LockTrends& m_trends;
    LockOutline m_outline;
    TableFreeze* m_freeze;
    QPoint m_pointer { -1, -1 };
    std::optional<std::pair<QByteArray, LockRequest::Action>> m_pressedButton; // with the id of its line
    bool m_areLeadsExpanded = false;
    bool m_showsPast = false;
    bool m_isArranging = false;
};

} // namespace lockscope
