// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/waitgraph.h"

namespace lockscope {

/// The findings for the selected locks, most severe first, with translated evidence and fixes.
[[nodiscard]] QList<TraceFinding> traceFindings(
    const std::vector<TracedLockSummary>& locks, const std::vector<WaitCycle>& cycles, const HostNames& names);

} // namespace lockscope
