// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/watchstatus.h"

#include <QStringList>

namespace lockscope::cli {

/// How changes are heard, or why they are not; what the server refuses; since when there is a gap.
[[nodiscard]] QString linkText(const WatchStatus& status);
/// The keys of the board, a line each.
[[nodiscard]] QStringList helpLines(bool isPast);
/// A group, or the titles of their columns.
[[nodiscard]] QString groupLine(const QString& locks, const QString& withoutTtl, const QString& name);

} // namespace lockscope::cli
