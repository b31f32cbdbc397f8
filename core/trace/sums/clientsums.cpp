// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/sums/clientsums.h"

#include "trace/effects/tracepeer.h"

#include <algorithm>
#include <cmath>

namespace lockscope {

void HoldTimes::add(const Bucket& more)
{
    auto bucket = std::ranges::lower_bound(m_buckets, more.index, {}, &Bucket::index);
    if (bucket == m_buckets.end() || bucket->index != more.index)
        bucket = m_buckets.insert(bucket, { more.index, 0, 0 });

    bucket->count += more.count;
    bucket->totalUs += more.totalUs;
    m_count += more.count;
    m_totalUs += more.totalUs;
}

void HoldTimes::add(qint64 lengthUs)
{
    // The lengths in one bucket differ by at most 4.5%.
    constexpr double bucketsPerDoubling = 16;
    add(Bucket { int(bucketsPerDoubling * std::log2(double(std::max<qint64>(lengthUs, 1)))), 1, lengthUs });
    m_longestUs = std::max(m_longestUs, lengthUs);
}

void HoldTimes::add(const HoldTimes& more)
{
    for (const Bucket& bucket : more.m_buckets)
        add(bucket);
    m_longestUs = std::max(m_longestUs, more.m_longestUs);
}

qint64 HoldTimes::lengthAt(qint64 rank) const
{
    for (const Bucket& bucket : m_buckets) {
        if (rank < bucket.count)
            return bucket.totalUs / bucket.count;
        rank -= bucket.count;
    }
    return 0;
}

qint64 HoldTimes::medianUs() const { return (lengthAt((m_count - 1) / 2) + lengthAt(m_count / 2)) / 2; }

void PeriodSum::add(const PeriodSum& more)
{
    count += more.count;
    totalUs += more.totalUs;
    longestUs = std::max(longestUs, more.longestUs);
}

void ClientSums::add(const ClientSums& more)
{
    holds.add(more.holds);
    earlierHolds.add(more.earlierHolds);
    waits.add(more.waits);
    bound = std::max(bound, more.bound);
    refusals += more.refusals;
    causedWaitUs += more.causedWaitUs;

    if (more.fastRetries > fastRetries)
        fastRetryUs = more.fastRetryUs;
    fastRetries += more.fastRetries;
}

ContentionFigures ClientSums::figures() const
{
    return { .holds = holds.count(),
        .heldMs = holds.totalUs() / traceMillisecond,
        .holdP50Ms = holds.medianUs() / traceMillisecond,
        .holdMaxMs = holds.longestUs() / traceMillisecond,
        .earlierHeldMs = earlierHolds.totalUs / traceMillisecond,
        .earlierMaxMs = earlierHolds.longestUs / traceMillisecond,
        .waits = waits.count,
        .waitedMs = waits.totalUs / traceMillisecond,
        .waitMaxMs = waits.longestUs / traceMillisecond,
        .bound = bound,
        .refusals = refusals };
}

} // namespace lockscope
