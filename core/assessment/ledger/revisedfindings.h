// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/holdevidence.h"

// Revises the findings of a trace report where earlier evidence knows more about a holder.
// The functions keep no state and no references, do no I/O, and cannot fail. Any thread.

namespace lockscope {

/// Replaces a finding about a silent holder of `lock` with the verdict on `hold`, if that shows the holder to be alive.
/// `hold` includes the evidence from before the trace.
void reviseSilentHolder(TraceFinding& finding, const TracedLock& lock, const HoldEvidence& hold);

/// Keeps the first finding about each deadlock, because each of its locks can have been revised to the same one.
void dropRepeatedDeadlocks(QList<TraceFinding>& findings);

} // namespace lockscope
