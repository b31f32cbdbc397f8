// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problems/problemline.h"

#include <QListWidget>
#include <QSet>

namespace lockscope {

/// The entries of the answer line, the worst first. The AnswerLine shows the first one, and opens this list for the
/// next few. While the user aims at either, no entry goes or moves, and only a worse one takes the first place. GUI
/// thread.
class ProblemList final : public QListWidget {
    Q_OBJECT

public:
    /// The references outlive it.
    ProblemList(const ProblemReport& report, const LockTrends& trends, QWidget* parent);

    void setEntries(const QList<AnswerEntry>& entries); ///< from answerEntries()
    void setAimedAt(bool isAimedAt); ///< whether the pointer is over the answer line
    /// See ProblemLineSetting.
    void setCircumstances(const CommandTarget& target, bool canTrace, bool isConfirmed);

    /// Selects the locks of a problem or lead. A note is only made current.
    void choose(int index);
    /// What Show does: chooses a problem or lead, and opens the page of a note.
    void showLine(int index);
    void openHistory(int index);
    /// Chooses the line, and asks for its menu unless it is a note.
    void requestMenu(int index, const QPoint& globalPosition);

    [[nodiscard]] ProblemLine* line(int index) const { return static_cast<ProblemLine*>(item(index)); } ///< may be null
    /// The entries after the first, including those that only the timeline shows.
    [[nodiscard]] int otherCount() const;
    [[nodiscard]] ProblemLine* selectedLine() const; ///< null unless a current problem or lead is selected
    /// In the viewport. `isShow` is false for the line's other button. Empty if the line lacks that button.
    [[nodiscard]] QRect buttonRect(int index, bool isShow) const;
    [[nodiscard]] QSize sizeHint() const override;

Q_SIGNALS:
    void refreshed();
    void lineChosen(); ///< by the user; see selectedLine()
    void diagnoseRequested(); ///< by the button of a line
    void hintRequested(const QByteArray& id);
    void timelineRequested();
    void menuRequested(const QPoint& globalPosition); ///< for the selected line
    void finished(); ///< the user is done with the open list

protected:
    bool event(QEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    void arrange();
    [[nodiscard]] QList<AnswerEntry> entriesInPlace(QSet<QByteArray>& gone) const;
    void placeLines(const QList<AnswerEntry>& entries, const QSet<QByteArray>& gone);
    void forgetCells();
    void pressButton(int index);

    ProblemLineSetting m_setting;
    QList<AnswerEntry> m_entries;
    AnswerRank m_firstRank = AnswerRank::LeftOut; // that the first line had when it took its place
    QByteArray m_pressedId;
    bool m_isAimedAt = false;
    bool m_isArranging = false;
};

} // namespace lockscope
