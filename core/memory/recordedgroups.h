// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/recollection.h"
#include "recording/lockhistory.h"

namespace lockscope {

/// The activity of each lock group in `history`, from `sinceMs` until `untilMs` of the recording's clock. `shiftMs` is
/// added to the times of the result. At most LockAccount::mostGroups. Holds that are not inherited do not count. Pure
/// function.
[[nodiscard]] QList<RememberedGroup> recordedGroups(
    const LockHistory& history, qint64 sinceMs, qint64 untilMs, qint64 shiftMs = 0);

} // namespace lockscope
