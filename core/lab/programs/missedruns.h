// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/checks/task.h"
#include "lab/programs/programchecks.h"
#include "lab/programs/programsecrets.h"

#include <functional>

namespace lockscope {

// A run can miss its lock by accident, for example after a slow start. That must not drop a check. One thread.

/// How often a schedule is tried in all.
inline constexpr int triesOfMissedRun = 3;

/// Returns the missedRunText() of a run that missed what the schedule needs, or else an empty text.
using MissableSchedule = std::function<Task<QString>()>;

/// How such a run ended. Translated, and never empty.
[[nodiscard]] QString missedRunText(const ProgramTrace& trace, const ProgramSecrets& secrets);
/// Why the check is undecided after every try has missed. Translated.
[[nodiscard]] QString missedCheckText(const ProgramChecks& checks, ProgramCheck check, const QString& cause);

/// Runs `schedule` until it misses nothing, and returns whether that happened. Otherwise it blocks `check`. Unless
/// `isRequired`, there is one try, and the check is only skipped. `checks` outlives the task.
Task<bool> repeatMissedRuns(ProgramChecks& checks, ProgramCheck check, bool isRequired, MissableSchedule schedule);

/// Whether `run` was refused a lock other than `key`, which a killed run still holds. That is no accident.
[[nodiscard]] bool isLockedOut(const ProgramTrace& run, const ProgramTrace& undisturbed, const ProgramKey& key);

/// The possible locks of `first` for which `second` has neither the same key nor a key of its own.
[[nodiscard]] QList<ProgramKey> missedKeysOf(
    const ProgramTrace& second, const ProgramTrace& first, QList<ProgramKey> keys);

} // namespace lockscope
