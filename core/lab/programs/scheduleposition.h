// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/programchecks.h"

namespace lockscope {

/// What a command did in its model. It names the check, and never decides whether the command is tested.
enum class CommandRole : quint8 { Attempt, Read, Renewal, Release };

/// A command on a lock, just before which another holder gets the lock. No I/O. A value.
struct SchedulePosition {
    ProgramTrace model {}; ///< a run that no live holder kept from the lock
    qsizetype index = 0; ///< in the steps of the model
    QByteArray verb {}; ///< see ProgramStep::verbOn()
    int repeats = 0; ///< how often the model had sent the verb; since its signal, if followsSignal()
    int earlierHolds = 0; ///< acquisitions before the command
    CommandRole role = CommandRole::Attempt;
    bool isRequired = false; ///< no earlier position has this write
    bool isGuard = false; ///< a read after which the work stops if the lock is gone
    bool keepsOtherKeys = false; ///< only this lock expires, because the command names another that outlives it
    bool meetsWaningLock = false; ///< little of the other holder's TTL is left
    std::optional<LockStart> decay {}; ///< the lock gets into this state instead of passing to another holder
    std::shared_ptr<const SchedulePosition> origin {}; ///< where the lock of the model decayed; null if it did not
    QByteArray tokenRead {}; ///< if not empty, the lock already passes before the preceding read of this shape

    [[nodiscard]] const ProgramStep& step() const { return model.steps[index]; }
    [[nodiscard]] bool followsSignal() const { return model.signaledAt && step().sentAt() > *model.signaledAt; }
    [[nodiscard]] ProgramCheck check() const
    {
        const ProgramCheck late = role == CommandRole::Release ? ProgramCheck::LateRelease : ProgramCheck::LateRenewal;
        return role == CommandRole::Attempt ? ProgramCheck::Exclusion : late;
    }
};
using SchedulePositions = QList<SchedulePosition>;

/// Later holds of a run are tested only if they differ from these, or if they are its last.
inline constexpr int holdsTestedAlike = 6;

/// The distinct commands of the runs on `key`. Equal commands are distinct if they differ in their hold, their options,
/// their effect, the preceding command, or in whether the key had a TTL. The undisturbed runs come first,
/// and have acquired the key.
[[nodiscard]] SchedulePositions schedulePositionsOf(const QList<ProgramTrace>& models, const ProgramKey& key);

/// A run that met the other holder. A value.
struct ScheduleOutcome {
    SchedulePosition position {};
    ProgramTrace trace {};
    qsizetype met = 0; ///< the first step of `trace` that found the other holder's lock
    std::optional<qsizetype> harm {}; ///< the first step that changed it
    bool isWaiting = false; ///< the lab ended the run, because it only repeated itself

    [[nodiscard]] const ProgramStep& metStep() const { return trace.steps[met]; }
    [[nodiscard]] const ProgramStep& harmfulStep() const { return trace.steps[*harm]; }
};

} // namespace lockscope
