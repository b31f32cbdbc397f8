// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "locks/oldvalue.h"
#include "redis/link/connection.h"

namespace lockscope {

/// Whether the error says nothing about the value or the permissions, so that a later read or another node may succeed:
/// no reply, a redirect, or a server that is busy or loading.
[[nodiscard]] bool interruptsSaving(const Error& error);

/// Reads type, TTL and, where it is not too large, the serialised value of a key: TYPE, PTTL and MEMORY USAGE in one
/// write, then DUMP. Where MEMORY is refused, the length of the value or its number of elements decides. Only reads.
/// Errors: any error of TYPE, and those for which interruptsSaving() is true. Any other error, such as a missing
/// permission, makes an Unreadable value. The handler is called exactly once.
void readOldValue(
    Connection& connection, const Clock& clock, const QByteArray& key, UniqueFunction<void(Result<OldValue>)> handler);

} // namespace lockscope
