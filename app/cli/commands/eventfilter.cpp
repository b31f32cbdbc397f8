// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/eventfilter.h"

#include "families/familyregistry.h"
#include "families/model/ownerhints.h"

#include <algorithm>
#include <iterator>

namespace lockscope::cli {

namespace {

void setHolder(LockRecord& lock, bool hasToken, const QByteArray& token)
{
    if (lock.hasToken == hasToken && lock.token == token)
        return;
    lock.hasToken = hasToken;
    lock.token = token;
    lock.extras = {};
    if (hasToken)
        lock.extras.set(&LockExtras::owner, ownerText(FamilyRegistry::instance().ownerHints(lock.family, token)));
}

/// The lock right after the event. What the event does not tell is as it is known.
LockRecord lockOf(const LockEvent& event, const LockRecord* known, SteadyTime now)
{
    LockRecord lock = known ? *known : LockRecord();
    lock.key = event.key;
    lock.family = event.family;
    lock.database = event.database;
    lock.node = event.node;
    if (!known) {
        lock.firstSeen = now;
        lock.token.clear();
        lock.hasToken = false;
    }
    lock.deadline = event.ttlMs < 0 ? noDeadline : now + Milliseconds(event.ttlMs);
    if (!lock.hasDeadline() && lock.state == LockState::Held)
        lock.state = LockState::NoTtl;
    setHolder(lock, event.hasToken, event.token);
    return lock;
}

} // namespace

std::vector<LockEvent> fittingEvents(
    const LockDelta& delta, const LockMirror& before, const LockFilter& filter, SteadyTime now)
{
    std::unordered_map<quint32, const LockRecord*> changed;
    for (const SharedLock& lock : delta.changed)
        changed.emplace(lock->id.slot, &*lock);
    const auto fits = [&](const LockEvent& event) {
        if (event.kind == LockEventKind::Gap)
            return true;
        const auto found = changed.find(event.id.slot);
        const bool isChanged = found != changed.end() && found->second->id == event.id;
        const SharedLock* earlier = before.find(event.id);
        const LockRecord* known = isChanged ? found->second : earlier ? &**earlier : nullptr;
        LockRecord lock = lockOf(event, known, now);
        if (filter.accepts(lock, now))
            return true;
        if (!event.hasPreviousToken)
            return false;
        setHolder(lock, true, event.previousToken);
        return filter.accepts(lock, now);
    };
    std::vector<LockEvent> fitting;
    std::copy_if(delta.events.begin(), delta.events.end(), std::back_inserter(fitting), fits);
    return fitting;
}

} // namespace lockscope::cli
