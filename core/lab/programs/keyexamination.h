// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/keydaemonrun.h"
#include "lab/programs/keyexclusion.h"
#include "lab/programs/scheduleverdict.h"

namespace lockscope {

/// The schedules for one key of a program: whether the key is a lock, and then its checks. One thread.
class KeyExamination {
public:
    /// `hold` and `twin` come from two undisturbed runs. All arguments outlive this object.
    KeyExamination(ProgramContext& context, const ProgramHold& hold, const ProgramHold& twin);

    /// Call it once. To confirm failures, pass their checks and the failedPositions(); other runs are then left out.
    Task<> run(QByteArrayList suspects, SchedulePositions positions);
    [[nodiscard]] const SchedulePositions& failedPositions() const { return m_failedPositions; }
    /// Whether a refused run omitted a line of the holders, or one of their writes to another key.
    [[nodiscard]] bool showsProtectedWork() const;
    /// Empty unless the key is a lock.
    [[nodiscard]] std::optional<ProgramLock> lock() const;
    [[nodiscard]] const QList<LockCheck>& checks() const { return m_checks.results(); }
    /// Whether a pattern of the work, or a better one, could decide exclusion.
    [[nodiscard]] bool needsWork() const { return m_exclusion.needsWork(); }
    /// How to decide exclusion, if an owner that all runs share may have prevented that; otherwise empty.
    [[nodiscard]] const QString& ownerAdvice() const { return m_ownerAdvice; }
    /// Whether the key is known not to be a lock.
    [[nodiscard]] bool isData() const;
    [[nodiscard]] const ProgramLines& linesOfRefusedRun() const { return m_exclusion.rival().lines; }
    /// Whether further runs would be useless, because undisturbed runs no longer do the work.
    [[nodiscard]] bool hasRunOutOfWork() const { return m_exclusion.hasRunOutOfWork(); }
    /// Why a check that should have run did not, so that the test must not pass; usually empty.
    [[nodiscard]] const QString& obstacle() const { return m_checks.obstacle(); }

private:
    /// Whether the program replaces a lock that a crash has left without a TTL.
    enum class Takeover : quint8 { Possible, Never, StillWaiting, Missed };

    [[nodiscard]] ProgramPlan planRuns() const;

    void noteSharedOwner();
    void noteRejections();
    /// A confirmation runs only `positions`.
    Task<> runSchedule(ScheduleVerdict& verdict, SchedulePositions positions, bool isConfirmation);
    /// For a run that was refused at `attempt`, and that the lab may have had to end.
    void noteWaiter(const ProgramTrace& run, const ProgramStep& attempt);
    void noteUnseenWrites();

    // The schedules return what repeatMissedRuns() expects.
    Task<> checkCrash();
    Task<QString> crashBeforeTtl();
    /// Moves any time in the value of `left` into the past. With `isPatient`, the run may wait for a whole TTL.
    Task<Takeover> provokeTakeover(SnapshotKey left, bool isPatient);
    void judgeTakeover(Takeover takeover, const ProgramStep& acquisition, const ProgramStep& refusal);

    Task<> checkOutages();
    Task<QString> checkOutage(StepProxy::Failure failure, bool& hasWorked);
    /// Returns whether the program worked without its lock.
    bool judgeOutage(StepProxy::Failure failure, const ProgramStep& attempt, const ProgramTrace& outage);
    void convictOfOutage(
        StepProxy::Failure failure, const ProgramStep& attempt, const ProgramSteps& work, const WorkSighting& printed);

    ProgramContext& m_context;
    const ProgramHold& m_hold;
    const ProgramHold& m_twin;
    const ProgramKey m_key;
    const ProgramWork m_work;
    const ProgramPlan m_plan;
    ProgramChecks m_checks;
    const KeyUnderTest m_shared;
    KeyExclusion m_exclusion;
    KeyDaemonRun m_daemonRun;
    QString m_ownerAdvice;
    std::optional<std::chrono::seconds> m_waiterDuration; ///< as in ProgramLock
    SchedulePositions m_failedPositions;
};

} // namespace lockscope
