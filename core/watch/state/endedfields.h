// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/lockholders.h"
#include "watch/holds/holdending.h"
#include "watch/state/lockstore.h"

#include <vector>

// A hash field that has a TTL of its own is a hold of its own, which expires or is released while its key remains. The
// server never names the field in a notification, so its deadline decides how it ended. No I/O; any thread.

namespace lockscope {

struct EndedField {
    LockRecord hold; ///< describes only this field
    HoldEnding ending;
};

/// The fields of `slot` that have a TTL, and that `now` no longer lists. `now` is what a read at `readAt` has found.
[[nodiscard]] std::vector<EndedField> endedFieldsOf(
    const LockStore::Slot& slot, const LockReading& now, SteadyTime readAt);
/// Whether the field of the record's own token is among them, while another of its fields remains.
[[nodiscard]] bool endsBesideOtherFields(const LockStore::Slot& slot, const LockReading& now, SteadyTime readAt);

} // namespace lockscope
