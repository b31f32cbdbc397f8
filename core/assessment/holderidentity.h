// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

// The one definition of a holder, for the column, the filter, the grouping and the release dialog: a process or a host,
// and never a connection. Pure functions; any thread.

namespace lockscope {

/// A value. Both parts are empty if neither the token nor a trace identifies the holder.
struct HolderIdentity {
    QByteArray key {}; ///< equal for all locks of one holder
    QString name {}; ///< may include the thread or job of this lock; may be empty although `key` is not
};

/// Decodes the token, which takes some microseconds.
[[nodiscard]] HolderIdentity holderIdentityOf(const LockRecord& lock);
/// Whether LockExtras::owner begins with the client that a trace has seen.
[[nodiscard]] bool isNamedByTrace(const LockRecord& lock);
/// LockExtras::owner without the port of a traced client, which changes with each connection of a pool.
[[nodiscard]] QString ownerWithoutPort(const LockRecord& lock);

} // namespace lockscope
