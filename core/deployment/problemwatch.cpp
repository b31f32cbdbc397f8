// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/problemwatch.h"

#include "assessment/observation.h"
#include "assessment/results/groupresults.h"
#include "base/async/workerpool.h"
#include "monitor/problemstarts.h"
#include "monitor/problemtally.h"

namespace lockscope {

namespace {

constexpr Milliseconds problemUpdateInterval { 1000 };
/// Assessing more locks than this would delay a frame of the window.
constexpr qsizetype mostForegroundCandidates = 200;
/// The same for the groups and the traced locks together.
constexpr qsizetype mostForegroundGroups = 200;

/// The account has taken the holds beyond the sample for holds that ended in an unknown way, or has never seen them.
void addUnsampledHolds(GroupSummary& group, qint64 count)
{
    const qint64 acquired = std::min(count, group.unknownEndings);
    group.held += count;
    group.ongoing += count;
    group.unknownEndings -= acquired;
    group.found += count - acquired;
}

ProblemReport reportWithResults(
    const ProblemFinder& finder, const WatchMemory& memory, const HeldGroups::Sample& held, const TraceReport* trace)
{
    ProblemReport report = finder.diagnose(trace, EvidenceMoment::of(SystemClock::instance()));
    // The Incidents page has the problems that a release has solved.
    std::erase_if(report.problems, [](const Problem& problem) {
        return problem.hasEnded() && problem.ending != HoldEnd::Expired && problem.kind != ProblemKind::Lost
            && problem.kind != ProblemKind::LeaseTooShort;
    });
    trace = report.wasTraced ? trace : nullptr;
    report.groups = finder.account().groups(held.oldest, trace, report.takenAt);
    for (GroupSummary& group : report.groups)
        addUnsampledHolds(group, std::max<qint64>(held.counts.value({ group.database, group.glob }) - group.held, 0));
    addGroupResults(report, finder, held.oldest, trace);
    memory.markStoppedGroups(report, finder.account());
    return report;
}

struct DiagnosisJob {
    ProblemFinder finder;
    WatchMemory memory;
    HeldGroups::Sample held;
    std::optional<TraceReport> trace;
    ProblemReport result;
};

void runDiagnosisJob(DiagnosisJob& job)
{
    job.result
        = reportWithResults(std::exchange(job.finder, {}), job.memory, job.held, job.trace ? &*job.trace : nullptr);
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
    m_finder.take(delta);
    m_held.take(delta);
    if (delta.status.link != LinkState::Ready || delta.status.gapOpen || delta.eventsDropped > 0 || !m_wasScanned)
        m_recalled.restartAt(QDateTime::currentMSecsSinceEpoch());
    // Only the recording keeps the problem of locks that the server has dropped.
    if (std::ranges::any_of(delta.events, [](const LockEvent& event) { return event.loss != LossCause::None; }))
        m_memory.recallSoon();
    // The table shows the verdicts of the first scan at once, so the problems must not lag behind it.
    if (delta.status.completeness.complete && !std::exchange(m_wasScanned, true)) {
        m_update.start(0);
        m_memory.follow(m_trace.deployment());
    }
    scheduleUpdate();
}

void ProblemWatch::remember(const Recall& recall)
{
    m_finder.remember(m_recalled.take(*recall.memory, account(), QDateTime::currentMSecsSinceEpoch()), recall.problems);
    m_recording = recall.recording;
    scheduleUpdate();
}

void ProblemWatch::clear()
{
    m_finder = {};
    m_held = {};
    m_recalled = {};
    m_memory.follow(nullptr);
    m_recording.clear();
    m_wasScanned = false;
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
    const qsizetype surplus
        = std::clamp<qsizetype>(m_finder.candidateCount() - mostForegroundCandidates, 0, ProblemFinder::mostCandidates);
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
    const qsizetype groups = std::max(m_held.groupCount(), m_finder.account().totals().size());
    if (m_finder.candidateCount() <= mostForegroundCandidates
        && groups + (trace ? trace->locks.size() : 0) <= mostForegroundGroups)
        return updateNow();
    m_update.start(updateInterval());
    if (std::exchange(m_isUpdating, true))
        return;
    runInPool<DiagnosisJob>(
        this, { m_finder.snapshot(), m_recalled, m_held.sample(), trace ? std::optional(*trace) : std::nullopt, {} },
        &runDiagnosisJob,
        [this, number = ++m_latestUpdate](DiagnosisJob job) {
            m_isUpdating = false;
            if (number == m_latestUpdate)
                show(std::move(job.result));
        },
        Haste::Background);
}

void ProblemWatch::updateNow()
{
    ++m_latestUpdate;
    show(reportWithResults(m_finder, m_recalled, m_held.sample(), traceOfAllLocks()));
}

void ProblemWatch::show(ProblemReport diagnosis)
{
    rankByEvidence(diagnosis.problems);
    keepEarlierStarts(diagnosis, m_diagnosis);
    const ProblemReport before = std::exchange(m_diagnosis, std::move(diagnosis));
    if (m_finder.candidateCount() > 0 || m_diagnosis.wasTraced || m_diagnosis.lockCount > 0
        || (m_diagnosis.memory && m_diagnosis.memory->groups.size() + m_diagnosis.memory->leads.size() > 0))
        m_update.start(updateInterval());
    const ResultCounts counts = countResults(m_diagnosis);
    if (!before.problems.empty() || !m_diagnosis.problems.empty() || before.coverage != m_diagnosis.coverage
        || counts.unverified > 0 || counts != countResults(before) || isDiagnosing())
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
