// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/periodrules.h"

#include "assessment/thresholds.h"
#include "families/familyregistry.h"
#include "families/lockrole.h"

namespace lockscope::rules {

/// The lock changes hands, but it is nearly always held and refuses most attempts. Clients that give up, or whose
/// attempts cannot be linked, show no long wait.
std::vector<Problem> saturated(const TraceReport& trace)
{
    std::vector<Problem> problems;
    for (const TracedLock& lock : trace.locks) {
        const qint64 heldPercent
            = std::min<qint64>(100 * lock.heldTotalMs / std::max<qint64>(trace.durationMs, 1), 100);
        const bool areWaitsMeasured = lock.waitTotalMs > 0 && lock.isWaiterCountExact;
        // Each release but the first follows an acquisition, even if the trace did not recognize it.
        const qint64 handovers = std::max<qint64>(lock.acquisitions, lock.releases - 1);
        if (areWaitsMeasured || lock.releases < threshold::saturatedReleases
            || heldPercent < threshold::saturatedPercent
            || lock.failedAttempts < threshold::saturatedRefusals * handovers
            || knownRoleOf(lock.key, FamilyRegistry::instance().byName(lock.family.toUtf8())).role != LockRole::Mutex)
            continue;
        Problem& problem = problems.emplace_back(tracedProblem(Rule::Saturated, TraceSeverity::Info, lock));
        problem.values = { .count = lock.acquisitions, .refusals = lock.failedAttempts, .heldPercent = heldPercent };
        problem.startedAtMs = trace.startedMs;
    }
    return problems;
}

} // namespace lockscope::rules
