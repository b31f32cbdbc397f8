// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holdlengths.h"

#include <algorithm>
#include <bit>

namespace lockscope {

namespace {

/// The position of the highest bit, and the two bits after it.
qint32 holdLengthBucket(qint64 lengthMs)
{
    const int shift = std::max(int(std::bit_width(quint64(lengthMs))) - 3, 0);
    return shift * 4 + qint32(lengthMs >> shift);
}

qint64 shortestInHoldBucket(qint32 index)
{
    const int shift = std::max(index / 4 - 1, 0);
    return qint64(index - shift * 4) << shift;
}

} // namespace

HoldLengths::Bucket& HoldLengths::bucketAt(qint32 index)
{
    const Bucket* first = m_buckets.constData();

    // The buckets of a busy lock have no holes, and then need no search.
    const qsizetype guess = m_buckets.isEmpty() ? -1 : index - first->index;
    if (guess >= 0 && guess < m_buckets.size() && first[guess].index == index)
        return m_buckets[guess];

    const qsizetype at = std::ranges::lower_bound(first, first + m_buckets.size(), index, {}, &Bucket::index) - first;
    if (at == m_buckets.size() || first[at].index != index)
        m_buckets.insert(at, Bucket { .index = index });
    return m_buckets[at];
}

void HoldLengths::add(qint64 lengthMs)
{
    if (lengthMs < 0)
        return;

    Bucket& bucket = bucketAt(holdLengthBucket(lengthMs));
    ++bucket.count;
    bucket.sumMs += lengthMs;

    bucket.longestMs = std::max(bucket.longestMs, lengthMs);
}

void HoldLengths::add(const HoldLengths& other)
{
    for (const Bucket& added : other.m_buckets) {
        Bucket& bucket = bucketAt(added.index);
        bucket.count += added.count;
        bucket.sumMs += added.sumMs;
        bucket.longestMs = std::max(bucket.longestMs, added.longestMs);
    }
}

HoldLengths HoldLengths::atLeast(qint64 leastMs) const
{
    const auto first = std::ranges::lower_bound(m_buckets, holdLengthBucket(leastMs), {}, &Bucket::index);
    HoldLengths longer;
    longer.m_buckets = QList<Bucket>(first, m_buckets.end());
    return longer;
}

qint64 HoldLengths::totalMs() const
{
    qint64 ms = 0;
    for (const Bucket& bucket : m_buckets)
        ms += bucket.sumMs;
    return ms;
}

qint64 HoldLengths::count() const
{
    qint64 holds = 0;
    for (const Bucket& bucket : m_buckets)
        holds += bucket.count;
    return holds;
}

qint64 HoldLengths::percentileMs(int percent) const
{
    qint64 rank = (count() * percent + 99) / 100;
    for (const Bucket& bucket : m_buckets) {
        if (rank > bucket.count) {
            rank -= bucket.count;
            continue;
        }

        // The holds of a bucket are assumed to be spread evenly around their mean.
        const double mean = double(bucket.sumMs) / double(bucket.count);
        const double spread
            = std::min(double(bucket.longestMs) - mean, mean - double(shortestInHoldBucket(bucket.index)));
        return qRound64(mean + spread * (double(2 * rank - 1) / double(bucket.count) - 1));
    }
    return -1;
}

qint64 HoldLengths::longestMs() const { return m_buckets.isEmpty() ? -1 : m_buckets.constLast().longestMs; }

} // namespace lockscope
