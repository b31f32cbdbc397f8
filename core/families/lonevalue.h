// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

// Keys for which only the value suggests a lock. Any thread.

namespace lockscope {

/// Whether the value is a random token, or names a process.
[[nodiscard]] bool isTokenOrProcess(const QByteArray& value);
/// Whether the key has such a value, and would not even be a possible lock otherwise, unless a pattern named it.
[[nodiscard]] bool restsOnlyOnValue(const LockRecord& lock);

} // namespace lockscope
