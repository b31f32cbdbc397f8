// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/lockstory.h"
#include "recording/lockhistory.h"

namespace lockscope {

/// The latest mostStoryEvents of the holds in `history`, with the gaps between them. A recording has no refusals, and
/// names holders by their tokens.
[[nodiscard]] LockStory storyOf(const LockHistory& history);

} // namespace lockscope
