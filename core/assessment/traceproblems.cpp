// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/traceproblems.h"

#include "assessment/problemfinder.h"
#include "assessment/tracedgroupfacts.h"
#include "families/familyregistry.h"

#include <algorithm>

namespace lockscope {

namespace {

/// The key on which a trace sees the clients of this record. A queue is part of its lock.
LockPlace tracedPlaceOf(const LockRecord& lock)
{
    if (lock.family == FamilyId::None)
        return { lock.database, lock.key };
    return { lock.database, FamilyRegistry::instance().family(lock.family).nextHolderKey(lock.key) };
}

/// A scan that has ended before the trace knows nothing about the lock's group.
SharedLock withTracedGroupFacts(const SharedLock& lock, const TracedGroupFacts& groups)
{
    if (!lock->extras->evidence)
        return lock;

    HoldEvidence evidence = *lock->extras->evidence;
    groups.addTo(evidence, lock->database, lock->key);
    LockRecord record = *lock;
    record.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(std::move(evidence)));
    return record;
}

/// The scanned locks that the trace did not see end or change hands.
LockDelta locksThatOutlasted(const TraceReport& trace, const std::vector<SharedLock>& scanned, SteadyTime now)
{
    QHash<LockPlace, const TracedLock*> traced;
    for (const TracedLock& lock : trace.locks)
        traced.insert({ lock.database, lock.key }, &lock);

    const auto hasOutlasted = [&](const LockRecord& lock) {
        const TracedLock* seen = traced.value(tracedPlaceOf(lock));
        if (!seen)
            return trace.omittedLocks == 0;
        const bool isFree = seen->state == TracedLock::State::Free && !isQueueOfFreeLock(lock);
        return !isFree && seen->acquisitions + seen->releases + seen->expiries == 0;
    };

    const TracedGroupFacts groups(trace.groups);
    LockDelta delta;
    for (const SharedLock& lock : scanned) {
        if (lock->deadline > now && hasOutlasted(*lock))
            delta.changed.push_back(withTracedGroupFacts(lock, groups));
    }
    return delta;
}

bool isCoveredByFindings(const Problem& problem, const TraceReport& trace)
{
    // The findings have judged a hold that only the trace knows, by the same rules.
    const bool wasScanned
        = !problem.locks.empty() && (problem.locks.front()->id.isValid() || problem.locks.front()->hasToken);
    if (problem.finding || (problem.isAboutCurrentHolds() && (!wasScanned || trace.omittedWarnings > 0)))
        return true;

    return std::ranges::any_of(trace.findings, [&problem](const TraceFinding& finding) {
        const auto isNamed = [&](const QByteArray& key) { return finding.names(problem.database, key); };
        // One finding stands for all abandoned locks of a database, and lists only a sample of them.
        const bool isAmongUnlisted = finding.kind == TraceFinding::Kind::Abandoned
            && problem.kind == ProblemKind::Abandoned && finding.database == problem.database
            && finding.keyTotal() > finding.keys.size();
        return finding.severity != TraceSeverity::Info
            && (isAmongUnlisted || std::ranges::any_of(problem.keys, isNamed));
    });
}

} // namespace

ProblemReport problemsBeyondFindings(
    const TraceReport& trace, const std::vector<SharedLock>& scanned, const EvidenceMoment& now)
{
    ProblemFinder finder;
    finder.take(locksThatOutlasted(trace, scanned, now.steady));

    ProblemReport report = finder.diagnose(&trace, now);
    std::erase_if(report.problems, [&trace](const Problem& problem) {
        return problem.severity == TraceSeverity::Info || isCoveredByFindings(problem, trace);
    });
    return report;
}

ProblemReport problemsBeyondFindings(const TraceReport& trace)
{
    const EvidenceMoment end { SteadyTime() + std::chrono::hours(24), trace.startedMs + trace.durationMs };
    return end.wallMs == 0 ? ProblemReport() : problemsBeyondFindings(trace, {}, end);
}

bool isSupersededFinding(const TraceFinding& finding, const ProblemReport& problems)
{
    if (finding.severity != TraceSeverity::Info || finding.kind < TraceFinding::Kind::SilentHolder
        || !finding.cycle.isEmpty())
        return false;

    const LockPlace place(finding.database, finding.keys.value(0));
    return std::ranges::any_of(problems.problems, [&place](const Problem& problem) {
        const auto isSameLock = [&place](const SharedLock& lock) { return tracedPlaceOf(*lock) == place; };
        return (problem.database == place.first && problem.keys.contains(place.second))
            || std::ranges::any_of(problem.locks, isSameLock);
    });
}

} // namespace lockscope
