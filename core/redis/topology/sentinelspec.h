// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/connectionuri.h"

namespace lockscope {

/// The spec of one Sentinel of `deployment`: with the Sentinels' own credentials if there are any, otherwise with
/// those of the master.
[[nodiscard]] ConnectionSpec sentinelSpec(const ConnectionSpec& deployment, const Endpoint& endpoint);
/// The same for a single attempt: a Sentinel that rejects the master's password does not run the password command.
[[nodiscard]] ConnectionSpec oneTrySentinelSpec(const ConnectionSpec& deployment, const Endpoint& endpoint);
[[nodiscard]] ConnectionSpec withoutCredentials(ConnectionSpec spec);
/// Marks an authentication error as coming from a Sentinel, so that its hint names the Sentinel options.
[[nodiscard]] Error asSentinelError(Error error);

} // namespace lockscope
