// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/evidenceledger.h"
#include "memory/agefile.h"

// Which stored holds apply to the servers that answer now. No I/O; any thread.

namespace lockscope {

/// What the present servers have.
struct PresentServers {
    EvidenceLedger::Finder find;
    SteadyTime startedAt = unknownTime; ///< of the youngest server process; unknown if INFO has not told
};

/// Whether this live record is from before the server's start, which shows that the server has loaded its data.
[[nodiscard]] bool hasSurvivedRestart(const LockRecord& lock, SteadyTime startedAt);

/// The holds that EarlierHolds may compare with the present. A restart gives a server a new identity, so the servers
/// of a hold that has survived one are added to the predecessors of `lineage`. Such a hold keeps its age, unproven.
[[nodiscard]] std::vector<LockRecord> inheritedHolds(
    const std::vector<ServerHolds>& stored, const PresentServers& present, ServerLineage& lineage);

} // namespace lockscope
