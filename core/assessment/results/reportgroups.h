// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

namespace lockscope {

class ProblemFinder;

/// Adds the lock groups and their results to a report of `finder`. `held` are the current holds or a sample of them.
/// For a sample, `counts` has the number of all holds by database and glob. `trace` may be null. Any thread.
void addGroupsToReport(ProblemReport& report, const ProblemFinder& finder, const std::vector<SharedLock>& held,
    const TraceReport* trace, const QHash<LockPlace, qint64>& counts = {});

} // namespace lockscope
