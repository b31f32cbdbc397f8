// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/scansplit.h"

#include "redis/topology/topologymap.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <functional>
#include <ranges>

// A sequential scan costs one round trip per page. Redis and Valkey visit buckets in the order of the bit-reversed
// cursor, and a key's place in that order does not change when the table is resized. The cursors 0 to 15 therefore
// start sixteen disjoint ranges. Over a slow link, an interactive scan advances up to 32 ranges together on one
// connection.
//
// The SCAN manual guarantees nothing for such cursors, so check each new major version. The split applies to Redis 5 to
// 8, and to Valkey up to 9. Cluster nodes from Redis 7.4 and Valkey 8 are split by slot, so the keys of one hash tag
// are scanned sequentially. Every reply is verified. The checks are statistical: they detect other cursor schemes, but
// not a server that omits a few keys. If a check fails, the watcher restarts with one cursor and never splits again.
//
// Each call is sized for 0.8 ms of server time and at most 500 keys. Calls are sent at least 2 ms apart, so other
// clients normally wait for at most one call. A larger COUNT or a Lua loop would block the server for longer. Several
// connections would add logins and tunnels, but no speed. Matching all names in the client would transfer them all.

namespace lockscope {

namespace {

/// A range is halved only if it needs this many more calls, so that the overlap at its end is a small part of it.
constexpr quint64 leastCallsToHalve = 12;
/// DBSIZE also counts expired keys, which SCAN leaves out, and keys are deleted during the scan.
constexpr double leastShareOfKeys = 0.75;
/// Standard deviations; hashing spreads the keys at random.
constexpr double chanceDeviations = 5;
/// A call always ends with a whole bucket that is not empty.
constexpr double mostKeysPerBucket = 16;
constexpr int cursorSlotBits = 14;
/// A position has the slot in its highest bits.
constexpr int positionSlotShift = 64 - cursorSlotBits;

quint64 reversedBits(quint64 value)
{
    quint64 reversed = 0;
    for (int bit = 0; bit < 64; ++bit, value >>= 1)
        reversed = reversed << 1 | (value & 1);
    return reversed;
}

std::optional<quint64> scanPositionOf(ScanCursor kind, QByteArrayView cursor)
{
    bool isNumber = false;
    const quint64 number = cursor.toULongLong(&isNumber);
    if (!isNumber || kind == ScanCursor::Opaque)
        return {};
    if (kind == ScanCursor::Bucket)
        return reversedBits(number);
    return number << positionSlotShift | reversedBits(number >> cursorSlotBits) >> cursorSlotBits;
}

double shareOfScan(quint64 position) { return std::ldexp(double(position), -64); }

bool isPlausibleKeyCount(quint64 keys, double expected)
{
    const double chance = chanceDeviations * std::sqrt(expected);
    return double(keys) >= leastShareOfKeys * expected - chance
        && double(keys) <= 2 * expected + chance + mostKeysPerBucket;
}

/// `end` is 0 for the end of the iteration.
bool areInSlotsBetween(const std::vector<QByteArrayView>& keys, quint64 begin, quint64 end)
{
    return std::all_of(keys.begin(), keys.end(), [begin, end](QByteArrayView key) {
        const quint64 slot = clusterSlotOf(key);
        return slot >= begin >> positionSlotShift && slot <= (end - 1) >> positionSlotShift;
    });
}

} // namespace

ScanSplit::ScanSplit(ScanCursor kind, quint64 keysExpected)
    : m_kind(kind)
    , m_ranges(1)
    , m_keysExpected(keysExpected)
{
}

std::optional<ScanSplit> ScanSplit::from(ScanCursor kind, QByteArrayView cursor, quint64 keysSeen, quint64 keysExpected)
{
    const std::optional<quint64> position = scanPositionOf(kind, cursor);
    ScanSplit split(kind, keysExpected);
    if (!position || !split.isPlausible(keysSeen, shareOfScan(*position)))
        return {};
    split.m_ranges[0].position = *position;
    split.m_ranges[0].keys = keysSeen;
    split.m_ranges[0].needsAllKeys = false;
    return split;
}

std::optional<size_t> ScanSplit::takeDue()
{
    if (m_due.empty())
        return {};
    const size_t range = m_due.front();
    m_due.pop_front();
    return range;
}

QByteArray ScanSplit::cursorOf(size_t range) const
{
    const quint64 position = m_ranges[range].position;
    return QByteArray::number(m_kind == ScanCursor::Bucket
            ? reversedBits(position)
            : reversedBits(position << cursorSlotBits) << cursorSlotBits | position >> positionSlotShift);
}

/// Whether this share of the iteration can have so many keys. Slots can have any number.
bool ScanSplit::isPlausible(quint64 keys, double share) const
{
    return m_kind == ScanCursor::SlotAndBucket || isPlausibleKeyCount(keys, share * double(m_keysExpected));
}

/// A range that runs past its end returns the same keys as the beginning of the next range.
bool ScanSplit::meetsNext(Range& range, double end, std::vector<QByteArrayView>& keys)
{
    Range& next = m_ranges[*range.next];
    const QSet<QByteArray> page = std::exchange(next.firstPage, {});
    const size_t shared = std::erase_if(
        keys, [&page](QByteArrayView key) { return page.contains(QByteArray::fromRawData(key.data(), key.size())); });
    if (next.firstPageEnd == 0)
        return false;
    if (m_kind == ScanCursor::Bucket)
        return isPlausible(shared, std::min(end, next.firstPageEnd) - shareOfScan(next.begin));
    const quint64 nextSlot = next.begin >> positionSlotShift;
    const size_t beyond
        = shared + std::erase_if(keys, [nextSlot](QByteArrayView key) { return clusterSlotOf(key) >= nextSlot; });
    range.keys -= beyond;
    return isPlausibleKeyCount(shared, end <= next.firstPageEnd ? double(beyond) : double(page.size()));
}

/// `advance` is how far the range's last call got.
void ScanSplit::halve(size_t range, quint64 advance)
{
    const Range& state = m_ranges[range];
    // The last range ends at 2^64, which wraps around to 0.
    const quint64 remaining = (state.next ? m_ranges[*state.next].begin : 0) - state.position;
    // The new range begins at a round position, which is the beginning of a bucket or slot.
    const quint64 unit = std::bit_floor(remaining / 4);
    const bool isWithinSlot = m_kind == ScanCursor::SlotAndBucket && unit >> positionSlotShift == 0;
    if (m_unfinished == mostRanges || remaining / leastCallsToHalve < advance || isWithinSlot)
        return;
    const quint64 middle = (state.position + remaining / 2 + unit / 2) / unit * unit;
    const size_t added = m_ranges.size();
    m_ranges.push_back({ middle, middle, 0, state.next });
    m_ranges[range].next = added;
    // Before the halved range's next call, so that the first page is known when that range ends.
    m_due.push_back(added);
    ++m_unfinished;
}

/// A proxy can report a version whose cursors it does not have, so every reply must pass these checks:
/// - The cursor is a number that lies after the previous one.
/// - The range has returned 75% to 200% of its share of DBSIZE, allowing for chance. The same bounds apply to the first
///   two sequential pages and to all ranges together. Slots have no fixed share, so each key must instead belong to a
///   slot between the two cursors.
/// - A range that runs past its end returns the keys with which the next range began.
/// MATCH hides keys, so a range's first and last calls omit it, and each other call counts as COUNT keys.
bool ScanSplit::takeReply(size_t range, QByteArrayView cursor, std::vector<QByteArrayView>& keys, int filteredCount)
{
    Range& state = m_ranges[range];
    const std::optional<quint64> position = scanPositionOf(m_kind, cursor);
    if (!position || (*position != 0 && *position <= state.position)
        || (m_kind == ScanCursor::SlotAndBucket && !areInSlotsBetween(keys, state.position, *position)))
        return false;
    const bool hasEnded = *position == 0 || (state.next && *position >= m_ranges[*state.next].begin);
    if (hasEnded && state.next && filteredCount > 0) {
        // The same call is sent again without MATCH, so that its keys can be compared with those of the next range.
        state.needsAllKeys = true;
        keys.clear();
        m_due.push_back(range);
        return true;
    }
    const double end = *position == 0 ? 1 : shareOfScan(*position);
    if (range > 0 && state.firstPageEnd == 0) {
        state.firstPageEnd = end;
        state.needsAllKeys = false;
        for (const QByteArrayView key : keys)
            state.firstPage.insert(key.toByteArray());
    }
    const quint64 advance = *position - std::exchange(state.position, *position);
    state.keys += filteredCount > 0 ? quint64(filteredCount) : keys.size();
    if (!isPlausible(state.keys, end - shareOfScan(state.begin)))
        return false;
    if (!hasEnded) {
        halve(range, advance);
        m_due.push_back(range);
        return true;
    }
    if (state.next && !meetsNext(state, end, keys))
        return false;
    if (--m_unfinished > 0)
        return true;
    const auto total = std::ranges::fold_left(m_ranges | std::views::transform(&Range::keys), quint64(0), std::plus());
    return isPlausibleKeyCount(total, double(m_keysExpected));
}

} // namespace lockscope
