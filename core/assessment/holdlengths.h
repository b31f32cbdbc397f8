// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>

namespace lockscope {

/// The distribution of some hold times, in milliseconds. It has four buckets for each doubling, and stores only those
/// in use, so its size does not depend on the number of holds. An implicitly shared value.
class HoldLengths {
public:
    void add(qint64 lengthMs);
    void add(const HoldLengths& other);

    /// The holds in the bucket of `leastMs` and above it, so some may be up to a fifth shorter.
    [[nodiscard]] HoldLengths atLeast(qint64 leastMs) const;

    [[nodiscard]] qint64 count() const;
    [[nodiscard]] qint64 totalMs() const;
    [[nodiscard]] qint64 percentileMs(int percent) const; ///< interpolated within its bucket; -1 without holds
    [[nodiscard]] qint64 medianMs() const { return percentileMs(50); }
    [[nodiscard]] qint64 longestMs() const; ///< -1 without holds

private:
    struct Bucket {
        qint64 count = 0;
        qint64 sumMs = 0;
        qint64 longestMs = 0;
        qint32 index = 0;
    };
    [[nodiscard]] Bucket& bucketAt(qint32 index);

    QList<Bucket> m_buckets; // by index
};

} // namespace lockscope
