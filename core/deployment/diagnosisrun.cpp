// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/diagnosisrun.h"

#include "assessment/assessment.h"
#include "assessment/observation.h"
#include "watch/discovery/keytemplate.h"
#include "watch/watchoptions.h"

#include <QCoreApplication>

namespace lockscope {

void DiagnosisRun::configure(WatchOptions& options, const std::optional<QByteArray>& key)
{
    if (key)
        options.matches = { globEscaped(*key) };
    options.follow = true;
    options.keepEvents = true;
    options.probesEagerly = true;
}

QByteArrayList DiagnosisRun::matchesFor(const QByteArray& pattern) { return { pattern, globEscaped(pattern) }; }

DiagnosisRun::DiagnosisRun(Deployment& deployment, Milliseconds limit, std::optional<QByteArray> key)
    : m_deployment(deployment)
    , m_limit(limit)
    , m_key(std::move(key))
{
    m_finder.keepEndedProblems();
    connect(&deployment, &Deployment::deltaReady, this, &DiagnosisRun::pull);
    connect(&deployment, &Deployment::traceProgressed, this, &DiagnosisRun::onProgress);
    connect(&deployment, &Deployment::failed, this, [this](const Error& error) { m_failure = error; });
    pull();
}

Milliseconds DiagnosisRun::elapsed() const { return std::chrono::duration_cast<Milliseconds>(steadyNow() - m_start); }

Milliseconds DiagnosisRun::remaining() const { return std::max(m_limit - elapsed(), Milliseconds(0)); }

void DiagnosisRun::pull()
{
    const std::optional<LockDelta> delta = m_deployment.takeDelta();
    if (!delta)
        return;
    for (size_t i = 0; m_key && i < delta->events.size(); ++i) {
        if (const LockEvent& event = delta->events[i]; event.key == *m_key)
            m_holds[event.database].take(event);
    }
    m_locks.apply(*delta);
    m_finder.take(*delta);
    m_wasConnected = m_wasConnected || delta->status.link == LinkState::Ready;
    if (!m_wasConnected && delta->status.link == LinkState::Lost && !m_failure)
        m_failure = delta->status.error;
}

bool DiagnosisRun::hasLock(const QByteArray& key) const
{
    bool isFound = false;
    m_locks.each([&](const SharedLock& lock) { isFound = isFound || lock->key == key; });
    return isFound;
}

void DiagnosisRun::onProgress(const TraceReport& report)
{
    m_trace = report;
    const Milliseconds traceLimit = Milliseconds(report.durationMs) + remaining();
    if (!m_locks.status().completeness.complete || m_finder.isUndecided(true)
        || needsMoreObservation(report, traceLimit))
        return;
    // The trace does not see a queue of waiters as a lock.
    const SteadyTime now = steadyNow();
    bool isOpen = false;
    m_locks.each([&](const SharedLock& lock) {
        isOpen = isOpen
            || (lock->extras->waiters > 0 && !evidenceIn(*lock).isTraced()
                && needsMoreObservation(*lock, now, { elapsed(), m_limit }, true));
    });
    if (!isOpen)
        m_deployment.stopTrace(TraceStop::None);
}

bool DiagnosisRun::isSettled() const
{
    const ObservationTime time { elapsed(), m_limit };
    if (!time.isMinimumOver() || m_finder.isUndecided(false) || !m_locks.status().completeness.complete)
        return false;
    const SteadyTime now = steadyNow();
    bool isOpen = false;
    m_locks.each([&](const SharedLock& lock) { isOpen = isOpen || needsMoreObservation(*lock, now, time, false); });
    return !isOpen;
}

void DiagnosisRun::setSnapshot(const LockSnapshot& snapshot)
{
    LockDelta all;
    all.reset = true;
    all.changed = snapshot.locks;
    all.status = snapshot.status;
    m_finder.take(all);
}

/// A hold must last 15 s to be blocking, so a shorter diagnosis cannot clear one that outlasted it.
bool DiagnosisRun::hasUnjudgedWaiters() const
{
    constexpr Milliseconds sufficientLimit { 20'000 };
    if (m_limit >= sufficientLimit)
        return false;
    const SteadyTime now = steadyNow();
    bool isOpen = false;
    m_locks.each([&](const SharedLock& lock) {
        const Assessment verdict = assess(*lock, now);
        isOpen = isOpen || (verdict.isContended && !verdict.problem && verdict.heldFor >= m_limit * 3 / 4);
    });
    return isOpen;
}

bool DiagnosisRun::isReachable() const { return std::ranges::any_of(m_locks.status().nodes, &NodeStatus::isAnswering); }

QList<std::pair<QByteArray, NotedHold>> DiagnosisRun::timeline(qint64 nowMs) const
{
    QList<std::pair<QByteArray, NotedHold>> timeline;
    for (const ObservedHolds& database : m_holds) {
        for (const QList<NotedHold> holds = database.holds(nowMs); const NotedHold& hold : holds)
            timeline.append({ m_key.value_or(QByteArray()), hold });
    }
    std::ranges::stable_sort(timeline, {}, [](const auto& entry) { return entry.second.fromMs; });
    return timeline;
}

ProblemReport DiagnosisRun::diagnosis() const
{
    ProblemReport result
        = m_finder.diagnose(m_trace ? &*m_trace : nullptr, EvidenceMoment::of(SystemClock::instance()));
    result.duration = elapsed();
    std::vector<SharedLock> held;
    m_locks.each([&held](const SharedLock& lock) {
        if (!isPossible(*lock))
            held.push_back(lock);
    });
    result.groups = m_finder.account().groups(held, result.wasTraced ? &*m_trace : nullptr, result.takenAt);
    if (hasUnjudgedWaiters()) {
        result.coverage.add({ BlindSpot::Kind::NotChecked,
            QCoreApplication::translate("lockscope::Assessment",
                "The observation was too short to tell whether a lock is stuck. Clients waited for that lock, and it "
                "was not released") });
    }
    if (m_key)
        std::erase_if(result.problems,
            [this](const Problem& problem) { return !problem.keys.isEmpty() && !problem.keys.contains(*m_key); });
    return result;
}

} // namespace lockscope
