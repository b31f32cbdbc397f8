// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"
#include "locks/status/coverage.h"
#include "table/lockfilter.h"

namespace lockscope {

/// Whether `filter` excludes `lock` only because its age is a lower bound: the lock would match if it were older.
[[nodiscard]] bool isExcludedByUnknownAge(const LockFilter& filter, const LockRecord& lock, SteadyTime now);

/// A copy of `lock` whose age is exactly `age`.
[[nodiscard]] LockRecord withExactAge(LockRecord lock, Milliseconds age, SteadyTime now);

/// One sentence about `locks` such locks; empty for 0.
[[nodiscard]] QString unknownAgeText(quint64 locks);

/// What `filter` cannot decide about the locks of `snapshot`. Call it before the filter removes any lock.
[[nodiscard]] Coverage filterCoverage(const LockFilter& filter, const LockSnapshot& snapshot);

} // namespace lockscope
