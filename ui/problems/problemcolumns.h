// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"
#include "problemlines/problemcells.h"

#include <QFont>
#include <QRect>

class QPainter;

namespace lockscope {

/// The columns of the problem rows: verdict, locks, who, how long, and the button. Each is as wide as its widest cell.
/// If the rows are too narrow, the notes are left out, and then whole columns, so that only keys are ever shortened.
/// A value, for the GUI thread.
class ProblemColumns {
public:
    /// A text as it is painted.
    struct Label {
        enum class Style : quint8 { Verdict, Key, Plain, Muted, Link, Button };
        QString text;
        QRect rect;
        Style style;
    };

    ProblemColumns() = default;
    /// `width` is that of a row, in pixels.
    ProblemColumns(const QList<const ProblemCells*>& rows, const QFont& font, int width);

    /// The labels of the row in `line`. `link` follows the count of the fold line, and is otherwise empty.
    [[nodiscard]] QList<Label> labels(const ProblemCells& cells, const QRect& line, const QString& link = {}) const;
    [[nodiscard]] QRect buttonRect(const QRect& line) const;
    [[nodiscard]] QFont fontOf(Label::Style style) const;
    void paint(QPainter& painter, const QList<Label>& labels, Tone tone, bool isDestructive) const;

private:
    [[nodiscard]] int widthOf(const QString& text, Label::Style style = Label::Style::Plain) const;

    // In pixels, including the gap that follows. A column that is left out has 0.
    int m_verdict = 0;
    int m_locks = 0;
    int m_who = 0;
    int m_howLong = 0;
    int m_button = 0;
    bool m_showsNotes = true;
    QFont m_font;
};

} // namespace lockscope
