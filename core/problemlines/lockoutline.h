// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/locktrends.h"

namespace lockscope {

/// A problem or a lead, as one line above the lock list. A value.
struct OutlineRow {
    QByteArray id {}; ///< unique, and constant while the row is about the same thing
    LockPlace place {}; ///< of the row's group; for a problem, the group of its first key
    qsizetype groupIndex = -1; ///< of `place` in LockTrends::groups() at the latest update; -1: it has no trend
    std::shared_ptr<const Problem> problem {}; ///< null for a lead
    std::shared_ptr<const GroupSummary> lead {}; ///< null for a problem
    QList<SharedLock> locks {}; ///< the holds that it is about, if they were still held at the latest update

    /// Whether ProblemTally counts it as a current problem. All other rows are folded into one line.
    [[nodiscard]] bool isProblem() const
    {
        return problem && problem->isCurrent() && urgencyOf(*problem) > Urgency::WorthChecking;
    }
    /// Null if the row has no trend, or `trends` has removed a group since the latest update.
    [[nodiscard]] const GroupTrend* groupIn(const LockTrends& trends) const;
};

/// How many of the problem's locks a suggested release takes; 0 if no release is suggested.
[[nodiscard]] qsizetype suggestedReleaseCount(const Problem& problem);

/// Lists the current problems, followed by the ended ones, the remarks and the leads. No I/O and no clock; one
/// thread.
class LockOutline {
public:
    /// The references are used only during update().
    struct Reading {
        const ProblemReport& report;
        const std::vector<GroupTrend>& groups;
        const LockRows& locks;
    };

    void update(const Reading& reading);
    [[nodiscard]] const QList<OutlineRow>& rows() const { return m_rows; }
    /// By group: the waiters of a leader whose standbys retry. That is healthy, so it has no row.
    [[nodiscard]] const QHash<LockPlace, qint64>& standbys() const { return m_standbys; }

private:
    QList<OutlineRow> m_rows;
    QHash<LockPlace, qint64> m_standbys;
    quint64 m_problemCount = 0; // makes ids
};

} // namespace lockscope
