// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/problemwatch.h"

#include "assessment/observation.h"
#include "assessment/results/groupresults.h"
#include "base/async/workerpool.h"
#include "deployment/deployment.h"

namespace lockscope {

namespace {

constexpr Milliseconds problemUpdateInterval { 1000 };
/// Assessing more locks than this would delay a frame of the window.
constexpr qsizetype mostForegroundCandidates = 200;
/// The same for the groups and the traced locks together.
constexpr qsizetype mostForegroundGroups = 200;

/// The rows carry a trace's findings until their deployment learns that these are fixed.
void reportFixedLeases(Deployment& deployment, const ProblemReport& report)
{
    ProblemReport fixed;
    std::ranges::copy_if(report.settled, std::back_inserter(fixed.settled),
        [](const Problem& problem) { return problem.resolution == Resolution::ReleasedInTime; });
    if (fixed.settled.empty())
        return;

    fixed.servers = report.servers;
    fixed.takenAt = report.takenAt;
    fixed.takenAtMs = report.takenAtMs;
    deployment.memorize(fixed);
}

} // namespace

ProblemWatch::ProblemWatch(TraceFlow& trace, QObject* parent)
    : QObject(parent)
    , m_trace(trace)
    , m_memory([this](const Recall& recall) { remember(recall); })
    , m_update(this)
{
    m_update.setSingleShot(true);
    connect(&m_update, &QTimer::timeout, this, &ProblemWatch::update);
    connect(&trace, &TraceFlow::changed, this, &ProblemWatch::onTraceChanged);
    connect(&trace, &TraceFlow::reportChanged, this, &ProblemWatch::onReport);
}

void ProblemWatch::take(const LockDelta& delta)
{
    const bool wasScanned = m_problems.wasScanned();
    m_problems.take(delta);
    m_journal.take(delta);
    // The table shows the verdicts of the first scan at once, so the problems must not lag behind it.
    if (m_problems.wasScanned() && !wasScanned) {
        m_update.start(0);
        m_memory.follow(m_trace.deployment());
    }
    scheduleUpdate();
}

void ProblemWatch::remember(const Recall& recall)
{
    m_problems.remember(*recall.memory, recall.problems);
    m_recording = recall.recording;
    scheduleUpdate();
}

void ProblemWatch::clear()
{
    m_problems = WatchedProblems();
    m_journal = KeyJournal();
    m_memory.follow(nullptr);
    m_recording.clear();
    m_diagnosis = {};
    m_update.stop();
    ++m_latestUpdate;
    Q_EMIT changed();
}

void ProblemWatch::scheduleUpdate()
{
    const auto sinceLast = std::chrono::duration_cast<Milliseconds>(steadyNow() - m_diagnosis.takenAt);
    if (!m_update.isActive())
        m_update.start(std::max(problemUpdateInterval - sinceLast, Milliseconds(0)));
}

// Displaying a problem also takes time for each of its locks.
Milliseconds ProblemWatch::updateInterval() const
{
    const qsizetype surplus = std::clamp<qsizetype>(
        m_problems.candidateCount() - mostForegroundCandidates, 0, ProblemFinder::mostCandidates);
    return problemUpdateInterval + Milliseconds(isDiagnosing() ? 0 : surplus);
}

// A trace of one key says nothing about the other locks.
const TraceReport* ProblemWatch::traceOfAllLocks() const
{
    const std::optional<TraceReport>& report = m_trace.report();
    return report && !m_trace.reportKey() ? &*report : nullptr;
}

void ProblemWatch::update()
{
    const TraceReport* trace = traceOfAllLocks();
    if (m_problems.candidateCount() <= mostForegroundCandidates
        && m_problems.groupCount() + (trace ? trace->locks.size() : 0) <= mostForegroundGroups)
        return updateNow();
    m_update.start(updateInterval());
    if (std::exchange(m_isUpdating, true))
        return;
    runInPool<WatchedProblems::Job>(
        this, m_problems.beginUpdate(trace), &WatchedProblems::Job::run,
        [this, number = ++m_latestUpdate](WatchedProblems::Job job) {
            m_isUpdating = false;
            if (number == m_latestUpdate)
                show(m_problems.finishUpdate(std::move(job.result)));
        },
        Haste::Background);
}

void ProblemWatch::updateNow()
{
    ++m_latestUpdate;
    show(m_problems.update(traceOfAllLocks()));
}

void ProblemWatch::show(ProblemReport diagnosis)
{
    const ProblemReport before = std::exchange(m_diagnosis, std::move(diagnosis));
    if (Deployment* deployment = m_trace.deployment(); deployment && before.counts() != m_diagnosis.counts())
        reportFixedLeases(*deployment, m_diagnosis);
    if (m_problems.candidateCount() > 0 || m_diagnosis.wasTraced || m_diagnosis.lockCount > 0
        || m_diagnosis.counts() != ProblemCounts()
        || (m_diagnosis.memory && m_diagnosis.memory->groups.size() + m_diagnosis.memory->leads.size() > 0))
        m_update.start(updateInterval());
    const ResultCounts counts = countResults(m_diagnosis);
    if (!before.problems.empty() || !m_diagnosis.problems.empty() || before.coverage != m_diagnosis.coverage
        || counts.unverified > 0 || counts != countResults(before) || before.counts() != m_diagnosis.counts()
        || isDiagnosing())
        Q_EMIT changed();
}

void ProblemWatch::diagnose(const QList<qint32>& databases)
{
    if (m_trace.step() == TraceFlow::Step::Running)
        return;
    const Milliseconds previous = m_previousDuration.value_or(m_trace.request().duration);
    m_trace.setDuration(interactiveDiagnosisDuration);
    m_trace.prepare({}, databases);
    m_memory.recallSoon();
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
    updateNow();
    Q_EMIT changed();
}

void ProblemWatch::onReport()
{
    const std::optional<TraceReport>& report = m_trace.report();
    if (isDiagnosing() && report && !report->isFinal
        && hasObservedWarning(m_diagnosis, Milliseconds(report->durationMs))
        && !needsMoreObservation(*report, m_trace.request().duration))
        m_trace.finishEarly();
    scheduleUpdate();
}

} // namespace lockscope
