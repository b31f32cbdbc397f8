// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/renewalhistories.h"

#include <algorithm>

namespace lockscope {

namespace {

using std::chrono::duration_cast;

qint32 boundedMs(SteadyTime::duration time)
{
    return qint32(std::clamp<qint64>(duration_cast<Milliseconds>(time).count(), 0, INT32_MAX));
}

bool bySlot(LockId a, LockId b) { return a.slot < b.slot; }

} // namespace

void RenewalHistories::setVisible(std::vector<LockId> ids)
{
    std::sort(ids.begin(), ids.end(), bySlot);
    m_visible = std::move(ids);
}

// If no notification announced the renewal, its time is derived from the lease that it has set.
void RenewalHistories::noteRenewal(
    LockStore::Slot& slot, const LeaseEnd& fresh, const ChangeHints& hints, SteadyTime now)
{
    LockRecord& record = m_table.store->edit(slot);
    SeenRenewal beat;
    beat.leaseMs = boundedMs(Milliseconds(record.lease));
    if (hints.written || hints.extended) {
        beat.at = hints.written && hints.writtenAt != SteadyTime() ? hints.writtenAt : now;
    } else {
        beat.at = std::clamp(fresh.at - Milliseconds(record.lease), std::min(record.verifiedAt, now), now);
    }
    const RenewalRhythm* before = record.extras->rhythm.get();
    if (before)
        beat.at = std::max(beat.at, before->lastBeat + 1ms);
    beat.leaseMs = boundedMs(fresh.at - beat.at);
    if (record.state != LockState::Stale)
        beat.leftMs = boundedMs(record.deadline - beat.at);
    const bool hadHistory = before && !before->beats.empty();
    const bool isVisible = std::binary_search(m_visible.begin(), m_visible.end(), record.id, bySlot);
    quint32& histories = *m_table.histories;
    const bool keep = isVisible || (hadHistory ? histories <= mostHistories : histories < mostHistories);
    const bool wasInterrupted = before && before->lastBeat < m_interruptedUntil;
    record.extras.set(&LockExtras::rhythm, rhythmWithBeat(before, beat, keep, wasInterrupted));
    histories += (keep ? 1 : 0) - (hadHistory ? 1 : 0);
}

SteadyTime RenewalHistories::silentFrom(const LockRecord& record) const
{
    // Re-entries and the steps of an acquisition come in a burst, which is no rhythm.
    constexpr qint64 shortestRhythmMs = 500;
    const RenewalRhythm* rhythm = record.extras->rhythm.get();
    if (!rhythm || rhythm->isSilent() || qint64(rhythm->periodMs) * record.renewals < shortestRhythmMs)
        return SteadyTime::max();
    return std::max(rhythm->lastBeat, m_interruptedUntil) + silenceOf(Milliseconds(rhythm->periodMs)) + 1ms;
}

void RenewalHistories::noteVerified(LockStore::Slot& slot, SteadyTime now)
{
    const RenewalRhythm* known = slot.record().extras->rhythm.get();
    if (!known)
        return;

    std::shared_ptr<const RenewalRhythm> rhythm = rhythmSeenUntil(*known, now);
    if (now >= silentFrom(slot.record())) {
        RenewalRhythm silent = rhythm ? *rhythm : *known;
        silent.silentAfter = silent.lastBeat;
        rhythm = std::make_shared<const RenewalRhythm>(std::move(silent));
    }
    if (rhythm) {
        m_table.store->edit(slot).extras.set(&LockExtras::rhythm, std::move(rhythm));
        m_table.store->touch(slot);
    }
}

void RenewalHistories::forget(const LockRecord& record)
{
    if (record.extras->rhythm && !record.extras->rhythm->beats.empty())
        --*m_table.histories;
}

} // namespace lockscope
