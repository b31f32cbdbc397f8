// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/holdfacts.h"

// What a report says if the holder may be asleep in a blocking command. Translated plain text; any thread.

namespace lockscope {

/// Names the blocked clients that may hold the lock. Empty if there are none, or if the holder's state is known.
[[nodiscard]] QString blockedHolderEvidence(const LockRecord& lock, const HoldFacts& facts);

/// Accompanies any advice to release such a lock. It names no client, so presentation mode may show it.
[[nodiscard]] QString blockedHolderWarning();

} // namespace lockscope
