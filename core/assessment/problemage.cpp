// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/problemage.h"

#include <algorithm>

namespace lockscope {

namespace {

bool hasFallenSilentAfterRenewal(const HoldFacts& facts)
{
    return facts.wasRenewed && (facts.liveness == Liveness::Silent || facts.liveness == Liveness::Gone);
}

} // namespace

bool isDatedByLastRenewal(const Problem& problem)
{
    const bool isOfHolder
        = problem.rule == Rule::HolderGone || problem.rule == Rule::RenewalsStopped || problem.rule == Rule::NoHandover;
    return isOfHolder && problem.isAboutCurrentHolds() && hasFallenSilentAfterRenewal(problem.verdict);
}

Milliseconds problemAgeOf(const LockRecord& record, const Assessment& verdict, SteadyTime now)
{
    const bool blocksSinceStop = verdict.rule == Rule::NoHandover && hasFallenSilentAfterRenewal(verdict);
    if (verdict.rule != Rule::RenewalsStopped && verdict.rule != Rule::HolderGone && !blocksSinceStop)
        return verdict.heldFor;

    // The connection is the only sign of a holder that does not renew.
    const LockDoubts* doubts = record.extras->doubts.get();
    if (verdict.lastSign == unknownTime && doubts && doubts->link == HolderLink::Gone) {
        const auto goneFor = std::chrono::duration_cast<Milliseconds>(now - std::min(doubts->goneSince, now));
        return std::min(verdict.heldFor, goneFor);
    }
    return std::min(verdict.heldFor, verdict.quietFor);
}

} // namespace lockscope
