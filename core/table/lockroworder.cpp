// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/lockroworder.h"

#include "base/heap.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace lockscope {

namespace {

// Rows from one fence to the next: a power of two. Their ranks then stay in the processor's cache.
constexpr size_t fenceDistance = 64;

// Each run costs one move of the vector's rest: fewer of them where it is long.
size_t maximumRuns(qsizetype rows)
{
    return size_t(std::clamp<qsizetype>(8'000'000 / std::max<qsizetype>(1, rows), 2, 32));
}

void addToRuns(std::vector<RowRun>& runs, qsizetype row)
{
    if (!runs.empty() && runs.back().first + runs.back().count == row)
        ++runs.back().count;
    else
        runs.push_back({ row, 1 });
}

std::vector<RowRun> runsOf(const std::vector<qsizetype>& rows)
{
    std::vector<RowRun> runs;
    for (const qsizetype row : rows)
        addToRuns(runs, row);
    return runs;
}

// Where the entering rows stand at last, given the places of the present order that they come before.
std::vector<RowRun> insertionRuns(const std::vector<qsizetype>& leaving, const std::vector<qsizetype>& places)
{
    std::vector<RowRun> runs;
    size_t left = 0;
    for (size_t i = 0; i < places.size(); ++i) {
        while (left < leaving.size() && leaving[left] < places[i])
            ++left;
        addToRuns(runs, places[i] - qsizetype(left) + qsizetype(i));
    }
    return runs;
}

// The rows without the leaving ones, and with each entering one before its place.
void mergeRows(const std::vector<quint32>& rows, const std::vector<qsizetype>& leaving,
    const std::vector<quint32>& entering, const std::vector<qsizetype>& places, std::vector<quint32>& next)
{
    next.clear();
    next.reserve(rows.size() + entering.size() - leaving.size());
    qsizetype row = 0;
    size_t left = 0;
    const auto copyUntil = [&](qsizetype end) {
        while (row < end) {
            const qsizetype stop = left < leaving.size() ? std::min(end, leaving[left]) : end;
            next.insert(next.end(), rows.begin() + row, rows.begin() + stop);
            row = stop;
            if (row < end) {
                ++row;
                ++left;
            }
        }
    };
    for (size_t i = 0; i < places.size(); ++i) {
        copyUntil(places[i]);
        next.push_back(entering[i]);
    }
    copyUntil(qsizetype(rows.size()));
}

class NoRowObserver final : public RowObserver {
    void beforeRemoval(const RowRun&) override { }
    void afterRemoval() override { }
    void beforeInsertion(const RowRun&) override { }
    void afterInsertion() override { }
    void beforePermutation(const LockViewPlan&) override { }
    void afterPermutation() override { }
};

} // namespace

// A binary search in a million rows waits for memory at nearly each of its twenty steps. Several that take each step
// together wait hardly longer than one, and the wide steps find the ranks that they need in `fences`.
std::vector<qsizetype> LockRowOrder::lowerBounds(const std::vector<quint32>& rows, const Fences& fences,
    const std::vector<Sought>& sought, const RecordOf& recordOf) const
{
    constexpr size_t together = 16;
    const bool isDescending = m_order.sort().order == Qt::DescendingOrder;
    const bool isText = m_order.isText();
    const bool isGrouped = m_grouper != nullptr;
    const auto isBefore = [&](quint64 rank, size_t row, const Sought& wanted) {
        if (rank != wanted.rank) [[likely]]
            return (rank < wanted.rank) != isDescending;
        return isText ? m_order.less(recordOf(rows[row]), *wanted.record) : rows[row] < wanted.slot;
    };
    std::vector<qsizetype> places(sought.size(), 0);
    for (size_t first = 0; first < sought.size(); first += together) {
        const size_t end = std::min(sought.size(), first + together);
        for (size_t step = std::bit_floor(rows.size()); step > 0; step /= 2) {
            const bool isFenced = step >= fenceDistance && !fences.ranks.empty();
            for (size_t i = first; i < end; ++i) {
                const size_t next = size_t(places[i]) + step;
                if (next > rows.size())
                    continue;
                const size_t fence = next / fenceDistance - 1;
                if (isGrouped) {
                    const quint16 group = isFenced ? fences.groups[fence] : m_groups[rows[next - 1]];
                    if (group != sought[i].group) {
                        places[i] += qsizetype(step * (group < sought[i].group));
                        continue;
                    }
                }
                const quint64 rank = isFenced ? fences.ranks[fence] : m_ranks[rows[next - 1]];
                places[i] += qsizetype(step * isBefore(rank, next - 1, sought[i]));
            }
        }
    }
    return places;
}

LockRowOrder::Fences LockRowOrder::fencesFor(size_t searches) const
{
    Fences fences;
    if (searches < m_slots.size() / fenceDistance / 16)
        return fences;
    fences.ranks.reserve(m_slots.size() / fenceDistance);
    for (size_t end = fenceDistance; end <= m_slots.size(); end += fenceDistance) {
        fences.ranks.push_back(m_ranks[m_slots[end - 1]]);
        if (m_grouper)
            fences.groups.push_back(m_groups[m_slots[end - 1]]);
    }
    return fences;
}

qsizetype LockRowOrder::rowOf(quint32 slot, const RecordOf& placed) const
{
    return lowerBounds(m_slots, {}, { { &placed(slot), m_ranks[slot], slot, groupOf(slot) } }, placed).front();
}

bool LockRowOrder::keepsPlace(const LockRecord& placed, const LockRecord& changed) const
{
    if (m_grouper && m_grouper->mayChangeGroup(placed, changed)
        && m_grouper->numberOf(changed) != groupOf(placed.id.slot))
        return false;
    if (m_order.isText())
        return std::is_eq(m_order.compareColumn(placed, changed));

    // The rank of a state needs an assessment, so the stored one is used.
    const auto [low, high] = std::minmax({ m_ranks[placed.id.slot], m_order.rank(changed) });
    const bool isSameHold = placed.firstSeen == changed.firstSeen && placed.acquiredAt == changed.acquiredAt;
    return high - low <= (isSameHold ? lockColumnSpec(m_order.sort().column).rankTolerance : 0);
}

void LockRowOrder::reserveSlots(size_t slotEnd)
{
    growSparingly(m_ranks, slotEnd);
    if (m_grouper)
        growSparingly(m_groups, slotEnd);
}

void LockRowOrder::clear()
{
    m_slots.clear();
    m_ranks.clear();
    m_groups.clear();
}

LockViewPlan LockRowOrder::plan(Changes changes, const LockRows& present, const RecordOf& placed)
{
    LockViewPlan plan;
    plan.order = m_order;
    plan.entering = std::move(changes.entering);
    const std::vector<Sought> entering = sortEntering(plan, present);
    const Fences fences = fencesFor(changes.leaving.size() + entering.size());
    const std::vector<qsizetype> leaving = rowsLeaving(changes.leaving, fences, placed);
    const std::vector<qsizetype> places = lowerBounds(m_slots, fences, entering, placed);
    plan.removals = runsOf(leaving);
    plan.insertions = insertionRuns(leaving, places);
    plan.isBulk
        = changes.hasMoves || plan.removals.size() + plan.insertions.size() > maximumRuns(qsizetype(m_slots.size()));
    if (plan.isBulk) {
        plan.next = std::move(m_scratch);
        mergeRows(m_slots, leaving, plan.entering, places, plan.next);
    }
    return plan;
}

std::vector<LockRowOrder::Sought> LockRowOrder::sortEntering(LockViewPlan& plan, const LockRows& present) const
{
    std::vector<Sought> sought;
    sought.reserve(plan.entering.size());
    for (const quint32 slot : plan.entering) {
        const LockRecord* lock = present.at(slot);
        sought.push_back({ lock, m_order.rank(*lock), slot, m_grouper ? m_grouper->numberOf(*lock) : quint16(0) });
    }

    const bool isDescending = m_order.sort().order == Qt::DescendingOrder;
    const bool isText = m_order.isText();
    std::sort(sought.begin(), sought.end(), [&](const Sought& a, const Sought& b) {
        if (a.group != b.group)
            return a.group < b.group;
        if (a.rank != b.rank)
            return (a.rank < b.rank) != isDescending;
        return isText ? m_order.less(*a.record, *b.record) : a.slot < b.slot;
    });

    plan.enteringRanks.resize(sought.size());
    for (size_t i = 0; i < sought.size(); ++i) {
        plan.entering[i] = sought[i].slot;
        plan.enteringRanks[i] = sought[i].rank;
        if (m_grouper)
            plan.enteringGroups.push_back(sought[i].group);
    }
    return sought;
}

std::vector<qsizetype> LockRowOrder::rowsLeaving(
    const std::vector<quint32>& leaving, const Fences& fences, const RecordOf& placed) const
{
    std::vector<qsizetype> rows;
    rows.reserve(leaving.size());
    if (leaving.size() > m_slots.size() / 64) {
        std::vector<bool> isLeaving(m_ranks.size());
        for (const quint32 slot : leaving)
            isLeaving[slot] = true;
        for (size_t row = 0; row < m_slots.size(); ++row) {
            if (isLeaving[m_slots[row]])
                rows.push_back(qsizetype(row));
        }
        return rows;
    }
    std::vector<Sought> sought;
    sought.reserve(leaving.size());
    for (const quint32 slot : leaving)
        sought.push_back({ &placed(slot), m_ranks[slot], slot, groupOf(slot) });
    rows = lowerBounds(m_slots, fences, sought, placed);
    std::sort(rows.begin(), rows.end());
    return rows;
}

LockViewPlan LockRowOrder::adopt(LockArrangement&& arrangement, std::vector<quint32> entering)
{
    m_order = arrangement.order;
    arrangement.ranks.resize(m_ranks.size());
    m_ranks = std::move(arrangement.ranks);
    m_grouper = arrangement.grouper;
    m_groups = std::move(arrangement.groups);
    m_groups.resize(m_grouper ? m_ranks.size() : 0);
    LockViewPlan plan;
    plan.order = m_order;
    plan.isBulk = true;
    plan.isRearrangement = true;
    plan.entering = std::move(entering);
    const LockRows& present = *arrangement.rows;
    const std::vector<qsizetype> places = lowerBounds(arrangement.result, {}, sortEntering(plan, present),
        [&present](quint32 slot) -> const LockRecord& { return *present.at(slot); });
    plan.next = std::move(m_scratch);
    mergeRows(arrangement.result, {}, plan.entering, places, plan.next);
    return plan;
}

void LockRowOrder::carryOut(LockViewPlan& plan, RowObserver* observer)
{
    NoRowObserver nobody;
    if (plan.isBulk)
        carryOutBulk(plan, observer ? *observer : nobody);
    else
        carryOutRuns(plan, observer ? *observer : nobody);
    for (size_t i = 0; i < plan.entering.size(); ++i)
        m_ranks[plan.entering[i]] = plan.enteringRanks[i];
    for (size_t i = 0; i < plan.enteringGroups.size(); ++i)
        m_groups[plan.entering[i]] = plan.enteringGroups[i];
}

void LockRowOrder::carryOutRuns(const LockViewPlan& plan, RowObserver& observer)
{
    // From the end, so that the earlier runs keep their planned rows.
    std::for_each(plan.removals.crbegin(), plan.removals.crend(), [&](const RowRun& run) {
        observer.beforeRemoval(run);
        m_slots.erase(m_slots.begin() + run.first, m_slots.begin() + run.first + run.count);
        observer.afterRemoval();
    });
    auto entering = plan.entering.begin();
    for (const RowRun& run : plan.insertions) {
        observer.beforeInsertion(run);
        m_slots.insert(m_slots.begin() + run.first, entering, entering + run.count);
        observer.afterInsertion();
        entering += run.count;
    }
}

// Rows are added at the end, permuted, and removed at the end: three steps, however many places change. Between the
// steps, the extra rows are copies of another row.
void LockRowOrder::carryOutBulk(LockViewPlan& plan, RowObserver& observer)
{
    const auto before = qsizetype(m_slots.size());
    const auto after = qsizetype(plan.next.size());
    if (after > before) {
        observer.beforeInsertion({ before, after - before });
        m_slots.resize(size_t(after), plan.next.front());
        observer.afterInsertion();
    }
    observer.beforePermutation(plan);
    if (after < before)
        plan.next.resize(size_t(before), m_slots.front());
    m_scratch = std::exchange(m_slots, std::move(plan.next));
    observer.afterPermutation();
    if (after < before) {
        observer.beforeRemoval({ after, before - after });
        m_slots.resize(size_t(after));
        observer.afterRemoval();
    }
}

} // namespace lockscope
