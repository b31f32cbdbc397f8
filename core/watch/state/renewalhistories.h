// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/lockexaminer.h"
#include "watch/state/watchedlocks.h"

namespace lockscope {

/// Maintains the RenewalRhythm of locks. It keeps the individual renewals for a limited number of the table's locks,
/// and for all that are on screen. One thread.
class RenewalHistories {
public:
    /// Locks of one table that have a history, unless more are on screen: ten megabytes at most.
    static constexpr quint32 mostHistories = 20'000;

    /// `start`: when the watch began.
    RenewalHistories(WatchedLocks table, SteadyTime start)
        : m_table(std::move(table))
        , m_interruptedUntil(start)
    {
    }

    void setVisible(std::vector<LockId> ids);
    /// Call before the record takes the deadline `fresh`.
    void noteRenewal(LockStore::Slot& slot, const LeaseEnd& fresh, const ChangeHints& hints, SteadyTime now);
    /// The lock was verified at `now`, so renewals that were due earlier and were not noted are missing.
    void noteVerified(LockStore::Slot& slot, SteadyTime now);
    /// Until `now`, renewals could not be observed or could not be made. Every holder's silence counts from then.
    void noteInterruption(SteadyTime now) { m_interruptedUntil = std::max(m_interruptedUntil, now); }
    /// From when a reading without a renewal shows that the holder is silent. SteadyTime::max() if the holder has no
    /// rhythm, or is silent already.
    [[nodiscard]] SteadyTime silentFrom(const LockRecord& record) const;
    /// Call when a hold ends or leaves the table, so that another lock can have a history.
    void forget(const LockRecord& record);

private:
    WatchedLocks m_table;
    std::vector<LockId> m_visible; // sorted by slot
    SteadyTime m_interruptedUntil;
};

} // namespace lockscope
