// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/lockact.h"

#include <QByteArrayList>

// A side key is any key other than the lock that the lock's script reads or writes. A server can put it out of the
// script's reach: strict key checks reject keys that were not declared, and a node that migrates a slot rejects keys
// that it does not store. A script that is wrapped here runs unchanged unless that happens. Then it replies:
//
// - [wantsSideKeysWord, [KEY…]] if it had not written yet. It has changed nothing, and can be sent again with
//   withPlacedSideKeys().
// - [deferredWritesWord, [[COMMAND, KEY, ARGUMENT…]…], REPLY] otherwise. The key counted as missing, and the caller
//   sends the commands that would have created it, such as a wake-up. A deletion is never deferred, because it could
//   hit the data of the next holder.
//
// With `redis.defer('LREM', KEY, …)`, a script asks for the second reply itself, to take back a guessed push.
//
// No I/O; any thread.

namespace lockscope {

inline constexpr QByteArrayView wantsSideKeysWord = "wants keys";
inline constexpr QByteArrayView deferredWritesWord = "deferred";

enum class SideKeyUse : quint8 {
    Required, ///< the script asks for a side key that it needs before its first write
    Optional, ///< the script never asks, so that one call is always enough
};

[[nodiscard]] QByteArray withSideKeyAccess(const QByteArray& source, SideKeyUse use = SideKeyUse::Required);

/// The same call, with only `declared` as its keys on the wire. The script still finds the original keys in KEYS, and
/// treats those in `absent` as missing. `call` was wrapped with SideKeyUse::Required.
[[nodiscard]] ActCall withPlacedSideKeys(
    const ActCall& call, const QByteArrayList& declared, const QByteArrayList& absent);

} // namespace lockscope
