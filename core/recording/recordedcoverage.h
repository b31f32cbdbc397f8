// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/coverage.h"
#include "recording/lockhistory.h"

namespace lockscope {

[[nodiscard]] BlindSpot gapSpot(const RecordedGap& gap);
/// The blind spots of a history other than its gaps: filters, polling, and what the recorder could not read.
[[nodiscard]] Coverage limitsOf(const LockHistory& history);
/// All blind spots of the answer to `query`.
[[nodiscard]] Coverage coverageOf(const LockHistory& history, const HistoryQuery& query);
[[nodiscard]] Coverage coverageOf(const PastLocks& past);
[[nodiscard]] Coverage coverageOf(const RecorderTroubles& troubles);

} // namespace lockscope
