// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/undonereleases.h"

#include "locks/holdend.h"

namespace lockscope {

namespace {

constexpr qsizetype mostUndoableHolds = 100'000;

} // namespace

void UndoneReleases::noteRestore(const QByteArray& key)
{
    if (m_restored.size() < mostUndoableHolds)
        m_restored.insert(key);
}

void UndoneReleases::take(LockEvent& event, const Clock& clock)
{
    if (event.forced && event.kind == LockEventKind::Released && m_released.size() < mostUndoableHolds) {
        const qint64 ageMs = clock.wallNow().toMSecsSinceEpoch() - event.holdEndMs() + event.hold.heldMs;
        const SteadyTime since = event.hold.heldMs < 0 ? unknownTime : clock.now() - Milliseconds(ageMs);
        m_released.insert(event.key, { event.database, event.token, since });
        return;
    }
    if (m_released.isEmpty() && m_restored.isEmpty())
        return;

    const bool begins = event.kind == LockEventKind::Acquired || event.kind == LockEventKind::Found;
    const auto released = m_released.find(event.key);
    const bool isKnown = released != m_released.end() && released->database == event.database;
    event.restored = begins && m_restored.remove(event.key) && (!isKnown || released->token == event.token);
    if (isKnown && event.restored)
        released->isBack = true;
    else if (isKnown && (begins || holdEndOf(event)))
        m_released.remove(event.key);
}

void UndoneReleases::apply(LockDelta& delta, const Clock& clock)
{
    for (LockEvent& event : delta.events)
        take(event, clock);
    if (m_released.isEmpty())
        return;

    for (SharedLock& lock : delta.changed) {
        const auto hold = m_released.constFind(lock->key);
        const bool isRestored = hold != m_released.constEnd() && hold->isBack && hold->database == lock->database
            && hold->token == lock->token;
        if (!isRestored || hold->since == unknownTime)
            continue;
        LockRecord older = *lock;
        older.acquiredAt = unknownTime;
        older.extras.set(&LockExtras::presumedSince, hold->since);
        lock = older;
    }
}

} // namespace lockscope
