// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/waits/tracedwait.h"

namespace lockscope {

/// Decides how much of the time between the attempts on one key is waiting, and adds it to the key's tally. Times are
/// microseconds of the server's clock. No I/O. Not thread-safe.
class WaitMeter {
public:
    void noteHandover() { ++m_generation; }
    void noteRelease(qint64 timeUs) { m_releasedUs = timeUs; }

    /// Call this before `wait` and `trail` record a request. `trail` may be null.
    void noteReturn(
        RetryHabit& habit, TracedWait& wait, const TokenTrail* trail, const TokenFacts& token, qint64 nowUs) const;
    /// Call this after `wait` and `trail` have recorded a refusal.
    void countRetry(TracedWait& wait, TokenTrail& trail, const TracedRetry& retry);
    /// `wait` and `trail` may be null.
    void countAcquisition(
        const PeerRef& peer, const TokenFacts& token, TracedWait* wait, TokenTrail* trail, qint64 nowUs);
    /// A sleeping client has stopped waiting: at that time, or at an unknown time before it.
    void countWakeup(TracedWait& wait, qint64 nowUs);
    void countSilentEnd(TracedWait& wait, qint64 nowUs);
    /// Adds the rest of a wait that has not ended to a copy of the tally. `isPresent`: it waits without attempts.
    void addOpenWait(KeyTally& tally, const TracedWait& wait, bool isPresent, qint64 nowUs) const;

    /// Counts the changes of holder.
    [[nodiscard]] quint64 generation() const { return m_generation; }
    [[nodiscard]] KeyTally& tally() { return m_tally; }
    [[nodiscard]] const KeyTally& tally() const { return m_tally; }

private:
    void countSleep(TracedWait& wait, const TracedRetry& retry);
    void countLastPause(TracedWait& wait, const TracePeer& peer, qint64 nowUs);
    [[nodiscard]] bool hasGivenUp(const TracedWait& wait, qint64 nowUs);

    KeyTally m_tally;
    quint64 m_generation = 1;
    qint64 m_releasedUs = 0; // the latest release; 0 if there was none
};

} // namespace lockscope
