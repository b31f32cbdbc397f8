// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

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
    /// Whether the key is known not to be a lock.
    [[nodiscard]] bool isData() const;
    [[nodiscard]] const ProgramLines& linesOfRefusedRun() const { return m_exclusion.rival().lines; }
    /// Why the test must not pass; usually empty.
    [[nodiscard]] QString obstacle() const
    {
        return m_exclusion.hasRunOutOfWork() ? KeyExclusion::exhaustedWorkText() : QString();
    }

private:
    [[nodiscard]] ProgramPlan planRuns() const;

    void judgeRefusedAttempt();

    Task<> checkCrash();

    /// `write` is an index into the hold's steps.
    Task<> checkLateWrite(qsizetype write);
    Task<bool> runUpTo(ProgramRun& run, qsizetype write);
    void judgeLateWrite(ProgramCheck check, const ProgramRun& former, const ProgramRun& rival, bool hasReadClock);

    Task<> checkOutages();
    /// Both return whether the program worked without its lock.
    Task<bool> checkOutage(StepProxy::Failure failure);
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
};

} // namespace lockscope
