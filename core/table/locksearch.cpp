// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/locksearch.h"

#include "assessment/search/storednames.h"
#include "assessment/suspicions.h"
#include "base/config/typedbytes.h"
#include "base/text/shortkey.h"
#include "table/filtersyntax.h"
#include "table/lockfilter.h"
#include "table/lockorder.h"
#include "table/unknownage.h"

#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

/// Calls `visit` for each lock, in slices between which the rows can be written. False: cancelled.
template <typename Visit> void visitRows(const LockRows& rows, const std::atomic_bool* cancelled, Visit visit)
{
    constexpr quint32 slice = 1024;
    constexpr quint32 ahead = 12; // memory is what it waits for
    for (quint32 begin = 0; !cancelled || !cancelled->load(std::memory_order_relaxed); begin += slice) {
        const auto lock = rows.lockForReading();
        const quint32 end = std::min(rows.slotEnd(), begin + slice);
        if (begin >= end)
            return;
        for (quint32 slot = begin; slot < end; ++slot) {
            rows.prefetch(slot + ahead);
            if (const SharedLock& found = rows.shared(slot))
                visit(found);
        }
    }
}

struct RankedLock {
    int distance = 0; ///< 0: that very key
    SharedLock lock;

    friend bool operator<(const RankedLock& one, const RankedLock& other)
    {
        if (one.distance != other.distance)
            return one.distance < other.distance;
        return one.lock->key.size() != other.lock->key.size() ? one.lock->key.size() < other.lock->key.size()
                                                              : one.lock->key < other.lock->key;
    }
};

int distanceOf(const LockRecord& lock, const QByteArrayList& readings)
{
    int distance = 3;
    for (const QByteArray& reading : readings) {
        if (lock.key == reading)
            return 0;
        if (lock.key.startsWith(reading))
            distance = 1;
        else if (lock.key.contains(reading))
            distance = std::min(distance, 2);
    }
    return distance;
}

/// Text with the syntax of a filter, such as `-cache` or `ttl<5m`, is no name.
LockQuery nameQueryOf(const QString& typed)
{
    static const QRegularExpression syntax(QStringLiteral(R"((^|\s)[-!]|[*<>="]|:(\s|$))"));
    return { typed.contains(syntax) ? QByteArray() : typed.toUtf8(), LockQuery::Kind::Name };
}

} // namespace

void searchLocks(LockSearch& search)
{
    const LockFilter filter = LockFilter::parse(upgradedFilter(search.typed));
    const QByteArrayList readings = readingsOf(search.typed.trimmed().toUtf8());
    const LockQuery name = nameQueryOf(search.typed);
    constexpr int distanceOfName = 4;
    std::vector<RankedLock> nearest; // a heap, the farthest on top
    visitRows(*search.rows, search.cancelled.get(), [&](const SharedLock& lock) {
        // A key with blanks in it is no list of words.
        const bool isNamed = readings.contains(lock->key) || isShortKeyOf(readings.first(), lock->key);
        const int distance = filter.accepts(*lock, search.now) ? distanceOf(*lock, readings)
            : isNamed                                          ? 0
            : matchOf(name, *lock).fit == NameFit::Words       ? distanceOfName
                                                               : -1;
        if (distance < 0)
            return;
        ++search.lockCount;
        const RankedLock ranked { distance, lock };
        if (nearest.size() == search.limit && !(ranked < nearest.front()))
            return;
        if (nearest.size() == search.limit) {
            std::pop_heap(nearest.begin(), nearest.end());
            nearest.pop_back();
        }
        nearest.push_back(ranked);
        std::push_heap(nearest.begin(), nearest.end());
    });
    std::sort_heap(nearest.begin(), nearest.end());
    for (RankedLock& found : nearest)
        search.locks.push_back(std::move(found.lock));
}

void countFigures(LockCensus& census)
{
    LockFigures& figures = census.result;
    visitRows(*census.rows, nullptr, [&](const SharedLock& lock) {
        if (isPossible(*lock))
            return;
        ++figures.locks;
        figures.unknownAge += isExcludedByUnknownAge(census.filter, *lock, census.now) ? 1 : 0;
    });
}

} // namespace lockscope
