// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/holdstatistics.h"

#include "families/lockrole.h"
#include "families/model/ownerhints.h"
#include "locks/names/keypattern.h"
#include "recording/tokennumbers.h"

#include <algorithm>
#include <array>
#include <numeric>

namespace lockscope {

namespace {

/// Without prefetching, each hold would wait for its place in a large table to come from memory.
constexpr size_t holdsAhead = 16;

void prefetchSums(const HoldSums& sums)
{
    __builtin_prefetch(&sums.acquisitions);
    __builtin_prefetch(&sums.lost);
    __builtin_prefetch(&sums.isShared);
}

/// By the holder's print.
LargeVector<HoldStatistics> sumsByPrint(const LargeVector<HeldInterval>& intervals, const SummedPeriod& always)
{
    TokenNumbers holders;
    holders.reserve(intervals.size());
    LargeVector<HoldStatistics> sums;
    sums.reserve(intervals.size());
    for (size_t i = 0; i < intervals.size(); ++i) {
        if (i + holdsAhead < intervals.size())
            holders.prefetch(intervals[i + holdsAhead].holder);
        const quint32 place = holders.of(intervals[i].holder);
        if (place == sums.size())
            sums.emplace_back().holder = intervals[i].holder;
        sums[place].add(intervals[i], always);
    }
    return sums;
}

LargeVector<HoldStatistics> sumsByLock(
    const LockHistory& history, const SummedPeriod& always, LargeVector<HoldStatistics> sums)
{
    sums.resize(history.locks.size());
    const LargeVector<HeldInterval>& intervals = history.intervals;
    for (size_t i = 0; i < intervals.size(); ++i) {
        if (i + holdsAhead < intervals.size())
            prefetchSums(sums[intervals[i + holdsAhead].lock]);
        sums[intervals[i].lock].add(intervals[i], always);
    }
    return sums;
}

/// As in a diagnosis, a key without similar keys is its own group, unless a declaration names the group.
void nameLoneKeys(LargeVector<HoldStatistics>& sums, const QHash<QByteArray, QByteArray>& loneKeys)
{
    for (HoldStatistics& sum : sums) {
        if (const QByteArray key = loneKeys.value(sum.name); !key.isEmpty() && knownRoleOf(key, {}).pattern.isEmpty())
            sum.name = key;
    }
}

} // namespace

LargeVector<HoldStatistics> statisticsOf(
    const LockHistory& history, HistoryGrouping grouping, LargeVector<HoldStatistics> summed)
{
    const bool isByHolder = grouping == HistoryGrouping::Holder;
    const SummedPeriod always { .keepsLengths = false };
    LargeVector<HoldStatistics> sums
        = isByHolder ? sumsByPrint(history.intervals, always) : sumsByLock(history, always, std::move(summed));
    QHash<QByteArray, size_t> named;
    QHash<QByteArray, QByteArray> loneKeys; // by group; empty if the group has several
    size_t kept = 0; // the others were added to one of the same name
    for (size_t place = 0; place < sums.size(); ++place) {
        HoldStatistics& sum = sums[place];
        if (sum.holds == 0)
            continue;
        if (isByHolder) {
            if (const QList<OwnerHint>* owner = history.owners.find(sum.holder)) {
                sum.name = ownerText(*owner).toUtf8();
                sum.holder = 0;
            }
        } else if (grouping == HistoryGrouping::Group) {
            sum.name = groupPatternOf(history.locks[place].key);
            loneKeys.insert(sum.name, named.contains(sum.name) ? QByteArray() : history.locks[place].key);
        } else {
            const QByteArray& key = history.locks[place].key;
            sum.name = grouping == HistoryGrouping::Lock ? key : keyPatternOf(key);
        }
        const size_t same = sum.holder == 0 ? named.value(sum.name, kept) : kept; // nobody else has its print
        if (same < kept) {
            sums[same].add(sum);
            continue;
        }
        if (sum.holder == 0)
            named.insert(sum.name, kept);
        if (kept != place)
            sums[kept] = std::move(sum);
        ++kept;
    }
    sums.erase(sums.begin() + qsizetype(kept), sums.end());
    if (!loneKeys.isEmpty())
        nameLoneKeys(sums, loneKeys);
    return sums;
}

/// Digit by digit, the lowest first: half a million are in order in a quarter of the time that comparing them takes.
LargeVector<quint32> longestFirst(const LargeVector<HoldStatistics>& sums)
{
    struct Sum {
        quint64 missingMs = 0; // until the largest
        quint32 index = 0;
    };
    constexpr int digitBits = 11;
    constexpr quint64 lastDigit = (1U << digitBits) - 1;
    qint64 mostMs = 0;
    for (const HoldStatistics& sum : sums)
        mostMs = std::max(mostMs, sum.heldMs);
    LargeVector<Sum> sorted;
    sorted.reserve(sums.size());
    for (const HoldStatistics& sum : sums)
        sorted.push_back({ quint64(mostMs - sum.heldMs), quint32(sorted.size()) });
    LargeVector<Sum> next(sums.size());
    for (int shift = 0; shift < 64 && quint64(mostMs) >> shift > 0; shift += digitBits) {
        std::array<quint32, lastDigit + 2> begins {};
        for (const Sum& sum : sorted)
            ++begins[(sum.missingMs >> shift & lastDigit) + 1];
        std::partial_sum(begins.begin(), begins.end(), begins.begin());
        for (const Sum& sum : sorted)
            next[begins[sum.missingMs >> shift & lastDigit]++] = sum;
        sorted.swap(next);
    }
    LargeVector<quint32> order(sorted.size());
    std::ranges::transform(sorted, order.begin(), &Sum::index);
    return order;
}

} // namespace lockscope
