// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/reportgroups.h"

#include "assessment/problemfinder.h"
#include "assessment/results/groupresults.h"
#include "families/lockrole.h"

#include <QSet>

namespace lockscope {

namespace {

/// The account has taken the holds beyond the sample for holds that ended in an unknown way, or has never seen them.
void addUnsampledHolds(GroupSummary& group, qint64 count)
{
    const qint64 acquired = std::min(count, group.unknownEndings);
    group.held += count;
    group.ongoing += count;
    group.unknownEndings -= acquired;
    group.found += count - acquired;
}

/// A watch sees no acquisition while the key of a semaphore stays and only its permits change hands.
void markUncountedPermits(QList<GroupSummary>& groups, const std::vector<SharedLock>& held)
{
    QSet<LockPlace> busy;
    for (const SharedLock& lock : held) {
        if (lock->mode == LockMode::Semaphore && lock->renewals > 0)
            busy << LockPlace(lock->database, lock->key) << LockPlace(lock->database, groupPatternOf(lock->key));
    }
    for (GroupSummary& group : groups) {
        if (busy.contains({ group.database, group.pattern }))
            group.acquisitions = group.releases = -1;
    }
}

/// The watch alone takes a lock that is never released for a throttle.
void correctObservedRoles(ProblemReport& report)
{
    for (const Problem& problem : report.problems) {
        if (problem.keys.isEmpty() || (problem.rule != Rule::NeverReleased && problem.rule != Rule::WorkOutlastsTtl))
            continue;
        const QByteArray& key = problem.keys.constFirst();
        for (GroupSummary& group : report.groups) {
            if (group.roleSource == RoleSource::Observed && group.role == LockRole::Throttle
                && group.database == problem.database && (group.pattern == key || group.pattern == groupPatternOf(key)))
                group.role = LockRole::Mutex;
        }
    }
}

} // namespace

void addGroupsToReport(ProblemReport& report, const ProblemFinder& finder, const std::vector<SharedLock>& held,
    const TraceReport* trace, const QHash<LockPlace, qint64>& counts)
{
    trace = report.wasTraced ? trace : nullptr;
    report.groups = finder.account().groups(held, trace, report.takenAt);
    for (GroupSummary& group : report.groups)
        addUnsampledHolds(group, std::max<qint64>(counts.value({ group.database, group.glob }) - group.held, 0));
    if (!trace)
        markUncountedPermits(report.groups, held);
    correctObservedRoles(report);
    addGroupResults(report, finder, held, trace);
}

} // namespace lockscope
