// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/holdend.h"

// The one classification of expiries, for live events and for recorded holds. Pure functions, for any thread.

namespace lockscope {

enum class ExpiryKind : quint8 {
    None, ///< the hold ended in another way
    Unobserved, ///< the deadline passed during a gap, so the holder may have released the lock in time
    Shortened, ///< the holder reduced the TTL, which is how some libraries release a lock
    Lapsed, ///< the lease ran out while the holder had the lock; only this kind can be a fault
};

[[nodiscard]] inline ExpiryKind expiryKindOf(HoldEnd ending, bool wasObserved, bool wasShortened)
{
    if (ending != HoldEnd::Expired)
        return ExpiryKind::None;
    if (!wasObserved)
        return ExpiryKind::Unobserved;
    return wasShortened ? ExpiryKind::Shortened : ExpiryKind::Lapsed;
}

/// `hold` is the hold that the event ends.
[[nodiscard]] inline ExpiryKind expiryKindOf(const LockEvent& event, const HoldSummary& hold)
{
    const HoldEnd ending = event.kind == LockEventKind::Expired ? HoldEnd::Expired : HoldEnd::Unknown;
    return expiryKindOf(ending, !event.inGap, hold.wasShortened);
}

[[nodiscard]] inline ExpiryKind expiryKindOf(const LockEvent& event) { return expiryKindOf(event, event.hold); }

} // namespace lockscope
