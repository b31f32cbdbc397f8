// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

namespace lockscope {

/// What the row of a group says about its locks. A value.
struct GroupFigures {
    SharedLock oldest {}; ///< null if the group has no held lock
    SharedLock soonest {}; ///< the first to expire
    QString holder {}; ///< of all identified locks; empty if there is none, or if there are several
    qsizetype holderCount = 0; ///< of those that are identified
    bool hasUnknownHolders = false;
    qint64 waiters = -1; ///< the most that one lock has, because a client can wait for several; -1: unknown
    bool isPolled = false; ///< clients probably wait, also if their number is unknown
    qsizetype likeWorst = 0; ///< how many locks have the problem of the worst one; 0 if they were not counted
    bool isSample = false; ///< only the first locks were examined, so the figures are bounds
};

/// `locks` are the held locks of one group. Any thread.
[[nodiscard]] GroupFigures groupFiguresOf(const std::vector<const SharedLock*>& locks);

} // namespace lockscope
