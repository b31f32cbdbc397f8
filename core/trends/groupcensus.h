// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/lockaccount.h"
#include "table/lockrows.h"

namespace lockscope {

/// The current holds of one lock group.
struct GroupHolds {
    QByteArray firstKey {};
    FamilyId family = FamilyId::None; ///< of `firstKey`
    qint64 held = 0;
    qint64 waiters = 0; ///< on the locks whose waiters are counted
    qint64 waiting = 0; ///< of `waiters`, those that are known to wait, and were not merely refused
    bool isWaiterCountExact = true; ///< false: further clients wait
    bool hasLeader = false; ///< a lock has a leader's name and is renewed
    bool isSemaphore = false;
    bool isRenewed = false; ///< a lock has been renewed, and its holder has not fallen silent
    static constexpr qsizetype mostOldest = 16;
    QList<SharedLock> oldest {}; ///< the locks that have been held for longest, the oldest first
};

/// Counts the held locks by group. The group with an empty pattern has those beyond LockAccount::mostGroups.
struct GroupCensus {
    std::shared_ptr<const LockRows> rows;
    SteadyTime now {};
    QHash<LockPlace, GroupHolds> groups {}; ///< the result

    /// Whether there are so few locks that counting them is faster than starting a worker.
    [[nodiscard]] bool isQuick() const;
    /// The earliest time for the next census that keeps counting below 2% of a core, however many locks there are.
    [[nodiscard]] SteadyTime nextDue(SteadyTime finished) const { return now + (finished - now) * 50; }
};
/// For any thread, while the owner of the rows continues to write them. Possible locks do not count.
void countGroupHolds(GroupCensus& census);

} // namespace lockscope
