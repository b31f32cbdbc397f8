// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/lockhistory.h"

#include <vector>

namespace lockscope {

/// For each of the history's intervals, whether it matches a filter of the lock table. Only the terms about key,
/// holder, library, type and database apply: the others describe a live lock and are ignored, as are invalid terms.
/// Empty if no term applies. Linear in the number of holds, so not for the GUI thread.
[[nodiscard]] std::vector<bool> matchingHolds(const LockHistory& history, const QString& filter);

} // namespace lockscope
