// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/locktracker.h"

#include <algorithm>

// What it means that a deadline is another one than before.

namespace lockscope {

namespace {

using namespace std::chrono_literals;
using std::chrono::duration_cast;
using std::chrono::microseconds;

/// A deadline that moves less between two readings, without a notification of it, has not been renewed.
constexpr auto renewalThreshold = 20ms;
constexpr auto eventRenewalThreshold = 2ms;
/// The server's wall clock may be slewed against our steady clock: 200 ppm.
constexpr int driftDivisor = 5000;
/// How exactly a jump of the server's clock is known.
constexpr microseconds jumpPrecision = 100ms;

/// A TTL above maximumTtlMs is capped, so its deadline seems to move with every reading.
bool isCappedDeadline(SteadyTime deadline, SteadyTime now)
{
    return deadline != noDeadline && deadline - now > Milliseconds(maximumTtlMs / 100 * 99);
}

microseconds uncertaintyOf(const LockStore::Slot& slot, SteadyTime now)
{
    return microseconds(slot.uncertaintyUs) + duration_cast<microseconds>(now - slot.verifiedAt) / driftDivisor;
}

/// The deadline may be that of the holders, who can expire before their key does.
bool mayEndBeforeKey(const LockRecord& record) { return record.extras->holders || record.type == KeyType::SortedSet; }

} // namespace

bool LockTracker::hasExpectedTtl(const KeyReading& reading)
{
    const LockStore::Slot* slot = findSettled(reading.sample.key);
    if (!slot)
        return false;
    const SteadyTime now = reading.receivedAt;
    const LeaseEnd fresh = leaseEndOf(reading, { reading.sample.ttlMs, reading.sample.ttlMs });
    if (fresh.at == noDeadline || slot->deadline == noDeadline)
        return fresh.at == slot->deadline || (fresh.at == noDeadline && mayEndBeforeKey(slot->record()));
    if (isCappedDeadline(fresh.at, now) && isCappedDeadline(slot->deadline, now))
        return true;
    const microseconds tolerance = fresh.uncertainty + uncertaintyOf(*slot, now);
    const auto moved = fresh.at - slot->deadline;
    return moved >= -tolerance && (moved <= tolerance || mayEndBeforeKey(slot->record()));
}

void LockTracker::confirmByTtl(LockStore::Slot& slot, const KeyReading& reading)
{
    slot.pass = m_pass;
    confirmCounted(reading.sample.key);
    if (slot.record().extras->holders) {
        confirmUnchanged(slot, reading.receivedAt);
    } else if (mayEndBeforeKey(slot.record()) || slot.deadline == noDeadline) {
        setDeadline(slot, { slot.deadline, slot.deadline, uncertaintyOf(slot, reading.receivedAt) });
    } else {
        const LeaseEnd fresh = leaseEndOf(reading, { reading.sample.ttlMs, reading.sample.ttlMs });
        compareDeadlines(slot, fresh, {}, reading.receivedAt);
    }
    noteQuiet(slot, reading.receivedAt);
    noteVerified(slot, reading.receivedAt);
}

void LockTracker::confirmUnchanged(LockStore::Slot& slot, SteadyTime until)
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
    LockRecord& record = m_store.edit(slot);
    m_store.touch(slot);
    std::vector<LockHolder> holders = *record.extras->holders;
    for (LockHolder& holder : holders) {
        if (holder.ttlMs >= 0)
            holder.ttlMs = std::max<qint64>(holder.ttlMs - duration_cast<Milliseconds>(passed).count(), 0);
    }
    record.extras.set(&LockExtras::holders, std::make_shared<const std::vector<LockHolder>>(std::move(holders)));
}

void LockTracker::compareDeadlines(
    LockStore::Slot& slot, const LeaseEnd& fresh, const ChangeHints& hints, SteadyTime now)
{
    const SteadyTime known = slot.deadline;
    if (isCappedDeadline(known, now) && isCappedDeadline(fresh.at, now)) {
        setDeadline(slot, { known, std::min(known, fresh.pokeAt), fresh.uncertainty });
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
    setDeadline(slot, best);
}

void LockTracker::prolong(LockStore::Slot& slot, const LeaseEnd& fresh, const ChangeHints& hints, SteadyTime now)
{
    ++m_store.edit(slot).renewals;
    m_store.touch(slot);
    noteBeat(slot, fresh, hints, now);
    setDeadline(slot, fresh);
    addEvent(slot.record(), LockEventKind::Renewed, sourceOf(hints));
}

void LockTracker::explainDeadlines(Milliseconds jump)
{
    const auto unexplained = std::exchange(m_unexplained, {});
    // What was read since the clock told last may know of the jump already.
    const SteadyTime toldAt = std::exchange(m_clockToldAt, m_clock.now());
    // A lease ends at a time of the server's clock: that one has not moved.
    for (quint32 index = 0; index < m_store.slotCount() && jump != 0ms; ++index) {
        LockStore::Slot& slot = m_store.slot(index);
        if (!owns(slot) || slot.deadline == noDeadline)
            continue;
        const SteadyTime end = slot.deadline - jump;
        const microseconds doubt = slot.verifiedAt > toldAt ? microseconds(std::chrono::abs(jump)) : 0us;
        setDeadline(slot, { end, end, microseconds(slot.uncertaintyUs) + jumpPrecision + doubt });
    }
    for (const auto& [index, found] : unexplained) {
        LockStore::Slot& slot = m_store.slot(index);
        if (!owns(slot))
            continue;
        const auto moved = found.fresh.at - slot.deadline;
        if (moved > microseconds(slot.uncertaintyUs) + found.fresh.uncertainty + renewalThreshold)
            prolong(slot, found.fresh, found.hints, found.at);
        else
            setDeadline(slot, found.fresh);
    }
}

} // namespace lockscope
