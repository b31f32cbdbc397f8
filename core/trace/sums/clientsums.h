// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/contention.h"

#include <vector>

namespace lockscope {

/// The distribution of hold times, in microseconds. Its size grows only with the logarithm of their range. A value.
class HoldTimes {
public:
    void add(qint64 lengthUs);
    void add(const HoldTimes& more);

    [[nodiscard]] qint64 count() const { return m_count; }
    [[nodiscard]] qint64 totalUs() const { return m_totalUs; }
    [[nodiscard]] qint64 longestUs() const { return m_longestUs; }
    [[nodiscard]] qint64 medianUs() const; ///< 0 without holds
    [[nodiscard]] size_t approximateBytes() const { return m_buckets.capacity() * sizeof(Bucket); }

private:
    struct Bucket {
        int index = 0;
        qint64 count = 0;
        qint64 totalUs = 0;
    };

    void add(const Bucket& more);
    [[nodiscard]] qint64 lengthAt(qint64 rank) const;

    std::vector<Bucket> m_buckets; // by index
    qint64 m_count = 0;
    qint64 m_totalUs = 0;
    qint64 m_longestUs = 0;
};

/// A number of periods, with their sum and the longest.
struct PeriodSum {
    qint64 count = 0;
    qint64 totalUs = 0;
    qint64 longestUs = 0;

    void add(const PeriodSum& more);
};

/// What one client, one host or all clients did with one key or one group. A value.
struct ClientSums {
    HoldTimes holds;
    PeriodSum earlierHolds; ///< that began before the trace
    PeriodSum waits;
    WaitBound bound = WaitBound::Exact;
    qint64 refusals = 0;
    qint64 fastRetries = 0;
    qint64 fastRetryUs = 0; ///< their mean interval
    qint64 causedWaitUs = 0; ///< see ContentionClient

    void add(const ClientSums& more);
    [[nodiscard]] qint64 allHeldUs() const { return holds.totalUs() + earlierHolds.totalUs; }
    [[nodiscard]] bool isEmpty() const { return holds.count() + earlierHolds.count + waits.count + refusals == 0; }
    [[nodiscard]] ContentionFigures figures() const;
};

} // namespace lockscope
