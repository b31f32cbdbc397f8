// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/lockrequest.h"
#include "common/style/theme.h"
#include "problemlines/problemcells.h"

#include <QListWidgetItem>

namespace lockscope {

/// What all lines of a ProblemList depend on besides their rows. The references outlive the list.
struct ProblemLineSetting {
    const ProblemReport& report;
    const LockTrends& trends;
    CommandTarget target {};
    bool canTrace = false;
    bool isConfirmed = true; ///< false: the server cannot be seen, so no problem is known to be current
};

/// One line of a ProblemList: a problem, a lead, or the line into which all but the current problems are folded. Its
/// cells are made on demand, so a line that is not on screen costs nothing. GUI thread.
class ProblemLine final : public QListWidgetItem {
public:
    /// `setting` outlives it.
    explicit ProblemLine(const ProblemLineSetting& setting)
        : m_setting(setting)
    {
    }

    [[nodiscard]] bool isFold() const { return !row.problem && !row.lead; }
    [[nodiscard]] const GroupTrend* group() const { return row.groupIn(m_setting.trends); }
    [[nodiscard]] LockSubject subject() const;
    [[nodiscard]] const ProblemCells& cells() const; ///< valid until the line changes
    [[nodiscard]] Tone tone() const; ///< Neutral unless the line is a current problem
    [[nodiscard]] static int heightFor(const QFontMetrics& metrics) { return metrics.height() + 13; }

    /// Shows the latest state of a row. The cells of an unchanged problem with many locks are renewed less often.
    void setRow(const OutlineRow& latest);
    /// Of the fold line.
    void setFolded(const QList<OutlineRow>& rows) { m_cells = foldedProblemCells(rows); }
    /// The report no longer has the row, and the line stays only because lines must not move now.
    void markOutdated();
    /// Call it after the setting or presentation mode has changed.
    void forgetCells();

    [[nodiscard]] QVariant data(int role) const override;

    OutlineRow row; ///< change it with setRow()
    bool isOutdated = false;

private:
    const ProblemLineSetting& m_setting;
    mutable std::optional<ProblemCells> m_cells;
    mutable SteadyTime m_keepCellsUntil {};
};

} // namespace lockscope
