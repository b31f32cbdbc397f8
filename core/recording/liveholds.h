// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/tracedevidence.h"
#include "locks/changes/lockdelta.h"
#include "recording/historymaker.h"

#include <functional>
#include <vector>

namespace lockscope {

/// The start or the end of one hold of a watch. The references are valid only during the call that passes it.
struct HoldChange {
    const HeldInterval&
        held; ///< `holder` only tells the holders of one lock apart; `lock` is a small number for `slot`
    quint32 slot = 0;
    quint32 number
        = 0; ///< the same at the start and at the end, and used again afterwards; below the most holds at a time
    qint64 atMs = 0; ///< by LiveHolds::timeOf()
    /// The event, or else one that has only the time, the lock's name and a new holder's token and kind of start. The
    /// name is empty if the lock has left the table without an event.
    const LockEvent& cause;
    bool isImplied = false; ///< the hold has no event of its own, like a permit that joins others
};

/// Passes the changes of a watch through HistoryMaker, so that they give the same holds as their recording. It keeps no
/// ended hold, so its memory depends on the number of holders, and not on the traffic. No I/O and no clock; one thread.
class LiveHolds {
public:
    using Receiver = std::function<void(const HoldChange& change)>;
    /// Whether to follow a lock from now on. An event does not know the mode, and passes Exclusive.
    using Filter = std::function<bool(qint32 database, const QByteArray& key, LockMode mode)>;
    /// Gets the name and the time of a lock that is deferred: it was found held, and its start is passed on only when
    /// something happens to it. A server can have a million such locks, and following one takes over 100 bytes.
    using Deferrer = std::function<void(quint32 slot, const LockEvent& found, qint64 atMs)>;

    /// Locks are deferred once that many are followed.
    static constexpr quint32 leastFollowedLocks = 10'000;

    /// Takes every delta of one watch, in order. `now` is when the delta was made. An empty `wants` accepts all locks,
    /// and an empty `defer` follows all of those.
    void take(const LockDelta& delta, const EvidenceMoment& now, const Receiver& receiver, const Filter& wants = {},
        const Deferrer& defer = {});
    /// In ms of a clock that showed the wall time at the first delta, and is never set.
    [[nodiscard]] qint64 timeOf(SteadyTime time) const { return pastMs(time) + m_offsetMs.value_or(0); }

private:
    static constexpr quint32 none = ~quint32(0);

    struct Slot {
        quint32 generation = 0;
        quint32 lock = none; ///< the slot's number in `m_maker`, from its first followed lock on
        quint32 deferredAtGap = none; ///< `m_gaps` when its lock was deferred; `none` if it is not deferred
    };

    [[nodiscard]] bool isKnown(LockId id) const; ///< followed or deferred
    [[nodiscard]] bool tryToDefer(LockId id, const LockEvent& found, qint64 atMs, const Deferrer& defer);
    void replace(LockId id);
    [[nodiscard]] quint32 follow(LockId id, std::optional<TokenPrint> holder);
    void remove(quint32 slot);
    void takeEvent(const LockEvent& event);
    void takeState(const LockRecord& lock);

    static inline const HistoryQuery allLocks {};

    HistoryMaker m_maker { allLocks };
    LockHistory m_history; // stays empty
    std::vector<Slot> m_slots;
    quint32 m_slot = 0; // that `m_maker` is working on
    quint32 m_locks = 0; // how many slots have a number
    quint32 m_gaps = 0;
    std::optional<qint64> m_offsetMs;
    qint64 m_outageSinceMs = 0; // wall clock; after the previous delta
};

} // namespace lockscope
