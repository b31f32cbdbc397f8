// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "locks/oldvalue.h"
#include "redis/link/connection.h"

namespace lockscope {

/// Reads type, TTL and, where it is not too large, the serialised value of a key: TYPE, PTTL and MEMORY USAGE in one
/// write, then DUMP. Where MEMORY is refused, the length of the value or its number of elements decides. Only reads.
/// Errors: why not even the type was told, as where a cluster has the key elsewhere. What else is missing, for want of
/// a right, say, makes an Unreadable value. The handler is called exactly once.
void readOldValue(
    Connection& connection, const Clock& clock, const QByteArray& key, UniqueFunction<void(Result<OldValue>)> handler);

} // namespace lockscope
