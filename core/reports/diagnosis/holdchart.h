// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/holdsums.h"
#include "trends/storylanes.h"

#include <memory>
#include <vector>

// Prepares every hold of a history for drawing. Times are ms of the wall clock. Pure functions, for any thread.
namespace lockscope {

struct TraceReport;

/// How a hold is drawn. Later kinds cover earlier ones.
enum class HoldMark : quint8 {
    Ordinary,
    InferredExpiry,
    Expiry,
    Removal, ///< force-released, evicted or lost
};
inline constexpr size_t holdMarkCount = size_t(HoldMark::Removal) + 1;

/// A hold that lasts longer is overdue, and gets its own card.
inline constexpr qint64 longestBusyHoldMs = 5000;

inline constexpr int holdLevelsPerDecade = 200;
/// The position of a length on the logarithmic scale; 0 for a millisecond or less.
[[nodiscard]] int holdLevelOf(qint64 lengthMs);

struct ChartedHold {
    quint16 level = 0;
    quint8 lane = 0;
    HoldMark mark = HoldMark::Ordinary;
    bool isTraced = false; ///< HoldChart::traced stands for it in the lanes, so `lane` is not valid
    qint64 lengthMs = 0; ///< a hold that was not seen again after a gap counts only until that gap
};

/// A hold that a trace saw, in the lane of its client.
struct LaneHold {
    qint64 fromMs = 0;
    qint64 lengthMs = 0;
    quint8 lane = 0;
};

/// A TTL, from the first to the last hold that was acquired with it.
struct ChartedTtl {
    qint64 ttlMs = 0;
    ChartPeriod period {};
};

/// All that is needed to draw a history at any zoom. It does not change once it is shared.
struct HoldChart {
    SharedHistory history {}; ///< not null
    std::vector<ChartedHold> holds {}; ///< by LockHistory::intervals
    /// At most mostStoryLanes: holders by name, then all others, then unread and unidentified holds.
    QList<StoryParty> lanes {};
    QStringList clients {}; ///< the names of `lanes`, and then of the traced clients that have no lane
    /// The watch cannot tell which of its holds a trace saw, so during a trace the lanes show the trace's own holds.
    std::vector<LaneHold> traced {};
    ChartPeriod tracedPeriod {}; ///< empty if no trace saw a client use these locks
    /// A trace dates only a few of the waits that it sums, so a lane of them would understate its table.
    bool hasOnlyTracedWaits = false;
    QList<ChartedTtl> ttls {}; ///< the three most common, the most common first
    ChartPeriod known {};
    QList<ChartPeriod> gaps {}; ///< ordered and disjoint; the first is all time before `known`
    int topLevel = 0; ///< of the scale, above every hold and TTL
    /// Holds end too quickly for a card to describe each one, and none is overdue.
    bool isBusy = false;
};
using SharedHoldChart = std::shared_ptr<const HoldChart>;

/// `history` is not null, and was read from `sinceMs` on. `previous` is the last chart of the same locks, or null; its
/// holders keep their lanes. `trace` may be null; `locks` selects its holds. Takes about 0.1 s for a million holds.
[[nodiscard]] SharedHoldChart holdChart(const SharedHistory& history, qint64 sinceMs, const HoldChart* previous,
    const TraceReport* trace = nullptr, const LockSelection& locks = {});

} // namespace lockscope
