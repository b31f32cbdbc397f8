// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"
#include "watch/holds/holdhistory.h"

namespace lockscope {

/// A shorter hold is never suspected.
inline constexpr Milliseconds shortestSuspectHold { 10'000 };

/// How a hold that was released at `end` may be learned. Empty: not at all, because its length is unknown or its holder
/// had failed.
[[nodiscard]] std::optional<HoldClass> holdClassOf(const LockRecord& record, SteadyTime end);

/// The lock's doubts, with the fields about its hold time set as of `now`. A hold is too long by comparison with
/// `usual`, the earlier holds of similar keys, or because it has used most of a long TTL without a renewal.
/// `heldPeers`: how many similar keys are held now, this one included.
[[nodiscard]] LockDoubts reviewedDoubts(
    const LockRecord& record, const std::optional<HoldHistory::Usual>& ofGroup, quint32 heldPeers, SteadyTime now);
/// Before this time, reviewedDoubts() comes to the same conclusion as at `now`, unless its other arguments change.
/// SteadyTime::max() if it always does.
[[nodiscard]] SteadyTime nextHoldReview(
    const LockRecord& record, const std::optional<HoldHistory::Usual>& ofGroup, SteadyTime now);

} // namespace lockscope
