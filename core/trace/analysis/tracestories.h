// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/analysis/locksummary.h"

// Turns the logs of traced keys into the stories of a report. No I/O.

namespace lockscope {

/// The latest events of the keys that `scope` asks about, whether or not they are locks. `clockOffsetMs` is added to
/// server times.
[[nodiscard]] LockStory soughtStory(const NodeTrace& node, const TraceScope& scope, qint64 clockOffsetMs);
/// Gives the worst findings the story of their first key.
void addFindingStories(TraceReport& report, const std::vector<TracedLockSummary>& locks, const HostNames& names);

} // namespace lockscope
