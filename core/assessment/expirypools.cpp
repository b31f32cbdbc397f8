// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/expirypools.h"

#include "assessment/pooledkeys.h"
#include "families/lockrole.h"
#include "locks/expirykind.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Each key proposes a pool for each of its segments, and most of these never get a second key.
constexpr qsizetype mostExpiryPools = 8192;

bool isPoolableExpiry(const LockEvent& event)
{
    return expiryKindOf(event) == ExpiryKind::Lapsed && !rules::isExpiryIntended(event, event.hold);
}

/// Keys count for as long as the slowest streak takes to reach enough of them, so that rare crashes form no pool.
void noteExpiredKey(ExpiryPools::Pool& pool, const LockEvent& event)
{
    const Milliseconds lifetime = fewestPooledKeys * expiryStreakWindow(StreakCounter::ttlOf(event.hold));
    pool.expired.removeIf([&](const std::pair<QByteArray, qint64>& earlier) {
        return earlier.first == event.key || Milliseconds(event.atMs - earlier.second) > lifetime;
    });
    if (pool.expired.size() >= fewestPooledKeys)
        pool.expired.removeFirst();
    pool.expired.emplaceBack(event.key, event.atMs);
    if (event.family != FamilyId::None)
        pool.family = event.family;
}

} // namespace

bool ExpiryPools::Pool::isFormed() const { return expired.size() >= fewestPooledKeys; }

QByteArrayList ExpiryPools::Pool::keys() const
{
    QByteArrayList named = lease.keys.mid(0, ShortLease::mostKeys - fewestPooledKeys);
    for (const auto& latest : expired) {
        if (!named.contains(latest.first))
            named += latest.first;
    }
    return named;
}

void ExpiryPools::take(const LockEvent& event, const LockPlace& group, bool isAlone)
{
    const bool isExpiry = isPoolableExpiry(event);
    if (m_pools.isEmpty() && !isExpiry)
        return;
    if (isExpiry && m_pools.size() >= mostExpiryPools)
        makeRoom();

    if (const auto own = m_pools.find(group); own != m_pools.end())
        count(event, group, *own);
    if (!isAlone)
        return;

    for (const QByteArrayList patterns = poolPatternsOf(event.key); const QByteArray& pattern : patterns) {
        const LockPlace place(event.database, pattern);
        if (!isExpiry && !m_pools.contains(place))
            continue;

        Pool& pool = m_pools[place];
        if (isExpiry)
            noteExpiredKey(pool, event);
        count(event, place, pool);
    }
}

void ExpiryPools::count(const LockEvent& event, const LockPlace& place, Pool& pool)
{
    const SteadyTime now = SteadyTime() + Milliseconds(event.atMs);
    const size_t id = qHashMulti(0, place, event.key);
    std::optional<ExpiryStreak> streak;

    if (isPoolableExpiry(event)) {
        streak = pool.counter.noteExpiry(event, event.hold, now);
        if (!streak)
            m_awaited.add(id, event, event.hold);
    } else if (event.kind == LockEventKind::Acquired) {
        if (const std::optional<ExpiredHold> expired = m_awaited.take(id, event))
            streak = pool.counter.noteSuccessor(event, *expired, now);
    } else if (StreakCounter::isRelease(event)) {
        pool.counter.noteRelease(event);
        if (event.kind == LockEventKind::Released) {
            ++pool.releases;
            pool.longestReleasedMs = std::max<qint64>(pool.longestReleasedMs, event.inGap ? 0 : event.hold.heldMs);
        }
    }

    if (streak)
        pool.lease.add(*streak, event);
}

/// The pools with the fewest keys go first.
void ExpiryPools::makeRoom()
{
    for (qsizetype keys = 1; m_pools.size() > mostExpiryPools / 2; keys *= 2)
        m_pools.removeIf([keys](QHash<LockPlace, Pool>::iterator pool) { return pool->expired.size() <= keys; });
}

std::optional<LockPlace> ExpiryPools::poolOf(qint32 database, const QByteArray& key) const
{
    if (m_pools.isEmpty())
        return {};

    QByteArrayList patterns = poolPatternsOf(key);
    patterns.prepend(groupPatternOf(key));
    for (const QByteArray& pattern : std::as_const(patterns)) {
        if (const auto pool = m_pools.constFind({ database, pattern }); pool != m_pools.cend() && pool->isFormed())
            return pool.key();
    }
    return {};
}

} // namespace lockscope
