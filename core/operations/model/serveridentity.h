// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/serveridentity.h"
#include "redis/link/connection.h"

namespace lockscope {

/// Asks each for its INFO, in their order; no errors. The handler is called exactly once.
void readIdentities(const QList<Connection*>& servers, UniqueFunction<void(Result<QList<ServerIdentity>>)> handler);

} // namespace lockscope
