// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/holds/stoppedholders.h"

#include "assessment/holdidentity.h"
#include "assessment/rules/signs.h"

namespace lockscope {

bool hasSameExpiry(const LockRecord& one, const LockRecord& other)
{
    if (!one.hasDeadline() || !other.hasDeadline())
        return one.deadline == other.deadline;
    return std::chrono::abs(one.deadline - other.deadline) <= holdTolerance;
}

LockDoubts holderLinkOf(const LockDoubts& doubts)
{
    LockDoubts link;
    link.link = doubts.link;
    link.identity = doubts.identity;
    link.address = doubts.address;
    link.lastConnected = doubts.lastConnected;
    link.goneSince = doubts.goneSince;
    return link;
}

bool takeClosedConnection(LockRecord& lock, const LockRecord& earlier)
{
    LockDoubts doubts = lock.extras->doubts ? *lock.extras->doubts : LockDoubts();
    if (!rules::connectionGone(earlier) || !doubts.identity.isEmpty())
        return false;

    const LockDoubts& seen = *earlier.extras->doubts;
    doubts.link = HolderLink::Gone;
    doubts.identity = seen.identity == earlier.token ? lock.token : seen.identity;
    doubts.address = seen.address;
    doubts.lastConnected = seen.lastConnected;
    doubts.goneSince = seen.goneSince;
    lock.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(std::move(doubts)));
    return true;
}

bool takeMissedRenewals(LockRecord& lock, const LockRecord& earlier)
{
    const std::shared_ptr<const RenewalRhythm> seen = earlier.extras->rhythm;
    if (!seen || seen->overdue == 0 || !lock.hasDeadline())
        return false;

    const std::shared_ptr<const RenewalRhythm> later = rhythmSeenUntil(*seen, lock.verifiedAt);
    const std::shared_ptr<const RenewalRhythm>& rhythm = later ? later : seen;
    if (lock.extras->rhythm && lock.extras->rhythm->overdue >= rhythm->overdue)
        return false;

    lock.renewals = std::max<quint32>(lock.renewals, earlier.renewals);
    lock.extras.set(&LockExtras::rhythm, rhythm);
    return true;
}

void ReleasedOrphans::noteEnding(const LockRecord& lock)
{
    constexpr qsizetype mostOrphans = 10'000;
    if (!lock.hasToken || !rules::connectionGone(lock))
        return;

    if (m_holds.size() >= mostOrphans)
        m_holds.erase(m_holds.cbegin());
    m_holds.insert({ lock.database, lock.key }, lock);
}

bool ReleasedOrphans::contains(const LockRecord& lock) const
{
    return !m_holds.isEmpty() && m_holds.contains({ lock.database, lock.key });
}

bool ReleasedOrphans::recognize(LockRecord& lock)
{
    const LockRecord orphan = m_holds.take({ lock.database, lock.key });
    if (!lock.hasToken || lock.token != orphan.token || !hasSameExpiry(lock, orphan))
        return false;

    // A restored lock has its original deadline. Without one, only the token tells it from a restarted holder's lock.
    const bool isRestored = lock.hasDeadline() || identifiesHold(tokenScopeOf(lock.token, lock.type, lock.family));
    return isRestored && takeClosedConnection(lock, orphan);
}

} // namespace lockscope
