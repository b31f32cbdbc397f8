// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/lockfamily.h"
#include "families/structurereader.h"

namespace lockscope {

// Hash fields with a TTL of their own (HPEXPIRE; Redis 7.4 and Valkey 9).

/// Adds KeyElement::ttlMs to the fields of a hash. HPTTL is sent only if a family recognises the hash,
/// and is not sent again on a connection that has refused it. The handler is called exactly once, possibly before the
/// function returns. `asking`: as in readStructure().
void readFieldTtls(Connection& connection, const QByteArray& key, StructureReading hash, bool asking,
    UniqueFunction<void(StructureReading)> handler);
/// The same for fields that are known to belong to a lock.
void readLockFieldTtls(Connection& connection, const QByteArray& key, StructureReading hash, bool asking,
    UniqueFunction<void(StructureReading)> handler);

/// Gives each holder the TTL of its field, if that ends before the holder's own deadline.
void applyFieldTtls(const LockFamily& family, const KeySample& sample, LockReading& reading);

} // namespace lockscope
