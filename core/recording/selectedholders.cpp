// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/selectedholders.h"

namespace lockscope {

SelectedHolders::SelectedHolders(const LockHistory& history)
{
    for (const HeldInterval& held : history.intervals) {
        m_holders.insert(held.holder);
        m_locks.insert({ history.locks[held.lock].database, history.locks[held.lock].key });
    }
}

std::optional<RecordedLock> SelectedHolders::reduce(RecordedLock lock) const
{
    const bool isFirstHolder = lock.hasToken && has(lock.token);
    if (!lock.extras)
        return isFirstHolder ? std::optional(lock) : std::nullopt;
    auto extras = std::make_shared<RecordedExtras>(*lock.extras);
    std::erase_if(extras->holders, [this](const RecordedShare& share) { return !has(share.token); });
    extras->holderCount = std::min<quint64>(extras->holderCount, extras->holders.size());
    for (RecordedVote& vote : extras->votes) {
        if (!has(vote.token))
            vote.token.reset();
    }
    if (!isFirstHolder) {
        if (extras->holders.empty())
            return {};
        // These fields describe the first holder, which is left out.
        lock.token = extras->holders.front().token;
        lock.acquiredMs = lock.idleSeconds = -1;
        lock.firstSeenMs = lock.verifiedMs;
        lock.renewals = 0;
        extras->doubts.reset();
        extras->rhythm.reset();
    }
    lock.extras = std::move(extras);
    return lock;
}

std::optional<RecordedEvent> SelectedHolders::reduce(RecordedEvent event, bool isHeld) const
{
    const bool isOfHolder = has(event.token);
    const bool isAfterHolder = has(event.previous);
    if (event.kind == LockEventKind::HolderChanged) {
        if (!isOfHolder && !isAfterHolder)
            return {};
        if (!isAfterHolder && !isHeld) {
            RecordedEvent acquired { event.slot, LockEventKind::Acquired, event.source, event.certain, event.token,
                {} };
            acquired.ttlMs = event.ttlMs;
            acquired.inGap = event.inGap;
            return acquired;
        }
        // Without a token, the event says that one of several holders has left.
        if (!isAfterHolder || (event.token && !isOfHolder))
            event.previous.reset();
    } else if (!isOfHolder && !(isHeld && (endsLock(event) || event.kind == LockEventKind::LostTtl))) {
        return {};
    } else if (!isAfterHolder) {
        event.previous.reset();
    }
    if (!isOfHolder)
        event.token.reset();
    return event;
}

} // namespace lockscope
