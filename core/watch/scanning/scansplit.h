// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/serverfacts.h"

#include <QSet>

#include <deque>
#include <optional>
#include <vector>

namespace lockscope {

/// Whether the server is far away, and of a kind and version whose SCAN cursor is known to be a bit-reversed bucket
/// number. See docs/adr/0017-split-scan.md.
[[nodiscard]] bool suitsSplitScan(const ServerFacts& facts);

/// Divides one SCAN iteration into ranges of cursors that advance independently, and checks every reply against what
/// bit-reversed cursors imply. No I/O; one thread.
class ScanSplit {
public:
    static constexpr size_t mostRanges = 16;

    /// Takes over a sequential scan that has returned `keysSeen` of `keysExpected` keys and has reached `cursor`. No
    /// value if the database is too small, or if the cursor does not fit that progress.
    [[nodiscard]] static std::optional<ScanSplit> from(QByteArrayView cursor, quint64 keysSeen, quint64 keysExpected);

    /// The range whose next call is due, which then awaits its reply; no value while all of them do.
    [[nodiscard]] std::optional<size_t> takeDue();
    [[nodiscard]] QByteArray cursorOf(size_t range) const;
    /// Takes the unfiltered reply to a range's call, and removes from `keys` those that the next range has returned.
    /// False: the cursors do not behave as assumed, so keys may be missing and the scan must start again.
    [[nodiscard]] bool takeReply(size_t range, QByteArrayView cursor, std::vector<QByteArrayView>& keys);
    [[nodiscard]] bool isFinished() const { return m_unfinished == 0; }

private:
    /// A position is a cursor with its 64 bits reversed. It grows from 0 during an iteration.
    struct Range {
        quint64 begin = 0;
        quint64 position = 0;
        quint64 keys = 0;
        QSet<QByteArray> firstPage {};
        double firstPageEnd = 0; ///< as a fraction of the iteration; 0 before the first reply
    };

    ScanSplit(size_t ranges, quint64 keysExpected);
    [[nodiscard]] bool isPlausible(quint64 keys, double share) const;
    [[nodiscard]] bool meetsNext(size_t range, double end, std::vector<QByteArrayView>& keys);

    std::vector<Range> m_ranges;
    std::deque<size_t> m_due;
    quint64 m_keysExpected;
    size_t m_unfinished;
};

} // namespace lockscope
