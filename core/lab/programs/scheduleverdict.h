// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/keyexclusion.h"
#include "lab/programs/scheduleposition.h"

namespace lockscope {

/// Judges the runs of a lock's schedule by two invariants: the other holder's lock never changes, and a refused run
/// does no work. It then names the check and the cause of each run that broke one. No I/O; one thread.
class ScheduleVerdict : private KeyUnderTest {
public:
    /// `exclusion` has found a lock, and outlives this object.
    ScheduleVerdict(const KeyUnderTest& key, KeyExclusion& exclusion)
        : KeyUnderTest(key)
        , m_exclusion(exclusion)
    {
    }

    /// For the run of KeyExclusion, which met the other holder at its first attempt.
    void judgeFirstAttempt();
    /// Returns the positions of the runs that failed a check.
    SchedulePositions judge(const QList<ScheduleOutcome>& outcomes);

private:
    void judgeWorkOfAttempt(const ScheduleOutcome& outcome);
    void judgeHarmOfAttempt(const ScheduleOutcome& outcome);
    void judgeHarmOfRefusedRun(const ScheduleOutcome& outcome);
    void judgeLateHarm(const ScheduleOutcome& outcome, const QList<ScheduleOutcome>& outcomes);
    void convictOfLateHarm(ProgramCheck check, const ScheduleOutcome& outcome, const QList<ScheduleOutcome>& outcomes);
    void judgeHarmlessWrite(const ScheduleOutcome& outcome);
    /// The one rule for a holder whose renewal has failed. Returns whether the run failed the check.
    bool judgeLostLease(const ScheduleOutcome& outcome);
    void convictOfLateWork(const ScheduleOutcome& outcome);
    void noteRejection(ProgramCheck check, const ScheduleOutcome& outcome);
    /// Reports a write that may change any holder's key, and returns whether it is one.
    bool isMarkerWrite(const SchedulePosition& write);
    void noteMarker(ProgramCheck check, bool mayBeLock);
    /// Whether runs delete the key only after its expiry, and it guards no printed work or lies inside another lock.
    [[nodiscard]] bool isOnlyCleanedUp() const;
    /// Whether the key is released, or renewed more than once, in an undisturbed run.
    [[nodiscard]] bool isLease() const;
    /// Whether the run printed the work, or made a write that a refused run omits.
    [[nodiscard]] bool worksBetween(const ProgramTrace& trace, SteadyTime from, SteadyTime to) const;
    /// Also true if the run printed another line that only a holder prints, unless the user has named the work.
    [[nodiscard]] bool mayWorkAfter(const ProgramTrace& trace, SteadyTime time) const;
    /// Reports a swap after which the run stood down, and returns whether the harm was one.
    bool isLostSwap(const ScheduleOutcome& outcome);
    /// Blocks `check`, because the harm has another explanation than a mistake.
    void excuse(ProgramCheck check, const ProgramStep& harm, const QString& explanation);

    KeyExclusion& m_exclusion;
    const ProgramHold m_longest = longestHold();
    bool m_hasNotedToken = false;
};

} // namespace lockscope
