// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/recentgroups.h"
#include "trends/activitytable.h"

namespace lockscope {

/// The active groups of `table`, for the lock list. Any thread.
[[nodiscard]] QList<GroupPast> groupPastsOf(const ActivityTable& table);

} // namespace lockscope
