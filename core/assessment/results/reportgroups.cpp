// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/reportgroups.h"

#include "assessment/advice/applicationdata.h"
#include "assessment/advice/faultyholds.h"
#include "assessment/problemfinder.h"
#include "assessment/results/groupresults.h"
#include "assessment/results/polledrows.h"
#include "assessment/thresholds.h"
#include "families/familyregistry.h"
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

bool isFamilyOfSemaphores(FamilyId family)
{
    return family != FamilyId::None && FamilyRegistry::instance().family(family).isSemaphore();
}

void markSemaphores(QList<GroupSummary>& groups, const LockAccount& account, const std::vector<SharedLock>& held,
    const TraceReport* trace)
{
    QSet<LockPlace> semaphores;
    for (auto it = account.totals().cbegin(); it != account.totals().cend(); ++it) {
        if (isFamilyOfSemaphores(it->family))
            semaphores << it.key();
    }
    for (const SharedLock& lock : held) {
        if (lock->mode == LockMode::Semaphore)
            semaphores << LockPlace(lock->database, groupPatternOf(lock->key));
    }
    for (const QList<TracedLock> traced = trace ? trace->locks + trace->stalledKeys : QList<TracedLock>();
         const TracedLock& lock : traced) {
        if (lock.isExhaustedCounter || isFamilyOfSemaphores(FamilyRegistry::instance().byName(lock.family.toUtf8())))
            semaphores << LockPlace(lock.database, groupPatternOf(lock.key));
    }

    for (GroupSummary& group : groups)
        group.isSemaphore = !group.glob.isEmpty() && semaphores.contains({ group.database, group.glob });
}

/// The watch lists a key that stores data and the queue of a free lock, but no client holds either.
void uncountKeysWithoutHolder(QList<GroupSummary>& groups, const std::vector<SharedLock>& listed)
{
    QHash<LockPlace, qint64> counts;
    for (const SharedLock& lock : listed) {
        if (isKeyWithoutHolder(*lock))
            ++counts[{ lock->database, groupPatternOf(lock->key) }];
    }
    for (GroupSummary& group : groups) {
        const qint64 count = counts.value({ group.database, group.glob });
        group.held = std::max<qint64>(group.held - count, 0);
        if (count > 0 && group.held == 0)
            group.oldestHoldMs = -1;
    }
}

/// A finding also rests on earlier evidence and on the library's queue, which the account does not have. Its group must
/// not show a shorter hold, or claim that nobody has waited.
void raiseGroupsToFindings(ProblemReport& report)
{
    QHash<LockPlace, GroupSummary*> groups;
    for (GroupSummary& group : report.groups)
        groups.insert({ group.database, group.glob }, &group);

    for (const Problem& problem : report.problems) {
        GroupSummary* group = groups.value({ problem.database, groupPatternOf(problem.keys.value(0)) });
        if (!group || !problem.isCurrent())
            continue;

        const Assessment& verdict = problem.verdict;
        const bool isOfFirstKey = !problem.locks.empty() && groupPatternOf(problem.locks.front()->key) == group->glob;
        if (problem.isAboutCurrentHolds() && isOfFirstKey && !verdict.holdsData && !verdict.isQueue) {
            group->oldestHoldMs = std::max<qint64>(group->oldestHoldMs, verdict.heldFor.count());
            if (!verdict.isAgeProven || verdict.isPresumed)
                group->longestUnprovenMs = std::max<qint64>(group->longestUnprovenMs, verdict.heldFor.count());
        }
        if (problem.isContended && problem.waiting != 0 && group->waitTotalMs == 0)
            group->waitTotalMs = group->waitMaxMs = -1;
    }
}

/// A key that no scan recognizes is a held lock too if clients wait for it.
void countTracedHolds(ProblemReport& report, const TraceReport& trace)
{
    if (Milliseconds(report.takenAtMs - trace.startedMs - trace.durationMs) > threshold::slowestRetry)
        return;

    // The watch has been following the others, and knows better whether they are still held.
    QHash<LockPlace, qint64> counts;
    for (const TracedLock& lock : trace.locks) {
        if (lock.state == TracedLock::State::Held && !lock.waiters.isEmpty() && !lock.isRecognised && !lock.holdsData)
            ++counts[{ lock.database, groupPatternOf(lock.key) }];
    }
    raiseHeldCounts(report.groups, counts);
}

/// The holds that a problem is about can be in a database or under a name that the watch does not cover.
void countProblemHolds(ProblemReport& report)
{
    QSet<LockPlace> keys;
    for (const Problem& problem : report.problems) {
        const bool hasHolds = problem.isAboutCurrentHolds() && !problem.verdict.holdsData && !problem.verdict.isQueue;
        for (size_t i = 0; hasHolds && i < problem.locks.size(); ++i)
            keys << LockPlace(problem.locks[i]->database, problem.locks[i]->key);
    }

    QHash<LockPlace, qint64> counts;
    for (const auto& [database, key] : std::as_const(keys))
        ++counts[{ database, groupPatternOf(key) }];
    raiseHeldCounts(report.groups, counts);
}

/// The totals of a trace omit the keys that it has not recognized as locks, although their facts show refusals.
void countRefusalsOfStalledKeys(QList<GroupSummary>& groups, const TraceReport& trace)
{
    QHash<LockPlace, qint64> counts;
    for (const TracedLock& key : trace.stalledKeys) {
        if (key.failedAttempts > 0 && !trace.find(key.database, key.key))
            counts[{ key.database, groupPatternOf(key.key) }] += key.failedAttempts;
    }
    for (GroupSummary& group : groups) {
        if (const qint64 count = counts.value({ group.database, group.glob }); count > 0)
            group.refusals = std::max<qint64>(group.refusals, 0) + count;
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

void raiseHeldCounts(QList<GroupSummary>& groups, const QHash<LockPlace, qint64>& counts)
{
    for (GroupSummary& group : groups) {
        const qint64 missing = std::max<qint64>(counts.value({ group.database, group.glob }) - group.held, 0);
        // The account may already have them among the holds that only a trace recognizes.
        const qint64 accounted = std::clamp<qint64>(group.ongoing - group.held, 0, missing);
        group.held += accounted;
        addUnsampledHolds(group, missing - accounted);
    }
}

void addGroupsToReport(ProblemReport& report, const ProblemFinder& finder, const std::vector<SharedLock>& held,
    const TraceReport* trace, const QHash<LockPlace, qint64>& counts)
{
    trace = report.wasTraced ? trace : nullptr;
    report.contention = trace ? trace->contention : nullptr;
    report.groups = finder.account().groups(held, trace, report.takenAt);
    for (GroupSummary& group : report.groups)
        addUnsampledHolds(group, std::max<qint64>(counts.value({ group.database, group.glob }) - group.held, 0));
    if (!trace)
        markUncountedPermits(report.groups, held);
    correctObservedRoles(report);
    addGroupResults(report, finder, held, trace);
    choosePolledKeys(report, trace);

    // These steps also concern the groups that only a result has added.
    markSemaphores(report.groups, finder.account(), held, trace);
    uncountKeysWithoutHolder(report.groups, held);
    countProblemHolds(report);
    raiseGroupsToFindings(report);
    if (trace) {
        countTracedHolds(report, *trace);
        countRefusalsOfStalledKeys(report.groups, *trace);
        findFaultyHolds(report.groups, *trace);
    }

    report.lockCount = 0;
    for (const GroupSummary& group : std::as_const(report.groups))
        report.lockCount += quint64(group.held);
}

} // namespace lockscope
