// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problemlines/lockoutline.h"

// What the problem lines and the totals emphasize. Texts are translated plain text. Any thread.
namespace lockscope {

/// Adds quietSinceText() to the text of a problem or lead. `group` may be null.
[[nodiscard]] QString withQuietSince(const QString& text, const OutlineRow& row, const GroupTrend* group);

} // namespace lockscope
