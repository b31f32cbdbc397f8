// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/analysis/locksummary.h"

namespace lockscope {

/// Whether the only holder of the lock is a hold that this process has acquired for the operator. Any thread.
[[nodiscard]] bool isHeldByOperator(const TracedLock& lock);

/// Expresses the verdicts on the selected locks as trace findings, without their `fix`. `isExplained` is parallel to
/// `locks` and marks those that a deadlock finding already covers.
[[nodiscard]] QList<TraceFinding> verdictFindings(const std::vector<TracedLockSummary>& locks,
    const std::vector<bool>& isExplained, const QList<TracedGroup>& totals);

} // namespace lockscope
