// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/keyundertest.h"

#include <functional>

namespace lockscope {

// A run can miss its lock by accident, for example after a slow start. That must not drop a check. One thread.

/// How often a schedule is tried in all.
inline constexpr int triesOfMissedRun = 3;

/// Returns the missedRunText() of a run that missed what the schedule needs, or else an empty text.
using MissableSchedule = std::function<Task<QString>()>;

/// How such a run ended. Translated, and never empty.
[[nodiscard]] QString missedRunText(const ProgramTrace& trace, const ProgramSecrets& secrets);
/// Why a write prevents a pass. Translated.
[[nodiscard]] QString untestedWriteText(const ProgramChecks& checks, const ProgramStep& write);

/// Runs `schedule` until it misses nothing, or else blocks `check`. For a queue library's key, and unless `isRequired`,
/// there is one try, and the check is only skipped. `key` outlives the task.
Task<> repeatMissedRuns(const KeyUnderTest& key, ProgramCheck check, MissableSchedule schedule, bool isRequired = true);

[[nodiscard]] QSet<QByteArray> groupsOfProgramKeys(const ProgramKeys& keys);
/// The possible locks of `first` for which `second` has neither the same key nor a key of its own.
[[nodiscard]] ProgramKeys missedKeysOf(const ProgramTrace& second, const ProgramTrace& first, ProgramKeys keys);

/// A translated sentence that asks for this ProgramConfig::duration.
[[nodiscard]] QString durationAdviceText(std::chrono::seconds duration);

} // namespace lockscope
