// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/lockholders.h"

// Some libraries keep independent locks as the fields of one hash. The watch has one record for that key, with a holder
// for each field. The record's own token and age are those of the oldest field. No I/O; any thread.

namespace lockscope {

/// LibraryHabits::hasSeparateFields, for a record that names its fields.
[[nodiscard]] bool hasSeparateLocks(const LockRecord& record);

/// Like compareHolders(), but the record's hold lasts as long as its oldest field, whatever the other fields do.
[[nodiscard]] HolderChange compareSeparateLocks(const LockRecord& record, const LockReading& reading);
/// `reading` with the fields that `record` knows in their order, followed by the new ones.
[[nodiscard]] LockReading oldestFieldFirst(const LockRecord& record, LockReading reading);
/// After the oldest field of `before` has ended, gives the remaining fields in `record` their ages back.
void keepAgesOfFields(LockRecord& record, const LockRecord& before);

/// Replaces each record that has several separate locks with one record for each, the oldest first.
[[nodiscard]] std::vector<SharedLock> withSeparateLocks(std::vector<SharedLock> locks);
/// The name that the application gave to the record's oldest field, ready for display; empty for other locks.
[[nodiscard]] QString separateLockName(const LockRecord& record);

} // namespace lockscope
