// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/watchstatus.h"

namespace lockscope {

/// Whether the lock table of a deployment can be trusted. Front ends choose their own words, but not their own rules.
enum class Health : quint8 {
    Disconnected,
    Recording, ///< a recording is shown instead of a deployment; healthOf() never returns it
    Connecting,
    Unreachable, ///< the connection is lost, and Lockscope is reconnecting
    Failed, ///< Lockscope has stopped trying
    Silent, ///< the connection is open, but a reply is overdue
    Scanning, ///< the first scan is running
    Rescanning, ///< changes were missed, and the scan that closes the gap has not finished
    Partial, ///< coverageOf() has a blind spot that waiting for a scan does not remove
    Live,
};

[[nodiscard]] Health healthOf(const WatchStatus& status);
/// Of one server, or of the sum of several. Unlike healthOf(), it ignores permissions and databases left out.
[[nodiscard]] Health serverHealthOf(const ServerStatus& status);

/// Whether the table shows the present, even if only a part of it.
[[nodiscard]] constexpr bool isCurrent(Health health)
{
    return health == Health::Scanning || health == Health::Rescanning || health == Health::Partial
        || health == Health::Live;
}

/// How long the server has been silent; 0 unless it is.
[[nodiscard]] Milliseconds silenceOf(const ServerStatus& status, SteadyTime now);

} // namespace lockscope
