// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/serveridentity.h"
#include "redis/serverfacts.h"

namespace lockscope {

/// The identity of a server as of one INFO reply, without its address. Empty if the server hides its IDs. Any thread.
[[nodiscard]] ServerIdentity observedServer(const ServerFacts& facts);

} // namespace lockscope
