// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

namespace lockscope {

class ProblemFinder;

/// Adds the lock groups and their results to a report of `finder`. `held` are the current holds or a sample of them.
/// For a sample, `counts` has the number of all holds by database and glob. `trace` may be null. The report's
/// `lockCount` becomes the sum over its groups. Any thread.
void addGroupsToReport(ProblemReport& report, const ProblemFinder& finder, const std::vector<SharedLock>& held,
    const TraceReport* trace, const QHash<LockPlace, qint64>& counts = {});

/// Makes each group have at least as many held locks as `counts` has for its database and glob, and keeps its account
/// balanced. Any thread.
void raiseHeldCounts(QList<GroupSummary>& groups, const QHash<LockPlace, qint64>& counts);

} // namespace lockscope
