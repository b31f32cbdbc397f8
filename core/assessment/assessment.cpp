// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessment.h"

#include "assessment/rules/rules.h"
#include "assessment/suspicions.h"
#include "assessment/thresholds.h"
#include "families/selectedkey.h"
#include "locks/ownholds.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr int lowestProblemScore = 76;

/// A finding about earlier holds explains this hold only if it is about to expire as they did.
bool explainsHold(const RuleFinding& finding, const rules::Hold& hold)
{
    if (!finding.traced || finding.rule == Rule::WaitCycle)
        return true;
    return finding.rule == Rule::WorkOutlastsTtl && hold.facts.liveness != Liveness::Alive && hold.record.hasDeadline()
        && hold.record.remaining(hold.now) <= std::max(hold.facts.heldFor, threshold::longestSignValidity);
}

/// An old hold that keeps clients out is blocking rather than abandoned. It stays abandoned until that is established,
/// so that its first waiters do not withdraw the warning.
bool yieldsToBlocking(Rule rule, const rules::Hold& hold)
{
    const bool restsOnAge = rule == Rule::NoTtl || rule == Rule::LongerThanPeers;
    return restsOnAge && hold.keepsClientsOut() && rules::noHandover(hold);
}

/// A deadlock explains the age of its holds. Once it is broken, their holders need time to finish their work.
bool isExcusedByDeadlock(Rule rule, const rules::Hold& hold)
{
    const SteadyTime brokenAt = hold.evidence().deadlockBrokenAt;
    const bool restsOnAge = rule == Rule::NoHandover || rule == Rule::NoTtl || rule == Rule::LongerThanPeers;
    return restsOnAge && brokenAt != unknownTime && hold.now < brokenAt + threshold::blockingHold;
}

/// The rules judge the key as a whole, but a young member may be alive beside the dead ones.
bool needsCommonAge(Rule rule, const rules::Hold& hold)
{
    return hold.record.extras->hasMixedAges && problemKindOf(rule) == ProblemKind::Abandoned;
}

/// Every rule runs. The problem finder reports the findings of a trace whether or not they come first here.
std::optional<RuleFinding> firstFindingOf(const rules::Hold& hold)
{
    const auto rank = [&hold](const RuleFinding& finding) {
        return std::tuple(finding.severity == TraceSeverity::Info, !explainsHold(finding, hold), finding.rule);
    };
    std::optional<RuleFinding> first;
    for (const rules::HoldRule rule : rules::holdRules) {
        const std::optional<RuleFinding> found = rule(hold);
        const bool applies = found && !yieldsToBlocking(found->rule, hold) && !isExcusedByDeadlock(found->rule, hold)
            && !needsCommonAge(found->rule, hold);
        if (applies && (!first || rank(*found) < rank(*first)))
            first = found;
    }
    return first;
}

} // namespace

Assessment assess(const LockRecord& record, SteadyTime now)
{
    const bool isConfirmed = record.state != LockState::Stale;
    const SteadyTime asOf = isConfirmed ? now : std::min(now, record.verifiedAt);
    Assessment verdict;
    static_cast<HoldFacts&>(verdict) = holdFactsOf(record, asOf);
    if (const std::optional<RuleFinding> first
        = mayHaveProblem(record) ? firstFindingOf({ record, verdict, roleOf(record), asOf }) : std::nullopt) {
        verdict.problem = problemKindOf(first->rule);
        verdict.rule = first->rule;
        verdict.severity = first->severity;
        verdict.certainty = verdict.isPresumed ? TraceCertainty::Probable : first->certainty;
        verdict.finding = first->traced;
        if (first->traced && first->traced->seenAt != unknownTime)
            verdict.findingAge = std::chrono::duration_cast<Milliseconds>(now - first->traced->seenAt);
    }
    if (!isConfirmed)
        verdict.liveness = Liveness::Unknown;
    return verdict;
}

Assessment assess(const LockRecord& record)
{
    const SteadyTime polled = record.extras->doubts ? record.extras->doubts->lastPolled : unknownTime;
    return assess(record, std::max({ record.verifiedAt, polled, evidenceIn(record).reviewedAt }));
}

bool mayHaveProblem(const LockRecord& record)
{
    const LockExtras& extras = *record.extras;
    // A default lease is checked last, because it needs a lookup.
    const auto isUnrenewed = [&record] {
        return record.renewals == 0 && record.verifiedAt - record.firstSeen >= threshold::shortestSilence
            && mustBeRenewed(record);
    };
    const bool hasEvidence = !record.hasDeadline() || extras.evidence || extras.waiters > 0
        || (extras.rhythm && extras.rhythm->overdue > 0)
        || (extras.doubts
            && (extras.doubts->isPolled() || extras.doubts->link == HolderLink::Gone || extras.doubts->usualHoldMs > 0
                || extras.doubts->hasInferredStop()))
        || isUnrenewed();
    return hasEvidence && record.state != LockState::Minority && (extras.evidence || !isPossible(record))
        && !isOnlySelected(record) && !isOwnHold(record);
}

bool isLongHoldNormal(const LockRecord& record, SteadyTime now)
{
    if (isOwnHold(record))
        return true;
    KnownRole role = roleOf(record);
    // The table asks for every changed lock, and no measurement excuses an ordinary mutex.
    if (role.role == LockRole::Mutex && role.usualHold.count() == 0 && record.hasDeadline())
        return rules::isTakenOver(record);
    const HoldFacts facts = holdFactsOf(record, now);
    return rules::isLongHoldNormal({ record, facts, std::move(role), now });
}

std::optional<SignFinding> unusualSign(const LockRecord& record, Sign sign, SteadyTime now)
{
    const std::optional<SignFinding> found = rules::signOf(record, sign);
    if (!found || (sign == Sign::MissingTtl && now < oldWithoutTtlFrom(record)) || isLongHoldNormal(record, now))
        return {};
    return found;
}

int stuckScore(const LockRecord& record)
{
    int suspicion = std::min(suspicionScore(record), lowestBlockingScore - 1);
    const std::optional<Assessment> assessed = mayHaveProblem(record) ? std::optional(assess(record)) : std::nullopt;
    // This rule has already found that the hold is not normal, and can apply to a whole table at once.
    const bool isOutlier = assessed && assessed->problem && assessed->rule == Rule::LongerThanPeers;
    // The lock of a lost job stays forever, so a library's role alone does not clear a lock without a TTL.
    if (suspicion > 0 && !isOutlier && isLongHoldNormal(record, record.verifiedAt)
        && (record.hasDeadline() || knownRoleOf(record.key, record.family).source != RoleSource::Family))
        suspicion = 0;
    if (!assessed)
        return suspicion;
    const Assessment& verdict = *assessed;
    // A misuse and a lost lock are about earlier holds.
    if (!verdict.isWarning() || verdict.problem == ProblemKind::Misuse || verdict.problem == ProblemKind::Lost)
        return suspicion;
    if (verdict.problem == ProblemKind::Deadlock)
        return 100;
    if (verdict.isContended)
        return lowestBlockingScore + std::clamp(verdict.waiters, 0, 9);
    // Weak suspicions keep their order when they are raised to the lowest score of a problem.
    return std::max(suspicion, lowestProblemScore + suspicion / 20);
}

bool isProbablyStuck(const LockRecord& record)
{
    if (isPossible(record))
        return false;

    // The list asks twice for each change, and a verdict can only raise the score of a suspicion that nothing excuses.
    const bool isSuspect = suspicionScore(record) > 0 && !isLongHoldNormal(record, record.verifiedAt);
    return isSuspect || stuckScore(record) > 0;
}

SteadyTime oldWithoutTtlFrom(const LockRecord& record)
{
    const LockDoubts* doubts = record.extras->doubts.get();
    if (!rules::missingTtl(record))
        return SteadyTime::max();
    const bool isConnected = doubts && doubts->link == HolderLink::Connected;
    return record.heldSince() + (isConnected ? threshold::oldWithoutTtlIfConnected : threshold::oldWithoutTtl);
}

SteadyTime agesWithoutTtlAt(const LockRecord& record)
{
    SteadyTime earliest = SteadyTime::max();
    if (record.hasDeadline())
        return earliest;

    for (const SteadyTime start : { record.heldSince(), record.surelyHeldSince() }) {
        for (const SteadyTime aged :
            { start + threshold::oldWithoutTtl, start + threshold::oldWithoutTtlIfConnected }) {
            if (aged > record.verifiedAt)
                earliest = std::min(earliest, aged);
        }
    }
    return earliest;
}

bool hasAgedWithoutTtl(const LockRecord& record, SteadyTime now) { return agesWithoutTtlAt(record) <= now; }

} // namespace lockscope
