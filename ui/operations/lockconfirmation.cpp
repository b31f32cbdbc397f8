// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/lockconfirmation.h"

#include "locks/renewedtoken.h"

#include <algorithm>

namespace lockscope {

Milliseconds readValidity(qsizetype count, bool isConnected)
{
    constexpr qsizetype readsPerSecond = 10; // the rate of LockRelease
    return isConnected ? usualReadValidity + std::chrono::seconds((count - 1) / readsPerSecond) : Milliseconds(0);
}

bool isUnconfirmed(const ReleaseCandidate& candidate, SteadyTime now, Milliseconds validity)
{
    using Look = ReleaseCandidate::Look;
    if (candidate.look == Look::Gone || candidate.look == Look::HolderChanged)
        return false;
    if (candidate.look == Look::Failed || validity.count() == 0)
        return true;
    const bool wasRead = candidate.look == Look::Same || candidate.found.exists;
    return wasRead ? now - candidate.found.at > validity : candidate.seen.state == LockState::Stale;
}

LockRecord currentRecord(const ReleaseCandidate& candidate, SteadyTime now, Milliseconds validity)
{
    // The selection can be older than the list's evidence, and a new holder is known from only one read.
    const SharedLock known = candidate.impact ? candidate.impact->known : SharedLock();
    const bool isListed = candidate.look != ReleaseCandidate::Look::HolderChanged && known && known->id.isValid()
        && continuesToken(candidate.seen, *known);
    LockRecord record = isListed ? *known : candidate.seen;
    const LockInspection& found = candidate.found;
    // After a failed read, `found` is still the previous read, which may have shown another holder.
    const bool wasConfirmed = candidate.look == ReleaseCandidate::Look::Same
        || (found.exists && record.hasToken && mayBeHeldWith(found, record.token));
    if (wasConfirmed) {
        const bool isOneHolder = !candidate.chosen || candidate.chosen->size() == 1;
        const qint64 ttlMs = isOneHolder ? describeHolder(found, record.token).ttlMs : found.ttlMs;
        record.deadline = ttlMs < 0 ? noDeadline : found.at + Milliseconds(std::min(ttlMs, maximumTtlMs));
        record.verifiedAt = std::max(record.verifiedAt, found.at);
        record.state = lookedState(found);
    }
    if (isUnconfirmed(candidate, now, validity))
        record.state = LockState::Stale;
    return record;
}

} // namespace lockscope
