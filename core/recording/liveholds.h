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
    const HeldInterval& held; ///< `holder` only tells the holders of one lock apart; `lock` is the slot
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

    /// Takes every delta of one watch, in order. `now` is when the delta was made. An empty `wants` accepts all locks.
    void take(const LockDelta& delta, const EvidenceMoment& now, const Receiver& receiver, const Filter& wants = {});
    /// In ms of a clock that showed the wall time at the first delta, and is never set.
    [[nodiscard]] qint64 timeOf(SteadyTime time) const { return pastMs(time) + m_offsetMs.value_or(0); }

private:
    [[nodiscard]] bool isFollowed(LockId id) const;
    void follow(LockId id);
    void takeState(const LockRecord& lock);

    static inline const HistoryQuery allLocks {};

    HistoryMaker m_maker { allLocks };
    LockHistory m_history; // stays empty
    std::vector<quint32> m_generations; // by slot
    std::optional<qint64> m_offsetMs;
    qint64 m_outageSinceMs = 0; // wall clock; after the previous delta
};

} // namespace lockscope
