// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/advice/tracerefusal.h"
#include "common/sessiontrace.h"
#include "connections/suggestedcommand.h"

namespace lockscope {

/// Whether the tab's latest trace was refused. The operator can still try again. GUI thread.
[[nodiscard]] inline bool isTraceRefused(const SessionTrace& trace)
{
    const std::optional<TraceReport>& report = trace.flow().report();
    return isTraceRefused(report ? &*report : nullptr, trace.flow().error());
}

/// `target` for the advice that this tab gives. GUI thread.
[[nodiscard]] inline CommandTarget adviceTarget(const SessionTrace& trace, CommandTarget target = {})
{
    target.isTraceRefused = isTraceRefused(trace);
    target.isOnScreen = true;
    target.setRecentDiagnoses(trace.completeDiagnoses(), steadyNow());
    return target;
}

} // namespace lockscope
