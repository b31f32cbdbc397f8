// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockmirror.h"
#include "table/lockfilter.h"

namespace lockscope::cli {

/// The events of a delta whose locks fit: as they are after the event or, where the holder has changed, were before it.
/// Gaps always do. `before`: what was believed until this delta.
[[nodiscard]] std::vector<LockEvent> fittingEvents(
    const LockDelta& delta, const LockMirror& before, const LockFilter& filter, SteadyTime now);

} // namespace lockscope::cli
