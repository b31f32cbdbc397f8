// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"

#include <functional>

// Lower bounds for the memory that a server can free by evicting keys.

namespace lockscope {

/// In bytes, from a reply to INFO. 0 if the policy evicts nothing.
[[nodiscard]] qint64 evictableBytesIn(QByteArrayView info);

/// Adds up the sizes of a few hundred keys that have a TTL, until `wantedBytes` are found or a command fails. Calls
/// `done` once with the sum, unless the connection is closed first. Reads no values.
void sampleEvictableBytes(Connection& connection, qint64 wantedBytes, std::function<void(qint64)> done);

} // namespace lockscope
