// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QLabel;
class QPushButton;

namespace lockscope {

class ProblemList;

/// The further entries of the answer line that have no time, and so no place in the timeline: hints, gaps and what is
/// not listed. Hidden while there are none. GUI thread.
class AnswerNotes final : public QWidget {
    Q_OBJECT
public:
    /// `entries` outlives it.
    AnswerNotes(ProblemList& entries, QWidget* parent);

private:
    struct Row {
        QWidget* whole = nullptr;
        QLabel* text = nullptr;
        QPushButton* show = nullptr;
        QByteArray id {};
    };

    void addRow();
    void refresh();

    ProblemList& m_entries;
    QList<Row> m_rows;
};

} // namespace lockscope
