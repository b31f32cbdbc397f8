// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/earlierage.h"

#include "assessment/holdfacts.h"

namespace lockscope {

namespace {

/// Without a TTL, AgeDoubt::Rewritten tells the rules that the hold may be new, so they ignore its age. An unchanged
/// token does not justify that.
AgeDoubt doubtOfUnprovenAge(const LockRecord& lock, AgeTrust trust)
{
    const bool mayBeNewHold = trust == AgeTrust::Presumed || (trust == AgeTrust::SameToken && lock.hasDeadline());
    return mayBeNewHold ? AgeDoubt::Rewritten : AgeDoubt::Unchecked;
}

void adoptAgeInRecord(LockRecord& lock, const LockRecord& earlier, AgeTrust trust)
{
    const SteadyTime ownFirstSeen = lock.firstSeen;
    // A recording does not say whether an idle time was reliable, but the server is the same.
    if (earlier.ageDoubt != AgeDoubt::Unchecked || lock.idleSeconds() <= 1)
        lock.ageDoubt = earlier.ageDoubt;
    lock.firstSeen = earlier.firstSeen;
    lock.packedIdle = earlier.packedIdle;
    if (earlier.acquiredAt != unknownTime) {
        lock.acquiredAt = earlier.acquiredAt;
        lock.isAcquiredAtEarliest = earlier.isAcquiredAtEarliest;
    }
    if (trust == AgeTrust::Proven)
        return;

    // A release takes `firstSeen` as proven unless the doubt is AgeDoubt::Rewritten, so with any other doubt, the
    // earlier part of the age becomes an idle time.
    const SteadyTime start = lock.surelyHeldSince();
    lock.acquiredAt = unknownTime;
    lock.ageDoubt = doubtOfUnprovenAge(lock, trust);
    const bool isIdleTime = lock.ageDoubt != AgeDoubt::Rewritten;
    lock.firstSeen = isIdleTime ? ownFirstSeen : start;
    lock.setIdleSeconds(isIdleTime ? std::chrono::ceil<std::chrono::seconds>(ownFirstSeen - start).count() : -1);

    // An observed hold must not then be shown as a mere last use of the key.
    if (isIdleTime && earlier.idleSeconds() <= 1)
        lock.extras.set(&LockExtras::presumedSince, start);
}

void adoptAgeInEvidence(LockRecord& lock, const LockRecord& earlier, AgeTrust trust)
{
    HoldEvidence evidence = evidenceIn(lock);
    if (!lock.extras->evidence) {
        evidence.observedUntil = lock.verifiedAt;
        evidence.queuedWaiters = lock.extras->waiters;
    }
    evidence.heldSince = earlier.surelyHeldSince();

    if (trust == AgeTrust::Presumed && !evidence.isPresumed())
        evidence.presumedFrom = lock.firstSeen;
    else if (trust == AgeTrust::Unchecked || trust == AgeTrust::SameToken)
        lock.ageDoubt = doubtOfUnprovenAge(lock, trust);
    lock.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(std::move(evidence)));
}

} // namespace

LockRecord observationSince(SteadyTime start, AgeDoubt doubt)
{
    LockRecord observation;
    observation.firstSeen = start;
    observation.ageDoubt = doubt;
    return observation;
}

void adoptEarlierAge(LockRecord& lock, const LockRecord& earlier, AgeTrust trust, AgeCarrier carrier)
{
    if (carrier == AgeCarrier::Record)
        adoptAgeInRecord(lock, earlier, trust);
    else
        adoptAgeInEvidence(lock, earlier, trust);
}

} // namespace lockscope
