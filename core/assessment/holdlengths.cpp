// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holdlengths.h"

#include <algorithm>
#include <bit>
#include <limits>

namespace lockscope {

/// The position of the highest bit, and the bits after it.
qint32 HoldLengths::indexOf(qint64 lengthMs) const
{
    const int bits = int(m_resolution);
    const int shift = std::max(int(std::bit_width(quint64(lengthMs))) - bits - 1, 0);
    return (shift << bits) + qint32(lengthMs >> shift);
}

qint64 HoldLengths::shortestMsOf(const Bucket& bucket) const
{
    const int bits = int(m_resolution);
    const int shift = std::max((bucket.index >> bits) - 1, 0);
    return qint64(bucket.index - (shift << bits)) << shift;
}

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

void HoldLengths::add(const Bucket& added)
{
    Bucket& bucket = bucketAt(added.index);
    bucket.count += added.count;
    bucket.sumUs += added.sumUs;
    bucket.longestUs = std::max(bucket.longestUs, added.longestUs);

    m_count += added.count;
    m_totalUs += added.sumUs;
}

void HoldLengths::add(qint64 lengthMs)
{
    // A damaged recording can have any length, which must not overflow.
    constexpr qint64 tenYearsMs = 3650 * 86'400'000LL;
    addUs(1000 * std::clamp<qint64>(lengthMs, -1, tenYearsMs));
}

void HoldLengths::addUs(qint64 lengthUs)
{
    if (lengthUs >= 0)
        add(Bucket { 1, lengthUs, lengthUs, indexOf(lengthUs / 1000) });
}

void HoldLengths::add(const HoldLengths& other)
{
    Q_ASSERT(m_resolution == other.m_resolution);
    if (m_count == 0) {
        *this = other;
        return;
    }

    for (const Bucket& added : other.m_buckets)
        add(added);
}

HoldLengths HoldLengths::part(qint32 fromIndex, qint32 untilIndex) const
{
    HoldLengths some(m_resolution);
    some.m_buckets = QList<Bucket>(std::ranges::lower_bound(m_buckets, fromIndex, {}, &Bucket::index),
        std::ranges::lower_bound(m_buckets, untilIndex, {}, &Bucket::index));
    for (const Bucket& bucket : std::as_const(some.m_buckets)) {
        some.m_count += bucket.count;
        some.m_totalUs += bucket.sumUs;
    }
    return some;
}

HoldLengths HoldLengths::atLeast(qint64 leastMs) const
{
    return part(indexOf(leastMs), std::numeric_limits<qint32>::max());
}

HoldLengths HoldLengths::below(qint64 leastMs) const { return part(0, indexOf(leastMs)); }

double HoldLengths::lengthUsAt(qint64 rank) const
{
    for (const Bucket& bucket : m_buckets) {
        if (rank > bucket.count) {
            rank -= bucket.count;
            continue;
        }

        // The holds of a bucket are assumed to be spread evenly around their mean.
        const double mean = double(bucket.sumUs) / double(bucket.count);
        const double spread = std::min(double(bucket.longestUs) - mean, mean - 1000 * double(shortestMsOf(bucket)));
        return mean + spread * (double(2 * rank - 1) / double(bucket.count) - 1);
    }
    return 0;
}

qint64 HoldLengths::percentileMs(int percent) const
{
    return m_count == 0 ? -1 : qRound64(lengthUsAt((m_count * percent + 99) / 100) / 1000);
}

qint64 HoldLengths::medianUs() const
{
    return qRound64((lengthUsAt((m_count + 1) / 2) + lengthUsAt(m_count / 2 + 1)) / 2);
}

qint64 HoldLengths::longestMs() const { return m_count == 0 ? -1 : longestUs() / 1000; }

qint64 HoldLengths::longestUs() const { return m_buckets.isEmpty() ? 0 : m_buckets.constLast().longestUs; }

} // namespace lockscope
