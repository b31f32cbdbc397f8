// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "watch/load/pace.h"

namespace lockscope {

/// The first pass over so few keys takes the server some milliseconds in all: whoever has just come need not wait.
inline constexpr qint64 quickStartKeys = 10'000;

/// From the end of a pass to the next where every event is heard. Looking again is then for what no event tells of
/// (SWAPDB, a flush) and the number of keys does not give away: most of the time is left to the changes. `keys` is
/// negative while it is not known. `rarity`: so many times longer, for one of many databases.
[[nodiscard]] Milliseconds restAfterPass(Milliseconds pass, qint64 keys, int rarity = 1);

/// The changes that were announced but not read, in ascending order of their need for a scan.
enum class LeftToScan : quint8 {
    Nothing,
    CacheTraffic, ///< only keys whose form of name is written often, and was found to store data
    PossibleLocks,
};

/// How much longer a scan that is due may wait; zero if it may not. A busy cache leaves more changes to a scan than the
/// scan reads, so frequent scans would only add load. `sinceScan`: since the previous scan ended.
[[nodiscard]] Milliseconds scanPostponement(LeftToScan left, qint64 keys, Milliseconds sinceScan);

/// The time between two scans of names for dropped changes. It grows with the database, so that the server returns
/// about two names for each read of the budget.
[[nodiscard]] Milliseconds catchUpInterval(quint64 keys, double keysPerSecond);

/// Lengthens `rest` once `quietPasses` consecutive passes have completed without any event.
[[nodiscard]] Milliseconds restWhenQuiet(Milliseconds rest, int quietPasses);

/// The pause between two scans without notifications or tracking. `keys`: DBSIZE, or -1. `isEager`: for a diagnosis.
[[nodiscard]] Milliseconds restWhilePolling(Pace pace, qint64 keys, bool isEager);

} // namespace lockscope
