// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/holdevidence.h"

namespace lockscope {

/// The latest access to a watched lock that is known not to be Lockscope's: the acquisition, a renewal, polling, or the
/// last access before the watch began. Unlike OBJECT IDLETIME, this is not reset by Lockscope's reads.
[[nodiscard]] inline SteadyTime lastClientAccess(const LockRecord& record)
{
    SteadyTime last = record.idleSince();
    if (record.extras->rhythm)
        last = std::max(last, record.extras->rhythm->lastBeat);
    if (record.extras->doubts && record.extras->doubts->isPolled())
        last = std::max(last, record.extras->doubts->lastPolled);
    if (const HoldEvidence* evidence = record.extras->evidence.get()) {
        const bool isPolled = evidence->waiterCount > 0 && evidence->doWaitersPoll;
        last = std::max({ last, evidence->lastSign, isPolled ? evidence->waitersSeenAt : unknownTime });
    }
    return last;
}

} // namespace lockscope
