// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/lockfamily.h"

namespace lockscope {

/// How Redisson names the keys and channels beside a lock: the lock's name becomes the hash tag, unless it has one.

/// `PREFIX:{NAME}`, or `PREFIX:NAME` where the name has a brace of its own.
[[nodiscard]] QByteArray redissonPrefixed(const char* prefix, const QByteArray& name);
/// `{NAME}`, or `NAME` where the name has a brace of its own: what `:SUFFIX` follows.
[[nodiscard]] QByteArray redissonTagged(const QByteArray& name);
/// Locks' own channel: `redisson_lock__channel:{NAME}`.
[[nodiscard]] QByteArray redissonLockChannel(const QByteArray& name);

/// Whether redissonTagged() has put the braces around this name.
[[nodiscard]] bool redissonTagAdded(QByteArrayView name);
/// Whether it is the channel of one thread that waits for a fair lock: a redissonLockChannel(), `:`, and a holder.
[[nodiscard]] bool isRedissonFairChannel(QByteArrayView channel);
/// The lock of a redissonLockChannel() or of a fair lock's waiter; empty for other channels.
[[nodiscard]] QByteArray lockOfRedissonChannel(const QByteArray& channel);
[[nodiscard]] QByteArray semaphoreOfRedissonChannel(const QByteArray& channel);
/// The lock of a fair lock's `redisson_lock_queue:{NAME}`; empty of other keys.
[[nodiscard]] QByteArray lockOfRedissonQueue(const QByteArray& queue);

/// `CLIENT_UUID:THREAD_ID`, in a transaction `CLIENT_UUID:THREAD_ID:TRANSACTION`. Thread ids may be negative.
[[nodiscard]] bool isRedissonHolder(QByteArrayView bytes);
/// A fresh holder of nobody's: its thread is 0, which Java never gives.
[[nodiscard]] QByteArray redissonOperatorToken();
/// The client's UUID and the thread of a holder, whatever stands behind it (`:write`).
[[nodiscard]] QList<OwnerHint> redissonOwnerHints(const QByteArray& token);

} // namespace lockscope
