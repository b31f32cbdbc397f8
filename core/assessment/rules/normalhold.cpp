// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/rules.h"

#include "assessment/thresholds.h"
#include "families/model/operatortoken.h"
#include "locks/jobstate.h"

#include <QDateTime>

namespace lockscope::rules {

namespace {

/// A leader with a long lease renews rarely, so its silence counts only once it has used half of the lease.
bool hasLeaderMissedRenewal(const Hold& hold)
{
    const HoldFacts& facts = hold.facts;
    return facts.liveness == Liveness::Silent
        && (!hold.record.hasDeadline()
            || std::max(facts.quietFor, facts.estimatedAge) > hold.record.remaining(hold.now) + threshold::slack);
}

} // namespace

bool isTakenOver(const LockRecord& record)
{
    return record.hasToken && record.hasDeadline() && isOperatorToken(record.token)
        && (!record.extras->holders || record.extras->holders->size() <= 1);
}

bool isLongHoldNormal(const Hold& hold)
{
    const HoldFacts& facts = hold.facts;
    if (isTakenOver(hold.record) || hold.role.role == LockRole::None)
        return true;
    if (jobStateOf(hold.record) == JobState::Missing)
        return false;
    // The holder of a queued job's lock is whichever process runs the job later.
    const bool needsHolder = hold.role.role != LockRole::QueuedJob && hold.role.role != LockRole::Throttle;
    if (needsHolder && (facts.liveness == Liveness::Gone || facts.haveRenewalsStopped))
        return false;
    const std::optional<qint64> deadlineMs = hold.record.hasDeadline() ? std::nullopt : storedDeadlineMs(hold.record);
    const bool isValidByValue = deadlineMs && *deadlineMs > QDateTime::currentMSecsSinceEpoch();
    const bool willExpire = hold.record.hasDeadline() || isValidByValue;
    if (hold.role.role == LockRole::Leader)
        return !hasLeaderMissedRenewal(hold);
    if (hold.role.usualHold.count() > 0)
        return hold.fitsDeclaredHold() && !(needsHolder && facts.hasMissedRenewals());
    switch (hold.role.role) {
    case LockRole::Schedule:
        return isValidByValue || (willExpire && hold.length() != HoldLength::LongerThanPeers);
    case LockRole::Throttle:
        return willExpire && !hold.outlastsExpiringPeers();
    case LockRole::QueuedJob:
        return true;
    default:
        return isValidByValue && !facts.isContended;
    }
}

} // namespace lockscope::rules
