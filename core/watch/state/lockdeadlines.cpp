// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/lockdeadlines.h"

#include "assessment/holdidentity.h"
#include "assessment/thresholds.h"

#include <algorithm>

// Redis publishes `expired` when it deletes a key, which can be minutes after the deadline (docs/performance.md). The
// engine therefore reads each key on the master just after its deadline, which makes the server delete the key at once.
// This costs one read per expired lock. Until the reply arrives, the lock is due, never free.

namespace lockscope {

namespace {

using std::chrono::duration_cast;
using std::chrono::microseconds;

/// The server compares `now > when` in whole milliseconds: 2 ms later it surely agrees.
constexpr auto pokeDelay = 2ms;
/// A deadline measured a little better is no news.
constexpr auto deadlineNews = 5ms;
/// A deadline that moves less between two readings, without a notification of it, has not been renewed.
constexpr auto renewalThreshold = 20ms;
constexpr auto eventRenewalThreshold = 2ms;
/// The server's wall clock may be slewed against our steady clock: 200 ppm.
constexpr int driftDivisor = 5000;
/// How exactly a jump of the server's clock is known.
constexpr microseconds jumpPrecision = 100ms;

bool isWorthTelling(SteadyTime told, SteadyTime now)
{
    if (told == noDeadline || now == noDeadline)
        return told != now;
    return (now > told ? now - told : told - now) >= deadlineNews;
}

/// Verdicts allow for smaller errors anyway, so most records need no room for one. Coarse steps keep the clock's drift
/// from changing the record at every reading.
qint32 publishedErrorMs(const LeaseEnd& deadline)
{
    constexpr Milliseconds step = threshold::slack / 2;
    if (deadline.at == noDeadline || deadline.uncertainty < step)
        return 0;
    return qint32(std::min<qint64>((deadline.uncertainty / step + 1) * step.count(), INT32_MAX));
}

/// A renewal that fails to come is looked for half a period after it was due, long before the lease ends.
SteadyTime pokeTime(const LockRecord& record, SteadyTime deadline, SteadyTime silentFrom, SteadyTime now)
{
    const SteadyTime end = std::max(deadline, now) + pokeDelay;
    const RenewalRhythm* rhythm = record.extras->rhythm.get();
    if (!rhythm)
        return end;
    SteadyTime check = nextBeatCheck(*rhythm, now);
    // Missed renewals count once half of the lease is used. The checks above are too far apart by then.
    const SteadyTime halfUsed = rhythm->lastBeat + (deadline - rhythm->lastBeat) / 2 + Milliseconds(rhythm->periodMs);
    if (rhythm->periodMs > 0 && halfUsed > now)
        check = std::min(check, halfUsed);
    if (silentFrom > now)
        check = std::min(check, silentFrom);
    return std::min(end, std::max(check, now + pokeDelay));
}

microseconds uncertaintyOf(const LockStore::Slot& slot, SteadyTime now)
{
    return microseconds(slot.uncertaintyUs) + duration_cast<microseconds>(now - slot.verifiedAt) / driftDivisor;
}

/// Only a keyspace notification shows that a key was deleted before the same token was written again.
bool renewalMayBeHandover(const LockRecord& record, const ChangeHints& hints)
{
    const bool isNotified = hints.verbsHeard || (hints.byEvent && !hints.touched);
    if (record.type != KeyType::String || !record.hasToken || (isNotified && record.state != LockState::Stale))
        return false;
    return !identifiesHold(tokenScopeOf(record.token, record.type, record.family));
}

} // namespace

Milliseconds leaseOf(const KeyReading& reading, SteadyTime end)
{
    return end == noDeadline
        ? 0ms
        : std::chrono::round<Milliseconds>(end - reading.receivedAt + (reading.receivedAt - reading.sentAt) / 2);
}

LockDeadlines::LockDeadlines(const Clock& clock, const WatchedLocks& table, LockEventWriter events, bool schedulesReads)
    : m_clock(clock)
    , m_store(table.store)
    , m_events(std::move(events))
    , m_renewals(table, clock.now())
    , m_queue(clock.now())
    , m_schedulesReads(schedulesReads)
{
}

void LockDeadlines::set(LockStore::Slot& slot, const LeaseEnd& deadline)
{
    m_unexplained.erase(slot.record().id.slot); // this one is newer
    slot.deadline = deadline.at;
    slot.uncertaintyUs = quint32(std::min<qint64>(deadline.uncertainty.count(), LockStore::Slot::mostUncertaintyUs));
    const qint32 errorMs = publishedErrorMs(deadline);
    if (isWorthTelling(slot.record().deadline, deadline.at) || errorMs != slot.record().extras->deadlineErrorMs) {
        m_store->edit(slot).extras.set(&LockExtras::deadlineErrorMs, errorMs);
        m_store->touch(slot);
    }
    m_store->setState(slot, deadline.at == noDeadline ? LockState::NoTtl : LockState::Held);
    if (!m_schedulesReads)
        return;
    const quint32 index = slot.record().id.slot;
    if (deadline.pokeAt == noDeadline)
        m_queue.remove(index);
    else
        m_queue.set(
            index, pokeTime(slot.record(), deadline.pokeAt, m_renewals.silentFrom(slot.record()), m_clock.now()));
}

void LockDeadlines::update(
    LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints, const LeaseEnd& fresh)
{
    if (slot.record().state == LockState::Stale && slot.record().extras->rhythm)
        m_renewals.noteInterruption(reading.receivedAt);
    const bool had = slot.deadline != noDeadline;
    const bool has = fresh.at != noDeadline;
    if (const Milliseconds lease = leaseOf(reading, fresh.at); lease > Milliseconds(slot.record().lease))
        m_store->edit(slot).lease = lease;
    if (had && has) {
        compare(slot, fresh, hints, reading.receivedAt);
    } else if (had != has) {
        set(slot, fresh);
        m_events.add(slot.record(), has ? LockEventKind::Renewed : LockEventKind::LostTtl, eventSourceOf(hints));
    }
    m_store->setState(slot, has ? LockState::Held : LockState::NoTtl);
    m_renewals.noteVerified(slot, reading.receivedAt);
}

bool LockDeadlines::isExpected(const LockStore::Slot& slot, const KeyReading& reading)
{
    const SteadyTime now = reading.receivedAt;
    const LeaseEnd fresh = leaseEndOf(reading, { reading.sample.ttlMs, reading.sample.ttlMs });
    if (fresh.at == noDeadline || slot.deadline == noDeadline)
        return fresh.at == slot.deadline || (fresh.at == noDeadline && mayEndBeforeKey(slot.record()));
    if (isCappedDeadline(fresh.at, now) && isCappedDeadline(slot.deadline, now))
        return true;
    const microseconds tolerance = fresh.uncertainty + uncertaintyOf(slot, now);
    const auto moved = fresh.at - slot.deadline;
    return moved >= -tolerance && (moved <= tolerance || mayEndBeforeKey(slot.record()));
}

void LockDeadlines::confirmByTtl(LockStore::Slot& slot, const KeyReading& reading)
{
    if (slot.record().extras->holders) {
        confirmUnchanged(*m_store, slot, reading.receivedAt);
    } else if (mayEndBeforeKey(slot.record()) || slot.deadline == noDeadline) {
        set(slot, { slot.deadline, slot.deadline, uncertaintyOf(slot, reading.receivedAt) });
    } else {
        const LeaseEnd fresh = leaseEndOf(reading, { reading.sample.ttlMs, reading.sample.ttlMs });
        compare(slot, fresh, {}, reading.receivedAt);
    }
    m_renewals.noteVerified(slot, reading.receivedAt);
}

void LockDeadlines::confirmUnchanged(LockStore& store, LockStore::Slot& slot, SteadyTime until)
{
    const SteadyTime confirmedAt = std::min(until, slot.deadline);
    if (slot.record().state == LockState::Stale || confirmedAt <= slot.verifiedAt)
        return;
    // The drift and the holders' TTLs count from the time of the confirmation.
    const auto passed = duration_cast<microseconds>(confirmedAt - slot.verifiedAt);
    slot.uncertaintyUs = quint32(
        std::min<qint64>(slot.uncertaintyUs + passed.count() / driftDivisor, LockStore::Slot::mostUncertaintyUs));
    slot.verifiedAt = confirmedAt;
    // The record follows with its next change. Copying all records now would stall a large table for seconds.
    if (!slot.record().extras->holders)
        return;
    LockRecord& record = store.edit(slot);
    store.touch(slot);
    std::vector<LockHolder> holders = *record.extras->holders;
    for (LockHolder& holder : holders) {
        if (holder.ttlMs >= 0)
            holder.ttlMs = std::max<qint64>(holder.ttlMs - duration_cast<Milliseconds>(passed).count(), 0);
    }
    record.extras.set(&LockExtras::holders, std::make_shared<const std::vector<LockHolder>>(std::move(holders)));
}

void LockDeadlines::compare(LockStore::Slot& slot, const LeaseEnd& fresh, const ChangeHints& hints, SteadyTime now)
{
    const SteadyTime known = slot.deadline;
    if (isCappedDeadline(known, now) && isCappedDeadline(fresh.at, now)) {
        set(slot, { known, std::min(known, fresh.pokeAt), fresh.uncertainty });
        return;
    }
    const microseconds knownUncertainty = uncertaintyOf(slot, now);
    const microseconds tolerance = fresh.uncertainty + knownUncertainty;
    const auto moved = fresh.at - known;
    const bool rewritten = hints.extended || hints.written;
    const microseconds threshold
        = rewritten ? std::max<microseconds>(eventRenewalThreshold, tolerance) : tolerance + renewalThreshold;
    if (moved > threshold && !rewritten && m_doubtsClock) {
        m_unexplained.insert_or_assign(slot.record().id.slot, Unexplained { fresh, hints, now });
        return;
    }
    if (moved > threshold) {
        prolong(slot, fresh, hints, now);
        return;
    }
    LeaseEnd best = fresh;
    if (!rewritten && (moved < 0ms ? -moved : moved) <= tolerance) {
        // The same deadline measured twice: it lies where both measurements agree.
        const SteadyTime low = std::max(known - knownUncertainty, fresh.at - fresh.uncertainty);
        const SteadyTime high = std::min(known + knownUncertainty, fresh.at + fresh.uncertainty);
        best.at = low + (high - low) / 2;
        best.uncertainty = duration_cast<microseconds>((high - low) / 2) + 500us;
        if (fresh.pokeAt == fresh.at)
            best.pokeAt = best.at;
    }
    set(slot, best);
}

void LockDeadlines::prolong(LockStore::Slot& slot, const LeaseEnd& fresh, const ChangeHints& hints, SteadyTime now)
{
    LockRecord& record = m_store->edit(slot);
    ++record.renewals;
    record.mayHideHandovers = record.mayHideHandovers || renewalMayBeHandover(record, hints);
    m_store->touch(slot);
    m_renewals.noteRenewal(slot, fresh, hints, now);
    set(slot, fresh);
    m_events.add(slot.record(), LockEventKind::Renewed, eventSourceOf(hints));
}

void LockDeadlines::explain(WatchedPlace place, Milliseconds jump)
{
    const auto unexplained = std::exchange(m_unexplained, {});
    // What was read since the clock told last may know of the jump already.
    const SteadyTime toldAt = std::exchange(m_explainedAt, m_clock.now());
    // A lease ends at a time of the server's clock: that one has not moved.
    for (quint32 index = 0; index < m_store->slotCount() && jump != 0ms; ++index) {
        LockStore::Slot& slot = m_store->slot(index);
        if (!place.owns(slot) || slot.deadline == noDeadline)
            continue;
        const SteadyTime end = slot.deadline - jump;
        const microseconds doubt = slot.verifiedAt > toldAt ? microseconds(std::chrono::abs(jump)) : 0us;
        set(slot, { end, end, microseconds(slot.uncertaintyUs) + jumpPrecision + doubt });
    }
    for (const auto& [index, found] : unexplained) {
        LockStore::Slot& slot = m_store->slot(index);
        if (!place.owns(slot))
            continue;
        const auto moved = found.fresh.at - slot.deadline;
        if (moved > microseconds(slot.uncertaintyUs) + found.fresh.uncertainty + renewalThreshold)
            prolong(slot, found.fresh, found.hints, found.at);
        else
            set(slot, found.fresh);
    }
}

void LockDeadlines::forget(const LockStore::Slot& slot)
{
    m_queue.remove(slot.record().id.slot);
    m_unexplained.erase(slot.record().id.slot);
    stopAwaiting(slot);
    m_renewals.forget(slot.record());
}

bool LockDeadlines::awaitNotification(LockStore::Slot& slot)
{
    if (!m_schedulesReads)
        return false;
    const SteadyTime now = m_clock.now();
    const auto [awaited, isNew] = m_awaited.try_emplace(slot.record().id.slot, now + socketSkew);
    if (!isNew)
        return now < awaited->second;
    m_store->setState(slot, LockState::Due);
    m_queue.set(slot.record().id.slot, awaited->second);
    return true;
}

std::optional<QByteArray> LockDeadlines::takeDue(WatchedPlace place, SteadyTime now)
{
    std::optional<quint32> index = m_queue.takeDue(now);
    while (index && !place.owns(m_store->slot(*index))) // it has moved to another place
        index = m_queue.takeDue(now);
    if (!index)
        return {};
    LockStore::Slot& slot = m_store->slot(*index);
    if (slot.record().state == LockState::Held && slot.deadline <= now)
        m_store->setState(slot, LockState::Due);
    return slot.record().key;
}

void LockDeadlines::postpone(const LockStore::Slot& slot, SteadyTime when)
{
    if (!m_schedulesReads)
        return;
    if (slot.deadline != noDeadline)
        m_queue.set(slot.record().id.slot, std::max(slot.deadline + pokeDelay, when));
    else if (slot.record().extras->holders)
        m_queue.set(slot.record().id.slot, when); // their own times may be over
}

} // namespace lockscope
