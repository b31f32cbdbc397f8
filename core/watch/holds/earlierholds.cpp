// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/holds/earlierholds.h"

#include "base/config/typedbytes.h"

namespace lockscope {

void EarlierHolds::add(LockRecord lock)
{
    constexpr qsizetype mostLocks = 100'000;
    const std::lock_guard guard(m_mutex);
    if (!lock.hasDeadline() || !lock.hasToken || m_locks.size() >= mostLocks)
        return;
    lock.extras = {};
    m_locks.insert({ lock.database, lock.key }, lock);
    m_isEmpty = false;
}

std::optional<LockRecord> EarlierHolds::take(const LockRecord& lock)
{
    // Covers the measurement on a slow connection. A later hold that it lets through began no later than that.
    constexpr Milliseconds deadlineTolerance { 500 };
    if (m_isEmpty || !lock.hasDeadline())
        return {};
    const std::lock_guard guard(m_mutex);
    const auto found = m_locks.constFind({ lock.database, lock.key });
    if (found == m_locks.constEnd())
        return {};
    LockRecord earlier = *found;
    m_locks.erase(found);
    m_isEmpty = m_locks.isEmpty();
    const bool isSameHold = lock.hasToken && hasFingerprint(lock.token, earlier.token)
        && std::chrono::abs(lock.deadline - earlier.deadline) <= deadlineTolerance;
    if (!isSameHold || earlier.surelyHeldSince() >= lock.surelyHeldSince())
        return {};
    return earlier;
}

} // namespace lockscope
