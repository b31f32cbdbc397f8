// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/programevidence.h"

// Whether a key other than the examined one can be a lock that protects a run's work. No I/O; any thread.

namespace lockscope {

/// Whether the run counts with `key`, as a rate limiter does.
[[nodiscard]] bool isProgramCounter(const ProgramTrace& trace, const ProgramKey& key);

/// Whether `step`, a step of `trace` that has created or changed `key`, acquired it as a lock. A script or a
/// transaction can also keep a rate limit, so it must store its own token, or the run must give the key back.
[[nodiscard]] bool isAcquiredLikeLock(const ProgramTrace& trace, const ProgramStep& step, const ProgramKey& key);

} // namespace lockscope
