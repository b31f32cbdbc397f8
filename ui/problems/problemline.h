// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/lockrequest.h"
#include "problemlines/outlinetext.h"

#include <QListWidgetItem>

class QPainter;

namespace lockscope {

/// One line of a ProblemList: a problem, a lead, or the line into which the leads are folded. Its texts are made on
/// demand, so a line that is not on screen costs nothing. GUI thread.
class ProblemLine final : public QListWidgetItem {
    Q_DECLARE_TR_FUNCTIONS(lockscope::ProblemLine)

public:
    struct Button {
        QString text;
        LockRequest::Action action;
        QRect rect;
    };

    /// Both outlive it.
    ProblemLine(const ProblemReport& report, const LockTrends& trends)
        : m_report(report)
        , m_trends(trends)
    {
    }

    [[nodiscard]] bool isFold() const { return !row.problem && !row.lead; }
    [[nodiscard]] const GroupTrend* group() const { return row.groupIn(m_trends); }
    [[nodiscard]] FindingRowText findingText() const;
    [[nodiscard]] QString details(const CommandTarget& target) const; ///< the evidence and the advice, in paragraphs
    [[nodiscard]] LockSubject subject() const;
    /// The main action comes first. `rect` is that of the line.
    [[nodiscard]] QList<Button> buttons(const QRect& rect) const;
    [[nodiscard]] static int heightFor(const QFontMetrics& metrics) { return metrics.height() + 11; }
    [[nodiscard]] int height(const QFontMetrics& metrics) const
    {
        return heightFor(metrics) + (textLines - 1) * metrics.height();
    }
    /// The number of text lines that show the whole text in a line of this width, up to four.
    [[nodiscard]] int wantedTextLines(const QRect& rect) const;

    void paint(QPainter& painter, const QRect& rect) const;
    [[nodiscard]] QVariant data(int role) const override;

    OutlineRow row;
    int textLines = 1; ///< with more than one, the text wraps
    bool isOutdated = false; ///< the line stays only because lines must not move now
    QList<OutlineRow> folded; ///< of the fold line
    bool isExpanded = false; ///< of the fold line

private:
    [[nodiscard]] QString explanation() const;
    /// For a caller that has the findingText(), which takes time for each lock of a problem.
    [[nodiscard]] QList<Button> buttons(const QRect& rect, const FindingRowText& text) const;

    const ProblemReport& m_report;
    const LockTrends& m_trends;
};

} // namespace lockscope
