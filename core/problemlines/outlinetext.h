// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/suggestedcommand.h"
#include "problemlines/lockoutline.h"

// Translated plain text for the problem lines and the group rows of the lock list. Keys have their control characters
// escaped. Any thread.
namespace lockscope {

/// The next steps as a shell script, with their warnings as comments. `mostReleased` is the safety limit.
[[nodiscard]] QString suggestedCommandsText(const Problem& problem, const CommandTarget& target, int mostReleased);

/// The pattern or the only key, with the database unless that is 0.
[[nodiscard]] QString groupRowName(const GroupTrend& group);
/// `semaphore · 9 held`. `held` is the count as text. `standbys` is set for a leader whose standbys retry.
[[nodiscard]] QString groupRowStatus(const GroupTrend& group, std::optional<qint64> standbys, const QString& held);

} // namespace lockscope
