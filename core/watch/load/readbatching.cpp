// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/load/readbatching.h"

#include "locks/names/keypattern.h"

namespace lockscope {

namespace {

/// Groups that share a cell are batched only if all their holds are long.
constexpr size_t batchingCells = 16'384;
constexpr qint16 longHoldsBeforeBatching = 5;
/// A group that mixes short and long holds thereby misses at most one holder in this many.
constexpr qint16 longHoldsAfterShortHold = 1000;
/// The reads of this time show whether such keys are locks or data.
constexpr Milliseconds unknownKeyTime = 1s;

size_t batchingCellOf(QByteArrayView key) { return qHash(keyPatternOf(key)) % batchingCells; }

} // namespace

void ReadBatching::noteChange(QByteArrayView key, std::optional<Milliseconds> age, SteadyTime now)
{
    countChange(now);

    m_longHolds.resize(batchingCells);
    const size_t cell = batchingCellOf(key);
    qint16& count = m_longHolds[cell];
    if (age && *age < shortestBatchedHold)
        count = longHoldsBeforeBatching - longHoldsAfterShortHold;
    else if (age && count < longHoldsBeforeBatching && ++count == longHoldsBeforeBatching)
        m_unbatchedUntil.remove(cell);

    if (count < longHoldsBeforeBatching)
        m_unbatchedUntil.insert(cell, now + activeTime);
}

void ReadBatching::noteUnknownKey(SteadyTime now) { m_unknownKeyUntil = now + unknownKeyTime; }

void ReadBatching::countChange(SteadyTime now)
{
    if (++m_changes <= leastRate)
        return;

    if (now - m_countedSince <= 1s)
        m_busyUntil = now + 1s;
    m_countedSince = now;
    m_changes = 0;
}

bool ReadBatching::mayBatch(SteadyTime now)
{
    if (!isBusy(now) || now < m_unknownKeyUntil)
        return false;

    while (!m_unbatchedUntil.isEmpty() && m_unbatchedUntil.cbegin().value() <= now)
        m_unbatchedUntil.erase(m_unbatchedUntil.cbegin());
    return m_unbatchedUntil.isEmpty();
}

} // namespace lockscope
