// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

// A pattern selects keys, and is no evidence. Any thread.

namespace lockscope {

/// Of a possible lock that is listed only because it matches the operator's pattern. No rule gives a confidence this
/// low, and recordings store it, so it also identifies these keys.
inline constexpr float selectedKeyConfidence = 0.05F;

/// Whether only a pattern has put this possible lock into the list. It is shown with its token, but never judged.
[[nodiscard]] inline bool isOnlySelected(const LockRecord& lock)
{
    return lock.confidence > 0 && lock.confidence < 1.5F * selectedKeyConfidence;
}

} // namespace lockscope
