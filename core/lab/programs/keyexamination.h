// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/programchecks.h"
#include "lab/programs/programrun.h"
#include "lab/programs/programwork.h"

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
    [[nodiscard]] bool needsWork() const { return m_needsWork; }
    /// Whether the key is known not to be a lock.
    [[nodiscard]] bool isData() const;
    [[nodiscard]] const ProgramLines& linesOfRefusedRun() const { return m_rival.lines; }
    /// Why the test must not pass; usually empty.
    [[nodiscard]] QString obstacle() const { return m_hasRunOutOfWork ? exhaustedWorkText() : QString(); }

private:
    /// The values that a run meets, by the shape of the step that they precede.
    using Placements = QHash<QByteArray, QList<SnapshotKey>>;

    static constexpr int programA = 0;
    static constexpr int programB = 1;
    /// Separates the expiry times that two runs set by more than a snapshot's tolerance.
    static constexpr Milliseconds lateWriteDelay { 25 };

    [[nodiscard]] ProgramPlan planRuns() const;

    // In keyexclusion.cpp.
    Task<> checkExclusion();
    Task<ProgramTrace> runAgainst(Placements placements);
    Task<> provokeRefusal();
    Task<> confirmStoppedWork();
    Task<bool> stillWorks();
    [[nodiscard]] static QString exhaustedWorkText();
    [[nodiscard]] bool mayIgnoreRefusal() const;
    Task<> checkIgnoredRefusal();
    Task<> checkRace();
    void notePrintedWork(int client, const WorkSighting& sighting);
    void skipUnprovenWork(ProgramCheck check, const WorkSighting& sighting);
    void judgeExclusionByWrites();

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
    SnapshotKey m_held; ///< what the refused run met
    ProgramTrace m_rival;
    std::optional<ProgramRefusal> m_refusal;
    bool m_isLock = false;
    bool m_stopsWork = false; ///< the refused run did not print the work
    bool m_needsWork = false;
    bool m_hasRunOutOfWork = false;
    ProgramChecks m_checks;
};

} // namespace lockscope
