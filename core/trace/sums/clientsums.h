// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/holdlengths.h"
#include "locks/evidence/contention.h"

namespace lockscope {

/// A number of periods, with their sum and the longest.
struct PeriodSum {
    qint64 count = 0;
    qint64 totalUs = 0;
    qint64 longestUs = 0;

    void add(const PeriodSum& more);
};

/// What one client, one host or all clients did with one key or one group. A value.
struct ClientSums {
    HoldLengths holds { HoldLengths::Resolution::Fine };
    qint64 repeats = 0; ///< see FrequentHolder
    PeriodSum earlierHolds; ///< that began before the trace
    PeriodSum waits;
    WaitBound bound = WaitBound::Exact;
    qint64 refusals = 0;
    qint64 abandonedWaits = 0;
    qint64 fastRetries = 0;
    qint64 fastRetryUs = 0; ///< their mean interval
    qint64 causedWaitUs = 0; ///< see HoldOwner::waitedUs

    void add(const ClientSums& more);
    [[nodiscard]] qint64 allHeldUs() const { return holds.totalUs() + earlierHolds.totalUs; }
    [[nodiscard]] bool isEmpty() const { return holds.count() + earlierHolds.count + waits.count + refusals == 0; }
    /// Of the sums of a whole key: the part of its time waited that falls on this much of its time held.
    [[nodiscard]] qint64 waitedUsDuring(qint64 heldUs) const;
    [[nodiscard]] ContentionFigures figures() const;
};

} // namespace lockscope
