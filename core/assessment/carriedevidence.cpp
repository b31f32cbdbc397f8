// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/carriedevidence.h"

#include "assessment/thresholds.h"

namespace lockscope {

namespace {

/// Whether the evidence is worth showing, marked as presumed, for a hold that compareHolds() cannot tell from its own.
bool mayPresume(const HoldEvidence& hold, const HoldIdentity& earlier, const HoldIdentity& observed)
{
    const bool hasNoTtl = hold.deadline == noDeadline && observed.deadline == noDeadline;
    // Idle times have a resolution of one second, so they cannot prove that Lockscope's own read was the last access.
    if (hasNoTtl && observed.heldSince != unknownTime
        && observed.heldSince <= hold.observedUntil + 3 * threshold::slack)
        return true;
    const bool isLong
        = identifiesHold(observed.scope) || hold.observedUntil - hold.heldSince >= threshold::blockingHold;
    return mayContinue(earlier, observed) && isLong
        && observed.observedAt - hold.observedUntil <= threshold::longestPresumedGap;
}

/// What remains true of a client that may have released the lock and acquired it again.
HoldEvidence holderEvidenceOf(const HoldEvidence& hold, SteadyTime heldSince)
{
    HoldEvidence holder;
    holder.holders = hold.holders;
    holder.lease = hold.lease;
    holder.isLeaseFromHolder = hold.isLeaseFromHolder;
    holder.renewalInterval = hold.renewalInterval;
    holder.observedUntil = hold.observedUntil;
    holder.heldSince = heldSince;
    holder.deadline = hold.isExtendedByOthers ? noDeadline : hold.deadline;
    return holder;
}

} // namespace

std::optional<HoldEvidence> carriedEvidence(
    HoldEvidence hold, const HoldIdentity& earlier, const HoldIdentity& observed, SteadyTime now)
{
    const Sameness sameness = compareHolds(earlier, observed);
    if (sameness == Sameness::Different)
        return {};
    const bool hasLapsed = hold.isPresumed() && now - hold.presumedFrom > threshold::longestPresumption
        && (hold.waiterCount > 0 || hold.wasPolled);
    if (!hasLapsed && sameness == Sameness::Same)
        return hold;
    if (!hasLapsed && mayPresume(hold, earlier, observed)) {
        hold.presumedFrom = hold.isPresumed() ? hold.presumedFrom : std::max(observed.observedAt, hold.observedUntil);
        return hold;
    }
    if (!identifiesHold(observed.scope))
        return {};
    return holderEvidenceOf(hold, observed.heldSince == unknownTime ? now : observed.heldSince);
}

} // namespace lockscope
