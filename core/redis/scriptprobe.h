// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"

namespace lockscope {

/// Whether this error reply to a script leaves open if the script has run: its code is not one that Redis defines.
[[nodiscard]] bool mayRejectScripts(const Error& error);

/// Finds out whether `error` means that the server runs no scripts, whatever its wording. That is certain if the server
/// can read `key`, but gives the same error code for a script that does nothing. `handler` gets the error back, exactly
/// once, on the connection's thread.
void probeScriptRefusal(
    Connection& connection, const QByteArray& key, const Error& error, UniqueFunction<void(Error)> handler);
/// Whether probeScriptRefusal() has found that the script of this error did not run.
[[nodiscard]] bool isProvenScriptRefusal(const Error& error);

} // namespace lockscope
