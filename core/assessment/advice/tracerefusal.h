// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/error.h"
#include "locks/evidence/tracereport.h"

namespace lockscope {

/// Whether the latest attempt to trace was refused, so that no advice may suggest another one. `report` is the result
/// of that attempt and may be null; `error` is set if it failed. A lost connection is no refusal. Any thread.
[[nodiscard]] inline bool isTraceRefused(const TraceReport* report, const std::optional<Error>& error = {})
{
    if (error && !isNoAnswer(*error) && error->kind != ErrorKind::Cancelled)
        return true;
    return report && (report->stop == TraceStop::MonitorRefused || report->stop == TraceStop::CheckRefused);
}

} // namespace lockscope
