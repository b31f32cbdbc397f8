// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

#include <map>

namespace lockscope::rules {

/// One copy of `pattern` for each group in which a trace counted such failures, with the keys and the sum.
[[nodiscard]] inline std::map<LockPlace, Problem> tracedFailuresByGroup(
    const TraceReport& trace, qint64 TracedLock::*count, const Problem& pattern)
{
    std::map<LockPlace, Problem> groups;
    for (const TracedLock& lock : trace.locks) {
        if (lock.*count == 0)
            continue;
        Problem& problem = groups.try_emplace({ lock.database, groupPatternOf(lock.key) }, pattern).first->second;
        problem.database = lock.database;
        problem.keys += lock.key;
        problem.values.count += lock.*count;
    }
    return groups;
}

} // namespace lockscope::rules
