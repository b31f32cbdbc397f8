// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"

// How much attention the result of a force-release needs. Pure functions, for any thread.
namespace lockscope {

struct LockEvent;

/// Whether the old holder is back, or a failover may have reverted the release.
[[nodiscard]] bool isReleaseInDoubt(const ForceReleaseResult& result);
/// Whether the lock was released everywhere, and nothing is left to read or to do. `isLossAccepted`: the user has
/// agreed that the release cannot be undone.
[[nodiscard]] bool isPlainRelease(const ForceReleaseResult& result, bool isLossAccepted);
/// The next holder, if `event` of the watch shows an acquisition of the released lock after the search for one has
/// ended without a result. `releasedAtMs`: wall clock. The old token can also mean that another operator has restored
/// the lock.
[[nodiscard]] std::optional<NextHolder> lateNextHolder(
    const ForceReleaseResult& result, qint64 releasedAtMs, const LockEvent& event);

} // namespace lockscope
