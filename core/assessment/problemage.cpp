// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/problemage.h"

#include <algorithm>

namespace lockscope {

Milliseconds problemAgeOf(const LockRecord& record, const Assessment& verdict, SteadyTime now)
{
    if (verdict.rule != Rule::RenewalsStopped && verdict.rule != Rule::HolderGone)
        return verdict.heldFor;

    // The connection is the only sign of a holder that does not renew.
    const LockDoubts* doubts = record.extras->doubts.get();
    if (verdict.lastSign == unknownTime && doubts && doubts->link == HolderLink::Gone) {
        const auto goneFor = std::chrono::duration_cast<Milliseconds>(now - std::min(doubts->goneSince, now));
        return std::min(verdict.heldFor, goneFor);
    }
    return std::min(verdict.heldFor, verdict.quietFor);
}

} // namespace lockscope
