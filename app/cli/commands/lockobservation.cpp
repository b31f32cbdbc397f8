// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/lockobservation.h"

#include "base/text/bytetext.h"
#include "cli/output/clitext.h"
#include "cli/session/progress.h"
#include "deployment/diagnosisfeed.h"
#include "lab/like/stresslike.h"
#include "locks/changes/lockmirror.h"
#include "locks/names/keypattern.h"
#include "memory/recall.h"

#include <QTimer>

namespace lockscope::cli {

namespace {

/// Consumes the deltas of a session's watch, and keeps what lockTimingsOf() needs.
class TimingWatch final : public QObject {
public:
    explicit TimingWatch(LiveDeployment& deployment)
        : m_deployment(deployment)
    {
        connect(&deployment, &Deployment::deltaReady, this, &TimingWatch::pull);
        connect(&deployment, &Deployment::failed, this, [this](const Error& error) { m_failure = error; });
        pull();
    }

    [[nodiscard]] const std::optional<Error>& failure() const { return m_failure; }
    [[nodiscard]] bool wasConnected() const { return m_wasConnected; }
    [[nodiscard]] Coverage coverage() const { return coverageOf(m_locks.status()); }
    [[nodiscard]] LockTimings timingsOf(const QByteArray& name, const Recollection* memory) const;

private:
    void pull();

    LiveDeployment& m_deployment;
    LockAccount m_account;
    LockMirror m_locks;
    QHash<QByteArray, SharedLock> m_busiest; // by group: the hold with the most waiters
    QHash<QByteArray, SharedLock> m_longestLease; // by group: the hold whose TTL was read soonest
    QHash<QByteArray, SharedLock> m_mostRenewed; // by group
    std::optional<Error> m_failure;
    bool m_wasConnected = false;
};

void TimingWatch::pull()
{
    const std::optional<LockDelta> delta = m_deployment.takeDelta();
    if (!delta)
        return;

    m_locks.apply(*delta);
    for (const LockEvent& event : delta->events)
        m_account.take(event);
    for (const SharedLock& lock : delta->changed) {
        const QByteArray group = groupPatternOf(lock->key);
        SharedLock& longest = m_longestLease[group];
        if (!longest || lock->lease.count() >= longest->lease.count())
            longest = lock;
        SharedLock& busiest = m_busiest[group];
        if (!busiest || lock->extras->waiters >= busiest->extras->waiters)
            busiest = lock;
        SharedLock& renewed = m_mostRenewed[group];
        if (!renewed || lock->renewals >= renewed->renewals)
            renewed = lock;
    }

    m_wasConnected = m_wasConnected || delta->status.wasReady || delta->status.link == LinkState::Ready;
    if (!m_wasConnected && delta->status.link == LinkState::Lost && !m_failure)
        m_failure = delta->status.error;
}

LockTimings TimingWatch::timingsOf(const QByteArray& name, const Recollection* memory) const
{
    TimingSources sources { m_account, memory, {}, { m_busiest.begin(), m_busiest.end() }, m_deployment.quorumMasters(),
        steadyNow() };
    sources.isPolling = m_locks.status().listening == ListenMode::Polling;
    sources.earlier.insert(sources.earlier.end(), m_longestLease.begin(), m_longestLease.end());
    sources.earlier.insert(sources.earlier.end(), m_mostRenewed.begin(), m_mostRenewed.end());
    m_locks.each([&sources](const SharedLock& lock) { sources.current.push_back(lock); });
    return lockTimingsOf(name, std::nullopt, sources);
}

} // namespace

Result<LockTimings> observeLockTimings(Session& session, const QByteArray& name, Milliseconds limit)
{
    constexpr Milliseconds shortestObservation { 5000 };
    constexpr Milliseconds reviewInterval { 250 };

    DeploymentOptions& options = session.invocation().deployment;
    options.readOnly = true;
    TraceScope untraced;
    DiagnosisFeed::configure(options.watch, untraced, LockQuery(name, LockQuery::Kind::Pattern));
    if (const QByteArray group = groupPatternOf(name); !isBarePattern(group))
        options.watch.matches += group;
    if (const Status opened = session.open(); !opened)
        return fail(opened.error());

    const SteadyTime start = steadyNow();
    const RecallQuery earlier { RecallQuery::Extent::Everything, {}, QDateTime::currentMSecsSinceEpoch() };
    const TimingWatch watch(session.deployment());
    const Progress progress(session, Cli::tr("Observing %1").arg(displayText(name, 40)), limit);

    QEventLoop loop;
    QTimer review;
    QObject::connect(&review, &QTimer::timeout, &loop, [&] {
        const auto elapsed = steadyNow() - start;
        const bool hasEnough
            = elapsed >= shortestObservation && watch.timingsOf(name, nullptr).endedHolds() >= fewestHoldsForShorterTtl;
        if (hasEnough || elapsed >= limit || watch.failure())
            loop.quit();
    });
    review.start(reviewInterval);
    session.run(loop);
    review.stop();

    if (session.interrupted())
        return fail(ErrorKind::Cancelled);
    if (watch.failure() || !watch.wasConnected())
        return fail(watch.failure().value_or(makeError(ErrorKind::Timeout)));

    session.noteCoverage(watch.coverage());
    const std::shared_ptr<const Recall> recall = session.recall(earlier, defaultRecallPeriod);
    return watch.timingsOf(name, recall->memory.get());
}

} // namespace lockscope::cli
