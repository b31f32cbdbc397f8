// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/execute/lockrouter.h"

#include <optional>

namespace lockscope {

/// A hold that Lockscope did not acquire, with what an undo of its change needs.
struct ForeignHold {
    FamilyId family = FamilyId::None;
    OldValue value;
    QList<ServerIdentity> servers;
    bool isUnread = false; ///< the server does not permit an inspection, so only the token says whose hold it is
};

/// A release or an extension that is about to be sent.
struct ForeignChange {
    QByteArray key;
    QByteArray token;
    LockLocation place {};
    /// If Lockscope has acquired the key with this token: when that hold expires (wall clock, ms); 0: unknown.
    std::optional<qint64> takenUntilMs {};
    std::optional<Milliseconds> newTtl {}; ///< no value: a release
};

/// Reads the hold that `change` concerns. The result is empty if there is none, or if Lockscope has acquired it. A
/// token that Lockscope has generated costs no command. Errors: Cancelled, or the server did not reply to the
/// inspection; the change itself reports other obstacles. `done` is called exactly once. Engine thread.
void readForeignHold(
    LockRouter& router, const ForeignChange& change, LockRouter::Handler<std::optional<ForeignHold>> done);

} // namespace lockscope
