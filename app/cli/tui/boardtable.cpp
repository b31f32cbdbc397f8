// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/boardtable.h"

#include "base/async/workerpool.h"

namespace lockscope::cli {

namespace {

/// How long the row of a lock that has ended stays, so that nobody acts on the one that takes its place.
constexpr auto ghostTime = 3000ms;
constexpr qsizetype workerFrom = 20'000; // locks; fewer are arranged at once
constexpr qsizetype mostMoves = 20'000; // more are one new arrangement
constexpr quint32 reviewedAtOnce = 50'000;

} // namespace

BoardTable::BoardTable() { m_view.setGhostTime(ghostTime); }

BoardTable::~BoardTable() { m_view.clear(); }

void BoardTable::take(LockDelta&& delta, SteadyTime now)
{
    const bool isReset = delta.reset;
    if (isReset) {
        m_view.clear();
        ++m_awaited;
        m_isArranging = false;
        m_reviewSlot = 0;
    }
    (void)m_view.absorb(std::move(delta), now);
    if (isReset)
        rearrange(now);
}

void BoardTable::arrange(const LockFilter& filter, LockSort sort, SteadyTime now)
{
    m_filter = filter;
    m_sort = sort;
    rearrange(now);
}

void BoardTable::rearrange(SteadyTime now)
{
    m_now = now;
    LockArrangement job = m_view.beginArrangement(m_filter, m_sort, now);
    const quint64 mine = ++m_awaited;
    if (m_view.totalCount() < workerFrom) {
        lockscope::arrange(job);
        return adopt(std::move(job));
    }
    m_isArranging = true;
    runInPool<LockArrangement>(this, std::move(job), lockscope::arrange, [this, mine](LockArrangement done) {
        if (mine == m_awaited && !*done.cancelled)
            adopt(std::move(done));
    });
}

void BoardTable::adopt(LockArrangement&& arrangement)
{
    m_isArranging = false;
    m_reviewSlot = 0;
    m_view.carryOut(m_view.adopt(std::move(arrangement), m_now));
    findChosen();
    Q_EMIT changed();
}

void BoardTable::follow(SteadyTime now)
{
    m_now = now;
    if (m_isStill || m_isArranging)
        return;
    (void)m_view.expireGhosts(now);
    if (m_view.filter().dependsOnTime())
        m_reviewSlot = m_view.review(m_reviewSlot, reviewedAtOnce, now);
    if (m_view.pendingCount() > mostMoves)
        return rearrange(now);
    if (m_view.hasPendingStructure()) {
        m_view.carryOut(m_view.plan(now));
        findChosen();
    }
}

void BoardTable::setStill(bool still, SteadyTime now)
{
    m_isStill = still;
    m_view.setFrozen(still);
    follow(now);
}

void BoardTable::findChosen()
{
    const qsizetype row = m_chosen.isValid() ? m_view.rowOf(m_chosen) : 0;
    if (row >= 0 && row < m_view.rowCount())
        m_chosenRow = row;
    else
        choose(m_chosenRow);
}

void BoardTable::choose(qsizetype row)
{
    m_chosenRow = m_view.rowCount() > 0 ? std::clamp<qsizetype>(row, 0, m_view.rowCount() - 1) : -1;
    const LockRecord* lock = m_chosenRow > 0 ? m_view.recordAt(m_chosenRow) : nullptr;
    m_chosen = lock ? lock->id : LockId();
}

const LockRecord* BoardTable::chosen() const
{
    return m_chosenRow >= 0 && !m_view.isGhost(m_chosenRow) ? m_view.recordAt(m_chosenRow) : nullptr;
}

RowRun BoardTable::visibleRows(int room)
{
    const qsizetype rows = m_view.rowCount();
    if (m_chosenRow >= 0)
        m_top = std::clamp(m_top, m_chosenRow - room + 1, m_chosenRow);
    m_top = std::clamp<qsizetype>(m_top, 0, std::max<qsizetype>(0, rows - room));
    return { m_top, std::min<qsizetype>(room, rows - m_top) };
}

} // namespace lockscope::cli
