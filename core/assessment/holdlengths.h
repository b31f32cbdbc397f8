// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>

namespace lockscope {

/// The distribution of some hold times, in milliseconds. It has four buckets for each doubling, and stores only those
/// in use, so its size does not depend on the number of holds. An implicitly shared value.
class HoldLengths {
public:
    /// `endedMs`, by the wall clock, is needed only by a running total that is sampled with since().
    void add(qint64 lengthMs, qint64 endedMs = 0);
    void add(const HoldLengths& other);
    /// The holds that were added after `earlier`, which is a copy of this value from the last few seconds.
    [[nodiscard]] HoldLengths since(const HoldLengths& earlier) const;

    [[nodiscard]] qint64 count() const;
    [[nodiscard]] qint64 percentileMs(int percent) const; ///< interpolated within its bucket; -1 without holds
    [[nodiscard]] qint64 medianMs() const { return percentileMs(50); }
    [[nodiscard]] qint64 longestMs() const; ///< -1 without holds
    /// The sum of the lengths, of which each counts for at most `limitMs`.
    [[nodiscard]] qint64 sumMs(qint64 limitMs) const;

private:
    struct Bucket {
        qint64 count = 0;
        qint64 sumMs = 0;
        qint64 longestMs = 0;
        quint32 longestSecond = 0; ///< when the longest hold ended; wraps around
        qint32 index = 0;
    };
    [[nodiscard]] Bucket& bucketAt(qint32 index);

    QList<Bucket> m_buckets; // by index
};

} // namespace lockscope
