// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/recentholds.h"

#include "families/familyregistry.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Passes changes through the entries of a recording, so that both sources follow the same rules for holds and secrets.
class RecentSegment {
public:
    RecentSegment(const HistoryQuery& query, Recording::Visitor& visitor, qint64 knownUntilMs)
        : m_query(query)
        , m_reader(std::make_shared<EntryReader>(visitor))
        , m_entries(m_tokens, [this](QByteArrayView bytes) { std::ignore = m_reader->read(bytes); })
    {
        visitor.onSegment(m_reader, false, knownUntilMs);
    }

    [[nodiscard]] EntryWriter& entries() { return m_entries; }

    void addEvent(const LockEvent& event)
    {
        if (event.kind == LockEventKind::Gap)
            return m_entries.gap({ event.sinceMs, event.atMs, GapReason::LinkLost });
        const bool isEnding = keyHoldEndOf(event).has_value();
        const bool isStart = event.kind == LockEventKind::Acquired || event.kind == LockEventKind::Found;
        const bool isFirst = !m_slots.contains({ event.database, event.key });
        const std::optional<quint32> slot
            = isEnding || isStart || !isFirst ? slotOf(event, KeyType::String) : std::nullopt;
        if (!slot)
            return;

        m_entries.setTime(event.atMs);
        if (isFirst && isEnding)
            addState(recordBefore(event));
        LockEvent renumbered = event;
        renumbered.id.slot = *slot;
        m_entries.event(renumbered);
    }

    void addState(const LockRecord& lock)
    {
        if (const std::optional<quint32> slot = slotOf(lock, lock.type)) {
            LockRecord renumbered = lock;
            renumbered.id.slot = *slot;
            m_entries.lock(renumbered, nullptr, steadyAt(m_entries.nowMs()));
        }
    }

    /// Adds the locks whose acquisition has left the buffer, and returns the present time.
    qint64 finish(const std::vector<SharedLock>& held, const WatchStatus& status)
    {
        m_entries.setTime(m_nowMs);
        for (const SharedLock& lock : held) {
            if (!m_slots.contains({ lock->database, lock->key }))
                addState(*lock);
        }
        m_entries.status(status);
        m_entries.flush();
        return m_entries.nowMs();
    }

private:
    [[nodiscard]] SteadyTime steadyAt(qint64 ms) const { return m_now + Milliseconds(ms - m_nowMs); }

    /// The hold that an event ends, if the buffer lacks its acquisition.
    [[nodiscard]] LockRecord recordBefore(const LockEvent& ending) const
    {
        const bool isHandover = ending.kind == LockEventKind::HolderChanged;
        LockRecord lock;
        lock.key = ending.key;
        lock.database = ending.database;
        lock.family = ending.family;
        lock.token = isHandover ? ending.previousToken : ending.token;
        lock.hasToken = isHandover ? ending.hasPreviousToken : ending.hasToken;
        lock.firstSeen = lock.verifiedAt = steadyAt(ending.atMs - std::max<qint64>(ending.hold.heldMs, 0));
        if (ending.hold.isStartKnown)
            lock.acquiredAt = lock.firstSeen;
        return lock;
    }

    /// Returns nothing if the query does not select the lock.
    template <typename Lock> [[nodiscard]] std::optional<quint32> slotOf(const Lock& lock, KeyType type)
    {
        if (const auto known = m_slots.constFind({ lock.database, lock.key }); known != m_slots.constEnd())
            return *known;

        const QLatin1StringView name = FamilyRegistry::instance().name(lock.family);
        const QByteArray family(name.data(), name.size());
        if (!m_query.selects(lock.key, lock.database, family))
            return std::nullopt;

        const auto slot = quint32(m_slots.size());
        m_slots.insert({ lock.database, lock.key }, slot);
        m_entries.name(slot, { lock.database, lock.node, type, lock.key, family });
        return slot;
    }

    const HistoryQuery& m_query;
    const SteadyTime m_now = SystemClock::instance().now();
    const qint64 m_nowMs = SystemClock::instance().wallNow().toMSecsSinceEpoch();
    std::shared_ptr<EntryReader> m_reader;
    TokenSource m_tokens;
    EntryWriter m_entries;
    QHash<std::pair<qint32, QByteArray>, quint32> m_slots;
};

} // namespace

void RecentHolds::take(const LockDelta& delta, const Events& events, qint64 atMs)
{
    if (m_firstMs == 0)
        m_firstMs = m_lastMs = events->empty() ? atMs : std::min(atMs, events->front().atMs);
    Batch batch { events, {}, atMs, delta.eventsDropped > 0 ? m_lastMs : 0 };
    for (const SharedLock& lock : delta.changed) {
        if (lock->extras->waiters >= 0 || lock->extras->holders)
            batch.states.push_back(lock);
    }
    if (m_status.hasDroppedChanges || delta.status.hasDroppedChanges)
        m_droppedChangesMs = atMs;
    m_status = delta.status;
    m_lastMs = atMs;
    if (events->empty() && batch.states.empty() && batch.droppedSinceMs == 0)
        return;

    m_changeCount += batch.size();
    m_batches.push_back(std::move(batch));
    while (m_changeCount > mostChanges) {
        m_changeCount -= m_batches.front().size();
        m_firstMs = m_batches.front().atMs;
        m_batches.pop_front();
    }
}

LockHistory RecentHolds::history(
    const HistoryQuery& query, Recording* earlier, const std::vector<SharedLock>& held) const
{
    return continuedHistory(earlier, query, [&](Recording::Visitor& visitor, qint64 knownUntilMs) {
        const qint64 firstMs = m_firstMs != 0 ? m_firstMs : SystemClock::instance().wallNow().toMSecsSinceEpoch();
        RecentSegment segment(query, visitor, knownUntilMs);
        segment.entries().restart(std::max(firstMs, knownUntilMs));
        segment.entries().stateEnds();

        for (const Batch& batch : m_batches) {
            if (batch.atMs <= knownUntilMs)
                continue;
            if (batch.droppedSinceMs != 0)
                segment.entries().gap({ batch.droppedSinceMs, batch.atMs, GapReason::TooMany });
            for (const LockEvent& event : *batch.events)
                segment.addEvent(event);

            if (batch.events->empty())
                segment.entries().setTime(batch.atMs);
            else
                segment.entries().setTime(batch.events->back().atMs);
            for (const SharedLock& lock : batch.states)
                segment.addState(*lock);
        }

        // Brief holds stay missing after the watch has caught up.
        WatchStatus status = m_status;
        status.hasDroppedChanges = status.hasDroppedChanges || m_droppedChangesMs >= std::max(firstMs, query.sinceMs);
        return segment.finish(held, status);
    });
}

} // namespace lockscope
