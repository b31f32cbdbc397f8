// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/holdevidence.h"

// Only a watch that has seen many holds end can tell that one hold is far too long. These pure functions pass that
// result to later commands, as evidence about the hold. Any thread.

namespace lockscope {

/// Whether the watch has found the hold far longer than similar ones, and has seen no renewal.
[[nodiscard]] bool isSilentOutlier(const LockRecord& record);

/// Copies the watch's comparison to `hold`, or clears it unless isSilentOutlier().
void keepPeerComparison(HoldEvidence& hold, const LockRecord& record);

/// Gives `record` the comparison in `hold`, unless its own watch knows better.
void restorePeerComparison(LockRecord& record, const HoldEvidence& hold, SteadyTime now);

} // namespace lockscope
