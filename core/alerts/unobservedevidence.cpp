// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/unobservedevidence.h"

namespace lockscope {

std::optional<LockRecord> withUnobservedEvidence(
    const LockRecord& record, const LockRecord& before, bool mayMissPolling)
{
    const LockDoubts earlier = before.extras->doubts ? *before.extras->doubts : LockDoubts();
    LockDoubts doubts = record.extras->doubts ? *record.extras->doubts : LockDoubts();
    const bool lacksPolling
        = earlier.isPolled() && !doubts.isPollingKnown && (mayMissPolling || doubts.isPollingUnobserved());
    const bool lacksLink = earlier.link != HolderLink::Unknown && doubts.isLinkUnobserved();
    const bool lacksWaiters = before.extras->waiters > 0 && record.extras->waiters < 0;
    if (!lacksPolling && !lacksLink && !lacksWaiters)
        return {};
    if (lacksPolling) {
        doubts.polledSince = earlier.polledSince;
        doubts.lastPolled = earlier.lastPolled;
    }
    if (lacksLink) {
        doubts.link = earlier.link;
        doubts.goneSince = earlier.goneSince;
    }
    LockRecord assumed = record;
    assumed.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(std::move(doubts)));
    if (lacksWaiters)
        assumed.extras.set(&LockExtras::waiters, before.extras->waiters);
    return assumed;
}

} // namespace lockscope
