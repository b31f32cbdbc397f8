// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/possiblelock.h"
#include "table/lockfilter.h"

// What the CLI and the window show of the possible locks. No text contains a value. Any thread.

namespace lockscope {

/// Whether the list has rows that only a pattern selects. Its size is then not the number of locks.
[[nodiscard]] bool listsOnlySelectedKeys(const QList<PossibleLock>& sample);
/// The keys of `sample` that pass the filter, in their order.
[[nodiscard]] QList<PossibleLock> filteredPossibleLocks(
    const QList<PossibleLock>& sample, const LockFilter& filter, SteadyTime now);
/// The first five of them, with at most one key of each crowd.
[[nodiscard]] QList<PossibleLock> likeliestPossibleLocks(
    const QList<PossibleLock>& sample, const LockFilter& filter, SteadyTime now);

/// `4 m 05 s`, `none`
[[nodiscard]] QString possibleTtlText(const PossibleLock& key, SteadyTime now);
/// A lower bound, because every read resets the idle time: `≥ 9 h 00 m`, `unknown`.
[[nodiscard]] QString possibleIdleText(const PossibleLock& key, SteadyTime now);
/// `nightly-report (no TTL, idle ≥ 9 h 00 m)`
[[nodiscard]] QString possibleLockLine(const PossibleLock& key, SteadyTime now);

} // namespace lockscope
