// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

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
    return last;
}

} // namespace lockscope
