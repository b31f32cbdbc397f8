// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/jobqueuewatch.h"

#include "base/async/singleshot.h"
#include "redis/link/connection.h"

#include <QPointer>

#include <algorithm>
#include <memory>

namespace lockscope {

namespace {

/// Average commands per second: until each queue has been read once, later in a diagnosis, and later in a watch.
constexpr qint64 firstQueueReadRate = 500;
constexpr qint64 eagerQueueReadRate = 40;
constexpr qint64 queueReadRate = 10;
/// This many bytes of replies count as one command.
constexpr qint64 queueBytesPerCommand = 4096;
/// The key that reveals a queue can be absent for a while, such as a registry of started jobs.
constexpr Milliseconds longestQueueAbsence = 10min;
/// For names that are kept only as hashes.
constexpr qsizetype mostQueueHashes = 200'000;

} // namespace

Milliseconds jobReadInterval(const JobReads& reads, bool isEager)
{
    // A refused command adds an entry to the server's ACL log.
    if (reads.wasDenied())
        return 30min;
    return isEager ? 15s : 60s;
}

JobQueueWatch::JobQueueWatch(
    Connection& connection, const Clock& clock, LoadBudget& budget, const WatchOptions& options)
    : m_connection(connection)
    , m_clock(clock)
    , m_budget(budget)
    , m_isEager(options.probesEagerly)
    , m_sought(options.soughtName)
{
    m_timer.setTimerType(Qt::PreciseTimer);
    setUpSingleShot(m_timer, this, &JobQueueWatch::beginRound);
}

void JobQueueWatch::noteKey(QByteArrayView key)
{
    for (const JobStore& store : jobStores()) {
        QueueSign sign = store.queueOf ? store.queueOf(key) : QueueSign();
        if (sign.queue.isEmpty())
            continue;

        if (sign.parts != QueueSign::allParts) {
            const size_t hash = qHash(sign.queue);
            if (m_parts.size() < mostQueueHashes || m_parts.contains(hash))
                sign.parts = m_parts[hash] |= sign.parts;
        }
        if (sign.parts == QueueSign::allParts)
            noteQueue(store, sign.queue);
    }
}

void JobQueueWatch::noteQueue(const JobStore& store, QByteArrayView name)
{
    const QueueId id(&store, name.toByteArray());
    if (const auto known = m_queues.find(id); known != m_queues.end()) {
        known->second.seenAt = m_clock.now();
        return;
    }

    const bool isSought = m_sought.fit(name) != NameFit::None;
    if (m_queues.size() < (isSought ? 2 * mostQueues : mostQueues)) {
        m_queues.emplace(id, Queue { .isSought = isSought, .seenAt = m_clock.now() });
    } else if (m_excess.size() < mostQueueHashes) {
        m_excess.insert(qHash(name));
        m_excessExample = id.second;
    }
}

void JobQueueWatch::start()
{
    m_parts = {};
    const SteadyTime now = m_clock.now();
    std::erase_if(m_queues, [now](const auto& entry) {
        return now - entry.second.seenAt > longestQueueAbsence && entry.second.records.stalled.isEmpty();
    });
    // The next scan fills the room, and counts the excess again.
    if (m_queues.size() < mostQueues)
        m_excess = {};

    summarize();
    schedule();
}

void JobQueueWatch::schedule()
{
    if (m_awaited > 0 || m_queues.empty())
        return;
    // A queue without a time sorts first.
    const auto dueAtOf = [](const auto& entry) { return entry.second.dueAt; };
    const std::optional<SteadyTime> dueAt = dueAtOf(*std::ranges::min_element(m_queues, {}, dueAtOf));

    const qint64 rate = !dueAt ? firstQueueReadRate : m_isEager ? eagerQueueReadRate : queueReadRate;
    const SteadyTime now = m_clock.now();
    const SteadyTime restedAt = m_roundEndedAt + Milliseconds(m_roundCost * 1000 / rate);
    m_timer.start(std::chrono::ceil<Milliseconds>(std::max({ now, restedAt, dueAt.value_or(now) }) - now));
}

std::vector<JobQueueWatch::QueueId> JobQueueWatch::dueQueues() const
{
    const SteadyTime now = m_clock.now();
    std::vector<const std::pair<const QueueId, Queue>*> due;
    for (const auto& entry : m_queues) {
        if (entry.second.dueAt.value_or(now) <= now)
            due.push_back(&entry);
    }

    const size_t count = std::min(due.size(), queuesPerRound);
    std::ranges::partial_sort(due, due.begin() + ptrdiff_t(count), {},
        [](const auto* entry) { return std::pair(!entry->second.isSought, entry->second.dueAt); });
    std::vector<QueueId> ids;
    ids.reserve(count);
    for (size_t i = 0; i < count; ++i)
        ids.push_back(due[i]->first);
    return ids;
}

void JobQueueWatch::beginRound()
{
    if (!m_connection.isReady())
        return;
    const std::vector<QueueId> ids = dueQueues();
    if (ids.empty())
        return schedule();

    m_awaited = ids.size();
    m_roundCost = 0;
    for (const QueueId& id : ids)
        read(id);
}

void JobQueueWatch::read(const QueueId& id)
{
    const auto records = std::make_shared<QueueRecords>();
    readRepeatedly(
        m_connection,
        [id, records, previous = m_queues[id].records](
            JobReads& reads) { *records = id.first->readQueue(reads, id.second, previous); },
        [self = QPointer(this), id, records](const JobReads& reads) {
            if (!self)
                return;
            self->take(id, std::move(*records), reads);
            if (--self->m_awaited > 0 || !self->m_connection.isReady())
                return;
            self->summarize();
            self->schedule();
            Q_EMIT self->changed();
        });
}

void JobQueueWatch::take(const QueueId& id, QueueRecords records, const JobReads& reads)
{
    m_budget.charge(reads.commands());
    m_roundCost += reads.commands() + reads.bytes() / queueBytesPerCommand;
    m_roundEndedAt = m_clock.now();
    const auto found = m_queues.find(id);
    if (found == m_queues.end() || !m_connection.isReady())
        return;

    for (const QByteArray& other : std::as_const(records.otherQueues))
        noteQueue(*id.first, other);
    records.otherQueues = {};

    Queue& queue = found->second;
    queue.dueAt = m_roundEndedAt + jobReadInterval(reads, m_isEager);
    queue.isRead = !reads.hasMissed();
    if (queue.isRead)
        queue.records = std::move(records);
    else if (!records.stalled.isEmpty())
        queue.records.stalled = std::move(records.stalled);
}

void JobQueueWatch::summarize()
{
    m_stalled.clear();
    m_unread = m_partlyRead = {};
    for (const auto& [id, queue] : m_queues) {
        m_stalled += queue.records.stalled;
        const bool isPartial = queue.isRead && queue.records.isPartial;
        if (queue.isRead && !isPartial)
            continue;
        const JobQueueCount one { 1, id.second.endsWith(':') ? id.second.chopped(1) : id.second };
        (isPartial ? m_partlyRead : m_unread).add(one);
    }
    if (!m_excess.isEmpty())
        m_unread.add({ quint64(m_excess.size()), m_excessExample });

    for (StalledJob& job : m_stalled)
        job.database = m_connection.spec().database;
}

} // namespace lockscope

#include "moc_jobqueuewatch.cpp"
