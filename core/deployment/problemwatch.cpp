// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/problemwatch.h"

#include "assessment/observation.h"

namespace lockscope {

namespace {

constexpr Milliseconds problemUpdateInterval { 1000 };

} // namespace

ProblemWatch::ProblemWatch(TraceFlow& trace, QObject* parent)
    : QObject(parent)
    , m_trace(trace)
{
    m_update.setSingleShot(true);
    connect(&m_update, &QTimer::timeout, this, &ProblemWatch::update);
    connect(&trace, &TraceFlow::changed, this, &ProblemWatch::onTraceChanged);
    connect(&trace, &TraceFlow::reportChanged, this, &ProblemWatch::onReport);
}

void ProblemWatch::take(const LockDelta& delta)
{
    m_finder.take(delta);
    scheduleUpdate();
}

void ProblemWatch::clear()
{
    m_finder = {};
    m_diagnosis = {};
    m_update.stop();
    Q_EMIT changed();
}

void ProblemWatch::scheduleUpdate()
{
    const auto sinceLast = std::chrono::duration_cast<Milliseconds>(steadyNow() - m_diagnosis.takenAt);
    if (!m_update.isActive())
        m_update.start(std::max(problemUpdateInterval - sinceLast, Milliseconds(0)));
}

void ProblemWatch::update()
{
    // A trace of one key says nothing about the other locks.
    const bool hasTrace = m_trace.report() && !m_trace.reportKey();
    const ProblemReport before = std::exchange(m_diagnosis,
        m_finder.diagnose(hasTrace ? &*m_trace.report() : nullptr, EvidenceMoment::of(SystemClock::instance())));
    if (m_finder.hasCandidates() || m_diagnosis.wasTraced)
        m_update.start(problemUpdateInterval);
    if (!before.problems.empty() || !m_diagnosis.problems.empty() || before.coverage != m_diagnosis.coverage
        || before.otherSuspects != m_diagnosis.otherSuspects || isDiagnosing())
        Q_EMIT changed();
}

void ProblemWatch::diagnose(const QList<qint32>& databases)
{
    if (m_trace.step() == TraceFlow::Step::Running)
        return;
    const Milliseconds previous = m_previousDuration.value_or(m_trace.request().duration);
    m_trace.setDuration(defaultDiagnosisDuration);
    m_trace.prepare({}, databases);
    m_previousDuration = previous;
    onTraceChanged();
    Q_EMIT changed();
}

void ProblemWatch::onTraceChanged()
{
    const bool isOver = m_trace.step() == TraceFlow::Step::Idle || m_trace.request().scope.key;
    if (!m_previousDuration || !isOver)
        return;
    m_trace.setDuration(*std::exchange(m_previousDuration, std::nullopt));
    update();
    Q_EMIT changed();
}

void ProblemWatch::onReport()
{
    const std::optional<TraceReport>& report = m_trace.report();
    if (isDiagnosing() && report && !report->isFinal && !needsMoreObservation(*report, m_trace.request().duration))
        m_trace.finishEarly();
    scheduleUpdate();
}

} // namespace lockscope
