// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

namespace lockscope {

/// Whether a random value with a TTL is the only sign that this listed lock is one. A session ID or a download token
/// looks the same. No I/O; any thread.
[[nodiscard]] bool isOnlyRandomValue(const LockRecord& lock, SteadyTime now);

} // namespace lockscope
