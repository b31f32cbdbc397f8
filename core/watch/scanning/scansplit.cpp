// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/scansplit.h"

#include "watch/scanning/scanpace.h"

#include <QVersionNumber>

#include <algorithm>
#include <bit>
#include <cmath>

namespace lockscope {

namespace {

/// Every range takes several calls, so that the overlap at its end is a small part of it.
constexpr quint64 leastKeysPerRange = 8000;
/// DBSIZE also counts expired keys, which SCAN leaves out, and keys are deleted during the scan.
constexpr double leastShareOfKeys = 0.75;
/// Standard deviations; hashing spreads the keys at random.
constexpr double chanceDeviations = 5;
/// A call always ends with a whole bucket that is not empty.
constexpr double mostKeysPerBucket = 16;

quint64 reversedBits(quint64 value)
{
    quint64 reversed = 0;
    for (int bit = 0; bit < 64; ++bit, value >>= 1)
        reversed = reversed << 1 | (value & 1);
    return reversed;
}

std::optional<quint64> scanPositionOf(QByteArrayView cursor)
{
    bool isNumber = false;
    const quint64 number = cursor.toULongLong(&isNumber);
    return isNumber ? std::optional(reversedBits(number)) : std::nullopt;
}

double shareOfScan(quint64 position) { return std::ldexp(double(position), -64); }

} // namespace

bool suitsSplitScan(const ServerFacts& facts)
{
    const bool isValkey = facts.flavour == "valkey";
    const QVersionNumber version = facts.traits().version;
    const bool isKnown = facts.traits().isRedisOrValkey() && version.majorVersion() >= 5
        && version.majorVersion() <= (isValkey ? 9 : 8);
    // From Redis 7.4 and Valkey 8, a cluster node has one table for each slot, and the slot is part of the cursor.
    const bool hasOneTable = facts.mode == "standalone" || (facts.mode == "cluster" && version < QVersionNumber(7, 3));
    return isKnown && hasOneTable && facts.roundTrip >= slowLinkRoundTrip;
}

ScanSplit::ScanSplit(size_t ranges, quint64 keysExpected)
    : m_ranges(ranges)
    , m_keysExpected(keysExpected)
    , m_unfinished(ranges)
{
    for (size_t i = 0; i < ranges; ++i) {
        m_ranges[i].begin = m_ranges[i].position = quint64(i) << (64 - std::countr_zero(ranges));
        // From the last to the first, so that each range's successor has its first page before the range can end.
        m_due.push_front(i);
    }
}

std::optional<ScanSplit> ScanSplit::from(QByteArrayView cursor, quint64 keysSeen, quint64 keysExpected)
{
    const auto ranges = size_t(std::bit_floor(std::min<quint64>(keysExpected / leastKeysPerRange, mostRanges)));
    const std::optional<quint64> position = scanPositionOf(cursor);
    if (ranges < 2 || !position)
        return {};
    ScanSplit split(ranges, keysExpected);
    if (*position >= split.m_ranges[1].begin || !split.isPlausible(keysSeen, shareOfScan(*position)))
        return {};
    split.m_ranges[0].position = *position;
    split.m_ranges[0].keys = keysSeen;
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
    return QByteArray::number(reversedBits(m_ranges[range].position));
}

/// Whether this share of the iteration can have so many keys.
bool ScanSplit::isPlausible(quint64 keys, double share) const
{
    const double expected = share * double(m_keysExpected);
    const double chance = chanceDeviations * std::sqrt(expected);
    return double(keys) >= leastShareOfKeys * expected - chance
        && double(keys) <= 2 * expected + chance + mostKeysPerBucket;
}

/// A range that runs past its end returns the same keys as the beginning of the next range.
bool ScanSplit::meetsNext(size_t range, double end, std::vector<QByteArrayView>& keys)
{
    Range& next = m_ranges[range + 1];
    const QSet<QByteArray> page = std::exchange(next.firstPage, {});
    const size_t shared = std::erase_if(
        keys, [&page](QByteArrayView key) { return page.contains(QByteArray::fromRawData(key.data(), key.size())); });
    return next.firstPageEnd > 0 && isPlausible(shared, std::min(end, next.firstPageEnd) - shareOfScan(next.begin));
}

bool ScanSplit::takeReply(size_t range, QByteArrayView cursor, std::vector<QByteArrayView>& keys)
{
    Range& state = m_ranges[range];
    const std::optional<quint64> position = scanPositionOf(cursor);
    if (!position || (*position != 0 && *position <= state.position))
        return false;
    const double end = *position == 0 ? 1 : shareOfScan(*position);
    if (range > 0 && state.firstPageEnd == 0) {
        state.firstPageEnd = end;
        for (const QByteArrayView key : keys)
            state.firstPage.insert(key.toByteArray());
    }
    state.position = *position;
    state.keys += keys.size();
    if (!isPlausible(state.keys, end - shareOfScan(state.begin)))
        return false;
    const bool isLast = range + 1 == m_ranges.size();
    if (*position != 0 && (isLast || *position < m_ranges[range + 1].begin)) {
        m_due.push_back(range);
        return true;
    }
    --m_unfinished;
    return isLast || meetsNext(range, end, keys);
}

} // namespace lockscope
