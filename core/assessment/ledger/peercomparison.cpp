// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/ledger/peercomparison.h"

#include "assessment/thresholds.h"
#include "families/lockrole.h"

#include <algorithm>
#include <bit>
#include <limits>

namespace lockscope {

bool isSilentOutlier(const LockRecord& record)
{
    const LockDoubts* doubts = record.extras->doubts.get();
    return doubts && doubts->holdLength() == HoldLength::LongerThanPeers && record.renewals == 0;
}

void keepPeerComparison(HoldEvidence& hold, const LockRecord& record)
{
    const bool isOutlier = isSilentOutlier(record);
    hold.exceededUsualHold = Milliseconds(isOutlier ? record.extras->doubts->usualHoldMs : 0);
    hold.comparedHolds = isOutlier ? qint32(record.extras->doubts->usualHolds) : 0;
}

void restorePeerComparison(LockRecord& record, const HoldEvidence& hold, SteadyTime now)
{
    if (hold.comparedHolds <= 0 || hold.exceededUsualHold.count() <= 0 || hold.heldSince == unknownTime)
        return;

    LockDoubts doubts = record.extras->doubts ? *record.extras->doubts : LockDoubts();
    const auto held = std::chrono::duration_cast<Milliseconds>(now - hold.heldSince);
    const bool isComparedByWatch = doubts.usualHolds > 0;
    const bool isStillUnusual
        = held > threshold::unusualHoldFactor * std::max(hold.exceededUsualHold, hold.longestHoldOfGroup);
    if (isComparedByWatch || !isStillUnusual || hold.isPresumed() || hold.wasRenewed || record.renewals > 0)
        return;

    doubts.usualHoldMs = quint32(std::min<qint64>(hold.exceededUsualHold.count(), std::numeric_limits<quint32>::max()));
    doubts.usualHolds = quint32(hold.comparedHolds);
    doubts.holdFactorLog2 = quint8(std::bit_width(quint64(held / hold.exceededUsualHold)) - 1);
    doubts.pattern = peerPatternOf(record.key);
    record.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(std::move(doubts)));
}

} // namespace lockscope
