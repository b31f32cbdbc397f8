// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/activitytable.h"

namespace lockscope {

/// Puts the rows with a current note first, then those with a note about the past, and then the others. Within each
/// part, the busiest come first. Rows keep the order of `before` unless they differ clearly. Returns the new order.
/// Any thread.
QList<LockPlace> orderActivityRows(QList<ActivityRow>& rows, const QList<LockPlace>& before = {});

} // namespace lockscope
