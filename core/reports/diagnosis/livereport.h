// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/facts/reportfacts.h"

// What a diagnosis shows while it runs. It only chooses cards and lays them out. Pure functions, for the thread of the
// observation.

namespace lockscope {

class ObservationPeriod;

/// Refers to values that the caller owns.
struct LiveSources {
    const ObservationPeriod& period;
    const ProblemReport& report; ///< of `period`, as of now
    const QueryAnswer* answer = nullptr; ///< null without an argument
    std::optional<FactSubject> named {}; ///< the key of the argument, once it has been listed or read
    const KeyJournal* journal = nullptr; ///< may be null
};

inline constexpr qsizetype mostLiveEntries = 8;

/// Translated lines without tokens. Each lock group has at most one entry: warnings first, then leads, the locks of the
/// argument, contended locks and possibly stuck locks. The entry of the named key, or else the first, has the facts of
/// its card, wrapped at `cells`. Each other entry is one line, which may be wider.
[[nodiscard]] QStringList liveReportLines(const LiveSources& sources, int cells);

} // namespace lockscope
