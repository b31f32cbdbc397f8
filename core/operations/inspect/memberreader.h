// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/keymembers.h"
#include "redis/link/connection.h"

namespace lockscope {

/// The first members of the collection of which `sample` was read; no value if the sample does not have them.
[[nodiscard]] std::optional<KeyMembers> membersInSample(const KeySample& sample);

/// Reads them with one command, and fewer or none if they are large. `bytes` is the key's MEMORY USAGE, or -1. After an
/// error, there are no elements. The handler is called exactly once, on the connection's thread.
void readFirstMembers(
    Connection& connection, const KeySample& sample, qint64 bytes, UniqueFunction<void(KeyMembers)> handler);

} // namespace lockscope
