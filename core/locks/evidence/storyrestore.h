// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/lockstory.h"

namespace lockscope {

/// Whether the operator in `other` began this hold by undoing a force-release. A restore has no step of its own,
/// because older versions must be able to read stored stories.
[[nodiscard]] inline bool isRestore(const StoryEvent& event)
{
    return event.step == StoryStep::Acquired && !event.isTraced && event.overlapMs == 0 && !event.other.isEmpty();
}

} // namespace lockscope
