// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problems/problemline.h"

#include <QObject>

#include <memory>
#include <vector>

namespace lockscope {

/// The entries of the answer line, the worst first. The AnswerLine shows the first one, and the Incidents page the
/// others. While the user aims at the line, only a worse entry takes the first place. GUI thread.
class ProblemList final : public QObject {
    Q_OBJECT

public:
    /// The references outlive it. Its requests for locks go to `parent`.
    ProblemList(const ProblemReport& report, const LockTrends& trends, QObject* parent);

    void setEntries(const QList<AnswerEntry>& entries); ///< from answerEntries()
    void setAimedAt(bool isAimedAt); ///< whether the pointer is over the answer line
    /// See ProblemLineSetting.
    void setCircumstances(const CommandTarget& target, bool canTrace, bool isConfirmed);

    /// Selects the locks of a problem or lead. A note only ends the selection.
    void choose(int index);
    void chooseProblem(const Problem& problem); ///< does nothing unless a line has it, with listed locks
    void clearSelection() { m_selectedId.reset(); }
    /// What Show does: chooses a problem or lead, and opens the page of a note.
    void showLine(int index);
    void openHistory(int index);
    /// Chooses the line, and asks for its menu unless it is a note.
    void requestMenu(int index, const QPoint& globalPosition);

    [[nodiscard]] int count() const { return int(m_lines.size()); }
    [[nodiscard]] ProblemLine* line(int index) const; ///< may be null
    [[nodiscard]] int indexOf(const QByteArray& id) const; ///< -1 if no line has it
    [[nodiscard]] ProblemLine* selectedLine() const; ///< null unless a current problem or lead is selected

Q_SIGNALS:
    void refreshed();
    void lineChosen(); ///< by the user; see selectedLine()
    void diagnoseRequested();
    void hintRequested(const QByteArray& id);
    void timelineRequested();
    void menuRequested(const QPoint& globalPosition); ///< for the selected line

private:
    void arrange();
    /// Gives the first place to the entry that has it now. Returns when that one left the list, or else 0.
    [[nodiscard]] qint64 keepFirstIn(QList<AnswerEntry>& entries) const;
    void forgetCells();

    ProblemLineSetting m_setting;
    QList<AnswerEntry> m_entries;
    std::vector<std::unique_ptr<ProblemLine>> m_lines;
    AnswerRank m_firstRank = AnswerRank::LeftOut; // that the first line had when it took its place
    std::optional<QByteArray> m_selectedId;
    bool m_isAimedAt = false;
};

} // namespace lockscope
