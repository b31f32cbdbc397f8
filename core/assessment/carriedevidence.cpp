// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/carriedevidence.h"

#include "assessment/thresholds.h"

namespace lockscope {

namespace {

/// Whether the evidence is worth showing, marked as presumed, for a hold that compareHolds() cannot tell from its own.
bool mayPresume(const HoldEvidence& hold, const HoldIdentity& earlier, const HoldIdentity& observed)
{
    // A lock that is old by its own idle time needs no presumption.
    if (isUntouchedSince(earlier, observed))
        return observed.observedAt - observed.touchedAt < threshold::oldWithoutTtl;
    // Without waiters, only the holder can have accessed the key.
    if (hold.deadline == noDeadline && hold.waiterCount <= 0 && !hold.wasPolled && hold.lastSign == unknownTime)
        return false;
    // The holds of a deadlock cannot end by themselves, however briefly they were observed.
    const bool isLong = identifiesHold(observed.scope) || !hold.findings.isEmpty()
        || hold.observedUntil - hold.heldSince >= threshold::blockingHold;
    return mayContinue(earlier, observed) && isLong
        && observed.observedAt - hold.observedUntil <= threshold::longestPresumedGap;
}

} // namespace

HoldEvidence holderEvidenceOf(const HoldEvidence& hold, SteadyTime heldSince)
{
    HoldEvidence holder;
    holder.holders = hold.holders;
    holder.blockedClients = hold.blockedClients;
    holder.holdsData = hold.holdsData;
    holder.lease = hold.lease;
    holder.isLeaseFromHolder = hold.isLeaseFromHolder;
    holder.renewalInterval = hold.renewalInterval;
    holder.observedUntil = hold.observedUntil;
    holder.heldSince = heldSince;
    holder.deadlockBrokenAt = hold.deadlockBrokenAt;
    holder.deadline = hold.isExtendedByOthers ? noDeadline : hold.deadline;
    holder.deadlineError = hold.deadlineError;
    return holder;
}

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
        if (!hold.isPresumed()) {
            hold.provenUntil = hold.observedUntil;
            hold.presumedFrom = std::max(observed.observedAt, hold.observedUntil);
        }
        return hold;
    }
    if (!identifiesHold(observed.scope))
        return {};
    return holderEvidenceOf(hold, observed.heldSince == unknownTime ? now : observed.heldSince);
}

} // namespace lockscope
