// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "locks/changes/lockmirror.h"

namespace lockscope::rules {

/// Whether one thread holds all locks of the problem, and their library has multi-locks.
[[nodiscard]] bool mayBeOneMultiLock(const Problem& problem);

/// Adds the remaining parts of a multi-lock to each warning about a current hold. Waiters acquire the parts in
/// order, so only the first part shows a problem, and releasing it alone moves them on to the next. Visits all of
/// `locks` once, but only if a problem concerns a library that has multi-locks. No I/O; any thread.
void addMultiLockParts(std::vector<Problem>& problems, const LockMirror& locks, SteadyTime now);

} // namespace lockscope::rules
