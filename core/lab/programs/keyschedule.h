// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/keyexclusion.h"
#include "lab/programs/scheduleposition.h"

namespace lockscope {

/// The runs in which another holder gets a lock just before one of the commands on it. One thread.
class KeySchedule : private KeyUnderTest {
public:
    /// `exclusion` has found a lock, and outlives this object.
    KeySchedule(const KeyUnderTest& key, KeyExclusion& exclusion)
        : KeyUnderTest(key)
        , m_exclusion(exclusion)
    {
    }

    /// The distinct commands before which the lock can pass to another holder, apart from the first attempt, which
    /// KeyExclusion has tested.
    Task<SchedulePositions> findPositions();
    /// One outcome for each position that a run has reached.
    Task<QList<ScheduleOutcome>> run(SchedulePositions positions);
    /// The runs of findPositions() that read their lock or its token after its expiry, and did not take it again.
    [[nodiscard]] const QList<ScheduleOutcome>& lapses() const { return m_lapses; }
    /// The runs of findPositions() that found another holder's lock at first, and then took it.
    [[nodiscard]] QList<ProgramTrace> takeovers() const;
    /// The positions for failures: the acquisition of each hold that prints work, and with `isThorough`, also each
    /// takeover.
    [[nodiscard]] SchedulePositions outages(bool isThorough) const;

private:
    /// Returns what repeatMissedRuns() expects.
    Task<QString> offer(LockStart start);
    Task<> offerDecays(SchedulePositions usual);
    [[nodiscard]] bool hasSpareRuns() const { return m_context.runs < m_context.budget.runs / 2; }
    [[nodiscard]] SchedulePositions indirectPositions(const SchedulePositions& direct) const;
    [[nodiscard]] SchedulePositions besideLongerLocks(SchedulePositions writes) const;
    /// The first renewal, with errors from there on, if the work can outlast its lease.
    [[nodiscard]] SchedulePositions failingRenewals() const;
    /// Call it just before the run's waiting command meets the disturbance of `position`.
    void watchWork(ProgramRun& run, const SchedulePosition& position) const;
    /// The activities of a holder that a refused run omits.
    [[nodiscard]] QSet<QString> protectedWork() const;
    void addModel(const ProgramTrace& trace);
    [[nodiscard]] bool takesOver(const ProgramTrace& trace) const;
    Task<bool> passesFromLiveHolder(SchedulePosition position);
    // These return whether the run got that far.
    Task<bool> begin(ProgramRun& run, LockStart start);
    Task<bool> runUpTo(ProgramRun& run, SchedulePosition position);
    Task<> decay(ProgramRun& run, LockStart state);
    /// Returns what repeatMissedRuns() expects.
    Task<QString> meet(SchedulePosition position, QList<ScheduleOutcome>& outcomes);
    Task<> cutOff(ProgramRun& run, SchedulePosition position);
    Task<> followDecay(ProgramRun& run);
    /// Returns false if the other holder's lock may have expired during a command.
    Task<bool> follow(ProgramRun& run, ScheduleOutcome& outcome);

    KeyExclusion& m_exclusion;
    QList<ProgramTrace> m_models;
    QList<ScheduleOutcome> m_lapses;
    QList<SteadyTime> m_guards; ///< when the models sent the commands that are SchedulePosition::isGuard
};

} // namespace lockscope
