// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"

// How much attention the result of a force-release needs. Pure functions, for any thread.
namespace lockscope {

/// Whether the old holder is back, or a failover may have reverted the release.
[[nodiscard]] bool isReleaseInDoubt(const ForceReleaseResult& result);
/// Whether the lock was released everywhere, and nothing is left to read or to do. `isLossAccepted`: the user has
/// agreed that the release cannot be undone.
[[nodiscard]] bool isPlainRelease(const ForceReleaseResult& result, bool isLossAccepted);

} // namespace lockscope
