// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/liveholds.h"

#include "families/model/lockholders.h"
#include "recording/deltawriter.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

/// Nothing is stored or shown, so a fast hash is enough.
std::optional<TokenPrint> livePrintOf(bool hasToken, const QByteArray& token)
{
    return hasToken ? std::optional(TokenPrint(qHash(token))) : std::nullopt;
}

RecordedEvent liveEventOf(const LockEvent& event)
{
    const bool isTimed = event.hold.isStartKnown && !event.inGap && std::in_range<qint32>(event.hold.heldMs);
    return { .kind = event.kind,
        .source = event.source,
        .certain = event.certain,
        .token = livePrintOf(event.hasToken, event.token),
        .previous = livePrintOf(event.hasPreviousToken, event.previousToken),
        .ttlMs = event.ttlMs,
        .loss = event.loss,
        .forced = event.forced,
        .unread = event.unread,
        .inGap = event.inGap,
        .leadMs = event.unread && event.sinceMs > 0 ? std::max<qint64>(event.atMs - event.sinceMs, 0) : 0,
        .heldMs = isTimed ? qint32(event.hold.heldMs) : -1,
        .isAmbiguous = event.hold.isAmbiguous,
        .isOfField = event.isOfField };
}

void nameLiveLock(LockEvent& event, const LockRecord& lock)
{
    event.database = lock.database;
    event.key = lock.key;
    event.family = lock.family;
}

void describeLiveHolder(LockEvent& event, const LockRecord& lock, TokenPrint print)
{
    event.hasToken = lock.hasToken || lock.extras->holders;

    const std::vector<LockHolder> holders = listedHolders(lock);
    const auto holder
        = std::ranges::find(holders, print, [](const LockHolder& one) { return *livePrintOf(true, one.token); });
    event.token = holder == holders.end() ? lock.token : holder->token;
    event.kind
        = holder != holders.end() && holder->since > lock.firstSeen ? LockEventKind::Acquired : LockEventKind::Found;
}

/// By slot. An event has no mode, so only the lock's state can tell whether its acquisition is wanted.
QHash<quint32, quint32> wantedGenerations(const LockDelta& delta, const LiveHolds::Filter& wants)
{
    QHash<quint32, quint32> generations;
    for (const SharedLock& lock : delta.changed) {
        if (wants(lock->database, lock->key, lock->mode))
            generations.insert(lock->id.slot, lock->id.generation);
    }
    return generations;
}

/// Whether the lock has one holder, whose start is unknown.
bool isOnlyFound(const LockRecord& lock)
{
    const bool isStartKnown = lock.acquiredAt != unknownTime && !lock.isAcquiredAtEarliest;
    return lock.mode == LockMode::Exclusive && !lock.extras->holders && !isStartKnown;
}

} // namespace

bool LiveHolds::isKnown(LockId id) const
{
    return id.slot < m_slots.size() && m_slots[id.slot].generation == id.generation;
}

/// The ending of the slot's previous lock may have been dropped.
void LiveHolds::replace(LockId id)
{
    m_slots.resize(std::max(m_slots.size(), size_t(id.slot) + 1));
    remove(id.slot);
    m_slots[id.slot].generation = id.generation;
}

/// Returns the lock's number. If the lock was deferred, the hold of `holder` starts now.
quint32 LiveHolds::follow(LockId id, std::optional<TokenPrint> holder)
{
    const bool isNew = !isKnown(id);
    if (isNew)
        replace(id);

    Slot& slot = m_slots[id.slot];
    const quint32 deferredAtGap = std::exchange(slot.deferredAtGap, none);
    m_slot = id.slot;
    slot.lock = slot.lock == none ? m_locks++ : slot.lock;
    if (isNew || deferredAtGap != none)
        m_maker.setType(slot.lock, KeyType::String);

    if (deferredAtGap != none && holder) {
        const bool hadGap = deferredAtGap != m_gaps;
        RecordedEvent found;
        found.token = holder;
        found.inGap = hadGap;
        found.source = hadGap ? LockEventSource::Pass : LockEventSource::Notification;
        m_maker.takeEvent(slot.lock, found, false);
    }
    return slot.lock;
}

void LiveHolds::remove(quint32 slot)
{
    m_slot = slot;
    if (m_slots[slot].deferredAtGap != none)
        m_maker.takeRemoval(follow({ slot, m_slots[slot].generation }, 0));
    else if (m_slots[slot].lock != none)
        m_maker.takeRemoval(m_slots[slot].lock);
}

void LiveHolds::takeEvent(const LockEvent& event)
{
    const RecordedEvent change = liveEventOf(event);
    const quint32 lock = follow(event.id, change.previous.value_or(change.token.value_or(0)));
    m_maker.takeEvent(lock, change, event.kind == LockEventKind::Expired && event.hold.wasShortened);
}

void LiveHolds::takeState(const LockRecord& lock)
{
    RecordedLock state { .mode = lock.mode,
        .state = lock.state,
        .hasToken = lock.hasToken,
        .isAcquiredAtEarliest = lock.isAcquiredAtEarliest,
        .token = livePrintOf(lock.hasToken, lock.token).value_or(0),
        .firstSeenMs = timeOf(lock.firstSeen),
        .acquiredMs = lock.acquiredAt == unknownTime ? -1 : timeOf(lock.acquiredAt),
        .verifiedMs = timeOf(lock.verifiedAt),
        .extras = {} };
    if (lock.extras->holders) {
        const auto extras = std::make_shared<RecordedExtras>();
        extras->holderCount = lock.extras->holderCount;
        for (const LockHolder& holder : *lock.extras->holders)
            extras->holders.push_back({ *livePrintOf(true, holder.token), holder.ttlMs });
        state.extras = extras;
    }

    const quint32 number = follow(lock.id, lock.extras->holders ? std::nullopt : std::optional(state.token));
    m_maker.setType(number, lock.type);
    m_maker.takeState(number, state);
}

/// Returns whether the lock is deferred. `found` has its name.
bool LiveHolds::tryToDefer(LockId id, const LockEvent& found, qint64 atMs, const Deferrer& defer)
{
    if (defer && m_locks >= leastFollowedLocks && !isKnown(id)) {
        replace(id);
        m_slots[id.slot].deferredAtGap = m_gaps;
        defer(id.slot, found, atMs);
    }
    return isKnown(id) && m_slots[id.slot].deferredAtGap != none;
}

void LiveHolds::take(const LockDelta& delta, const EvidenceMoment& now, const Receiver& receiver, const Filter& wants,
    const Deferrer& defer)
{
    m_offsetMs = m_offsetMs.value_or(now.wallMs - pastMs(now.steady));
    const qint64 setByMs = timeOf(now.steady) - now.wallMs;
    const qint64 outageMs = m_outageSinceMs != 0 ? m_outageSinceMs : gapStartOf(delta);
    m_outageSinceMs = delta.status.gapOpen ? outageMs : 0;

    LockEvent unreported;
    const LockRecord* state = nullptr;
    const LockEvent* cause = nullptr;
    bool hasOwnEnding = false; // an event ends one hold, and implies the endings of the others
    const auto beginWith = [&](const LockEvent& event) {
        cause = &event;
        hasOwnEnding = true;
        m_maker.setTime(event.atMs + setByMs, outageMs == 0 ? 0 : outageMs + setByMs);
    };
    m_maker.fill(m_history);
    m_maker.passTo([&](quint32 number, const HeldInterval& held) {
        if (state)
            describeLiveHolder(unreported, *state, held.holder);
        const bool isOwn = cause->id.isValid() && (!held.hasEnded() || std::exchange(hasOwnEnding, false));
        receiver({ held, m_slot, number, cause->atMs + setByMs, *cause, !isOwn });
    });

    unreported.atMs = now.wallMs;
    beginWith(unreported);
    for (quint32 slot = 0; delta.reset && slot < m_slots.size(); ++slot)
        remove(slot);

    const QHash<quint32, quint32> wanted = wants ? wantedGenerations(delta, wants) : QHash<quint32, quint32>();
    const auto isWanted = [&](const LockEvent& event) {
        return !wants || isKnown(event.id) || wanted.value(event.id.slot) == event.id.generation
            || wants(event.database, event.key, LockMode::Exclusive);
    };
    for (const LockEvent& event : delta.events) {
        beginWith(event);
        if (event.kind == LockEventKind::Gap) {
            ++m_gaps;
            m_maker.doubtOpen();
        } else if (event.id.isValid() && isWanted(event)) {
            const bool isFound = event.kind == LockEventKind::Found && !event.inGap;
            if (!isFound || !tryToDefer(event.id, event, event.atMs + setByMs, defer))
                takeEvent(event);
        }
    }

    // The table also changes without events, and events can be dropped.
    beginWith(unreported);
    for (const LockId id : delta.removed) {
        if (isKnown(id))
            remove(id.slot);
    }
    for (const SharedLock& lock : delta.changed) {
        state = &*lock;
        nameLiveLock(unreported, *lock);
        const bool isDeferred = isOnlyFound(*lock) && tryToDefer(lock->id, unreported, now.wallMs + setByMs, defer);
        if (!isDeferred && (!wants || isKnown(lock->id) || wanted.contains(lock->id.slot)))
            takeState(*lock);
    }
}

} // namespace lockscope
