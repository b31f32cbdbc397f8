// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/programchecks.h"
#include "lab/programs/programrun.h"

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

private:
    Task<> provokeRefusal();
    void judgeExclusion();
    void judgeRefusedAttempt();

    Task<> checkCrash();

    /// `write` is an index into the hold's steps.
    Task<> checkLateWrite(qsizetype write);
    Task<bool> runUpTo(ProgramRun& run, qsizetype write);
    void judgeLateWrite(ProgramCheck check, const ProgramRun& former, const ProgramRun& rival, bool hasReadClock);

    /// Returns false if the program was still retrying at the end, so that another kind of failure may show more.
    Task<bool> checkOutage(StepProxy::Failure failure);
    void convictOfOutage(StepProxy::Failure failure, const ProgramStep& attempt, const ProgramSteps& work);

    ProgramContext& m_context;
    const ProgramHold& m_hold;
    const ProgramHold& m_twin;
    const ProgramKey m_key;
    const bool m_hasOwner;
    std::optional<ProgramRefusal> m_refusal;
    ProgramChecks m_checks;
};

} // namespace lockscope
