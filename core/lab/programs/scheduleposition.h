// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/checks/stepproxy.h"
#include "lab/programs/programchecks.h"

namespace lockscope {

/// What a command did in its model. It names the check, and never decides whether the command is tested.
enum class CommandRole : quint8 { Attempt, Read, Renewal, Release };

/// A command on a lock, just before which another holder gets the lock. No I/O. A value.
struct SchedulePosition {
    ProgramTrace model {}; ///< a run that no live holder kept from the lock
    qsizetype index = 0; ///< in the steps of the model
    QByteArray verb {}; ///< see ProgramStep::verbOn(); the shape of a command that does not name the lock
    int repeats = 0; ///< how often the model had sent the verb; since its signal, if followsSignal()
    int earlierHolds = 0; ///< acquisitions before the command
    CommandRole role = CommandRole::Attempt;
    bool isRequired = false; ///< no earlier position has this write
    bool isGuard = false; ///< a read after which the work stops if the lock is gone
    bool keepsOtherKeys = false; ///< only this lock expires, because the command names another that outlives it
    bool meetsWaningLock = false; ///< little of the other holder's TTL is left
    std::optional<LockStart> decay {}; ///< the lock gets into this state instead of passing to another holder
    std::shared_ptr<const SchedulePosition> origin {}; ///< where the lock of the model decayed; null if it did not
    std::optional<StepProxy::Failure> outage {}; ///< nobody gets the lock, but all commands on it fail from here on

    [[nodiscard]] const ProgramStep& step() const { return model.steps[index]; }
    [[nodiscard]] bool followsSignal() const { return model.signaledAt && step().sentAt() > *model.signaledAt; }
    [[nodiscard]] ProgramCheck check() const
    {
        const ProgramCheck late = role == CommandRole::Release ? ProgramCheck::LateRelease : ProgramCheck::LateRenewal;
        const ProgramCheck early = outage ? ProgramCheck::AcquireError : ProgramCheck::Exclusion;
        return role == CommandRole::Attempt ? early : late;
    }
};
using SchedulePositions = QList<SchedulePosition>;

/// Later holds of a run are tested only if they differ from these, or if they are its last.
inline constexpr int holdsTestedAlike = 6;

/// Every command on the key, however often it recurs. The command that finds a placed lock is part of the start.
[[nodiscard]] SchedulePositions commandsOfModel(const ProgramTrace& model, const ProgramKey& key);
/// The distinct commands of the runs on `key`. Equal commands are distinct if they differ in their hold, their options,
/// their effect, the preceding command, or in whether the key had a TTL. The undisturbed runs come first,
/// and have acquired the key.
[[nodiscard]] SchedulePositions schedulePositionsOf(const QList<ProgramTrace>& models, const ProgramKey& key);

/// A run that met the other holder, or an outage. A value.
struct ScheduleOutcome {
    SchedulePosition position {};
    ProgramTrace trace {};
    qsizetype met = 0; ///< the first step of `trace` that found the other holder's lock
    std::optional<qsizetype> harm {}; ///< the first step that changed it
    std::optional<ProgramStep> sideEffect {}; ///< a step that changed only a count or a sign of life of that holder
    ProgramStep failed {}; ///< the first command of an outage, which is not in `trace`
    bool isWaiting = false; ///< the lab ended the run, because it only repeated itself

    [[nodiscard]] const ProgramStep& metStep() const { return trace.steps[met]; }
    [[nodiscard]] const ProgramStep& harmfulStep() const { return trace.steps[*harm]; }
};

} // namespace lockscope
