// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "assessment/tracedevidence.h"

namespace lockscope {

/// The warnings that a diagnosis gives for this trace, and that no warning among its findings states: failing commands,
/// a stalled queue, or a hold that only a scan or an earlier command can date. With them, the report of a trace agrees
/// with a diagnosis.
///
/// `scanned` are locks with their evidence. They may have been read before the trace; those that changed hands during
/// it are ignored. `now` is the end of the trace. Pure function, for any thread.
[[nodiscard]] ProblemReport problemsBeyondFindings(
    const TraceReport& trace, const std::vector<SharedLock>& scanned, const EvidenceMoment& now);
/// The same for a trace without a scan, such as a saved capture.
[[nodiscard]] ProblemReport problemsBeyondFindings(const TraceReport& trace);

/// Whether `finding` is a remark about a lock for which `problems` has the real cause.
[[nodiscard]] bool isSupersededFinding(const TraceFinding& finding, const ProblemReport& problems);

} // namespace lockscope
