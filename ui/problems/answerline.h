// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"

#include <QWidget>

class QLabel;
class QPushButton;
class QToolButton;

namespace lockscope {

class ElidedLabel;
class ProblemList;
class TraceFlow;

/// The line above the lock list: the worst entry of a ProblemList, a link to the others, and the progress of a
/// trace. Its height depends only on the font. A screen reader is told when it states something else. GUI thread.
class AnswerLine final : public QWidget {
    Q_OBJECT

public:
    /// `entries` and `flow` outlive the line's last event.
    AnswerLine(ProblemList& entries, TraceFlow& flow, QWidget* parent);

    /// Takes the keyboard focus, and selects the locks of the first entry.
    void chooseFirst();
    [[nodiscard]] Tone tone() const { return m_tone; }
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    void build();
    void refresh();
    void refreshMore();
    void refreshTrace();

    ProblemList& m_entries;
    TraceFlow& m_flow;
    QLabel* m_title;
    ElidedLabel* m_sentence;
    QLabel* m_progress;
    QPushButton* m_stop;
    QPushButton* m_diagnose;
    QToolButton* m_more;
    QPushButton* m_show;
    Tone m_tone = Tone::Neutral;
    double m_tracedShare = 0; // of the running trace's duration
    std::pair<QByteArray, QString> m_announced; // the id and the title
};

} // namespace lockscope
