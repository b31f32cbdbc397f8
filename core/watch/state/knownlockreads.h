// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/pollwatch.h"
#include "watch/state/knownnonlocks.h"
#include "watch/state/locktracker.h"
#include "watch/state/verifyqueue.h"

#include <vector>

namespace lockscope {

/// Reads the known locks of one place again when their latest reading has become too old. The store's calendar says
/// which ones to look at, so a lock that is not due costs nothing. One thread.
class KnownLockReads {
public:
    /// All of them outlive it.
    KnownLockReads(LockTracker& tracker, VerifyQueue& queue, PollWatch& polls, const KnownNonLocks& nonLocks);

    /// The locks on screen, whose readings have to be newer.
    void setVisible(std::vector<LockId> ids) { m_visible = std::move(ids); }
    /// Any key was read at this time.
    void noteReading(SteadyTime at) { m_lookedAt = at; }

    void requestVisible(SteadyTime now);
    /// Requests up to `most` reads. The next call continues with the following slots.
    void requestDue(int most, SteadyTime now);
    /// The hints of a read that expects no change.
    [[nodiscard]] ChangeHints routineHints() const;

private:
    /// `round`: how long a reading is good enough if a change may go unheard.
    [[nodiscard]] SteadyTime dueAt(const LockStore::Slot& slot, Milliseconds round) const;
    /// Requests the read if it is due, and enters the next time in the calendar. Returns whether it was due.
    bool lookAt(const LockStore::Slot& slot, SteadyTime now);
    void requestSample(SteadyTime now);

    LockTracker& m_tracker;
    VerifyQueue& m_queue;
    PollWatch& m_polls;
    const KnownNonLocks& m_nonLocks;
    std::vector<LockId> m_visible;
    SteadyTime m_lookedAt {}; // when some key was read last, or requested as a sample
    quint32 m_nextSlot = 0;
    quint32 m_sampledSlot = 0;
};

} // namespace lockscope
