// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/execute/lockrouter.h"

#include <optional>

namespace lockscope {

/// A hold that Lockscope cannot have acquired, with what an undo of its release needs.
struct ForeignHold {
    FamilyId family = FamilyId::None;
    OldValue value;
    QList<ServerIdentity> servers;
};

/// Reads the hold that `request` would release. The result is empty if there is none, or if it may be Lockscope's own.
/// A token that Lockscope has generated costs no command. Errors: Permission, Cancelled, or the server did not reply;
/// the release itself reports other obstacles. `done` is called exactly once. Engine thread.
void readForeignHold(
    LockRouter& router, const ReleaseRequest& request, LockRouter::Handler<std::optional<ForeignHold>> done);

} // namespace lockscope
