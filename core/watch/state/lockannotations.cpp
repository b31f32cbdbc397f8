// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/lockannotations.h"

namespace lockscope {

void setDoubts(LockStore& store, LockStore::Slot& slot, LockDoubts doubts)
{
    store.edit(slot).extras.set(
        &LockExtras::doubts, doubts.isEmpty() ? nullptr : std::make_shared<const LockDoubts>(std::move(doubts)));
    store.touch(slot);
}

bool setWaiters(LockStore& store, LockId id, qint32 waiters)
{
    LockStore::Slot* slot = store.find(id);
    if (!slot || slot->record().extras->waiters == waiters)
        return false;
    store.edit(*slot).extras.set(&LockExtras::waiters, waiters);
    store.touch(*slot);
    return true;
}

bool setPolling(LockStore& store, LockId id, SteadyTime since, SteadyTime last, bool isKnown)
{
    LockStore::Slot* slot = store.find(id);
    if (!slot)
        return false;
    LockDoubts doubts = slot->record().extras->doubts ? *slot->record().extras->doubts : LockDoubts();
    if (doubts.polledSince == since && doubts.lastPolled == last && doubts.isPollingKnown == isKnown)
        return false;
    doubts.polledSince = since;
    doubts.lastPolled = last;
    doubts.isPollingKnown = isKnown;
    setDoubts(store, *slot, std::move(doubts));
    return true;
}

bool setHolderLink(LockStore& store, LockId id, const QByteArray& token, const LockDoubts& found)
{
    LockStore::Slot* slot = store.find(id);
    if (!slot || !slot->record().hasToken || slot->record().token != token)
        return false;
    LockDoubts doubts = slot->record().extras->doubts ? *slot->record().extras->doubts : LockDoubts();
    doubts.link = found.link;
    doubts.identity = found.identity;
    doubts.address = found.address;
    doubts.lastConnected = found.lastConnected;
    doubts.goneSince = found.goneSince;
    doubts.hasOutlivedConnection = found.hasOutlivedConnection;
    setDoubts(store, *slot, std::move(doubts));
    return true;
}

bool setJobState(LockStore& store, LockId id, const QByteArray& token, JobState state)
{
    LockStore::Slot* slot = store.find(id);
    if (!slot || slot->record().token != token)
        return false;
    LockDoubts doubts = slot->record().extras->doubts ? *slot->record().extras->doubts : LockDoubts();
    if (std::exchange(doubts.job, state) == state)
        return false;
    setDoubts(store, *slot, std::move(doubts));
    return true;
}

void forgetHolderLink(LockStore& store, LockStore::Slot& slot)
{
    const LockDoubts* known = slot.record().extras->doubts.get();
    if (!known || known->link == HolderLink::Unknown)
        return;
    LockDoubts doubts = *known;
    doubts.link = HolderLink::Unknown;
    setDoubts(store, slot, std::move(doubts));
}

} // namespace lockscope
