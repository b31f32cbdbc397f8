// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/announcement.h"
#include "recording/holdstatistics.h"

namespace lockscope {

/// A history for statisticsOf(), in which most holds have already been added to the sums of their locks. A value.
struct SummedHistory {
    LockHistory history;
    LargeVector<HoldStatistics> sums {}; ///< by LockHistory::locks; empty if `history` has all holds

    [[nodiscard]] bool hasHolds() const { return !history.intervals.empty() || !sums.empty(); }
};

/// Sums the holds segment by segment, so that the memory depends on the number of keys and not on that of holds. The
/// holds that `audited` or `announced` may have ended remain in the history, for noteForcedEnds() and
/// noteAnnouncedEnds(). A question about holders keeps all holds, because a later segment can rename a holder. Blocks.
[[nodiscard]] SummedHistory summedHistoryOf(Recording& recording, const HistoryQuery& query, HistoryGrouping grouping,
    const QList<AuditEntry>& audited, const QList<Announcement>& announced);

} // namespace lockscope
