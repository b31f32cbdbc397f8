// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/heldchanges.h"
#include "assessment/results/heldgroups.h"

namespace lockscope {

class ProblemFinder;
struct ProblemReport;
struct TraceReport;

/// Gives the reports of a continuous watch their lock groups. Computing them takes time for each group, so many groups
/// keep their results for some seconds, and for longer while no lock changes. A change of the problems, and a trace,
/// always get new results. No I/O; one thread.
class ReportGroupCache {
public:
    /// Every delta of one watch, in order.
    void take(const LockDelta& delta);
    /// The next report gets new results.
    void expire() { m_madeAt.reset(); }
    /// As addGroupsToReport(). `trace` may be null.
    void addTo(ProblemReport& report, const ProblemFinder& finder, const TraceReport* trace);

    [[nodiscard]] const HeldGroups& held() const { return m_held; }

private:
    [[nodiscard]] bool isCurrentAt(SteadyTime now) const;

    HeldGroups m_held;
    HeldChanges m_changes;
    QList<GroupSummary> m_groups;
    quint64 m_lockCount = 0;
    size_t m_problemsHash = 0; // of the report that got `m_groups`
    std::optional<SteadyTime> m_madeAt;
};

} // namespace lockscope
