// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/servertraits.h"

#include <QSet>

#include <deque>
#include <optional>
#include <vector>

namespace lockscope {

/// Divides one SCAN iteration into ranges of cursors that advance independently, and checks every reply against what
/// the server's kind of cursor implies. It begins with one range and halves long ranges while it has too few, so it
/// need not know which slots a cluster node serves. No I/O; one thread.
class ScanSplit {
public:
    static constexpr size_t mostRanges = 32; ///< unfinished at one time

    /// Takes over a sequential scan that has examined `keysSeen` of `keysExpected` keys and has reached `cursor`. No
    /// value if the cursor is opaque or does not fit that progress.
    [[nodiscard]] static std::optional<ScanSplit> from(
        ScanCursor kind, QByteArrayView cursor, quint64 keysSeen, quint64 keysExpected);

    /// The range whose next call is due, which then awaits its reply; no value while all of them do. The replies must
    /// be taken in the order of the calls.
    [[nodiscard]] std::optional<size_t> takeDue();
    [[nodiscard]] QByteArray cursorOf(size_t range) const;
    /// Whether the range's next call must be sent without MATCH, because its keys verify a boundary between ranges.
    [[nodiscard]] bool needsAllKeys(size_t range) const { return m_ranges[range].needsAllKeys; }
    /// Takes the reply to a range's call, and removes from `keys` those that another call returns. `filteredCount` is
    /// the COUNT of a call with MATCH, and 0 for a call without.
    /// False: the cursors do not behave as assumed, so keys may be missing and the scan must start again.
    [[nodiscard]] bool takeReply(
        size_t range, QByteArrayView cursor, std::vector<QByteArrayView>& keys, int filteredCount = 0);
    [[nodiscard]] bool isFinished() const { return m_unfinished == 0; }

private:
    /// A position is a cursor whose bits are rearranged so that it grows from 0 during an iteration.
    struct Range {
        quint64 begin = 0;
        quint64 position = 0;
        quint64 keys = 0;
        std::optional<size_t> next {}; ///< the range that begins where this one ends
        bool needsAllKeys = true;
        QSet<QByteArray> firstPage {};
        double firstPageEnd = 0; ///< as a fraction of the iteration; 0 before the first reply
    };

    ScanSplit(ScanCursor kind, quint64 keysExpected);
    [[nodiscard]] bool isPlausible(quint64 keys, double share) const;
    [[nodiscard]] bool meetsNext(Range& range, double end, std::vector<QByteArrayView>& keys);
    void halve(size_t range, quint64 advance);

    ScanCursor m_kind;
    std::vector<Range> m_ranges;
    std::deque<size_t> m_due { 0 };
    quint64 m_keysExpected;
    size_t m_unfinished = 1;
};

} // namespace lockscope
