// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/lockaccount.h"
#include "redis/connectionuri.h"

#include <functional>

// `NAME.lockkeys.json` keeps the digests of the keys that traces have seen used as locks, by database. It belongs to
// an address, as marks do, because a restart does not change how an application uses a key. Any thread.

namespace lockscope {

class UsedLockKeys;

/// Empty for a sandbox.
[[nodiscard]] QString tracedLockKeysFileOf(const QList<ConnectionSpec>& specs);
/// Adds the stored keys of the wanted databases to `keys`. A file that cannot be read adds none. Blocks.
void loadTracedLockKeys(const QString& file, const std::function<bool(qint32)>& isWanted, UsedLockKeys& keys);
/// Adds `keys` to those of the file. Blocks. Errors: Storage, NotSupported.
[[nodiscard]] Status saveTracedLockKeys(const QString& file, const QList<LockPlace>& keys);

} // namespace lockscope
