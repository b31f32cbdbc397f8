// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/problemwatch.h"

#include "assessment/endedfinding.h"
#include "assessment/judgeddelta.h"
#include "assessment/observation.h"
#include "assessment/results/groupresults.h"
#include "assessment/thresholds.h"
#include "base/logging.h"
#include "deployment/deployment.h"
#include "deployment/problemkeeper.h"
#include "deployment/unusedserver.h"
#include "errors/errortext.h"

namespace lockscope {

namespace {

/// At two moments, a view waits for the log, which normally answers within a frame. A later report is shown as usual.
constexpr Milliseconds longestWaitForLog { 250 };
/// Waiting for the assessment of more locks than this would delay a frame of the window.
constexpr quint64 mostAwaitedLocks = 500;
/// The watch reads the eviction counter once a second, and a lack of memory can end a trace at once.
constexpr Milliseconds evictionCountDelay { 2000 };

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
    , m_memory([this](const Recall& recall) { m_recording = recall.recording; })
{
    connect(&trace, &TraceFlow::changed, this, &ProblemWatch::onTraceChanged);
    connect(&trace, &TraceFlow::reportChanged, this, &ProblemWatch::onReport);
}

ProblemKeeper* ProblemWatch::problemLog() const
{
    Deployment* deployment = m_trace.deployment();
    return deployment ? deployment->problemLog() : nullptr;
}

void ProblemWatch::followDeployment()
{
    disconnect(m_publications);
    m_journal = KeyJournal();
    m_deadlockBreaks.clear();
    m_evictions = m_diagnosedEvictions = Evictions();
    m_countsEvictionsUntil = {};
    m_memory.follow(nullptr);
    m_recording.clear();
    m_diagnosis = {};
    m_account = {};
    m_wasScanned = false;

    if (Deployment* deployment = m_trace.deployment()) {
        // Queued, so that a WatchSession updates the list first.
        m_publications = connect(
            deployment, &Deployment::problemsPublished, this, &ProblemWatch::showPublished, Qt::QueuedConnection);
        if (const Status shown = deployment->showProblems(); !shown)
            qCWarning(logDeployment).noquote() << errorMessage(shown.error());
        // A deployment that was shown before may have announced a view already.
        showPublished();
    }
    Q_EMIT changed();
}

void ProblemWatch::take(const LockDelta& delta)
{
    m_journal.take(delta);
    m_mayBeUnused = mayBeUnusedServer(delta.status);
    m_evictions.take(JudgedDelta(delta).get());
    const bool countsEvictions = isDiagnosing() || steadyNow() < m_countsEvictionsUntil;
    if (countsEvictions && std::exchange(m_diagnosedEvictions, m_evictions).keys() != m_evictions.keys())
        Q_EMIT changed();
    if (noteBrokenDeadlocks(delta))
        Q_EMIT changed();

    if (m_wasScanned || !delta.status.completeness.complete)
        return;

    // The table shows the verdicts of the first scan at once, so the problems must not lag behind it.
    m_wasScanned = true;
    const Milliseconds wait = delta.status.locks <= mostAwaitedLocks ? longestWaitForLog : Milliseconds(0);
    QTimer::singleShot(0, this, [this, wait] { updateNow(wait); });
    m_memory.follow(m_trace.deployment());
}

/// The deadlocks of the report existed at its end, so a hold that ended earlier was not one of theirs.
qint64 ProblemWatch::earliestBreakMs() const
{
    const qint64 tracedMs = m_trace.report() ? m_trace.report()->durationMs : 0;
    return m_trace.reportStart().toMSecsSinceEpoch() + tracedMs - threshold::slack.count();
}

/// The log learns of a deadlock from the records of its locks, so it misses one that ends before the next delta.
/// Returns whether an end is new.
bool ProblemWatch::noteBrokenDeadlocks(const LockDelta& delta)
{
    const std::optional<TraceReport>& report = m_trace.report();
    if (!report)
        return false;

    bool isNews = false;
    for (const TraceFinding& finding : report->findings) {
        if (finding.kind != TraceFinding::Kind::Deadlock)
            continue;
        const qint64 earliestMs = earliestBreakMs();
        for (const LockEvent& event : delta.events) {
            if (!keyHoldEndOf(event) || event.atMs < earliestMs || !finding.names(event.database, event.key))
                continue;
            if (qint64& endedMs = m_deadlockBreaks[{ event.database, event.key }]; endedMs < earliestMs) {
                endedMs = event.atMs;
                isNews = true;
            }
        }
    }
    return isNews;
}

std::optional<Problem> ProblemWatch::endOf(const TraceFinding& finding) const
{
    qint64 brokenAtMs = 0;
    for (qsizetype i = 0; finding.kind == TraceFinding::Kind::Deadlock && i < finding.keys.size(); ++i) {
        const qint64 endedMs = m_deadlockBreaks.value({ finding.database, finding.keys.at(i) });
        if (endedMs >= earliestBreakMs() && (brokenAtMs == 0 || endedMs < brokenAtMs))
            brokenAtMs = endedMs;
    }
    return endedProblemOf(finding, m_diagnosis, brokenAtMs);
}

// A trace of one key says nothing about the other locks.
const TraceReport* ProblemWatch::traceOfAllLocks() const
{
    const std::optional<TraceReport>& report = m_trace.report();
    return report && !m_trace.reportKey() ? &*report : nullptr;
}

GroupActivities ProblemWatch::takeActivities() const
{
    ProblemKeeper* log = problemLog();
    return log ? log->takeActivities() : GroupActivities();
}

void ProblemWatch::updateNow(Milliseconds longestWait)
{
    if (ProblemKeeper* log = problemLog()) {
        log->update(longestWait);
        showPublished();
    }
}

void ProblemWatch::showPublished()
{
    ProblemKeeper* log = problemLog();
    if (!log)
        return;

    ProblemKeeper::View view = log->takeView();
    if (view.account)
        m_account = std::move(*view.account);
    if (view.report)
        show(std::move(*view.report));
}

void ProblemWatch::show(ProblemReport diagnosis)
{
    const ProblemReport before = std::exchange(m_diagnosis, std::move(diagnosis));
    if (Deployment* deployment = m_trace.deployment(); deployment && before.counts() != m_diagnosis.counts())
        reportFixedLeases(*deployment, m_diagnosis);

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
    m_evictions.restart();
    m_diagnosedEvictions = m_evictions;
    m_previousDuration = previous;
    m_wasUseChecked = false;
    onTraceChanged();
    Q_EMIT changed();
}

void ProblemWatch::onTraceChanged()
{
    const bool isOver = m_trace.step() == TraceFlow::Step::Idle || m_trace.request().scope.key;
    if (!m_previousDuration || !isOver)
        return;
    m_trace.setDuration(*std::exchange(m_previousDuration, std::nullopt));
    m_countsEvictionsUntil = steadyNow() + evictionCountDelay;
    updateNow(longestWaitForLog);
    Q_EMIT changed();
}

void ProblemWatch::onReport()
{
    const std::optional<TraceReport>& report = m_trace.report();
    if (!report)
        m_deadlockBreaks.clear();
    if (isDiagnosing() && report && !report->isFinal
        && hasObservedWarning(m_diagnosis, Milliseconds(report->durationMs))
        && !needsMoreObservation(*report, m_trace.request().duration))
        m_trace.finishEarly();
    else if (isDiagnosing() && report && !report->isFinal && Milliseconds(report->durationMs) >= unusedServerDuration)
        finishIfUnused();
}

void ProblemWatch::finishIfUnused()
{
    const bool hasDefaultLength = m_trace.request().duration == interactiveDiagnosisDuration;
    if (std::exchange(m_wasUseChecked, true) || !m_mayBeUnused || !hasDefaultLength || !m_trace.deployment())
        return;
    onUnusedServer(*m_trace.deployment(), m_diagnosis, this, [this] {
        if (isDiagnosing() && m_wasUseChecked && m_trace.step() == TraceFlow::Step::Running)
            m_trace.finishEarly();
    });
}

} // namespace lockscope
