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

DiagnosisRun::DiagnosisRun(Deployment& deployment, Milliseconds limit, std::optional<QByteArray> key)
    : m_deployment(deployment)
    , m_limit(limit)
    , m_key(std::move(key))
{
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
    noteExpiries(*delta);
    m_locks.apply(*delta);
    m_finder.take(*delta);
    m_wasConnected = m_wasConnected || delta->status.link == LinkState::Ready;
    if (!m_wasConnected && delta->status.link == LinkState::Lost && !m_failure)
        m_failure = delta->status.error;
}

void DiagnosisRun::noteExpiries(const LockDelta& delta)
{
    constexpr int conclusiveExpiries = 3;
    for (const LockEvent& event : delta.events) {
        m_hasSeenExpiry = m_hasSeenExpiry || event.kind == LockEventKind::Expired;
        const SharedLock* lock = m_locks.find(event.id);
        const auto streak = m_streaks.take(event, lock ? &**lock : nullptr, steadyNow());
        if (!streak || streak->expiries < conclusiveExpiries || m_shortLease)
            continue;
        TraceFinding finding;
        finding.kind = TraceFinding::Kind::WorkOutlastsTtl;
        finding.evidence = QCoreApplication::translate("lockscope::Assessment",
            "The lock expired several times in a row without being released. This is normal if the key is a rate "
            "limiter.");
        finding.fix = traceKindFix(finding.kind);
        Problem& problem = m_shortLease.emplace();
        problem.kind = ProblemKind::LeaseTooShort;
        problem.database = event.database;
        problem.keys = { event.key };
        problem.finding = finding;
    }
}

void DiagnosisRun::onProgress(const TraceReport& report)
{
    m_trace = report;
    const Milliseconds traceLimit = Milliseconds(report.durationMs) + remaining();
    if (m_locks.status().completeness.complete && !needsMoreObservation(report, traceLimit))
        m_deployment.stopTrace(TraceStop::None);
}

bool DiagnosisRun::isSettled() const
{
    const ObservationTime time { elapsed(), m_limit };
    if (!time.isMinimumOver() || (m_hasSeenExpiry && !m_shortLease) || !m_locks.status().completeness.complete)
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

ProblemReport DiagnosisRun::diagnosis() const
{
    ProblemReport result
        = m_finder.diagnose(m_trace ? &*m_trace : nullptr, EvidenceMoment::of(SystemClock::instance()));
    result.duration = elapsed();
    // A trace sees whether the holders return to their expired locks, so its result prevails.
    const auto isShortLease = [](const Problem& problem) { return problem.kind == ProblemKind::LeaseTooShort; };
    if (m_shortLease && !result.wasTraced && std::ranges::none_of(result.problems, isShortLease)) {
        const auto isLessUrgent
            = [](const Problem& problem) { return !problem.isContended || problem.severity == TraceSeverity::Info; };
        result.problems.insert(std::ranges::find_if(result.problems, isLessUrgent), *m_shortLease);
    }
    if (hasUnjudgedWaiters()) {
        result.coverage.add({ BlindSpot::Kind::NotChecked,
            QCoreApplication::translate("lockscope::Assessment",
                "The observation was too short to tell whether a lock is stuck. Clients waited for that lock, and it "
                "was not released") });
    }
    if (m_key)
        std::erase_if(result.problems, [this](const Problem& problem) { return !problem.keys.contains(*m_key); });
    return result;
}

} // namespace lockscope
