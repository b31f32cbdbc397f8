// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/holds/earlierholds.h"

#include "assessment/holdidentity.h"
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
    if (m_isEmpty || !lock.hasDeadline())
        return {};
    const std::lock_guard guard(m_mutex);
    const auto found = m_locks.constFind({ lock.database, lock.key });
    if (found == m_locks.constEnd())
        return {};
    LockRecord earlier = *found;
    m_locks.erase(found);
    m_isEmpty = m_locks.isEmpty();
    if (!lock.hasToken || !hasFingerprint(lock.token, earlier.token))
        return {};
    // A recording keeps neither the token nor the time of the last confirmation.
    const HoldIdentity current = holdIdentityOf(lock);
    const HoldIdentity recorded {
        .database = lock.database, .key = lock.key, .tokenIds = current.tokenIds, .deadline = earlier.deadline
    };
    if (compareHolds(recorded, current) != Sameness::Same || earlier.surelyHeldSince() >= lock.surelyHeldSince())
        return {};
    return earlier;
}

} // namespace lockscope
