// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/cardparts.h"

// The five facts of a card, for one hold or for several. Pure functions, for any thread.

namespace lockscope {

struct JudgedHold {
    const LockRecord* lock = nullptr; ///< owned by the caller
    Assessment verdict {};
};

/// `holds` has at least one element, and the first is the worst.
[[nodiscard]] CardValue holderValue(std::span<const JudgedHold> holds, const CardContext& context);
[[nodiscard]] CardValue heldForValue(std::span<const JudgedHold> holds, const CardContext& context);
[[nodiscard]] CardValue ttlValue(std::span<const JudgedHold> holds, const CardContext& context);
[[nodiscard]] CardValue tokenValue(const JudgedHold& hold, const CardContext& context);
/// `counted` has the waiters of all holds together.
[[nodiscard]] CardValue waitersValue(const HoldFacts& counted);
/// The TTL that a read of the key has supplied.
[[nodiscard]] CardValue suppliedTtlValue(const SuppliedFacts& supplied);

/// The name of the holder for a card; empty if there is none.
[[nodiscard]] QString cardHolderName(const LockRecord& lock);
/// `usually 400 ms`; empty if the usual hold of the lock's group is unknown. `report` may be null.
[[nodiscard]] QString usualHoldNote(const LockRecord& lock, const ProblemReport* report);

} // namespace lockscope
