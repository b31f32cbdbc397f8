// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/holdevidence.h"

// Turns trace results into evidence about a hold. Pure functions.

namespace lockscope {

/// One instant on the steady clock of lock records and on the wall clock of trace reports.
struct EvidenceMoment {
    SteadyTime steady {};
    qint64 wallMs = 0;

    [[nodiscard]] static EvidenceMoment of(const Clock& clock)
    {
        return { clock.now(), clock.wallNow().toMSecsSinceEpoch() };
    }
    /// 0 and `unknownTime` correspond to each other.
    [[nodiscard]] SteadyTime steadyOf(qint64 ms) const
    {
        return ms == 0 ? unknownTime : steady + Milliseconds(ms - wallMs);
    }
    [[nodiscard]] qint64 wallOf(SteadyTime time) const
    {
        return time == unknownTime ? 0 : wallMs + std::chrono::duration_cast<Milliseconds>(time - steady).count();
    }
};

/// What a trace saw of the current hold of `lock`, without findings. `end` is the end of the trace so far.
/// `sawCommands` is false if MONITOR did not run.
[[nodiscard]] HoldEvidence tracedEvidence(const TracedLock& lock, const EvidenceMoment& end, bool sawCommands = true);

/// Adds earlier evidence about the same hold to a later trace's. The later trace contradicts earlier waiters, and a
/// deadlock, only if it lasted long enough to see slow retries and saw nobody wait.
[[nodiscard]] HoldEvidence accumulated(HoldEvidence later, const HoldEvidence& earlier);

/// A record for assess() that contains only what the trace knows. It has no id and no token.
[[nodiscard]] LockRecord tracedRecord(const TracedLock& lock, const HoldEvidence& evidence);

} // namespace lockscope
