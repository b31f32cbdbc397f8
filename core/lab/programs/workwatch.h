// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/holderroutine.h"

namespace lockscope {

/// How to watch a holder whose renewal has just failed. A value.
struct LostLease {
    SteadyTime end {}; ///< when its last confirmed lease would have ended
    QSet<QString> work {}; ///< activities, as in HolderRoutine
    QSet<QString> wholeSteps {}; ///< those of `work` that are a step by themselves; the others recur in each step
    bool expectsWork = true; ///< an undisturbed holder works after this renewal
    Milliseconds pause { 0 }; ///< how long a holder that goes on may show no work
    Milliseconds rest { 0 }; ///< how long its job may still take; 0 for a daemon
    Milliseconds longestWait { 0 }; ///< for the end of the lease
};

/// Keeps a disturbed run alive until it has worked, or until an event shows that it will not. A timer ends the watch
/// only as undecided. No I/O and no clock. One thread.
class WorkWatch {
public:
    /// `patience` limits the wait for an event.
    WorkWatch(HolderRoutine routine, Milliseconds patience);

    /// For a run whose attempt is about to be refused, or to fail. Another task of the run may be at work despite an
    /// event, so the watch takes at least `minimum`.
    void awaitSkipping(SteadyTime now, Milliseconds minimum);
    /// For a run whose `renewal` is about to fail.
    void awaitStop(SteadyTime now, const ProgramStep& renewal, LostLease lease);
    void cancel();

    /// Call it for each command of the run, also before the watch begins.
    void noteCommand(const ProgramStep& step);
    /// `line` has its tokens hidden.
    void noteLine(const ProgramLine& line);
    void noteTriggerEnd();
    /// The lab did not run for this long, so the program may not have run either.
    void noteStall(SteadyTime::duration length);

    [[nodiscard]] bool isActive() const { return m_isActive; }
    [[nodiscard]] bool isPastMinimum(SteadyTime now) const { return m_isActive && now > m_earliestEnd; }
    /// False after a failed renewal, because a holder may go on beyond the request that the trigger has sent.
    [[nodiscard]] bool awaitsAnswer() const { return !m_lease; }
    /// The run has to go on until then; SteadyTime::min() if the watch needs nothing.
    [[nodiscard]] SteadyTime deadline() const;
    /// Whether the run can show nothing more.
    [[nodiscard]] bool isOver() const { return m_result.kind != RunReaction::Kind::Settled; }
    /// For a run that ends now. `hasFinished`: it has exited, or has done all that it will do for its trigger.
    [[nodiscard]] RunReaction result(SteadyTime now, bool hasFinished) const;

private:
    struct JobWait {
        ProgramStep step {};
        bool followsReply = false;
    };

    void begin(SteadyTime now, Milliseconds minimum);
    void noteActivity(const QString& activity, SteadyTime time, const RunReaction& evidence);
    [[nodiscard]] bool isRepetition(const ProgramStep& step, int count) const;
    [[nodiscard]] bool hasEvent() const { return m_isIdle || m_hasRepeated; }

    const HolderRoutine m_routine;
    const Milliseconds m_patience;
    QHash<QByteArray, JobWait> m_jobWaits; ///< the latest of each shape

    bool m_isActive = false;
    bool m_isIdle = false; ///< the run blocks, or its trigger was answered
    bool m_hasRepeated = false; ///< since the latest work
    QHash<QByteArray, int> m_sent; ///< by shape, since the latest work
    QSet<QString> m_missing; ///< the work that the run has yet to show
    SteadyTime m_earliestEnd {};
    SteadyTime m_latestEnd {};

    std::optional<LostLease> m_lease;
    QByteArray m_renewal;
    std::optional<SteadyTime> m_givesUpAt; ///< if the lease is too long to wait for
    std::optional<SteadyTime> m_firstLateWorkAt;
    QSet<QString> m_lateWork;
    RunReaction m_result;
};

} // namespace lockscope
