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
    record.extras.set(&LockExtras::rhythm, rhythmWithBeat(before, beat, keep));
    histories += (keep ? 1 : 0) - (hadHistory ? 1 : 0);
}

void RenewalHistories::noteVerified(LockStore::Slot& slot, SteadyTime now)
{
    if (!slot.record().extras->rhythm)
        return;
    if (auto rhythm = rhythmSeenUntil(*slot.record().extras->rhythm, now)) {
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
