// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/changes/lockmirror.h"

#include <utility>

namespace lockscope {

void LockMirror::apply(const LockDelta& delta)
{
    if (delta.reset)
        clear();
    for (const LockId& id : delta.removed)
        remove(id);
    for (const SharedLock& lock : delta.changed)
        put(lock);
    noteStatus(delta.status);
}

void LockMirror::clear()
{
    m_locks.clear();
    m_size = 0;
}

SharedLock LockMirror::remove(LockId id)
{
    SharedLock* lock = m_locks.find(id.slot);
    if (!lock || !*lock || (*lock)->id != id)
        return {};
    --m_size;
    return std::exchange(*lock, {});
}

void LockMirror::put(const SharedLock& lock)
{
    SharedLock& place = m_locks.at(lock->id.slot);
    m_size += place ? 0 : 1;
    place = lock;
}

const SharedLock* LockMirror::find(LockId id) const
{
    const SharedLock* lock = m_locks.find(id.slot);
    return lock && *lock && (*lock)->id == id ? lock : nullptr;
}

LockSnapshot LockMirror::snapshot(const Clock& clock) const
{
    LockSnapshot snapshot;
    snapshot.locks.reserve(size_t(m_size));
    each([&snapshot](const SharedLock& lock) { snapshot.locks.push_back(lock); });
    snapshot.status = m_status;
    snapshot.takenAt = clock.now();
    snapshot.takenAtMs = clock.wallNow().toMSecsSinceEpoch();
    return snapshot;
}

} // namespace lockscope
