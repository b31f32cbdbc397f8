// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/lockact.h"

namespace lockscope {

/// The release of a lock that is one string key holding the token: compare and delete. KEYS[1] the lock, ARGV[1] the
/// expected token, ARGV[2] "1" for any token. `guard`: Lua that may refuse before anything is compared; it finds the
/// value's beginning in `shown`. `wakeUp`: Lua that runs in the same script right before the key is deleted.
[[nodiscard]] QByteArray compareAndDeleteScript(QByteArrayView wakeUp = {}, QByteArrayView guard = {});

/// Whether a token has the form of a library that writes one into several keys, and into no others.
[[nodiscard]] bool isTokenOfSeveralKeys(QByteArrayView token);

// Many libraries leave the same: a token in a string key. Whichever it was, a lock of this form ends as each of them
// would want it: numbers that count stay, and who may sleep is woken.

/// compareAndDeleteScript() with ARGV[3…] as sharedFormArguments() gives them.
[[nodiscard]] QByteArray sharedFormReleaseScript();
/// The lease acts (LockFamily::actRecipe()), with ARGV[4…] as sharedFormArguments() gives them.
[[nodiscard]] QByteArray sharedFormActScript(LockAct act);
[[nodiscard]] QList<QByteArray> sharedFormArguments(const QByteArray& key);

/// The channels on which Spring Integration's registries may wait for this key: the registry's own name may have
/// colons, too. A message on a channel that nobody listens to is nothing, and a listener looks for the key's name.
/// The first half are the per-key channels of Spring Integration 6.4.8, 6.5.3 and later. The second half are the
/// per-registry channels of earlier versions.
[[nodiscard]] QList<QByteArray> springChannels(const QByteArray& key);
/// Lua that wakes the same waiters of KEYS[1] as sharedFormReleaseScript(), and also those of ioredfour, which wait for
/// a string but never write one. It needs no arguments, and never fails.
[[nodiscard]] QByteArray sharedFormWakeUpScript();
/// The part of sharedFormWakeUpScript() that only publishes, and so uses no other key.
[[nodiscard]] QByteArray channelWakeUpScript();
/// Lua that runs `script` if no client can be blocked on a wake-up list of KEYS[1], and otherwise goes on.
[[nodiscard]] QByteArray unlessListsAreNeeded(const QByteArray& script);

// Wake-up commands for ReleaseTransaction::wakeUps.

[[nodiscard]] QList<QByteArrayList> springWakeUps(const QByteArray& key);
/// Replaces the content of `list` with `value`, which wakes one blocked client. A `ttlMs` of 0 sets no TTL.
[[nodiscard]] QList<QByteArrayList> listWakeUps(const QByteArray& list, const QByteArray& value, qint64 ttlMs);
/// What sharedFormReleaseScript() sends for this token. `mayBeBlocked` is false if the server has no blocked client.
[[nodiscard]] QList<QByteArrayList> sharedFormWakeUps(
    const QByteArray& key, const QByteArray& token, bool mayBeBlocked);

} // namespace lockscope
