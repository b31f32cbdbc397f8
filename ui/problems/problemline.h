// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/lockrequest.h"
#include "common/style/theme.h"
#include "problemlines/answerentries.h"
#include "problemlines/problemcells.h"

namespace lockscope {

/// What all lines of a ProblemList depend on besides their rows. The references outlive the list.
struct ProblemLineSetting {
    const ProblemReport& report;
    const LockTrends& trends;
    CommandTarget target {};
    bool canTrace = false;
    bool isConfirmed = true; ///< false: the server cannot be seen, so no problem is known to be current
};

/// One entry of a ProblemList. Its cells are made on demand, so a line that is not on screen costs nothing. GUI thread.
class ProblemLine final : public AnswerEntry {
public:
    /// `setting` outlives it.
    explicit ProblemLine(const ProblemLineSetting& setting)
        : m_setting(setting)
    {
    }

    [[nodiscard]] const GroupTrend* group() const { return row.groupIn(m_setting.trends); }
    [[nodiscard]] LockSubject subject() const;
    [[nodiscard]] const ProblemCells& cells() const; ///< valid until the line changes
    [[nodiscard]] Tone tone() const;
    [[nodiscard]] bool canShow() const { return !isOutdated && (!isNote() || note.target != AnswerNote::Target::None); }

    /// Shows the latest state of an entry. The cells of an unchanged problem with many locks are renewed less often.
    /// `goneAtMs`: when the entry left the list, by the wall clock; 0 for a current entry.
    void setEntry(const AnswerEntry& latest, qint64 goneAtMs);
    [[nodiscard]] qint64 goneAtMs() const { return m_goneAtMs; }
    /// Call it after the setting or presentation mode has changed.
    void forgetCells() { m_cells.reset(); }

    bool isOutdated = false; ///< the entry is gone, and the line stays only because lines must not move now

private:
    const ProblemLineSetting& m_setting;
    qint64 m_goneAtMs = 0;
    mutable std::optional<ProblemCells> m_cells;
    mutable SteadyTime m_keepCellsUntil {};
};

} // namespace lockscope
