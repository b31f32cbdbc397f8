// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"
#include "locks/status/watchstatus.h"

#include <QString>

namespace lockscope {

/// Commands for a shell that look at the lock and, where its library is known, release it as that would while the token
/// still holds it; no password in them.
[[nodiscard]] QString lockRedisCliText(const LockRecord& record, const WatchStatus& status);
/// The lock as the JSON of `list`, indented.
[[nodiscard]] QString lockJsonText(const LockRecord& record, const WatchStatus& status, const Clock& clock);

} // namespace lockscope
