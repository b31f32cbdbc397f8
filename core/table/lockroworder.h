// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/lockarranger.h"

#include <functional>
#include <vector>

namespace lockscope {

/// Rows [first, first + count).
struct RowRun {
    qsizetype first = 0;
    qsizetype count = 0;

    [[nodiscard]] qsizetype last() const { return first + count - 1; }
    friend bool operator==(const RowRun&, const RowRun&) = default;
};

/// What LockView would do to bring its order up to date, so that an item model can announce it first. Good until the
/// view is changed otherwise.
struct LockViewPlan {
    bool isBulk = false; ///< rows move or come and go in too many places: `next` replaces the order in one permutation
    std::vector<RowRun> removals; ///< not bulk: rows of the present order, ascending; carry them out from the last
    std::vector<RowRun> insertions; ///< not bulk: rows of the final order, ascending; carry them out from the first
    std::vector<quint32> entering; ///< slots, in the order of the insertions
    std::vector<quint64> enteringRanks; ///< theirs, by `order`
    std::vector<quint16> enteringGroups; ///< theirs; empty without groups
    std::vector<quint32> next; ///< bulk: the final order
    std::vector<quint32> postponed; ///< bulk: slots that would make it too long; they stay pending
    LockOrder order; ///< that `next` is sorted by
    bool isRearrangement = false; ///< a new sort or filter comes into force

    [[nodiscard]] bool isEmpty() const { return !isBulk && removals.empty() && insertions.empty(); }
};

/// Is called before and after each step of a plan, as an item model requires.
class RowObserver {
public:
    virtual ~RowObserver() = default;
    virtual void beforeRemoval(const RowRun& rows) = 0;
    virtual void afterRemoval() = 0;
    virtual void beforeInsertion(const RowRun& rows) = 0;
    virtual void afterInsertion() = 0;
    virtual void beforePermutation(const LockViewPlan& plan) = 0;
    virtual void afterPermutation() = 0;
};

/// The sorted rows of a table, as slots. Finds rows by binary search, and plans the steps that remove and insert rows.
/// Stores a rank for each slot and no records, so nearly all comparisons need no record. One thread.
class LockRowOrder {
public:
    /// The record by which a slot's row was sorted when it was placed. Called only for slots that have a row.
    using RecordOf = std::function<const LockRecord&(quint32 slot)>;
    /// Slots in any order. A row that moves is in both lists.
    struct Changes {
        std::vector<quint32> leaving {};
        std::vector<quint32> entering {};
        bool hasMoves = false; ///< a lock that keeps its row changes its place
    };

    [[nodiscard]] const LockOrder& order() const { return m_order; }
    [[nodiscard]] const std::vector<quint32>& rows() const { return m_slots; }
    /// Null without groups. With one, the rows are ordered by their group's number first.
    [[nodiscard]] LockGrouper* grouper() const { return m_grouper.get(); }
    [[nodiscard]] quint16 groupOf(quint32 slot) const
    {
        return m_grouper ? m_groups[slot] : 0;
    } ///< of a slot with a row
    /// The slot must have a row.
    [[nodiscard]] qsizetype rowOf(quint32 slot, const RecordOf& placed) const;
    /// The rank by which the slot's row was placed. Its record may have a slightly different one by now.
    [[nodiscard]] quint64 placedRank(quint32 slot) const { return m_ranks[slot]; }
    /// Whether the row of `placed`, which is in the order, stays where it is after this change.
    [[nodiscard]] bool keepsPlace(const LockRecord& placed, const LockRecord& changed) const;

    /// Call before a slot below `slotEnd` enters.
    void reserveSlots(size_t slotEnd);
    void clear();

    /// `present` has the records of the entering slots.
    [[nodiscard]] LockViewPlan plan(Changes changes, const LockRows& present, const RecordOf& placed);
    /// Takes over the order of a finished arrangement and merges `entering` into its result, which must not contain
    /// these slots. Carry out the plan at once.
    [[nodiscard]] LockViewPlan adopt(LockArrangement&& arrangement, std::vector<quint32> entering);
    /// Consumes `plan.next`. `observer` may be null.
    void carryOut(LockViewPlan& plan, RowObserver* observer);

private:
    /// A row that is in the order, or is about to enter it.
    struct Sought {
        const LockRecord* record = nullptr;
        quint64 rank = 0; ///< of the record
        quint32 slot = 0;
        quint16 group = 0;
    };

    /// The ranks and groups of rows at even distances.
    struct Fences {
        std::vector<quint64> ranks;
        std::vector<quint16> groups;
    };
    /// For each sought row, the first of `rows` that is not before it. The rows must be sorted by m_ranks and the
    /// records that `recordOf` gives. `fences` are theirs, or empty.
    [[nodiscard]] std::vector<qsizetype> lowerBounds(const std::vector<quint32>& rows, const Fences& fences,
        const std::vector<Sought>& sought, const RecordOf& recordOf) const;
    /// Empty if there are too few searches to gain from them.
    [[nodiscard]] Fences fencesFor(size_t searches) const;
    /// Sorts and ranks the entering slots of the plan.
    [[nodiscard]] std::vector<Sought> sortEntering(LockViewPlan& plan, const LockRows& present) const;
    [[nodiscard]] std::vector<qsizetype> rowsLeaving(
        const std::vector<quint32>& leaving, const Fences& fences, const RecordOf& placed) const;
    void carryOutRuns(const LockViewPlan& plan, RowObserver& observer);
    void carryOutBulk(LockViewPlan& plan, RowObserver& observer);

    LockOrder m_order;
    std::vector<quint32> m_slots; // by row
    std::vector<quint32> m_scratch; // the memory of the previous order, for the next one
    std::vector<quint64> m_ranks; // by slot
    std::shared_ptr<LockGrouper> m_grouper;
    std::vector<quint16> m_groups; // by slot; empty without a grouper
};

} // namespace lockscope
