// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/analysis/waitgraph.h"

namespace lockscope {

/// Adds the findings for the selected locks, most severe first, with translated evidence and fixes. Findings beyond the
/// limit for their kind are counted, and admitted as a blind spot.
void addTraceFindings(TraceReport& report, const std::vector<TracedLockSummary>& locks,
    const std::vector<WaitCycle>& cycles, const HostNames& names);

} // namespace lockscope
