// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertcondition.h"

#include "assessment/earlierage.h"
#include "assessment/holdidentity.h"
#include "base/config/typedbytes.h"
#include "families/publictoken.h"
#include "locks/renewedtoken.h"
#include "recording/recordedlock.h"

namespace lockscope {

namespace {

LockDoubts merged(LockDoubts now, const LockDoubts& before, bool isRenewed, SteadyTime verifiedAt)
{
    if (now.link == HolderLink::Unknown && !now.isLinkUnobserved()) {
        now.link = before.link;
        now.identity = before.identity;
        now.address = before.address;
        now.lastConnected = before.lastConnected;
        now.goneSince = before.goneSince;
    }
    if (now.holdLength() == HoldLength::Unknown && before.usualHoldMs != 0
        && !(isRenewed && before.holdLength() == HoldLength::LongForItsTtl)) {
        now.usualHoldMs = before.usualHoldMs;
        now.usualHolds = before.usualHolds;
        now.holdFactorLog2 = before.holdFactorLog2;
        now.pattern = before.pattern;
    }
    // A new watch needs some seconds to see the polling again.
    constexpr auto longestCarriedPolling = std::chrono::minutes(2);
    if (!now.isPollingKnown && !now.isPollingUnobserved() && before.isPolled()
        && verifiedAt - before.lastPolled < longestCarriedPolling) {
        now.polledSince = before.polledSince;
        now.lastPolled = before.lastPolled;
    }
    return now;
}

/// The sign that a condition selects.
std::optional<Sign> signOfCondition(AlertCondition condition)
{
    if (condition == AlertCondition::WaitersPile)
        return Sign::QueuedWaiters;
    if (condition == AlertCondition::Polled)
        return Sign::Polling;
    const std::optional<SuspicionKind> kind = suspicionOf(condition);
    return kind ? std::optional(Sign(*kind)) : std::nullopt;
}

bool isStuckByVerdict(const LockRecord& record, SteadyTime now)
{
    const Assessment verdict = mayHaveProblem(record) ? assess(record, now) : Assessment();
    return verdict.isWarning()
        && (verdict.problem == ProblemKind::Blocking || verdict.problem == ProblemKind::Abandoned);
}

bool selectsFinding(const AlertRule& rule, const LockRecord& record, SteadyTime now)
{
    if (const std::optional<Sign> sign = signOfCondition(rule.condition)) {
        const std::optional<SignFinding> found = unusualSign(record, *sign, now);
        return found && (found->count == 0 || found->count >= rule.number);
    }
    if (rule.condition == AlertCondition::Deadlock)
        return record.extras->evidence && assess(record, now).problem == ProblemKind::Deadlock;
    return rule.condition != AlertCondition::Blocking || isStuckByVerdict(record, now);
}

} // namespace

bool countsLocks(AlertCondition condition)
{
    return condition == AlertCondition::MoreThan || condition == AlertCondition::FewerThan;
}

bool isToldByRecord(AlertCondition condition)
{
    return !countsLocks(condition) && condition != AlertCondition::FenceBack && condition != AlertCondition::Lost
        && condition != AlertCondition::LeaseExpired && condition != AlertCondition::Failing
        && condition != AlertCondition::TraceFinding;
}

std::optional<SuspicionKind> suspicionOf(AlertCondition condition)
{
    switch (condition) {
    case AlertCondition::HeldLong:
        return SuspicionKind::HeldLong;
    case AlertCondition::HolderGone:
        return SuspicionKind::HolderGone;
    case AlertCondition::RenewalsMissed:
        return SuspicionKind::MissedBeats;
    case AlertCondition::NoTtl:
        return SuspicionKind::NoTtl;
    default:
        return {};
    }
}

bool holdsFor(const AlertRule& rule, const LockRecord& record, SteadyTime now)
{
    return selectsFinding(rule, record, now) && rule.filter.accepts(record, now);
}

bool reportsStuckHolds(const AlertRule& rule)
{
    return rule.isShipped
        && (signOfCondition(rule.condition) || rule.condition == AlertCondition::Blocking
            || rule.condition == AlertCondition::Deadlock);
}

bool continuesFor(const AlertRule& rule, const LockRecord& record, SteadyTime now)
{
    const HoldEvidence* evidence = record.extras->evidence.get();
    const bool hasQueue = (evidence ? evidence->queuedWaiters : record.extras->waiters) > 0;
    return rule.condition == AlertCondition::Polled && hasQueue && isStuckByVerdict(record, now)
        && rule.filter.accepts(record, now);
}

bool isCoveredByEarlierRule(const LockRecord& record, SteadyTime now)
{
    static const QList<AlertRule> shipped = shippedAlertRules();
    return std::ranges::any_of(
        shipped, [&](const AlertRule& rule) { return signOfCondition(rule.condition) && holdsFor(rule, record, now); });
}

bool hasSameHolder(const LockRecord& before, const LockRecord& now)
{
    const auto isPrintOf = [](const QByteArray& print, const QByteArray& token) {
        return isFingerprint(print) && print == shownPrint(tokenPrintOf(token));
    };
    // What is remembered of a secret has no token.
    if (!before.hasToken && PublicToken(now).isSecret())
        return true;
    return before.hasToken == now.hasToken
        && (continuesToken(before, now) || isPrintOf(before.token, now.token) || isPrintOf(now.token, before.token));
}

Sameness compareWithEarlier(const LockRecord& before, const LockRecord& now)
{
    if (!hasSameHolder(before, now))
        return Sameness::Different;
    // The earlier record may have only the token's fingerprint, and its ID belongs to another watch.
    const HoldIdentity current = holdIdentityOf(now);
    const HoldIdentity earlier { .database = now.database,
        .key = now.key,
        .tokenIds = current.tokenIds,
        .observedAt = before.verifiedAt == SteadyTime() ? unknownTime : before.verifiedAt,
        .deadline = before.deadline,
        .isRenewed = before.renewals > 0 || before.extras->rhythm };
    const Sameness sameness = compareHolds(earlier, current);
    return sameness == Sameness::CannotTell && !mayContinue(earlier, current) ? Sameness::Different : sameness;
}

SharedLock withEarlierKnowledge(const SharedLock& record, const LockRecord& before, bool isPresumed)
{
    const bool isOlder = before.surelyHeldSince() < record->heldSince();
    const bool hasCounted = record->extras->waiters < 0 && before.extras->waiters >= 0;
    if (!isOlder && !hasCounted && !before.extras->doubts && !before.extras->rhythm)
        return record;
    LockRecord known = *record;
    if (hasCounted)
        known.extras.set(&LockExtras::waiters, before.extras->waiters);
    if (isOlder) { // a lower bound: the acquisition itself was not seen by this watch
        known.acquiredAt = unknownTime;
        const bool isDoubted = isPresumed || before.ageDoubt == AgeDoubt::Rewritten;
        adoptEarlierAge(known, observationSince(before.surelyHeldSince(), known.ageDoubt),
            isDoubted ? AgeTrust::Presumed : AgeTrust::Proven);
    }
    if (before.extras->doubts)
        known.extras.set(&LockExtras::doubts,
            std::make_shared<const LockDoubts>(merged(known.extras->doubts ? *known.extras->doubts : LockDoubts(),
                *before.extras->doubts, known.renewals > 0, known.verifiedAt)));
    if (!known.extras->rhythm)
        known.extras.set(&LockExtras::rhythm, before.extras->rhythm);
    return SharedLock(std::move(known));
}

} // namespace lockscope
