// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/activitylog.h"

namespace lockscope {

struct LockHistory;

/// The period of a recording that ends at `endMs`, by the recording's clock. Takes time for every hold; any thread.
[[nodiscard]] ActivityLog recordedActivityLog(const LockHistory& history, ActivityPeriod period, qint64 endMs);

} // namespace lockscope
