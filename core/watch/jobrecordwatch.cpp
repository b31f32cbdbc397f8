// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/jobrecordwatch.h"

#include "base/async/singleshot.h"
#include "families/familyregistry.h"
#include "families/libraryhabits.h"
#include "families/model/jobname.h"
#include "families/model/ownerhints.h"
#include "families/publictoken.h"
#include "locks/lockage.h"
#include "redis/link/connection.h"
#include "watch/jobqueuewatch.h"
#include "watch/state/lockannotations.h"

#include <QPointer>

namespace lockscope {

namespace {

/// Most jobs end before anybody could ask about them.
constexpr Milliseconds shortestExaminedHold { 5000 };

} // namespace

JobRecordWatch::JobRecordWatch(
    Connection& connection, const Clock& clock, LockTracker& tracker, LoadBudget& budget, bool isEager)
    : m_connection(connection)
    , m_clock(clock)
    , m_tracker(tracker)
    , m_budget(budget)
    , m_isEager(isEager)
{
    setUpSingleShot(m_timer, this, &JobRecordWatch::beginRound);
}

void JobRecordWatch::start()
{
    if (!m_timer.isActive() && !m_isReading)
        beginRound();
}

QList<StalledJob> JobRecordWatch::stalledJobs() const
{
    QList<StalledJob> all;
    for (auto job = m_unclaimed.cbegin(); job != m_unclaimed.cend(); ++job) {
        if (m_tracker.store().find(job.key()))
            all += *job;
    }
    for (StalledJob& job : all)
        job.database = m_connection.spec().database;
    return all;
}

void JobRecordWatch::beginRound()
{
    if (!m_connection.isReady())
        return;
    const auto round = std::make_shared<Round>();
    chooseLocks(*round);
    m_isReading = true;
    readRepeatedly(
        m_connection,
        [round](JobReads& reads) {
            for (auto& [lock, job] : *round)
                job = habitsOf(lock).jobs->readJob(reads, lock);
        },
        [self = QPointer(this), round](const JobReads& reads) {
            if (self)
                self->conclude(*round, reads);
        });
}

void JobRecordWatch::chooseLocks(Round& round)
{
    // Looking at all of a million locks would stall the engine.
    constexpr quint32 mostSlots = 50'000;
    LockStore& store = m_tracker.store();
    const SteadyTime now = m_clock.now();
    for (quint32 left = std::min(store.slotCount(), mostSlots); left > 0 && round.size() < mostLocks; --left) {
        m_nextSlot %= store.slotCount();
        const LockStore::Slot& slot = store.slot(m_nextSlot++);
        if (!m_tracker.owns(slot))
            continue;
        const LockRecord& lock = slot.record();
        const bool mayBeOld = lock.heldFor(now) >= shortestExaminedHold || (m_isEager && lock.mayBeHeldLonger(now));
        const JobStore* jobs = mayBeOld && lock.hasToken ? habitsOf(lock).jobs : nullptr;
        if (jobs && jobs->readJob)
            round.emplace_back(lock, JobFacts());
    }
}

void JobRecordWatch::conclude(const Round& round, const JobReads& reads)
{
    m_isReading = false;
    m_budget.charge(reads.commands());
    m_timer.start(jobReadInterval(reads, m_isEager));
    m_unclaimed.removeIf([this](const auto& job) { return !m_tracker.store().find(job.key()); });
    if (reads.commands() == 0 || !m_connection.isReady())
        return;
    for (const auto& [lock, job] : round)
        annotate(lock, job);
    Q_EMIT changed();
}

void JobRecordWatch::annotate(const LockRecord& read, const JobFacts& job)
{
    LockStore& store = m_tracker.store();
    LockStore::Slot* slot = store.find(read.id);
    m_unclaimed.remove(read.id);
    if (!slot || slot->record().token != read.token)
        return;
    // The queue is sometimes empty, which does not contradict what an earlier round has seen in it.
    if (job.state != JobState::Unknown || !habitsOf(read).mixesJobs)
        setJobState(store, read.id, read.token, job.state);
    if (job.isUnclaimed) {
        const qint64 startedMs = m_clock.wallNow().toMSecsSinceEpoch() - job.runningMs;
        m_unclaimed.insert(read.id, { StalledJob::Kind::Unclaimed, read.key, job.name, startedMs });
    }
    const qint64 storedMs
        = job.runningMs - std::chrono::ceil<Milliseconds>(m_clock.now() - slot->record().firstSeen).count();
    const bool tellsAge = storedMs > 0 && slot->record().acquiredAt == unknownTime;
    if (!tellsAge && (job.name.isEmpty() || job.name == read.extras->job))
        return;
    LockRecord& lock = store.edit(*slot);
    if (tellsAge)
        setAge(lock, { .storedMs = storedMs, .idleSeconds = lock.idleSeconds(), .idleDoubt = lock.ageDoubt });
    lock.extras.set(&LockExtras::job, job.name);
    lock.extras.set(
        &LockExtras::owner, publicOwnerText(lock, m_tracker.registry().ownerHints(lock.family, lock.token)));
    store.touch(*slot);
}

} // namespace lockscope

#include "moc_jobrecordwatch.cpp"
