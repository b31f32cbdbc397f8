// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/keydaemonrun.h"
#include "lab/programs/keyexclusion.h"

namespace lockscope {

/// The schedules for one key of a program: whether the key is a lock, and then its checks. One thread.
class KeyExamination {
public:
    /// `hold` and `twin` come from two undisturbed runs. All arguments outlive this object.
    KeyExamination(ProgramContext& context, const ProgramHold& hold, const ProgramHold& twin);

    /// Call it once. If `suspects` is not empty, the schedules of other checks are left out where possible.
    Task<> run(QByteArrayList suspects);
    /// Empty unless the key is a lock.
    [[nodiscard]] std::optional<ProgramLock> lock() const;
    [[nodiscard]] const QList<LockCheck>& checks() const { return m_checks.results(); }
    /// Whether a pattern of the work, or a better one, could decide exclusion.
    [[nodiscard]] bool needsWork() const { return m_exclusion.needsWork(); }
    /// How to decide exclusion, if an owner that all runs share may have prevented that; otherwise empty.
    [[nodiscard]] const QString& ownerAdvice() const { return m_ownerAdvice; }
    /// Whether the key is known not to be a lock.
    [[nodiscard]] bool isData() const;
    /// Whether a run wrote the key after its expiry, but the key does not guard the printed work. run() then ends
    /// early, and the key has to be examined again as one of ProgramTrace::markers.
    [[nodiscard]] bool isNewMarker() const;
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
    void judgeRefusedAttempt();
    /// `suspects` as for run().
    Task<> checkLateWrites(QByteArrayList suspects);
    /// Leaves out the writes that have one of `testedShapes`, and adds the shapes of the others.
    Task<> examineWrites(const ProgramHold& hold, QByteArrayList suspects, QSet<QByteArray>& testedShapes);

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
    const bool m_hasOwner;
    const ProgramWork m_work;
    const ProgramPlan m_plan;
    ProgramChecks m_checks;
    KeyExclusion m_exclusion;
    KeyDaemonRun m_daemonRun;
    QString m_ownerAdvice;
};

} // namespace lockscope
