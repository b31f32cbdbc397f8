// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/locksummary.h"

namespace lockscope {

/// The silent-holder and contention findings of the selected locks, without their `fix`. `isExplained` is parallel to
/// `locks` and marks those that a deadlock finding already covers.
[[nodiscard]] QList<TraceFinding> blockingFindings(
    const std::vector<TracedLockSummary>& locks, const std::vector<bool>& isExplained);

} // namespace lockscope
