// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/luascript.h"

#include <QByteArrayList>

// How an operator's own lock is stored so that a library's clients wait for it. Most libraries wait for any string,
// but Redisson needs a hash. The token determines the format, so that `extend` and `release` need nothing else. No I/O;
// any thread.

namespace lockscope {

/// The families that `acquire` can write on one master, starting with `plain`.
[[nodiscard]] QByteArrayList ownLockFamilies();
/// A new token of this family, or nothing if the family's own locks are strings with any token.
[[nodiscard]] QByteArray newOwnHashToken(const QByteArray& family);

/// The scripts of an own lock that is a hash. Their keys, arguments and replies are as in lockscripts.h. `acquire` has
/// the arguments of `extend`, and replies as `SET NX` does.
struct OwnHashScripts {
    LuaScript acquire;
    LuaScript extend;
    LuaScript release; ///< also wakes the waiters
};
/// Null unless the token has the form that newOwnHashToken() returns. The scripts are never destroyed.
[[nodiscard]] const OwnHashScripts* ownHashScripts(QByteArrayView token);

/// Why a string at this key would not keep out the library that names its keys like this. Translated; empty for most
/// keys.
[[nodiscard]] QString ownLockObstacle(const QByteArray& key);
/// The warning for a string lock on a server that has the scripts of these families. Translated; empty if their clients
/// would wait for a string.
[[nodiscard]] QString ownStringCaution(const QByteArrayList& served);

} // namespace lockscope
