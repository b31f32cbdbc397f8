// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/keysample.h"
#include "redis/link/connection.h"

namespace lockscope {

// Reads of keys that are no strings. What is asked for is bounded before it is asked for: a key of any size may turn up
// under any name.

/// Of a larger key nothing is read before it is known that its elements are small: then it has many holders.
inline constexpr qint64 maximumLockBytes = 1024 * 1024;
/// The largest elements of a lock, on average: a holder with what is kept of it.
inline constexpr qint64 maximumElementBytes = 2048;

/// Whether the key is Huey's hash, which stays while its locks come and go as fields.
[[nodiscard]] bool isHashOfLocksAndResults(QByteArrayView key);

/// What kind of key it is.
struct KeyKind {
    KeyType type = KeyType::Other;
    bool exists = false;
    qint64 bytes = -1; ///< by MEMORY USAGE; -1: not known
    std::optional<Error> error; ///< TYPE was not answered
    bool memoryRefused = false; ///< MEMORY USAGE was: asking again is of no use on this link
};
/// TYPE, and MEMORY USAGE if `askMemory`, in one write; `asking`: each behind ASKING, for a key whose cluster slot is
/// being imported.
void readKeyKind(Connection& connection, const QByteArray& key, bool askMemory, UniqueFunction<void(KeyKind)> handler,
    bool asking = false);
/// Lets the next command through to a key whose cluster slot is being imported.
void sendAsking(Connection& connection);

/// What one read of a structure brought.
struct StructureReading {
    quint64 size = 0;
    std::vector<KeyElement> elements; ///< some; none where they are larger than a lock's
    qint64 ttlMs = -2; ///< PTTL: -1 none, -2 missing
    std::optional<Error> error; ///< the first one
    bool hasEnded = false; ///< all fields vanished before their TTLs could be read; `ttlMs` is 0
    qint64 keyTtlMs = -2; ///< like `ttlMs`, but never derived from the TTLs of the fields
};
/// Its size, at most maximumSampleElements of its elements (of a sorted set those with the highest scores), and PTTL,
/// in one write; of keys with more elements or many KeyKind::bytes, in two or three. Not atomic; the order makes a key
/// that came or went in between show as missing, or as one without elements. `type` is neither String nor Other.
void readStructure(Connection& connection, const QByteArray& key, KeyType type,
    UniqueFunction<void(StructureReading)> handler, bool asking = false, qint64 bytes = -1);

/// Whether two replies to PTTL, which were read at most `elapsed` apart, show one deadline, or no TTL both times. If
/// they do not, the key was written in between, and an idle time from the first read says nothing about its holder.
[[nodiscard]] bool isSameLease(qint64 firstTtlMs, qint64 secondTtlMs, Milliseconds elapsed);

} // namespace lockscope
