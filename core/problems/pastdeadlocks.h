// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problems/recordedincident.h"

namespace lockscope {

struct LockSnapshot;

/// Gives the locks of a recorded moment the deadlocks that `incidents` have for that time. A recording has only the
/// waiters of each lock, from which the rules would conclude that it was blocking. No I/O; any thread.
void addPastDeadlocks(LockSnapshot& moment, const QList<RecordedIncident>& incidents);

} // namespace lockscope
