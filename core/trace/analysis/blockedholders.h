// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/analysis/locksummary.h"

#include <memory>
#include <span>
#include <vector>

namespace lockscope {

/// Sets TracedLock::blockedClients. A client that sleeps in a blocking command keeps its locks without touching them,
/// exactly as a dead holder does. It may sleep on another node than that of its lock. No I/O; the nodes' thread.
void addBlockedHolders(
    std::vector<TracedLockSummary>& locks, std::span<const std::unique_ptr<NodeTrace>> nodes, const HostNames& names);

} // namespace lockscope
