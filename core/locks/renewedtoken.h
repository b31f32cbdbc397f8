// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

namespace lockscope {

/// For two records of one lock from a watch: whether `later` has the token of `earlier`, or one that the watch has
/// taken for a renewal of it (holdPartsOf()).
[[nodiscard]] inline bool continuesToken(const LockRecord& earlier, const LockRecord& later)
{
    const bool isSameRow = earlier.id.isValid() && earlier.id == later.id && earlier.firstSeen == later.firstSeen;
    return earlier.token == later.token
        || (isSameRow && later.type == KeyType::String && later.renewals > earlier.renewals);
}

} // namespace lockscope
