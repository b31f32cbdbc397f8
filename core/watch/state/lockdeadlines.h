// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/state/deadlinequeue.h"
#include "watch/state/lockeventwriter.h"
#include "watch/state/renewalhistories.h"

#include <unordered_map>

namespace lockscope {

/// How far a notification may lag behind a reply that arrived on the other socket.
inline constexpr Milliseconds socketSkew { 25 };
/// A deadline that is known less precisely (±) is worth measuring again.
inline constexpr Milliseconds preciseDeadline { 25 };

/// The full length of a lease that ends at `end`; 0 without a deadline.
[[nodiscard]] Milliseconds leaseOf(const KeyReading& reading, SteadyTime end);
/// Whether the deadline may be that of the holders, who can expire before their key does. PTTL does not measure it.
[[nodiscard]] inline bool mayEndBeforeKey(const LockRecord& record)
{
    return record.extras->holders || record.type == KeyType::SortedSet;
}

/// Keeps the deadlines of the locks of one place. It combines repeated measurements, tells renewals from measurement
/// errors and from jumps of the server's clock, and knows which lock has to be read next. No I/O; one thread.
class LockDeadlines {
public:
    /// `clock` outlives this object. Without `schedulesReads`, no lock ever becomes due.
    LockDeadlines(const Clock& clock, const WatchedLocks& table, LockEventWriter events, bool schedulesReads);

    [[nodiscard]] RenewalHistories& renewals() { return m_renewals; }
    void prefetch(std::span<const quint32> slots) const { m_queue.prefetch(slots); }

    /// Replaces the deadline without comparing it, and sets the state to Held or NoTtl.
    void set(LockStore::Slot& slot, const LeaseEnd& deadline);
    /// Takes a new measurement for the same holder. Reports a renewal or a lost TTL.
    void update(LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints, const LeaseEnd& fresh);
    /// Whether the key's TTL in `reading` fits the deadline.
    [[nodiscard]] static bool isExpected(const LockStore::Slot& slot, const KeyReading& reading);
    /// Takes a reading that has only a TTL, for which isExpected() is true.
    void confirmByTtl(LockStore::Slot& slot, const KeyReading& reading);
    /// The server announced every change up to `until`, and none for this lock. That confirms it as a read would.
    static void confirmUnchanged(LockStore& store, LockStore::Slot& slot, SteadyTime until);
    /// Call before the lock leaves the table.
    void forget(const LockStore::Slot& slot);

    /// While the clock is doubted, a deadline that moves forward unannounced waits for explain(): the server's clock
    /// may have been set back.
    void doubtClock(bool isDoubted) { m_doubtsClock = isDoubted; }
    [[nodiscard]] bool hasUnexplained() const { return !m_unexplained.empty(); }
    /// `jump`: how far the server's clock was set since the last call; may be 0.
    void explain(WatchedPlace place, Milliseconds jump);

    /// For a lock that is gone: whether to keep waiting for the notification that says how it ended. The lock becomes
    /// due when the wait is over.
    [[nodiscard]] bool awaitNotification(LockStore::Slot& slot);
    void stopAwaiting(const LockStore::Slot& slot)
    {
        if (!m_awaited.empty())
            m_awaited.erase(slot.record().id.slot);
    }

    /// When the next lock has to be read: 2 ms after its deadline, or when a renewal is overdue.
    [[nodiscard]] std::optional<SteadyTime> next() const { return m_queue.head(); }
    /// The key of the next lock that has to be read. If its deadline has passed, its state becomes Due.
    [[nodiscard]] std::optional<QByteArray> takeDue(WatchedPlace place, SteadyTime now);
    /// A read of this lock has failed: it is due again at `when`, but not before its deadline.
    void postpone(const LockStore::Slot& slot, SteadyTime when);
    /// Counts and reports a renewal, after which the lock has the deadline `fresh`.
    void prolong(LockStore::Slot& slot, const LeaseEnd& fresh, const ChangeHints& hints, SteadyTime now);

private:
    struct Unexplained {
        LeaseEnd fresh;
        ChangeHints hints;
        SteadyTime at; ///< when it was read
    };

    void compare(LockStore::Slot& slot, const LeaseEnd& fresh, const ChangeHints& hints, SteadyTime now);

    const Clock& m_clock;
    const std::shared_ptr<LockStore> m_store;
    LockEventWriter m_events;
    RenewalHistories m_renewals;
    DeadlineQueue m_queue;
    std::unordered_map<quint32, SteadyTime> m_awaited; // by slot: until when
    std::unordered_map<quint32, Unexplained> m_unexplained; // by slot
    SteadyTime m_explainedAt {};
    const bool m_schedulesReads;
    bool m_doubtsClock = false;
};

} // namespace lockscope
