// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/periodrules.h"
#include "assessment/rules/tracedfailures.h"
#include "assessment/thresholds.h"

namespace lockscope::rules {

/// The server keeps rejecting acquisitions whose TTL is missing, zero or a fraction. The locks of one group form one
/// problem.
std::vector<Problem> invalidTtl(const TraceReport& trace)
{
    const Problem pattern = Problem::of(Rule::InvalidTtl, TraceSeverity::Warning, TraceCertainty::Observed);
    std::vector<Problem> problems;
    for (auto& [group, problem] : tracedFailuresByGroup(trace, &TracedLock::rejectedAttempts, pattern)) {
        if (problem.values.count >= threshold::failingSamples)
            problems.push_back(std::move(problem));
    }
    return problems;
}

} // namespace lockscope::rules
