// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/periodrules.h"
#include "assessment/thresholds.h"

namespace lockscope::rules {

/// A stuck lock shows no release, and that is often all that tells it from data. Such a key is worth checking, because
/// an all-clear would be a guess. The keys of one group form one problem.
std::vector<Problem> refusingKey(const TraceReport& trace)
{
    std::vector<Problem> problems;
    QHash<LockPlace, size_t> byGroup;
    for (const TracedLock& key : trace.stalledKeys) {
        if (key.isExhaustedCounter || Milliseconds(key.observedMs) < threshold::blockingHold)
            continue;
        const LockPlace group(key.database, groupPatternOf(key.key));
        if (!byGroup.contains(group)) {
            byGroup.insert(group, problems.size());
            Problem& problem = problems.emplace_back(tracedProblem(Rule::RefusingKey, TraceSeverity::Info, key));
            problem.certainty = TraceCertainty::Probable;
            problem.verdict.holdsData = key.holdsData;
            problem.values = { .count = key.ttlMs ? 1 : 0,
                .longestWaitMs = key.observedMs,
                .mayBeData = key.state == TracedLock::State::Held };
            problem.startedAtMs = trace.startedMs + trace.durationMs - key.observedMs;
            // The idle time or an earlier command may know an older start, but neither proves it.
            if (const Milliseconds held(key.heldMs.value_or(0));
                !key.holdsData && held >= Milliseconds(key.observedMs) + threshold::blockingHoldOfUnknownAge) {
                problem.verdict.heldFor = held;
                problem.verdict.isAgeProven = false;
                problem.startedAtMs = trace.startedMs + trace.durationMs - held.count();
            }
        } else if (Problem& known = problems[byGroup.value(group)]; !known.keys.contains(key.key)) {
            known.keys += key.key;
            known.verdict.holdsData = known.verdict.holdsData || key.holdsData;
            known.isWaiterCountExact = false;
        }
    }
    return problems;
}

} // namespace lockscope::rules
