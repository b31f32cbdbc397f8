// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/observationperiod.h"

#include "assessment/results/groupresults.h"
#include "assessment/rules/multilocks.h"
#include "assessment/thresholds.h"
#include "families/lockrole.h"

#include <QCoreApplication>
#include <QSet>

namespace lockscope {

namespace {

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

} // namespace

ObservationPeriod::ObservationPeriod(Milliseconds limit, const Clock& clock)
    : m_clock(clock)
    , m_limit(limit)
    , m_start(clock.now())
{
    m_finder.keepEndedProblems();
}

Milliseconds ObservationPeriod::elapsed() const
{
    return std::chrono::duration_cast<Milliseconds>(m_clock.now() - m_start);
}

Milliseconds ObservationPeriod::remaining() const { return std::max(m_limit - elapsed(), Milliseconds(0)); }

void ObservationPeriod::take(const LockDelta& delta)
{
    m_locks.apply(delta);
    m_finder.take(delta);
    if (m_matcher)
        m_matcher->take(delta);
}

void ObservationPeriod::take(const TraceReport& report)
{
    m_trace = report;
    if (m_matcher)
        m_matcher->take(report);
}

void ObservationPeriod::take(const LockSnapshot& snapshot)
{
    LockDelta all;
    all.reset = true;
    all.changed = snapshot.locks;
    all.status = snapshot.status;
    m_finder.take(all);
}

void ObservationPeriod::finish()
{
    m_limit = std::min(m_limit, elapsed());
    m_isFinished = true;
}

bool ObservationPeriod::isSettled(bool isTraced) const
{
    if (m_isFinished)
        return true;
    // Each test is slow on some servers, so the one that failed last time comes first.
    if (m_hadWarning && !areVerdictsStable(isTraced))
        return false;
    const bool wasStable = std::exchange(m_hadWarning, hasObservedWarning(problems(), elapsed()));
    return m_hadWarning && (wasStable || areVerdictsStable(isTraced));
}

bool ObservationPeriod::areVerdictsStable(bool isTraced) const
{
    const ObservationTime time { elapsed(), m_limit };
    if (!m_locks.status().completeness.complete || m_finder.isUndecided(isTraced))
        return false;
    if (isTraced ? !m_trace || needsMoreObservation(*m_trace, Milliseconds(m_trace->durationMs) + remaining())
                 : !time.isMinimumOver())
        return false;
    const SteadyTime now = m_clock.now();
    QSet<LockPlace> traced;
    for (const TracedLock& lock : isTraced ? m_trace->locks : QList<TracedLock>())
        traced.insert({ lock.database, lock.key });
    bool isOpen = false;
    m_locks.each([&](const SharedLock& lock) {
        // The trace decides about the locks that it knows, but it does not see a queue of waiters as a lock.
        const bool isKnown = isTraced && (m_trace->omittedLocks > 0 || traced.contains({ lock->database, lock->key }));
        const bool isLeftToTrace = isKnown && (lock->extras->waiters <= 0 || evidenceIn(*lock).isTraced());
        isOpen = isOpen || (!isLeftToTrace && needsMoreObservation(*lock, now, time, isTraced));
    });
    return !isOpen;
}

/// A diagnosis that is shorter than a blocking hold cannot clear a hold that outlasted it.
bool ObservationPeriod::hasUnjudgedWaiters() const
{
    const Milliseconds outlasting = m_limit * 3 / 4;
    if (outlasting >= threshold::blockingHold)
        return false;
    const SteadyTime now = m_clock.now();
    bool isOpen = false;
    m_locks.each([&](const SharedLock& lock) {
        const Assessment verdict = assess(*lock, now);
        isOpen = isOpen
            || (verdict.isContended && !verdict.problem && verdict.heldFor >= outlasting
                && (!m_matcher || m_matcher->concerns(*lock)));
    });
    return isOpen;
}

ProblemReport ObservationPeriod::allProblems() const
{
    ProblemReport result = m_finder.diagnose(trace(), EvidenceMoment::of(m_clock));
    result.duration = elapsed();
    rules::addMultiLockParts(result.problems, m_locks);
    return result;
}

ProblemReport ObservationPeriod::problems() const
{
    ProblemReport result = allProblems();
    if (const QueryMatcher* asked = matcher())
        std::erase_if(result.problems, [asked](const Problem& problem) { return !isRelatedProblem(problem, *asked); });
    return result;
}

ProblemReport ObservationPeriod::report(std::optional<QueryAnswer>* answer) const
{
    ProblemReport result = allProblems();
    std::vector<SharedLock> held;
    m_locks.each([&held](const SharedLock& lock) {
        if (!isPossible(*lock))
            held.push_back(lock);
    });
    result.groups = m_finder.account().groups(held, result.wasTraced ? trace() : nullptr, result.takenAt);
    if (!result.wasTraced)
        markUncountedPermits(result.groups, held);
    // The watch alone takes a lock that is never released for a throttle.
    for (const Problem& problem : result.problems) {
        if (problem.rule != Rule::NeverReleased && problem.rule != Rule::WorkOutlastsTtl)
            continue;
        for (GroupSummary& group : result.groups) {
            const QByteArray& key = problem.keys.first();
            if (group.roleSource == RoleSource::Observed && group.role == LockRole::Throttle
                && group.database == problem.database && (group.pattern == key || group.pattern == groupPatternOf(key)))
                group.role = LockRole::Mutex;
        }
    }
    addGroupResults(result, m_finder, held, result.wasTraced ? trace() : nullptr);
    if (m_matcher) {
        QueryAnswer found
            = answerQuery(result, *m_matcher, m_finder, std::move(held), result.wasTraced ? trace() : nullptr);
        if (answer)
            *answer = std::move(found);
    }
    if (hasUnjudgedWaiters()) {
        result.coverage.add({ BlindSpot::Kind::NotChecked,
            QCoreApplication::translate("lockscope::Assessment",
                "The observation was too short to tell whether a lock is stuck. Clients waited for that lock, and it "
                "was not released") });
    }
    return result;
}

} // namespace lockscope
