// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/jobwatch.h"

#include "assessment/thresholds.h"
#include "base/async/singleshot.h"
#include "families/libraryhabits.h"
#include "locks/jobstate.h"
#include "redis/link/connection.h"
#include "watch/state/lockannotations.h"
#include "watch/state/storewalk.h"

#include <QPointer>

namespace lockscope {

namespace {

/// A worker may publish its running jobs only every 10 s, so a job that has just started is nowhere until then.
constexpr Milliseconds secondJobSearchDelay = 12s;
constexpr Milliseconds jobSearchInterval = 5min;
/// A refused command adds an entry to the server's ACL log, and a search that reaches its limit is expensive.
constexpr Milliseconds jobSearchIntervalAfterFailure = 30min;
constexpr size_t mostJobNamespaces = 16;

} // namespace

JobWatch::JobWatch(Connection& connection, const Clock& clock, LockTracker& tracker, LoadBudget& budget)
    : m_connection(connection)
    , m_clock(clock)
    , m_tracker(tracker)
    , m_budget(budget)
{
    setUpSingleShot(m_timer, this, &JobWatch::beginRound);
}

void JobWatch::start()
{
    if (!m_timer.isActive() && !m_collection.isRunning() && m_pending.empty())
        beginRound();
}

void JobWatch::beginRound()
{
    if (!m_connection.isReady())
        return;
    m_hasFailed = false;
    m_pending = std::exchange(m_missedOnce, {});
    m_isSecondSearch = !m_pending.empty();
    if (m_isSecondSearch)
        return beginSearches();

    const auto step = [this, walk = StoreWalk()]() mutable {
        return walk.step(
            m_tracker.store(), [this, now = m_clock.now()](const LockStore::Slot& slot) { collectLock(slot, now); });
    };
    m_collection.start(step, [this] { beginSearches(); });
}

void JobWatch::collectLock(const LockStore::Slot& slot, SteadyTime now)
{
    const std::optional<QByteArray> prefix = m_tracker.owns(slot) ? jobStorePrefixOf(slot.record()) : std::nullopt;
    if (!prefix || slot.record().heldFor(now) < threshold::oldWithoutTtl)
        return;
    const std::pair place(habitsOf(slot.record()).jobs, *prefix);
    if (!place.first || !place.first->search || (m_pending.size() >= mostJobNamespaces && !m_pending.contains(place)))
        return;

    const SoughtJob& sought = m_pending[place].emplace_back(SoughtJob { slot.record().id, slot.record().token });
    if (jobStateOf(slot.record()) == JobState::Unknown)
        setJobState(m_tracker.store(), sought.lock, sought.job, JobState::Sought);
}

void JobWatch::beginSearches()
{
    if (m_pending.empty())
        return m_timer.start(jobSearchInterval);
    searchNext();
    Q_EMIT changed();
}

void JobWatch::searchNext()
{
    if (m_pending.empty()) {
        return m_timer.start(!m_missedOnce.empty() ? secondJobSearchDelay
                : m_hasFailed                      ? jobSearchIntervalAfterFailure
                                                   : jobSearchInterval);
    }
    const auto& [place, locks] = *m_pending.begin();
    JobSearch search { place.second };
    for (const SoughtJob& sought : locks)
        search.ids += sought.job;
    place.first->search(m_connection, std::move(search), [self = QPointer(this)](const FoundJobs& jobs) {
        if (self)
            self->conclude(jobs);
    });
}

void JobWatch::conclude(const FoundJobs& jobs)
{
    m_budget.charge(jobs.commands);
    m_hasFailed = m_hasFailed || (!jobs.ids && m_connection.isReady());
    const auto searched = m_pending.extract(m_pending.begin());
    for (const SoughtJob& sought : searched.mapped()) {
        const LockStore::Slot* slot = m_tracker.store().find(sought.lock);
        if (!slot)
            continue;
        const bool wasMissed = m_isSecondSearch || jobStateOf(slot->record()) == JobState::Missing;
        const JobState state = !jobs.ids     ? JobState::Unknown
            : jobs.ids->contains(sought.job) ? JobState::Found
            : wasMissed                      ? JobState::Missing
                                             : JobState::Sought;
        setJobState(m_tracker.store(), sought.lock, sought.job, state);
        if (state == JobState::Sought)
            m_missedOnce[searched.key()].push_back(sought);
    }
    searchNext();
    Q_EMIT changed();
}

} // namespace lockscope

#include "moc_jobwatch.cpp"
