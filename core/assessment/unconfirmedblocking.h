// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/assessment.h"
#include "assessment/problemreport.h"
#include "assessment/thresholds.h"
#include "locks/renewalrhythm.h"

namespace lockscope {

/// Whether a hold that counts as blocking could also be normal, and only a trace or more time can tell: a dashboard
/// that reads the lock of a long job looks like polling, and workers that take turns wait as long as their turns last.
/// `verdict` is that of `record`. Any thread.
[[nodiscard]] inline bool isBlockingUnconfirmed(const LockRecord& record, const Assessment& verdict)
{
    const LockDoubts* doubts = record.extras->doubts.get();
    const HoldEvidence& evidence = evidenceIn(record);
    const bool isUnusual = (doubts && doubts->holdLength() == HoldLength::LongerThanPeers)
        || (verdict.liveness == Liveness::Silent && !evidence.isGroupNeverReleased);
    if (verdict.problem != ProblemKind::Blocking || isUnusual || roleOf(record).usualHold.count() > 0)
        return false;
    const Milliseconds longestTurn = std::max(evidence.longestHoldOfGroup, threshold::blockingHold);
    const bool mayBeTurn = !evidence.isTraced() || evidence.isStartKnown || record.acquiredAt != unknownTime;
    return verdict.waiters < 0 || (mayBeTurn && verdict.heldFor < threshold::unusualHoldFactor * longestTurn);
}

/// The same for all holds of a problem. A problem that only a trace can see may have ended since that trace.
[[nodiscard]] inline bool isBlockingUnconfirmed(const Problem& problem)
{
    if (problem.locks.empty())
        return problem.verdict.evidenceAge > threshold::freshWaiters;
    return std::ranges::all_of(
        problem.locks, [&problem](const SharedLock& lock) { return isBlockingUnconfirmed(*lock, problem.verdict); });
}

/// Whether a warning rests only on accesses that no trace has explained, to locks whose renewals are on time. Those
/// may be the attempts of a standby. A renewal that is late, but not yet missed, counts as on time. Any thread.
[[nodiscard]] inline bool mayOnlyHaveStandbys(const Problem& problem)
{
    const Assessment& verdict = problem.verdict;
    if (problem.rule != Rule::NoHandover || problem.severity == TraceSeverity::Info || problem.remembered
        || problem.ending == HoldEnd::Expired)
        return false;

    const bool isSlightlyLate = verdict.liveness == Liveness::Unknown && verdict.mayStillRenew()
        && verdict.quietFor <= silenceOf(verdict.renewalInterval) + verdict.renewalInterval;
    const bool isOnTime = verdict.wasRenewed && (verdict.liveness == Liveness::Alive || isSlightlyLate);
    return isOnTime && problem.waiters < 0 && verdict.refusals == 0;
}

} // namespace lockscope
