// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/lockfilter.h"

namespace lockscope {

/// The tokens of the holders that a filter selects: each holder with which the filter would accept the lock if that
/// holder held it alone. `holder:=B` selects B, `key:orders` selects every holder, and `holder:A holder:B` selects
/// none. The result is empty if the lock names no holder. Thread-safe.
[[nodiscard]] QByteArrayList matchingHolders(const LockFilter& filter, const LockRecord& lock, SteadyTime now);

/// Whether the filter accepts the lock only because of who holds it. An action must then not affect a later holder.
[[nodiscard]] bool dependsOnHolder(const LockFilter& filter, const LockRecord& lock, SteadyTime now);

/// A filter term for all locks with this lock's holderIdentityOf(), or with its token if the holder is not identified.
[[nodiscard]] QString sameHolderTerm(const LockRecord& lock);

/// The lock as it would be with this holder alone, and with this holder's own age.
[[nodiscard]] LockRecord withOnlyHolder(LockRecord lock, const LockHolder& holder);

} // namespace lockscope
