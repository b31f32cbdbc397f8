// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/reportgroupcache.h"

#include "assessment/problemfinder.h"
#include "assessment/results/reportgroups.h"

#include <utility>

namespace lockscope {

namespace {

/// Fewer groups are cheap enough to compute for every report.
constexpr qsizetype fewestCachedGroups = 100;
constexpr Milliseconds restPerChangingGroup { 5 };
/// Time alone can give a group a lead, as when its oldest hold passes a minute.
constexpr Milliseconds restPerUnchangedGroup { 30 };

size_t hashOfProblemStates(const ProblemReport& report)
{
    size_t hash = 0;
    for (const Problem& problem : report.problems)
        hash = qHashMulti(
            hash, problem.keys, int(problem.kind), int(problem.severity), problem.hasEnded(), problem.isOnlyOfStandbys);
    return hash;
}

} // namespace

void ReportGroupCache::take(const LockDelta& delta)
{
    m_held.take(delta);
    m_changes.take(delta);
    if (delta.reset || !delta.status.completeness.complete)
        expire();
}

bool ReportGroupCache::isCurrentAt(SteadyTime now) const
{
    const Milliseconds rest = m_groups.size() * (m_changes.hasAny() ? restPerChangingGroup : restPerUnchangedGroup);
    return m_madeAt && m_groups.size() >= fewestCachedGroups && now - *m_madeAt < rest;
}

void ReportGroupCache::addTo(ProblemReport& report, const ProblemFinder& finder, const TraceReport* trace)
{
    const size_t problemsHash = hashOfProblemStates(report);
    const bool hasSameProblems = std::exchange(m_problemsHash, problemsHash) == problemsHash;
    if (hasSameProblems && !report.wasTraced && isCurrentAt(report.takenAt)) {
        report.groups = m_groups;
        report.lockCount = m_lockCount;
        return;
    }

    const HeldGroups::Sample held = m_held.sample();
    addGroupsToReport(report, finder, held.oldest, trace, held.counts);
    m_groups = report.groups;
    m_lockCount = report.lockCount;
    m_madeAt = report.wasTraced ? std::nullopt : std::optional(report.takenAt);
    m_changes.clear();
}

} // namespace lockscope
