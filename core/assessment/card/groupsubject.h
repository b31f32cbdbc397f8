// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/finding.h"

#include <QByteArrayList>
#include <QString>

namespace lockscope {

/// The pattern that names a mistake which recurs with each new key of one group; empty for any other problem. Such a
/// problem has no number of locks: the watch, a trace and a stored incident each know a different sample of its keys.
/// Any thread.
[[nodiscard]] QString recurringGroupText(ProblemKind kind, const QByteArrayList& keys);

} // namespace lockscope
