// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "cli/options/tablechoice.h"
#include "locks/changes/lockdelta.h"

namespace lockscope::cli {

class Session;

/// If `choice` filters by, sorts by or shows waiters, counts them for the locks of `snapshot` that have no count yet:
/// a single scan does not. Reports on standard error how many locks remain without a count. Errors: Cancelled.
[[nodiscard]] Status countWaitersIfUsed(Session& session, const TableChoice& choice, LockSnapshot& snapshot);

} // namespace lockscope::cli
