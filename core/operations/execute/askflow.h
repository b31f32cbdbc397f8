// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/execute/lockrouter.h"
#include "operations/model/holderask.h"

namespace lockscope {

/// Counts at every master there is who listens on the channel of the lock. One that does not tell is left out, and the
/// report says so. Errors: why the masters of the lock cannot be reached, or none of them tells. `router` outlives it.
void countListeners(LockRouter& router, const AskRequest& request, UniqueFunction<void(Result<AskReport>)> handler);
/// Sends the message to each master of the lock; `counted` comes back with it. Errors: why none of them took it.
void sendAsk(const QList<Connection*>& masters, const AskRequest& request, const AskReport& counted,
    UniqueFunction<void(Result<AskReport>)> handler);

} // namespace lockscope
