// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/holderstorage.h"
#include "locks/keysample.h"
#include "redis/link/connection.h"

namespace lockscope {

// Reads of hashes, sets, sorted sets and lists that must be complete, unlike the samples of a scan. Every handler is
// called exactly once, on the connection's thread. KeyElement::value of a sorted-set member is its score as text.

/// The maximum number of holders of one lock that an inspection lists.
inline constexpr int maximumInspectedHolders = 2000;
/// The maximum number of elements of a key from which one holder can be saved and restored, unless it is
/// HolderStorage::Sharing::Independent.
inline constexpr int maximumComparedElements = 512;

/// Reads at most about `limit` elements. The caller knows that the key has no more, and compares the count.
void readAllElements(Connection& connection, const QByteArray& key, KeyType type, int limit,
    UniqueFunction<void(Result<std::vector<KeyElement>>)> handler);

/// The part of a key that decides how one holder is saved and whether it can be restored.
struct HolderContext {
    bool exists = false;
    KeyType type = KeyType::Other;
    quint64 size = 0;
    /// Independent: those of HolderStorage::names and the blocker that exist. Otherwise all elements.
    std::vector<KeyElement> elements {};
    bool isComplete = false; ///< false if the key is missing, is not a collection, or has too many elements
};
void readHolderContext(Connection& connection, const QByteArray& key, const HolderStorage& storage,
    UniqueFunction<void(Result<HolderContext>)> handler);

} // namespace lockscope
