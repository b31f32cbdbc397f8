// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"
#include "locks/evidence/tracerequest.h"

#include <functional>

namespace lockscope {

/// Analyses saved `redis-cli MONITOR` output; `-` is standard input. Connects to nothing. Blocks; any thread.
/// `isCancelled` is polled at least ten times per second, and ends the analysis with the results so far. A truncated or
/// damaged capture gives an incomplete report. Errors: Unreadable, also if the input has no MONITOR output.
[[nodiscard]] Result<TraceReport> analyseCapture(
    const QString& path, const TraceScope& scope, const std::function<bool()>& isCancelled = {});

} // namespace lockscope
