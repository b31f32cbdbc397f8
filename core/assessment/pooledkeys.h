// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>

// Each of `lock:user:ann` and `lock:user:bob` is a lock group of its own. Where many such keys expire, they are one
// problem, of the pool `lock:user:*`. Pure functions, for any thread.

namespace lockscope {

/// With fewer different keys, the names may be those of separate jobs.
inline constexpr qsizetype fewestPooledKeys = 16;

/// The patterns of the pools that the key can belong to, the likeliest first. Its own group is not among them.
[[nodiscard]] QByteArrayList poolPatternsOf(const QByteArray& key);
[[nodiscard]] bool isInPool(const QByteArray& key, const QByteArray& pattern);
/// The pattern of the pool that has all the keys. Empty if there is none, or if the keys belong to one group.
[[nodiscard]] QByteArray sharedPoolOf(const QByteArrayList& keys);
/// The same for the keys of a problem or an incident; empty unless they are enough for a pool.
[[nodiscard]] QByteArray poolOfExpiries(const QByteArrayList& keys);
/// poolOfExpiries(), or else the group of the first key. Empty without keys.
[[nodiscard]] QByteArray groupOrPoolOf(const QByteArrayList& keys);

} // namespace lockscope
