// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/expirytally.h"

#include <QByteArrayList>

namespace lockscope {

using LockPlace = std::pair<qint32, QByteArray>; ///< database and key, or database and pattern

/// Counts the expiries of similar names together; see pooledkeys.h. It counts from the first expiry on, so that a pool
/// has its streak as soon as it has enough keys. Memory is bounded. No I/O and no clock; one thread.
class ExpiryPools {
public:
    struct Pool {
        StreakCounter counter {};
        ShortLease lease {};
        FamilyId family = FamilyId::None;
        qint64 releases = 0;
        qint64 longestReleasedMs = 0;
        /// The latest different keys that expired, each with the time by the wall clock; the latest last.
        QList<std::pair<QByteArray, qint64>> expired {};

        /// Whether enough different keys have expired.
        [[nodiscard]] bool isFormed() const;
        /// The streak's first keys, and the keys that have formed the pool.
        [[nodiscard]] QByteArrayList keys() const;
    };

    /// Every event that begins or ends a hold, in order. `group`: that of its key. `isAlone`: the group has had no
    /// other key. Otherwise the group has a streak of its own, and joins only a pool of the same pattern.
    void take(const LockEvent& event, const LockPlace& group, bool isAlone);
    /// Includes those that are not formed.
    [[nodiscard]] const QHash<LockPlace, Pool>& all() const { return m_pools; }
    /// The likeliest formed pool of this key; empty if it has none.
    [[nodiscard]] std::optional<LockPlace> poolOf(qint32 database, const QByteArray& key) const;

private:
    void count(const LockEvent& event, const LockPlace& place, Pool& pool);
    void makeRoom();

    QHash<LockPlace, Pool> m_pools;
    AwaitedExpiries m_awaited;
};

} // namespace lockscope
