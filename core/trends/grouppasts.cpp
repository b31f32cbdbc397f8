// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/grouppasts.h"

namespace lockscope {

namespace {

/// The median is only of the holds that have ended, so the time of the others must be short too.
bool hasSubsecondHolds(const HoldSums& sums)
{
    constexpr qint64 secondMs = 1000;
    return sums.endings > 0 && sums.lengths.medianMs() < secondMs && sums.heldMs < secondMs * sums.acquisitions;
}

} // namespace

QList<GroupPast> groupPastsOf(const ActivityTable& table)
{
    QList<GroupPast> pasts;
    for (const ActivityRow& row : table.rows) {
        const auto& [database, pattern] = row.group.place;
        if (!row.isActive() || pattern.isEmpty())
            continue;

        pasts.append({ .group = { ListGroup::Kind::Pattern, pattern, database },
            .acquisitions = row.total.acquisitions,
            .hasOtherKeys = row.group.hasOtherKeys,
            .hasBriefHolds = hasSubsecondHolds(row.total),
            .hadWaiters = row.hadWaiters,
            .hasNote = row.newsRank() > 0 });
    }
    return pasts;
}

} // namespace lockscope
