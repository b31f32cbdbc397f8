// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>

namespace lockscope {

/// The distribution of some hold times. It stores only the buckets in use, so its size does not depend on the number of
/// holds. Buckets are at least 1 ms wide, and sums are exact to the microsecond. An implicitly shared value.
class HoldLengths {
public:
    /// The value is the binary logarithm of the number of buckets for each doubling.
    enum class Resolution : quint8 {
        Coarse = 2, ///< the lengths in one bucket differ by up to a quarter
        Fine = 5, ///< by up to 3.2%
    };

    struct Bucket {
        qint64 count = 0;
        qint64 sumUs = 0;
        qint64 longestUs = 0;
        qint32 index = 0;
    };

    HoldLengths() = default;
    explicit HoldLengths(Resolution resolution)
        : m_resolution(resolution)
    {
    }

    /// Both ignore a negative length.
    void add(qint64 lengthMs);
    void addUs(qint64 lengthUs);
    /// `other` has the same resolution.
    void add(const HoldLengths& other);

    /// The holds in the bucket of `leastMs` and above it, so some may be shorter by the width of a bucket.
    [[nodiscard]] HoldLengths atLeast(qint64 leastMs) const;
    /// The other holds.
    [[nodiscard]] HoldLengths below(qint64 leastMs) const;

    [[nodiscard]] qint64 count() const { return m_count; }
    [[nodiscard]] qint64 totalMs() const { return m_totalUs / 1000; }
    [[nodiscard]] qint64 percentileMs(int percent) const; ///< interpolated within its bucket; -1 without holds
    [[nodiscard]] qint64 medianMs() const { return percentileMs(50); }
    [[nodiscard]] qint64 longestMs() const; ///< -1 without holds

    [[nodiscard]] qint64 totalUs() const { return m_totalUs; }
    [[nodiscard]] qint64 medianUs() const; ///< of an even number, the mean of the middle two; 0 without holds
    [[nodiscard]] qint64 longestUs() const; ///< 0 without holds

    [[nodiscard]] const QList<Bucket>& buckets() const { return m_buckets; } ///< the shortest first
    [[nodiscard]] qint64 shortestMsOf(const Bucket& bucket) const; ///< its lower edge
    [[nodiscard]] size_t approximateBytes() const { return size_t(m_buckets.capacity()) * sizeof(Bucket); }

private:
    void add(const Bucket& added);
    [[nodiscard]] qint32 indexOf(qint64 lengthMs) const;
    [[nodiscard]] Bucket& bucketAt(qint32 index);
    [[nodiscard]] HoldLengths part(qint32 fromIndex, qint32 untilIndex) const;
    /// The shortest hold has the rank 1.
    [[nodiscard]] double lengthUsAt(qint64 rank) const;

    QList<Bucket> m_buckets; // by index
    qint64 m_count = 0;
    qint64 m_totalUs = 0;
    Resolution m_resolution = Resolution::Coarse;
};

} // namespace lockscope
