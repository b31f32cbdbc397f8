// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <optional>

// What a lock's library lets an observer find out about that lock. No I/O; any thread.

namespace lockscope {

/// LockFamily::jobStorePrefix(), if this lock lasts until one job has run; otherwise no value. Only a search for that
/// job can tell whether such a lock is abandoned.
[[nodiscard]] std::optional<QByteArray> jobStorePrefixOf(const LockRecord& record);

/// False if the library's waiters are counted through a channel. A process subscribes once for all of its threads, and
/// clients that poll do not subscribe.
[[nodiscard]] bool storesEveryWaiter(FamilyId family, const QByteArray& key);

} // namespace lockscope
