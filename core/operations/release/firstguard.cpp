// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/firstguard.h"

#include "families/model/lockholders.h"
#include "operations/release/guardedhold.h"
#include "operations/release/holdcondition.h"

namespace lockscope {

namespace {

HoldGuard::OnWrite onWriteOf(const ReleaseCandidate& candidate, const QByteArray& token, bool isPreviewed)
{
    using OnWrite = HoldGuard::OnWrite;
    if (candidate.expectedDeadline)
        return OnWrite::Refuse;

    // No confirmation can prove that a later hold matches the filter.
    const bool isProofNeeded = needsContinuity(candidate) && !isExpectedToRenew(candidate);
    if (isPreviewed && !isProofNeeded)
        return OnWrite::Ask;

    const bool canRepeat = candidate.canRepeat(token);
    const bool isOwnHold = !canRepeat && (!candidate.condition || !candidate.tokenParts.isEmpty()) && !isProofNeeded;
    const bool storesTime = storedMsOf(candidate.found.holders, token) > 0;
    return isOwnHold || (isExpectedToRenew(candidate) && !storesTime) ? OnWrite::Ignore : OnWrite::Refuse;
}

/// The last resort where writes were not tracked from before the scan. A refused SET NX counts as an access too.
bool wasAccessedSinceScan(const LockRecord& seen, const LockInspection& found)
{
    // Idle times are in whole seconds.
    constexpr auto idleResolution = std::chrono::seconds(2);
    if (!seen.isReadOnce || found.idleSeconds < 0 || (found.writes.isKnown() && found.writes.coversScan))
        return false;
    if (found.keepsIdleTime && found.idleSeconds < seen.idleSeconds())
        return true;

    // The scan's own read may have reset the idle time.
    return std::chrono::seconds(found.idleSeconds) + idleResolution < found.at - seen.verifiedAt;
}

} // namespace

bool needsContinuity(const ReleaseCandidate& candidate)
{
    return candidate.condition && candidate.condition->needsContinuity();
}

bool isExpectedToRenew(const ReleaseCandidate& candidate)
{
    // If the lock was selected because its renewals had stopped, the next renewal disproves that.
    const LockRecord& seen = candidate.seen;
    const bool hasStopped = candidate.condition && seen.extras->rhythm && seen.extras->rhythm->overdue > 0;
    return seen.renewals > 0 && !hasStopped;
}

HoldGuard firstGuardOf(const ReleaseCandidate& candidate, const QByteArray& token, bool isPreviewed)
{
    const LockRecord& seen = candidate.seen;
    const LockInspection& found = candidate.found;
    HoldGuard guard { .onWrite = onWriteOf(candidate, token, isPreviewed), .deadline = candidate.expectedDeadline };

    // A holder that the operator adds later is guarded from then on.
    const bool isAddedLater = candidate.watchedReads > 1;
    guard.holders = isAddedLater ? found.holders : listedHolders(seen);
    guard.writes = isAddedLater ? found.writes.count : 0;
    if (candidate.expectedDeadline)
        return guard;

    const bool beginsAtSelection = guard.onWrite == HoldGuard::OnWrite::Refuse;
    const qint64 listedMs = beginsAtSelection ? storedMsOf(listedHolders(seen), token) : 0;
    guard.storedMs = listedMs > 0 ? listedMs : storedMsOf(found.holders, token);
    if (!beginsAtSelection || !needsContinuity(candidate))
        guard.ownDeadline = ownDeadlineOf(found, token);

    const bool isSoleHolder = listedHolders(seen).size() < 2 && found.holders.size() < 2 && found.nodes.isEmpty();
    if (beginsAtSelection && guard.storedMs == 0 && isSoleHolder)
        guard.deadline = seen.deadline;
    if (needsContinuity(candidate) && !seen.hasDeadline() && listedMs == 0) {
        guard.needsWatch = !hasOwnToken(seen);
        guard.isBroken = guard.isWritten = wasAccessedSinceScan(seen, found);
    }
    return guard;
}

} // namespace lockscope
