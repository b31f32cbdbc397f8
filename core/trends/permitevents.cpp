// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/permitevents.h"

#include "families/model/lockholders.h"
#include "locks/holdend.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

LockEvent permitEventOf(const LockRecord& lock, LockEventKind kind, qint64 atMs)
{
    LockEvent event;
    event.atMs = atMs;
    event.kind = kind;
    event.certain = false;
    event.family = lock.family;
    event.database = lock.database;
    event.id = lock.id;
    event.key = lock.key;
    return event;
}

} // namespace

std::vector<LockEvent> PermitEvents::take(const LockDelta& delta, const EvidenceMoment& now)
{
    // Nothing is known about the end of a lock that leaves the table without an event.
    LockEvent unseen;
    unseen.atMs = now.wallMs;
    unseen.kind = LockEventKind::Released;
    unseen.inGap = true;

    for (const LockEvent& event : delta.events) {
        if (!m_locks.isEmpty() && holdEndOf(event))
            endOthers(event.id.slot, event);
    }
    for (const QList<quint32> all = delta.reset ? m_locks.keys() : QList<quint32>(); const quint32 slot : all)
        endOthers(slot, unseen);
    for (const LockId id : delta.removed)
        endOthers(id.slot, unseen);

    for (const SharedLock& lock : delta.changed) {
        if (lock->mode == LockMode::Semaphore || lock->mode == LockMode::Read)
            follow(lock, now);
        else
            endOthers(lock->id.slot, unseen);
    }
    return std::exchange(m_events, {});
}

void PermitEvents::follow(const SharedLock& lock, const EvidenceMoment& now)
{
    // Of very many holders only some are read, and not always the same ones.
    const std::vector<LockHolder> holders = listedHolders(*lock);
    if (holders.empty() || holderCountOf(*lock) > holders.size())
        return;

    Shared& shared = m_locks[lock->id.slot];
    const bool wasWatched = shared.lock && shared.lock->state != LockState::Stale;
    if (!shared.lock)
        shared.permits.insert(holders.front().token, { now.wallOf(lock->firstSeen), lock->acquiredAt != unknownTime });
    shared.lock = lock;

    QHash<QByteArray, Permit> left = std::exchange(shared.permits, {});
    for (const LockHolder& holder : holders) {
        if (!left.contains(holder.token) && !shared.permits.contains(holder.token)) {
            left.insert(holder.token, { now.wallMs, wasWatched });
            m_events.push_back(
                permitEventOf(*lock, wasWatched ? LockEventKind::Acquired : LockEventKind::Found, now.wallMs));
        }
        if (left.contains(holder.token))
            shared.permits.insert(holder.token, left.take(holder.token));
    }

    for (const Permit& permit : std::as_const(left)) {
        LockEvent& ending = m_events.emplace_back(permitEventOf(*lock, LockEventKind::Released, now.wallMs));
        ending.inGap = !wasWatched;
        ending.hold
            = { .heldMs = now.wallMs - permit.sinceMs, .isStartKnown = permit.isStartKnown, .isAmbiguous = true };
    }
}

/// The key's own ending is that of the oldest holder.
void PermitEvents::endOthers(quint32 slot, const LockEvent& ending)
{
    if (!m_locks.contains(slot))
        return;

    const Shared shared = m_locks.take(slot);
    QList<Permit> permits = shared.permits.values();
    permits.erase(std::ranges::min_element(std::as_const(permits), {}, &Permit::sinceMs));

    const LockEventKind kind = ending.kind == LockEventKind::HolderChanged ? LockEventKind::Released : ending.kind;
    for (const Permit& permit : std::as_const(permits)) {
        LockEvent& event = m_events.emplace_back(permitEventOf(*shared.lock, kind, ending.atMs));
        event.inGap = ending.inGap;
        event.hold = { .heldMs = std::max<qint64>(ending.atMs - permit.sinceMs, 0),
            .isStartKnown = permit.isStartKnown,
            .wasShortened = ending.hold.wasShortened,
            .isAmbiguous = true };
    }
}

} // namespace lockscope
