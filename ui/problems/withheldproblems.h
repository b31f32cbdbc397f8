// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"

#include <QAbstractButton>
#include <QTimer>

namespace lockscope {

class ProblemList;

/// Counts the problems that have no line because the rows must not move, and names the worst. A click selects that
/// problem. The banner stands in the toolbar, so it neither covers nor moves a row. GUI thread.
class WithheldProblems final : public QAbstractButton {
    Q_OBJECT

public:
    /// `problems` is in the same window.
    WithheldProblems(ProblemList& problems, QWidget* parent);

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void refresh();
    void dismiss();

    ProblemList& m_problems;
    QByteArrayList m_announced; // the ids of their lines, the worst first
    QTimer m_linger; // runs once they have lines
    Tone m_tone = Tone::Warning;
};

} // namespace lockscope
