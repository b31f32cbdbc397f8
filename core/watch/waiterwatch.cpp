// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/waiterwatch.h"

#include "base/async/singleshot.h"
#include "families/waiterreader.h"
#include "watch/state/lockannotations.h"

#include <QPointer>

#include <algorithm>

namespace lockscope {

namespace {

constexpr auto waiterRoundTime = 1000ms;
/// What has just come on screen is asked about soon, but not at every line of a fling through the table.
constexpr auto firstWaiterLook = 150ms;
/// Until the budget has something again.
constexpr auto pauseTime = 50ms;
constexpr size_t mostLocks = 500;
constexpr Milliseconds rotationPause = 2000ms;
/// A rotation looks at every lock, so a larger table has a longer pause.
constexpr quint32 slotsPerPauseMs = 5;
/// Every refused command adds an entry to the server's ACL log.
constexpr auto pauseAfterRefusal = 60'000ms;
constexpr int rotatedPerTurn = 10;
constexpr quint32 slotsPerRotationTurn = 2048;
constexpr int mostUnansweredCounts = 100;
/// Counts of 0 tell brief waiting from sustained waiting. While no client waits, they would only cause deltas.
constexpr auto zerosMatterFor = 20'000ms;

} // namespace

WaiterWatch::WaiterWatch(Connection& connection, LockTracker& tracker, LoadBudget& budget, QObject* parent)
    : QObject(parent)
    , m_connection(connection)
    , m_tracker(tracker)
    , m_budget(budget)
{
    setUpSingleShot(m_timer, this, &WaiterWatch::ask);
    setUpSingleShot(m_rotation, this, &WaiterWatch::rotate);
}

void WaiterWatch::start()
{
    m_timer.start(firstWaiterLook);
    m_rotation.start(waiterRoundTime);
}

void WaiterWatch::stop()
{
    m_timer.stop();
    m_rotation.stop();
}

void WaiterWatch::setLocks(std::vector<LockId> ids)
{
    if (ids.size() > mostLocks)
        ids.resize(mostLocks);
    const bool more = std::any_of(
        ids.begin(), ids.end(), [this](LockId id) { return std::find(m_ids.begin(), m_ids.end(), id) == m_ids.end(); });
    m_ids = std::move(ids);
    m_next = 0;
    if (more && m_timer.isActive() && m_timer.remainingTime() > firstWaiterLook.count())
        m_timer.start(firstWaiterLook);
}

void WaiterWatch::ask()
{
    if (m_connection.isReady()) {
        Batch batch;
        for (const auto allowed = size_t(m_budget.available()); m_next < m_ids.size() && batch.ids.size() < allowed;)
            add(batch, m_ids[m_next++]);
        send(std::move(batch));
    }
    const bool isThrough = m_next >= m_ids.size();
    if (isThrough)
        m_next = 0;
    m_timer.start(isThrough ? waiterRoundTime : pauseTime);
}

void WaiterWatch::rotate()
{
    const LockStore& store = m_tracker.store();
    // Half of the budget stays available for changed keys and for locks on screen.
    const bool mayAsk = m_connection.isReady() && m_unanswered < mostUnansweredCounts;
    const int allowed = mayAsk ? (std::min(2 * rotatedPerTurn, m_budget.available()) + 1) / 2 : 0;
    Batch batch;
    const quint32 end = std::min(store.slotCount(), m_nextSlot + slotsPerRotationTurn);
    for (; m_nextSlot < end && int(batch.ids.size()) < allowed; ++m_nextSlot) {
        store.prefetch(m_nextSlot + LockStore::prefetchDistance);
        const LockStore::Slot& slot = store.slot(m_nextSlot);
        if (m_tracker.owns(slot))
            add(batch, slot.record().id);
    }
    send(std::move(batch));

    if (m_nextSlot < store.slotCount())
        return m_rotation.start(pauseTime);
    m_nextSlot = 0;
    const Milliseconds pause = std::max(rotationPause, Milliseconds(store.slotCount() / slotsPerPauseMs));
    m_rotation.start(std::exchange(m_wasRefused, false) ? std::max(pause, pauseAfterRefusal) : pause);
}

void WaiterWatch::add(Batch& batch, LockId id)
{
    const LockStore::Slot* slot = m_tracker.store().find(id);
    if (!slot || !m_tracker.owns(*slot))
        return;
    const LockRecord& lock = slot->record();
    WaiterSource source = m_tracker.registry().family(lock.family).waiters(lock.key);
    if (source.kind == WaiterSource::Kind::None)
        return;

    batch.ids.push_back(id);
    batch.counts.push_back({ lock.database, lock.key, lock.family });
    batch.sources.push_back(std::move(source));
}

void WaiterWatch::send(Batch batch)
{
    m_budget.charge(int(batch.ids.size()));
    m_unanswered += int(batch.ids.size());
    countWaiters(m_connection, batch.sources,
        [self = QPointer(this), ids = std::move(batch.ids), counts = std::move(batch.counts)](
            const std::vector<WaiterReading>& readings) {
            for (size_t i = 0; i < ids.size() && self; ++i)
                self->take(ids[i], counts[i], readings[i]);
        });
}

void WaiterWatch::take(LockId id, WaiterCount count, const WaiterReading& reading)
{
    --m_unanswered;
    const bool isRefused = reading.error && reading.error->kind == ErrorKind::Permission;
    m_wasRefused = m_wasRefused || isRefused;
    if (reading.error && !isRefused)
        return;

    // A count that cannot be repeated must not pass for a current one.
    count.clients = isRefused ? -1 : qint32(std::min<qint64>(reading.count, INT32_MAX));
    const bool hasChanged = setWaiters(m_tracker.store(), id, count.clients);

    // A brief hold ends before the reply arrives, or before the next delta is taken.
    const SteadyTime now = steadyNow();
    m_reportsZerosUntil = count.clients > 0 ? now + zerosMatterFor : m_reportsZerosUntil;
    const bool isReported = count.clients >= 0 && now < m_reportsZerosUntil;
    if (isReported)
        m_tracker.noteWaiters(std::move(count));
    if (hasChanged || isReported)
        Q_EMIT changed();
}

} // namespace lockscope

#include "moc_waiterwatch.cpp"
