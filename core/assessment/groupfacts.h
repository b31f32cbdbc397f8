// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/lockaccount.h"
#include "assessment/thresholds.h"
#include "locks/evidence/holdevidence.h"

namespace lockscope {

/// Adds what the watch has seen of the hold's group; `group` may be null.
/// Keeps what an earlier process has learned about the group, because a short command sees few endings.
inline void addGroupFacts(HoldEvidence& evidence, const LockAccount::Totals* group)
{
    if (!group)
        return;
    evidence.longestHoldOfGroup = std::max(evidence.longestHoldOfGroup, Milliseconds(group->longestReleasedMs));
    evidence.longestExpiredLeaseOfGroup
        = std::max(evidence.longestExpiredLeaseOfGroup, Milliseconds(group->longestExpiredLeaseMs));
    // A deduplication key is deleted when its work fails.
    evidence.isGroupNeverReleased = group->acquisitions >= (group->releases + 1) * threshold::conclusiveAcquisitions;
    evidence.isGroupGrowing
        = group->releases == 0 && group->hasOtherKeys && group->acquisitions >= threshold::conclusivePeriods;
    if (group->releases > 0 || group->expiries >= threshold::conclusiveExpiries)
        evidence.isOfThrottle = group->isThrottle();
}

} // namespace lockscope
