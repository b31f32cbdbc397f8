// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/programevidence.h"

namespace lockscope {

/// A command on a lock, just before which another holder gets the lock. No I/O. A value.
struct SchedulePosition {
    /// What the command did in the model. It names the check, and never decides whether the command is tested.
    enum class Role : quint8 { Attempt, Read, Renewal, Release };

    ProgramTrace model {}; ///< a run that met no live holder
    qsizetype index = 0; ///< in the steps of the model
    QByteArray verb {}; ///< see ProgramStep::verbOn()
    int repeats = 0; ///< how often the model had sent the verb; since its signal, if followsSignal()
    int earlierHolds = 0; ///< acquisitions before the command
    Role role = Role::Attempt;
    bool startsStale = false; ///< the model found a stale lock
    bool isRequired = false; ///< no earlier position has this write

    [[nodiscard]] const ProgramStep& step() const { return model.steps[index]; }
    [[nodiscard]] bool followsSignal() const { return model.signaledAt && step().sentAt() > *model.signaledAt; }
};
using SchedulePositions = QList<SchedulePosition>;

/// The distinct commands of the runs on `key`. Equal commands are distinct if they differ in their effect, in the
/// preceding command, or in whether the key had a TTL. Each of `undisturbed` has acquired the key; `stale` began with a
/// stale lock, and may be empty.
[[nodiscard]] SchedulePositions schedulePositionsOf(
    const QList<ProgramTrace>& undisturbed, const ProgramTrace& stale, const ProgramKey& key);

/// A run that met the other holder. A value.
struct ScheduleOutcome {
    SchedulePosition position {};
    ProgramTrace trace {};
    qsizetype met = 0; ///< the first step of `trace` that found the other holder's lock
    std::optional<qsizetype> harm {}; ///< the first step that changed it
    bool hasReadClock = false; ///< that step called TIME

    [[nodiscard]] const ProgramStep& metStep() const { return trace.steps[met]; }
    [[nodiscard]] const ProgramStep& harmfulStep() const { return trace.steps[*harm]; }
};

} // namespace lockscope
