// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracerequest.h"

// Decides how much of a trace is safe for one server. No I/O.

namespace lockscope {

struct TracePlan {
    Milliseconds duration { 0 }; ///< at most the requested one
    /// The most MONITOR output, in bytes, that the server may have to buffer before its deadline ends the trace. 0 if
    /// the trace does not depend on that deadline.
    qint64 budgetBytes = 0;
    bool reliesOnEviction = false; ///< the budget is not free memory; the server would evict keys for it
    QStringList risks {}; ///< translated sentences; if there are any, the trace must be forced
    QString evictionWarning {}; ///< a translated sentence; empty unless the trace can make the server evict a lock
};

/// Prefers a trace of the full duration, and then a shorter one. A forced trace is never shortened.
[[nodiscard]] TracePlan planTrace(const TraceNodeLoad& load, const TraceRequest& request);

/// How long the server may wait for a sign that Lockscope is reading, at this rate of MONITOR output. Empty if even the
/// shortest deadline would exceed the budget, or if the server cannot end a trace.
[[nodiscard]] std::optional<Milliseconds> traceDeadlineOf(
    const TraceNodeLoad& load, const TracePlan& plan, qint64 bytesPerSecond);

/// How many bytes of evictable keys give a trace its full budget; 0 if the budget does not depend on them.
[[nodiscard]] qint64 evictableBytesWanted(const TraceNodeLoad& load);

} // namespace lockscope
