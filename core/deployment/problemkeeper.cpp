// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/problemkeeper.h"

#include "assessment/judgeddelta.h"
#include "deployment/traceflow.h"
#include "problems/watchedproblems.h"
#include "recording/lockrecorder.h"
#include "trends/liveactivity.h"

#include <span>

namespace lockscope {

namespace {

constexpr Milliseconds problemUpdateInterval { 1000 };
/// Displaying a problem takes time for each of its locks, so each candidate beyond these delays the next view by 1 ms.
constexpr qsizetype mostPromptCandidates = 200;
/// The pause in which deltas collect. A view samples its rates from their sums, which must therefore be recent.
constexpr Milliseconds shortestKeeperRest { 50 };
constexpr Milliseconds longestKeeperRest { 200 };
/// Between these limits, the pause is this multiple of the time that the last deltas took.
constexpr int restAfterDeltas = 20;
/// That wait for a slow disk: some 50 MB. The states of the locks are always kept.
constexpr size_t mostKeeperEvents = 200'000;

} // namespace

/// The state of the keeper's thread.
class ProblemKeeper::Worker {
public:
    explicit Worker(ProblemKeeper& keeper)
        : m_keeper(keeper)
        , m_clock(keeper.m_clock)
        , m_problems(m_clock)
    {
    }

    /// `now` is later than everything in `inbox`.
    void process(Inbox inbox, const EvidenceMoment& now);
    [[nodiscard]] SteadyTime restsUntil() const { return m_restsUntil; }
    [[nodiscard]] SteadyTime nextUpdate() const { return m_nextUpdate; }

private:
    void followRecorder(std::shared_ptr<LockRecorder> next, const EvidenceMoment& now);
    void takeTrace(Inbox& inbox);
    void takeDeltas(Inbox& inbox);
    void update(const EvidenceMoment& now, bool isRequested);
    [[nodiscard]] Milliseconds restAfter(SteadyTime::duration work) const;
    [[nodiscard]] Milliseconds viewInterval();

    ProblemKeeper& m_keeper;
    const Clock& m_clock;
    WatchedProblems m_problems;
    LiveActivity m_activity; // only while there is a view
    std::shared_ptr<LockRecorder> m_recorder; // while the entries are stored
    HostNames m_names; // for the latest trace
    SteadyTime m_restsUntil {};
    SteadyTime m_nextUpdate {};
    SteadyTime m_nextView {};
    bool m_isViewed = false;
    bool m_hasDelta = false;
};

void ProblemKeeper::Worker::process(Inbox inbox, const EvidenceMoment& now)
{
    if (inbox.opensView && !std::exchange(m_isViewed, true))
        m_problems.followGroups();
    followRecorder(std::move(inbox.recorder), now);
    if (inbox.alerts)
        m_problems.take(*std::move(inbox.alerts));
    takeDeltas(inbox);
    takeTrace(inbox);

    if (m_isViewed) {
        const std::lock_guard guard(m_keeper.m_mutex);
        m_activity.flushInto(m_keeper.m_activities, now.steady);
    }
    if (!inbox.deltas.empty())
        m_restsUntil = m_clock.now() + restAfter(m_clock.now() - now.steady);

    // A released lock must not look stuck for another second. With many candidates, frequent updates cost too much.
    const bool isViewOutdated
        = m_isViewed && m_problems.isOutdated() && m_problems.candidateCount() <= mostPromptCandidates;
    const bool isUrgent = inbox.request != 0 || isViewOutdated;
    if (!isUrgent && now.steady < m_nextUpdate)
        return;
    update(now, isUrgent);
    if (inbox.stopsStoring && m_recorder)
        std::exchange(m_recorder, nullptr)->setIncidentsBehind(!m_problems.stopStoring());
}

/// The stored incidents must be known before the first scan, which confirms their holds.
void ProblemKeeper::Worker::followRecorder(std::shared_ptr<LockRecorder> next, const EvidenceMoment& now)
{
    const bool isNew = next != nullptr;
    if (isNew) {
        m_recorder = std::move(next);
        const RecordingOptions& options = m_recorder->options();
        m_problems.startStoring(std::make_unique<IncidentWriter>(options.file, options.limits, options.otherIncidents));
    }
    if (m_recorder)
        m_problems.setOwnsRecording(m_recorder->status().isWriting);

    // The entries compare holds by the clock of their latest report.
    if (isNew)
        m_problems.update(now, false);
}

void ProblemKeeper::Worker::takeDeltas(Inbox& inbox)
{
    const auto takeAll = [this](std::span<const Taken> deltas) {
        for (const Taken& taken : deltas) {
            m_problems.followClock(taken.at);
            m_problems.take(taken.delta);
            if (m_isViewed)
                m_activity.take(taken.delta, taken.at);
            m_hasDelta = true;
        }
    };

    const std::span<const Taken> deltas(inbox.deltas);
    takeAll(deltas.first(inbox.deltasBeforeRecall));
    if (inbox.recall)
        m_problems.remember(*inbox.recall->memory, std::move(inbox.recall->problems));
    takeAll(deltas.subspan(inbox.deltasBeforeRecall));
}

void ProblemKeeper::Worker::takeTrace(Inbox& inbox)
{
    if (inbox.trace) {
        // A new trace already has the names that were known when it started.
        if (!m_problems.trace() || m_problems.trace()->startedMs != inbox.trace->startedMs)
            m_names = {};
        m_problems.take(*inbox.trace);
    }
    if (inbox.names)
        m_names = *inbox.names;

    if (TraceReport* trace = m_problems.trace(); trace && (inbox.trace || inbox.names) && !m_names.isEmpty())
        applyHostNames(*trace, m_names);
}

Milliseconds ProblemKeeper::Worker::restAfter(SteadyTime::duration work) const
{
    const auto rest = std::chrono::duration_cast<Milliseconds>(work * restAfterDeltas);
    return m_isViewed ? std::clamp(rest, shortestKeeperRest, longestKeeperRest) : longestKeeperRest;
}

Milliseconds ProblemKeeper::Worker::viewInterval()
{
    const bool isTracing = m_problems.trace() && !m_problems.trace()->isFinal;
    const qsizetype surplus
        = std::clamp<qsizetype>(m_problems.candidateCount() - mostPromptCandidates, 0, ProblemFinder::mostCandidates);
    return problemUpdateInterval + Milliseconds(isTracing ? 0 : surplus);
}

void ProblemKeeper::Worker::update(const EvidenceMoment& now, bool isRequested)
{
    const bool isViewDue = m_isViewed && m_hasDelta && (isRequested || now.steady >= m_nextView);
    if (isRequested)
        m_problems.expireGroups();
    m_problems.update(now, isViewDue);

    View view;
    if (isViewDue) {
        view = { m_problems.view(), m_problems.account() };
        m_nextView = now.steady + viewInterval();
    }
    m_keeper.publish(std::make_shared<const ProblemReport>(m_problems.report()), std::move(view));
    m_nextUpdate = m_recorder || m_nextView <= now.steady ? now.steady + problemUpdateInterval : m_nextView;

    // Nobody has to wait for the disk to see the report.
    m_problems.save();
    if (m_recorder)
        m_recorder->setIncidentsBehind(m_problems.isStoreBehind());
}

ProblemKeeper::ProblemKeeper(std::function<void()> published, const Clock& clock)
    : m_published(std::move(published))
    , m_clock(clock)
{
}

Result<std::unique_ptr<ProblemKeeper>> ProblemKeeper::start(std::function<void()> published, const Clock& clock)
{
    std::unique_ptr<ProblemKeeper> keeper(new ProblemKeeper(std::move(published), clock));
    if (const Status started = keeper->m_thread.start([keeper = keeper.get()] { keeper->run(); }); !started)
        return fail(started.error());
    return keeper;
}

ProblemKeeper::~ProblemKeeper() { finish(); }

void ProblemKeeper::run()
{
    Worker worker(*this);
    for (bool isLast = false; !isLast;) {
        std::unique_lock guard(m_mutex);
        m_isResting = true;
        m_wake.wait_for(guard, worker.restsUntil() - m_clock.now(), [this] { return m_inbox.request != 0; });
        m_isResting = false;
        m_wake.wait_for(guard, worker.nextUpdate() - m_clock.now(),
            [this] { return m_inbox.request != 0 || !m_inbox.deltas.empty(); });

        // A report must not claim a time whose deltas it lacks.
        const EvidenceMoment now = EvidenceMoment::of(m_clock);
        Inbox inbox = std::exchange(m_inbox, {});
        guard.unlock();

        isLast = inbox.isLast;
        const quint64 request = inbox.request;
        worker.process(std::move(inbox), now);
        if (request == 0)
            continue;

        guard.lock();
        m_answeredRequest = request;
        m_answered.notify_all();
    }
}

quint64 ProblemKeeper::requestUpdate()
{
    m_inbox.request = ++m_latestRequest;
    m_wake.notify_one();
    return m_latestRequest;
}

void ProblemKeeper::publish(std::shared_ptr<const ProblemReport> report, View view)
{
    // The values that are replaced are destroyed after the mutex is unlocked.
    std::unique_lock guard(m_mutex);
    const bool isAnnounced = m_view.report || m_view.account;
    const bool hasView = view.report || view.account;
    if (report)
        m_report.swap(report);
    if (view.report)
        m_view.report.swap(view.report);
    if (view.account)
        m_view.account.swap(view.account);
    guard.unlock();

    if (hasView && !isAnnounced)
        m_published();
}

void ProblemKeeper::take(const LockDelta& delta)
{
    Taken taken { JudgedDelta(delta).get(), EvidenceMoment::of(m_clock) };
    const std::lock_guard guard(m_mutex);
    if (m_isFinished)
        return;

    if (m_inbox.events + taken.delta.events.size() > mostKeeperEvents) {
        taken.delta.eventsDropped += taken.delta.events.size();
        taken.delta.events.clear();
    }
    m_inbox.events += taken.delta.events.size();
    m_inbox.deltas.push_back(std::move(taken));
    if (!m_isResting)
        m_wake.notify_one();
}

void ProblemKeeper::take(const TraceReport& trace)
{
    const std::lock_guard guard(m_mutex);
    m_inbox.trace = trace;
}

void ProblemKeeper::take(const HostNames& names)
{
    const std::lock_guard guard(m_mutex);
    m_inbox.names = names;
}

void ProblemKeeper::take(const QList<FiringAlert>& alerts)
{
    const std::lock_guard guard(m_mutex);
    m_inbox.alerts = alerts;
}

void ProblemKeeper::remember(const Recall& recall)
{
    const std::lock_guard guard(m_mutex);
    m_inbox.recall = recall;
    m_inbox.deltasBeforeRecall = m_inbox.deltas.size();
    requestUpdate();
}

void ProblemKeeper::storeBeside(std::shared_ptr<LockRecorder> recorder)
{
    const std::lock_guard guard(m_mutex);
    m_inbox.recorder = std::move(recorder);
    requestUpdate();
}

void ProblemKeeper::stopStoring()
{
    std::unique_lock guard(m_mutex);
    if (m_isFinished)
        return;
    m_inbox.stopsStoring = true;
    m_answered.wait(guard, [this, request = requestUpdate()] { return m_answeredRequest >= request; });
}

void ProblemKeeper::finish()
{
    {
        const std::lock_guard guard(m_mutex);
        if (std::exchange(m_isFinished, true))
            return;
        m_inbox.stopsStoring = m_inbox.isLast = true;
        requestUpdate();
    }
    m_thread.join();
}

std::shared_ptr<const ProblemReport> ProblemKeeper::report() const
{
    const std::lock_guard guard(m_mutex);
    return m_report;
}

void ProblemKeeper::openView()
{
    const std::lock_guard guard(m_mutex);
    m_inbox.opensView = true;
}

void ProblemKeeper::update(Milliseconds longestWait)
{
    std::unique_lock guard(m_mutex);
    if (m_isFinished)
        return;
    m_answered.wait_for(guard, longestWait, [this, request = requestUpdate()] { return m_answeredRequest >= request; });
}

GroupActivities ProblemKeeper::takeActivities()
{
    const std::lock_guard guard(m_mutex);
    return std::exchange(m_activities, {});
}

ProblemKeeper::View ProblemKeeper::takeView()
{
    const std::lock_guard guard(m_mutex);
    return std::exchange(m_view, {});
}

} // namespace lockscope
