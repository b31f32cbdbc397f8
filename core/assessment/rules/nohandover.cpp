// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/rules.h"

#include "assessment/thresholds.h"
#include "families/heuristics/plainfamily.h"
#include "families/libraryhabits.h"
#include "families/lockrole.h"
#include "families/model/ownerhints.h"
#include "locks/jobstate.h"
#include "locks/names/leadername.h"
#include "locks/names/namewords.h"

namespace lockscope::rules {

namespace {

/// Whether the holds of the group were all of this lock, and ended without an operator.
bool isTakenInTurns(const Hold& hold)
{
    return hold.length() != HoldLength::LongerThanPeers
        && hold.evidence().longestHoldOfGroup < threshold::quickestOperator
        && groupPatternOf(hold.record.key) == hold.record.key;
}

bool isUsualHold(const Hold& hold)
{
    if (hold.facts.hasMissedRenewals())
        return false;

    const HoldEvidence& evidence = hold.evidence();
    // Refused clients lose nothing by a hold as long as others that ended normally. Waiting clients would.
    const bool hasPeers = (hold.facts.isOnlyRefused() || isTakenInTurns(hold)) && !habitsOf(hold.record).mixesJobs;
    const Milliseconds longest
        = std::max(evidence.longestHold, hasPeers ? evidence.longestHoldOfGroup : Milliseconds(0));
    // The watch compares only the part of the hold that it has seen.
    const Milliseconds declared = hold.role.usualHold;
    const bool exceedsDeclared
        = declared.count() > 0 && hold.facts.estimatedAge > threshold::unusualHoldFactor * declared;
    return (hold.length() == HoldLength::LikePeers && !hold.outlastsExpiringPeers() && !exceedsDeclared)
        || std::max(hold.facts.heldFor, hold.facts.estimatedAge) < threshold::unusualHoldFactor * longest;
}

bool isLongHold(const Hold& hold)
{
    const HoldFacts& facts = hold.facts;
    const HoldEvidence& evidence = hold.evidence();
    // Nobody is known to wait, so there is time to measure the hold.
    if (facts.heldFor >= threshold::blockingHold || facts.isOnlyRefused())
        return facts.heldFor >= threshold::blockingHold;
    if (facts.estimatedAge >= threshold::blockingHold)
        return true;
    if (facts.heldFor < threshold::blockingHoldOfUnknownAge || evidence.isStartKnown)
        return false;
    if (hold.record.heldBound(hold.now) != HeldBound::AtLeast && !hasGuessedAge(hold.record))
        return hold.record.heldFor(hold.now) >= threshold::oldToken;
    // The lock may have its library's watchdog, whose next renewal would withdraw this guess.
    if (const std::optional<LeaseDefaults>& defaults = habitsOf(hold.record).lease;
        defaults && hold.record.hasDeadline() && Milliseconds(hold.record.lease) <= defaults->ttl)
        return false;
    // Neither the holder nor the TTL says how long the lock was held before the trace.
    const bool hasAgeEstimate = hold.record.hasDeadline() && evidence.lease.count() > 0
        && hold.record.remaining(hold.now) <= evidence.lease + threshold::slack;
    return evidence.waiterCount > 0 && facts.lastSign == unknownTime && !hasAgeEstimate;
}

/// A trace that has just begun sees every waiter as new, so it must not cancel the waiters that the watch has seen.
bool hasOnlyNewWaiters(const Hold& hold)
{
    const HoldEvidence& evidence = hold.evidence();
    const bool isPolled = hold.record.extras->doubts && hold.record.extras->doubts->isPolled();
    return !isPolled && evidence.queuedWaiters <= 0 && evidence.waiterCount > 0 && !hold.facts.isOnlyRefused()
        && (evidence.waitingSince == unknownTime || hold.now - evidence.waitingSince < threshold::slack);
}

/// A trace has found that the polling consists of reads that a status page would send too. Unless the hold is unusual
/// in itself, that is only a lead.
bool mayOnlyBeWatched(const Hold& hold)
{
    const HoldEvidence& evidence = hold.evidence();
    const bool hasOnlyReads = evidence.doWaitersOnlyRead && evidence.waiterCount < 0 && hold.facts.waiters < 0
        && hold.facts.refusals < threshold::blockingRefusals;
    const bool isComparable = hold.length() == HoldLength::LongerThanPeers || hold.role.usualHold.count() > 0;
    return hasOnlyReads && !isComparable && evidence.isTraced()
        && hold.now - evidence.tracedUntil <= threshold::explainedReads;
}

/// The lock of a deleted job refuses duplicates just as that of a scheduled job does.
bool isOfUnverifiedJob(const Hold& hold)
{
    return hold.role.role == LockRole::QueuedJob && hold.role.source == RoleSource::Family
        && jobStateOf(hold.record) == JobState::Unknown && hold.facts.refusals >= threshold::blockingRefusals
        && hold.facts.heldFor > threshold::unusualJobFactor * hold.evidence().longestHoldOfGroup;
}

TraceSeverity handoverSeverity(const Hold& hold)
{
    const HoldFacts& facts = hold.facts;
    const bool mayBeLeader = hold.role.source != RoleSource::Declared
        && (hold.record.hasDeadline() ? facts.mayStillRenew() : facts.liveness == Liveness::Alive)
        && hold.length() != HoldLength::LongerThanPeers && isLeaderName(hold.record.key);
    const bool haveClientsMovedOn = hold.evidence().isGroupGrowing && hold.evidence().waiterCount == 0;
    const bool mayBePermanent
        = hold.evidence().lease.count() == 0 && !hasLockLikeName(hold.record.key) && !hold.record.extras->isMarked;
    // Without a trace, refused attempts look like polling.
    const bool mayDeduplicate = hold.role.source == RoleSource::Observed && (facts.isOnlyRefused() || facts.waiters < 0)
        && facts.lastSign == unknownTime && (hold.record.hasDeadline() || mayBePermanent)
        && (hold.evidence().isGroupNeverReleased || haveClientsMovedOn);
    if (mayBeLeader || mayDeduplicate || isTakenOver(hold.record) || !hold.keepsClientsOut())
        return TraceSeverity::Info;
    return facts.heldFor >= threshold::criticalBlockingHold ? TraceSeverity::Critical : TraceSeverity::Warning;
}

} // namespace

/// Clients wait or are refused, and the lock has not changed hands for longer than is normal.
std::optional<RuleFinding> noHandover(const Hold& hold)
{
    const HoldFacts& facts = hold.facts;
    if (!facts.isContended || hasOnlyNewWaiters(hold) || mayOnlyBeWatched(hold) || !isLongHold(hold)
        || isUsualHold(hold))
        return {};
    if (isOfUnverifiedJob(hold))
        return RuleFinding { Rule::NoHandover, TraceSeverity::Info, TraceCertainty::Probable };
    // A take-over is deliberate, but the colleagues of its operator must be able to see why work has stopped.
    if (!isTakenOver(hold.record) && isLongHoldNormal(hold))
        return {};
    const bool isObserved = facts.waiters > 0 && !hold.evidence().doWaitersOnlyRead
        && facts.evidenceAge <= threshold::freshWaiters && facts.heldFor >= threshold::blockingHold;
    return RuleFinding { Rule::NoHandover, handoverSeverity(hold),
        isObserved ? TraceCertainty::Observed : TraceCertainty::Probable };
}

} // namespace lockscope::rules
