// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/losscheck.h"

#include "assessment/holdidentity.h"
#include "base/async/singleshot.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <span>

namespace lockscope {

namespace {

constexpr Milliseconds evictingCheckInterval = 50ms;
/// With `noeviction` a check only guards against a policy that was changed since the last sample.
constexpr Milliseconds calmCheckInterval = 1s;
/// The end of a hold this long may be reported a check interval late.
constexpr Milliseconds longHold = 1s;
/// After a restart, the other known locks are read within this time, and may show how recent the snapshot is.
constexpr Milliseconds survivorWait = 250ms;

} // namespace

LossCheck::LossCheck(Connection& connection, const Clock& clock, LockTracker& tracker, ReadingHandler handler)
    : m_connection(connection)
    , m_clock(clock)
    , m_tracker(tracker)
    , m_handler(std::move(handler))
{
    setUpSingleShot(m_timer, this, [this] {
        m_checkedAt = m_clock.now();
        sample();
    });
}

void LossCheck::start()
{
    ++m_session;
    m_isOn = true;
    m_isSampling = false;
    sample();
}

void LossCheck::stop()
{
    ++m_session;
    m_isOn = m_isSampling = false;
    releaseAll();
}

void LossCheck::pulse(bool isPeriodic)
{
    if (isPeriodic || m_acquisitions != m_tracker.holdersSeen())
        sample();
}

void LossCheck::sample()
{
    if (!m_isOn || std::exchange(m_isSampling, true))
        return;
    m_acquisitions = m_tracker.holdersSeen();
    auto handler = [this, session = m_session](const Result<ReplyView>& reply) {
        if (session == m_session)
            receive(reply);
    };
    if (m_namesSections)
        m_connection.send(
            { "INFO", "server", "memory", "persistence", "stats", "replication", "commandstats", "keyspace" },
            std::move(handler));
    else
        m_connection.send({ "INFO", "all" }, std::move(handler));
}

void LossCheck::receive(const Result<ReplyView>& reply)
{
    m_isSampling = false;
    const bool isRejected = !reply && reply.error().kind == ErrorKind::Server && reply.error().serverCode == "ERR";
    if (isRejected && std::exchange(m_namesSections, false))
        return sample();
    // BUSY, LOADING and the like are temporary.
    m_isOn = reply || !(isRejected || (isRefusal(reply.error()) && reply.error().kind != ErrorKind::Server));
    bool isFlushed = false;
    if (reply) {
        const ServerCounters counters = countersIn(reply->bytes());
        const ServerCounters* last = m_tracker.losses().latest();
        isFlushed = last && last->runId == counters.runId && counters.flushes > last->flushes;
        m_tracker.losses().noteCounters(counters, m_clock.now());
    }
    releaseAll();
    if (isFlushed)
        Q_EMIT flushed();
}

bool LossCheck::isWorthWaiting(const Disappearance& gone) const
{
    const LossEvidence& losses = m_tracker.losses();
    const bool canEvict = losses.latest() && losses.latest()->canEvict;
    return !gone.isTouched || losses.isSuspicious(gone) || (canEvict && gone.noticedAt - gone.firstSeen >= longHold);
}

/// A client may have written its token again after the restart, so the expiry time must be unchanged too.
void LossCheck::noteSurvivor(const KeyReading& reading)
{
    if (!m_tracker.losses().mayHaveReleasedLoadedLocks() || reading.outcome != KeyReading::Outcome::Present)
        return;
    const LockStore::Slot* slot = m_tracker.find(reading.sample.key);
    if (!slot || slot->record().state != LockState::Stale || !slot->record().hasDeadline())
        return;

    const LockRecord& known = slot->record();
    const SteadyTime deadline = reading.receivedAt + Milliseconds(std::min(reading.sample.ttlMs, maximumTtlMs));
    const bool isSameValue = known.type != KeyType::String || known.token == reading.sample.value;
    if (isSameValue && std::chrono::abs(deadline - known.deadline) < holdTolerance)
        m_tracker.losses().noteSurvivor(known.acquiredAt);
}

bool LossCheck::defer(const KeyReading& reading, const ChangeHints& hints)
{
    release(reading.sample.key);
    noteSurvivor(reading);
    const std::optional<Disappearance> gone = m_isOn ? m_tracker.unexplainedEnd(reading, hints) : std::nullopt;
    if (!gone)
        return false;
    m_tracker.losses().noteDisappearance();
    if (gone->isStale) {
        if (!m_tracker.losses().mayHaveReleasedLoadedLocks())
            return false; // the first sample on this connection is recent enough
        if (!m_timer.isActive())
            m_timer.start(survivorWait);
        m_deferred.insert(HashedKey(reading.sample.key), { reading, hints });
        return true;
    }
    // Long holds have an allowance of their own, so that a stream of short ones cannot hide their eviction.
    const bool isLong = gone->noticedAt - gone->firstSeen >= longHold;
    if (isLong && (!m_longHoldCheckedAt || m_clock.now() - *m_longHoldCheckedAt >= calmCheckInterval)) {
        m_longHoldCheckedAt = m_clock.now();
        if (!m_isSampling)
            m_timer.start(0ms);
    }
    // A sample that is on its way was executed after this read, because replies arrive in order.
    if (!m_isSampling && !m_timer.isActive()) {
        const ServerCounters* last = m_tracker.losses().latest();
        const bool isWanted = isWorthWaiting(*gone);
        const Milliseconds interval = isWanted || (last && last->canEvict) ? evictingCheckInterval : calmCheckInterval;
        const auto wait = m_checkedAt ? std::chrono::ceil<Milliseconds>(*m_checkedAt + interval - m_clock.now()) : 0ms;
        if (wait > 0ms && !isWanted)
            return false;
        m_timer.start(std::max(wait, 0ms));
    } else if (!m_isSampling && m_timer.interval() > 0 && !isWorthWaiting(*gone)) {
        return false;
    }
    m_deferred.insert(HashedKey(reading.sample.key), { reading, hints });
    return true;
}

void LossCheck::release(QByteArrayView key)
{
    if (m_deferred.isEmpty())
        return;
    const HashedKey name = HashedKey::borrow(key);
    if (!m_deferred.contains(name))
        return;
    const Deferred deferred = m_deferred.take(name);
    m_handler(deferred.reading, deferred.hints);
    if (m_deferred.isEmpty())
        Q_EMIT settled();
}

void LossCheck::releaseAll()
{
    m_timer.stop();
    if (m_deferred.isEmpty())
        return;
    const QHash<HashedKey, Deferred> all = std::exchange(m_deferred, {});
    auto order = all | std::views::transform([](const Deferred& deferred) { return &deferred; })
        | std::ranges::to<std::vector<const Deferred*>>();
    std::ranges::sort(order, {}, [](const Deferred* deferred) { return deferred->reading.receivedAt; });
    for (size_t first = 0; first < order.size(); first += LockStore::mostPrefetchedKeys) {
        const auto batch
            = std::span(order).subspan(first, std::min(LockStore::mostPrefetchedKeys, order.size() - first));
        std::array<QByteArrayView, LockStore::mostPrefetchedKeys> keys {};
        for (size_t i = 0; i < batch.size(); ++i)
            keys[i] = batch[i]->reading.sample.key;
        m_tracker.prefetch(std::span(keys).first(batch.size()));
        for (const Deferred* deferred : batch)
            m_handler(deferred->reading, deferred->hints);
    }
    Q_EMIT settled();
}

} // namespace lockscope

#include "moc_losscheck.cpp"
