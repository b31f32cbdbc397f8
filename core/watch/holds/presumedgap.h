// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/thresholds.h"
#include "locks/lockrecord.h"

namespace lockscope {

/// For how long after its last confirmation a hold with a TTL may be presumed to have been renewed. The longer a holder
/// has kept renewing a lock, the longer it probably goes on. Pure function.
[[nodiscard]] inline Milliseconds longestRenewedGap(const LockRecord& earlier)
{
    const Milliseconds heldFor = earlier.surelyHeldFor(earlier.verifiedAt);
    const bool isLongRenewed = earlier.hasDeadline() && earlier.renewals > 0 && heldFor >= threshold::blockingHold;
    return isLongRenewed ? std::max(heldFor, threshold::longestPresumption) : Milliseconds(0);
}

} // namespace lockscope
