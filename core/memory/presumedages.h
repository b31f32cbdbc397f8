// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "memory/inheritedholds.h"

// Ages that memory cannot prove. They are for display, and never authorize a release. No I/O; any thread.

namespace lockscope {

/// `lock` with the earlier start of its hold, if it then has a warning. A lock with a TTL must have that warning by
/// itself, because each of its renewals may have been a new acquisition.
[[nodiscard]] SharedLock withPresumedAge(const SharedLock& lock, SteadyTime heldSince, SteadyTime now);

/// `lock` with the age that a trace has just found, which read the key's idle time before the read of `lock` did.
[[nodiscard]] LockRecord withTracedAge(LockRecord lock, const HoldEvidence& evidence);

/// The stored holds without a TTL that the present servers have probably loaded, if they have loaded any data. A flag
/// such as `1` cannot prove a restart, so inheritedHolds() omits these holds, and their servers are no predecessors.
[[nodiscard]] std::vector<LockRecord> possiblyLoadedHolds(
    const std::vector<ServerHolds>& stored, const PresentServers& present, const ServerLineage& lineage);

} // namespace lockscope
