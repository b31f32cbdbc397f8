// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/pinnedrows.h"

#include <algorithm>
#include <limits>

namespace lockscope {

namespace {

constexpr quint32 pinnedSlot = std::numeric_limits<quint32>::max();

/// The times come from the server's replies to this window, which the watch may learn of later or never.
LockRecord recordOfOwnHold(const OwnHold& hold, const SharedLock& watched)
{
    LockRecord lock = watched ? *watched : LockRecord();
    if (!watched) {
        lock.key = hold.name.key;
        lock.database = hold.name.database;
        lock.token = hold.name.token;
        lock.confidence = 1.0F;
        lock.verifiedAt = std::max(hold.acquiredAt, hold.validUntil - hold.ttl);
    }

    lock.id = pinnedIdOf(hold.id);
    lock.firstSeen = hold.acquiredAt;
    lock.acquiredAt = hold.acquiredAt;
    lock.isAcquiredAtEarliest = false;
    lock.deadline = hold.validUntil;
    lock.lease = hold.ttl;
    if (lock.state == LockState::Due)
        lock.state = LockState::Held;
    return lock;
}

bool isSameReading(const SharedLock& one, const SharedLock& other)
{
    return one && other ? &*one == &*other : !one && !other;
}

} // namespace

LockId pinnedIdOf(quint64 ownHold) { return { pinnedSlot, quint32(ownHold) }; }

quint64 ownHoldOf(LockId id) { return id.slot == pinnedSlot ? id.generation : 0; }

void PinnedRows::set(const OwnHold& hold, SteadyTime now)
{
    const auto [position, isNew] = m_holds.try_emplace(hold.id);
    Entry& entry = position->second;
    const bool wasRemoved = std::exchange(entry.isRemoved, false);
    if (isNew || wasRemoved) {
        m_hasPendingRows = true;
        entry.isPinned = hold.end == LockEnd::StillHeld;
        if (entry.isPinned)
            m_view.pin(hold.name);
    }

    const bool hadEnded = !isNew && !entry.isHeld();
    entry.hold = hold;
    entry.shown = { recordOfOwnHold(hold, entry.watched), hold.end, hadEnded ? entry.shown.at : now };
}

void PinnedRows::remove(quint64 ownHold, SteadyTime now)
{
    const auto found = m_holds.find(ownHold);
    if (found == m_holds.end())
        return;

    Entry& entry = found->second;
    unpin(entry);
    if (entry.isHeld())
        entry.shown = { entry.shown.last, LockEnd::Unknown, now };
    entry.watched = {};
    entry.isRemoved = true;
    m_hasPendingRows = true;
}

void PinnedRows::unpin(Entry& entry)
{
    if (std::exchange(entry.isPinned, false))
        m_view.unpin(entry.hold.name);
}

QList<quint64> PinnedRows::refresh(SteadyTime now)
{
    QList<quint64> missing;
    m_counted = 0;
    for (auto& [id, entry] : m_holds) {
        const SharedLock watched = entry.isPinned ? m_view.pinnedLock(entry.hold.name) : SharedLock();
        const bool hasChanged = !isSameReading(watched, entry.watched);
        entry.watched = watched;
        entry.matchesFilter = false;

        // The watch lags behind the end of a hold, which must not get an ordinary row in the meantime.
        if (!entry.isHeld()) {
            if (!watched)
                unpin(entry);
            continue;
        }

        if (hasChanged && watched)
            entry.shown.last = recordOfOwnHold(entry.hold, watched);
        else if (hasChanged)
            missing += id;

        // An empty filter still folds short-lived locks.
        entry.matchesFilter = m_view.filter().isEmpty() || m_view.filter().accepts(entry.shown.last, now);
        if (entry.matchesFilter && watched && m_view.rowOf(watched->id) < 0)
            ++m_counted;
    }
    return missing;
}

void PinnedRows::place()
{
    std::erase_if(m_holds, [](const auto& pair) { return pair.second.isRemoved; });
    m_rows.clear();
    for (const auto& [id, entry] : m_holds)
        m_rows += id;
    m_hasPendingRows = false;
}

const LockEnding* PinnedRows::ending(qsizetype row) const
{
    const Entry& entry = entryAt(row);
    return entry.isHeld() ? nullptr : &entry.shown;
}

LockId PinnedRows::watchedId(qsizetype row) const
{
    const Entry& entry = entryAt(row);
    return entry.watched ? entry.watched->id : LockId();
}

const LockRecord* PinnedRows::record(LockId pinnedId) const
{
    const auto found = m_holds.find(ownHoldOf(pinnedId));
    return found != m_holds.end() && found->second.isHeld() ? &found->second.shown.last : nullptr;
}

qsizetype PinnedRows::rowOf(LockId pinnedId) const { return m_rows.indexOf(ownHoldOf(pinnedId)); }

qsizetype PinnedRows::rowOfWatched(LockId id) const
{
    for (qsizetype row = 0; id.isValid() && row < count(); ++row) {
        if (watchedId(row) == id)
            return row;
    }
    return -1;
}

} // namespace lockscope
