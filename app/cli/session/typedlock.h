// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/session/session.h"

namespace lockscope::cli {

// What is seen can be typed: key and token of a command in any form in which they are shown. Both need an open session,
// and change what was typed, so that everything after them works with the lock's own bytes.

/// Looks which key of the server is meant, where the one that was typed could be another one written down. What cannot
/// be looked up stays as it was typed. Errors: Usage, where a shortened key fits several locks.
[[nodiscard]] Status findTypedKey(Session& session);
/// The same for a token, against those that hold the lock now.
void findTypedToken(Session& session, QByteArray& token);
/// Opens the session without watching locks, for a command about one key, and then calls findTypedKey().
[[nodiscard]] Status openForTypedKey(Session& session);

/// The token of a holder that `typed` shows; else `typed`.
[[nodiscard]] QByteArray heldTokenMeant(const LockInspection& seen, const QByteArray& typed);

} // namespace lockscope::cli
