// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/lockaccount.h"
#include "assessment/recollection.h"

#include <optional>

namespace lockscope {

/// How an application uses the locks of one group. A value; a duration of 0 was not observed.
struct LockTimings {
    QByteArray name {}; ///< the glob of the group, or its only key
    qint32 database = 0;
    FamilyId family = FamilyId::None;
    LockMode mode = LockMode::Exclusive;
    int masters = 1; ///< of a quorum
    Milliseconds ttl { 0 };
    bool hasNoTtl = false;
    bool isRenewed = false; ///< a renewal was seen to keep a hold alive
    bool isLeftToExpire = false; ///< by its library or a declaration, so an expiry says nothing about the work
    bool wasPolled = false; ///< the server announced no changes, so holds may have been missed or merged
    qint64 releasedHolds = 0;
    qint64 expiredHolds = 0;
    Milliseconds usualHold { 0 }; ///< the median of the released holds
    Milliseconds longestHold { 0 }; ///< of the released holds
    Milliseconds currentHold { 0 }; ///< the age of the oldest hold that has not ended
    int holders = 1; ///< the most at one time
    std::optional<int> waiters {}; ///< the most for one lock
    bool hasUnexplainedHolds = false; ///< holds seemed to outlast the TTL, although no renewal or expiry was seen

    [[nodiscard]] qint64 endedHolds() const { return releasedHolds + expiredHolds; }
};

/// What a watch knows. The references are used only during the call that gets them.
struct TimingSources {
    const LockAccount& account;
    const Recollection* memory = nullptr; ///< what happened before the account began; may be null
    std::vector<SharedLock> current {}; ///< holds that have not ended; those of other groups are ignored
    std::vector<SharedLock> earlier {}; ///< holds that have ended; the account lacks the TTL of released holds
    int masters = 1;
    SteadyTime now {};
    bool isPolling = false; ///< the watch is in ListenMode::Polling
};

/// The part of `age` for which a lock was certainly held, if the last `watched` of it was observed. The rest may come
/// from a token that was made before a wait.
[[nodiscard]] Milliseconds heldWithoutWait(Milliseconds age, Milliseconds watched);

/// The timings of the group that `name` stands for: the group of that key, or else the group with the most ended holds
/// among those that the glob matches. Without `database`, all databases count. No I/O; any thread.
[[nodiscard]] LockTimings lockTimingsOf(
    const QByteArray& name, std::optional<qint32> database, const TimingSources& sources);

} // namespace lockscope
