// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problemlines/lockoutline.h"

// What the problem lines and the totals emphasize. Texts are translated plain text. Any thread.
namespace lockscope {

/// `Quiet since 07:22:49`; empty unless the group's regular acquisitions have stopped.
[[nodiscard]] QString quietSinceText(const GroupTrend& group);
/// Adds that to the text of a problem or lead, because the list may not show the group. `group` may be null.
[[nodiscard]] QString withQuietSince(const QString& text, const OutlineRow& row, const GroupTrend* group);
/// `lock:mail:* is quiet`, for the group that stopped last, and the number of others. Empty if no group is quiet.
[[nodiscard]] QString quietGroupsText(const LockTrends& trends);

} // namespace lockscope
