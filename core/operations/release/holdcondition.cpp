// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/holdcondition.h"

#include "assessment/holdidentity.h"
#include "families/model/lockholders.h"
#include "locks/evidence/holdevidence.h"
#include "operations/inspect/inspectionrecord.h"
#include "operations/model/operationtext.h"
#include "table/holdermatch.h"

#include <algorithm>

namespace lockscope {

namespace {

/// `hold` with everything that one read of its key reveals.
LockRecord updatedByRead(LockRecord hold, const LockInspection& found)
{
    const LockRecord read = recordOf(found);
    // Two readings of one deadline differ slightly, which must not move a lock across a threshold.
    if (!hold.hasDeadline() || !read.hasDeadline() || std::chrono::abs(hold.deadline - read.deadline) > holdTolerance)
        hold.deadline = read.deadline;
    hold.state = read.state;
    hold.verifiedAt = std::max(hold.verifiedAt, found.at);
    if (holderCountOf(hold) < 2)
        hold.mode = read.mode;
    if (read.extras->waiters >= 0) {
        // A read sees the queue, but not the clients that poll.
        const HoldEvidence* evidence = hold.extras->evidence.get();
        hold.extras.set(&LockExtras::waiters, std::max(read.extras->waiters, evidence ? evidence->waiterCount : 0));
    }
    return hold;
}

bool selectsHolder(const LockFilter& filter, const LockRecord& lock, const QByteArray& token, SteadyTime now)
{
    return (listedHolders(lock).size() < 2 && filter.accepts(lock, now))
        || matchingHolders(filter, lock, now).contains(token);
}

} // namespace

HoldCondition::HoldCondition(LockFilter filter, LockRecord selected, QByteArrayList tokens, SteadyTime now)
    : m_filter(std::move(filter))
    , m_selected(std::move(selected))
    , m_tokens(std::move(tokens))
    , m_selectedAt(now)
{
    const auto acceptsSuccessor = [this, now] {
        LockRecord successor = recordOf(inspectionOf(m_selected, {}, now));
        successor.deadline = m_selected.deadline;
        successor.state = m_selected.state;
        successor.ownVerdict = m_selected.ownVerdict;
        return selectsHolder(m_filter, successor, m_tokens.value(0), now);
    };
    m_needsContinuity = !m_filter.ageThresholds().isEmpty() || (!hasOwnToken(m_selected) && !acceptsSuccessor());
}

bool HoldCondition::isWatchedAs(const SharedLock& latest) const
{
    return latest && latest->id.isValid() && m_selected.id.isValid() && !m_selected.isReadOnce;
}

bool HoldCondition::isContinuedBy(const SharedLock& latest) const
{
    // The record of a lock with several holders describes none of them.
    return !isWatchedAs(latest) || holderCountOf(m_selected) > 1 || holderCountOf(*latest) > 1
        || compareHolds(holdIdentityOf(m_selected), holdIdentityOf(*latest)) == Sameness::Same;
}

bool HoldCondition::isMetBy(const LockInspection& found, const QByteArray& token, const SharedLock& latest) const
{
    if (m_selected.hasToken && !m_tokens.contains(token))
        return true;
    const bool usesLatest = isWatchedAs(latest) && holderCountOf(m_selected) < 2;
    const LockRecord hold = updatedByRead(provenRecord(usesLatest ? *latest : m_selected), found);
    return selectsHolder(m_filter, hold, token, std::max(found.at, m_selectedAt));
}

bool hasOwnToken(const LockRecord& hold)
{
    return hold.hasToken && identifiesHold(tokenScopeOf(hold.token, hold.type, hold.family));
}

Error unmetConditionError()
{
    return makeError(
        ErrorKind::Usage, OperationText::tr("the lock was skipped because it no longer matches the filter"));
}

} // namespace lockscope
