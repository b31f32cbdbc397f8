// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/observationperiod.h"

#include "assessment/holdage.h"
#include "assessment/judgeddelta.h"
#include "assessment/results/commonstop.h"
#include "assessment/results/reportgroups.h"
#include "assessment/rules/multilocks.h"
#include "assessment/thresholds.h"
#include "locks/jobstate.h"

#include <QCoreApplication>
#include <QSet>

#include <map>

namespace lockscope {

namespace {

bool isYoungWithoutTtl(const LockRecord& lock, SteadyTime now)
{
    if (lock.hasDeadline() || !isProbablyStuck(lock) || jobStateOf(lock) == JobState::Found)
        return false;

    // Some clients set the TTL with a second command.
    const SteadyTime oldFrom = oldWithoutTtlFrom(lock);
    const bool lacksTtl = oldFrom != SteadyTime::max() && holdAgeOf(lock, now).length >= threshold::slack;
    return lacksTtl && now < oldFrom && !assess(lock, now).problem;
}

} // namespace

/// Locks that were abandoned together become a problem one by one, and an observation can end in between.
void addYoungLocksWithoutTtl(ProblemReport& report, const std::vector<SharedLock>& locks)
{
    QSet<LockPlace> reported;
    for (const Problem& problem : report.problems) {
        for (const SharedLock& lock : problem.locks)
            reported.insert({ lock->database, lock->key });
    }

    std::map<LockPlace, std::vector<SharedLock>> groups;
    for (const SharedLock& lock : locks) {
        if (isYoungWithoutTtl(*lock, report.takenAt) && !reported.contains({ lock->database, lock->key }))
            groups[{ lock->database, groupPatternOf(lock->key) }].push_back(lock);
    }

    for (Problem& problem : report.problems) {
        const bool countsLocks = problem.rule == Rule::NoTtl && problem.isCurrent() && problem.keys.size() > 1;
        if (countsLocks && groups.contains({ problem.database, groupPatternOf(problem.keys.constFirst()) }))
            problem.isKeyCountExact = false;
    }

    for (const GroupSummary& group : std::as_const(report.groups)) {
        if (group.result == GroupResult::Unverified)
            groups.erase(LockPlace(group.database, group.glob));
    }
    for (auto& [group, holds] : groups)
        report.youngWithoutTtl.push_back(std::move(holds));
}

ObservationPeriod::ObservationPeriod(Milliseconds limit, const Clock& clock)
    : m_clock(clock)
    , m_limit(limit)
    , m_start(clock.now())
    , m_log(clock)
{
}

Milliseconds ObservationPeriod::elapsed() const
{
    return std::chrono::duration_cast<Milliseconds>(m_clock.now() - m_start);
}

Milliseconds ObservationPeriod::remaining() const { return std::max(m_limit - elapsed(), Milliseconds(0)); }

void ObservationPeriod::take(const LockDelta& delta)
{
    const JudgedDelta judged(delta);
    m_locks.apply(judged.get());
    m_log.take(judged.get());
    if (m_trace && !judged.get().events.empty())
        m_log.endHoldsOf(*m_trace);
    if (m_matcher)
        m_matcher->take(judged.get());
}

void ObservationPeriod::take(const TraceReport& report)
{
    m_log.endHoldsOf(m_trace.emplace(report));
    m_log.dropOverwrittenHolds(report);
    if (m_matcher)
        m_matcher->take(report);
}

void ObservationPeriod::take(const LockSnapshot& snapshot) { m_log.take(snapshot); }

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
    if (!m_locks.status().completeness.complete || m_log.finder().isUndecided(isTraced))
        return false;
    if (m_log.finder().nestedHolds().isUndecided(m_clock.wallNow().toMSecsSinceEpoch()))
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
        isOpen
            = isOpen || (isLeftToTrace ? mayFallSilent(*lock, now) : needsMoreObservation(*lock, now, time, isTraced));
    });
    return !isOpen;
}

/// A diagnosis that is shorter than a blocking hold cannot clear a hold that outlasted it. Beside a warning, that needs
/// saying only for a lock whose group the report would otherwise pass as healthy.
void ObservationPeriod::addUnjudgedWaiters(ProblemReport& report) const
{
    const Milliseconds outlasting = m_limit * 3 / 4;
    if (outlasting >= threshold::blockingHold)
        return;

    QSet<LockPlace> reported;
    const bool hasAnswer = report.counts().current > 0;
    for (const GroupSummary& group : std::as_const(report.groups)) {
        if (hasAnswer && group.result <= GroupResult::Unverified)
            reported.insert({ group.database, group.glob });
    }

    SharedLock unjudged;
    m_locks.each([&](const SharedLock& lock) {
        const Assessment verdict = assess(*lock, report.takenAt);
        const bool isOpen = verdict.isContended && !verdict.problem && verdict.heldFor >= outlasting;
        if (isOpen && !unjudged && (!m_matcher || m_matcher->concerns(*lock))
            && !reported.contains({ lock->database, groupPatternOf(lock->key) }))
            unjudged = lock;
    });
    if (!unjudged)
        return;

    report.coverage.add({ BlindSpot::Kind::NotChecked,
        QCoreApplication::translate("lockscope::Assessment",
            "The observation was too short to tell whether %1 is stuck. Clients seemed to wait for that lock, and it "
            "was not released")
            .arg(tracedKeyText(unjudged->database, unjudged->key)) });
}

ProblemReport ObservationPeriod::allProblems() const
{
    ProblemReport result = m_log.find(trace(), m_log.now());
    result.duration = elapsed();
    rules::addMultiLockParts(result.problems, m_locks, result.takenAt);

    // A verdict that more observation has withdrawn was no problem, so only memory's settled problems remain.
    std::vector<Problem> settled = std::exchange(result.settled, {});
    m_log.enter(result);
    if (const QueryMatcher* asked = matcher())
        std::erase_if(settled, [asked](const Problem& problem) { return !isRelatedProblem(problem, *asked); });
    result.settled = std::move(settled);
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
    addGroupsToReport(result, m_log.finder(), held, trace());
    if (m_matcher) {
        QueryAnswer found
            = answerQuery(result, *m_matcher, m_log.finder(), std::move(held), result.wasTraced ? trace() : nullptr);
        if (answer)
            *answer = std::move(found);
    } else {
        joinStoppedGroups(result, m_log.finder().account());
    }
    addUnjudgedWaiters(result);

    std::vector<SharedLock> withoutTtl;
    m_locks.each([&](const SharedLock& lock) {
        if (!lock->hasDeadline() && (!m_matcher || m_matcher->concerns(*lock)))
            withoutTtl.push_back(lock);
    });
    addYoungLocksWithoutTtl(result, withoutTtl);
    return result;
}

} // namespace lockscope
