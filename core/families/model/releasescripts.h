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

} // namespace lockscope
