// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"
#include "table/brieflocks.h"
#include "table/lockroworder.h"
#include "table/recentchanges.h"

#include <optional>
#include <unordered_map>

namespace lockscope {

/// Names one hold without the help of a watch. A value.
struct HoldName {
    QByteArray key {};
    qint32 database = 0;
    QByteArray token {};

    friend bool operator==(const HoldName&, const HoldName&) = default;
    friend size_t qHash(const HoldName& name, size_t seed = 0) { return qHash(name.key, seed); }
};

/// The sorted, filtered view of all locks, without widgets. Values are taken in at once; rows come, go and move only
/// when a plan is carried out. Between the two the order stays as it is on screen: a lock that ended keeps its row as a
/// ghost, one whose sort key changed stays where it was. Ghosts may be kept for a while longer. One thread; only the
/// arrangement it hands out may run in another.
class LockView {
public:
    LockView();

    // Values.
    /// Rows whose values changed on screen: [first, last], if any.
    using ChangedRows = std::optional<std::pair<int, int>>;
    /// Takes the delta in, its events for how locks ended: its reset must have been done by clear(). Costs O(changes),
    /// O(changes × log rows) for few.
    ChangedRows absorb(LockDelta&& delta, SteadyTime now);
    void clear();
    /// While frozen, rows show what they showed when it began, and which locks have ended since; all else is taken in
    /// behind it, merged by lock.
    void setFrozen(bool frozen) { m_isFrozen = frozen; }

    /// How long a lock that ended keeps its row; zero: until the next plan. The newest thousand of them, at most, and
    /// none once its slot has another lock, or when a new sort or filter comes into force.
    void setGhostTime(Milliseconds time) { m_ghostTime = time; }
    /// Lets go of ghosts that were kept long enough; their rows leave with the next plan. Returns whether some are
    /// left.
    bool expireGhosts(SteadyTime now);
    void noteForced(qint32 database, const QByteArray& key, SteadyTime now) { m_traces.noteForced(database, key, now); }

    /// While the user searches for a name, a key keeps one row from hold to hold: even a short hold leaves a ghost,
    /// which gives way to the next hold.
    void setSearching(bool isSearching) { m_isSearching = isSearching; }

    /// The lock of a pinned hold is left out from the next plan on, because it has a row elsewhere. Costs O(locks).
    void pin(const HoldName& hold);
    void unpin(const HoldName& hold);
    [[nodiscard]] SharedLock pinnedLock(const HoldName& hold) const; ///< null while the watch does not list the hold

    /// Whether brief holds are left out of the order while there is no filter. In force with the next arrangement.
    void foldBrief(bool fold);
    /// Call once per second. Folded locks that have grown old get a row with the next plan, as they do in absorb().
    void reviewBrief(SteadyTime now);
    /// Whether brief holds are being left out, even if none is held at this instant.
    [[nodiscard]] bool omitsBrief() const { return m_filter.isEmpty() && m_brief.names(); }
    /// The current holds that are left out, sorted like the rows.
    [[nodiscard]] std::vector<SharedLock> briefHolds(SteadyTime now) const;
    [[nodiscard]] bool hasBriefSurplus() const { return m_brief.hasSurplus(); } ///< briefHolds() omits some
    [[nodiscard]] SteadyTime absorbedAt() const { return m_absorbedAt; } ///< of the latest delta

    /// The rows of a list by holder; may be null. Locks that belong elsewhere now move with the next plan. Costs
    /// O(members).
    void setHolderRows(std::shared_ptr<const HolderRows> rows);
    [[nodiscard]] const HolderRows* holderRows() const { return m_holderRows.get(); }

    // Structure.
    [[nodiscard]] bool hasPendingStructure() const { return !m_dirty.empty(); }
    /// Whether a row is out of order until the next plan.
    [[nodiscard]] bool hasPendingMoves() const { return m_hasPendingMoves; }
    /// Locks whose change is not shown, or not in its place, yet.
    [[nodiscard]] qsizetype pendingCount() const { return qsizetype(m_dirty.size()); }
    /// What the next plan will do to the locks that changed last. Its cost is bounded.
    struct Pending {
        struct Lock {
            LockId id;
            quint16 group = 0;
        };
        std::vector<Lock> entering {}; ///< locks without a row
        QHash<quint16, qsizetype> growth {}; ///< of the number of locks, by group number
        bool isComplete = true; ///< false: more locks may be waiting
    };
    [[nodiscard]] Pending pending(SteadyTime now) const;
    [[nodiscard]] LockViewPlan plan(SteadyTime now);
    /// `observer`, if any, is called for each step.
    void carryOut(LockViewPlan plan, RowObserver* observer = nullptr);

    // Filter and sort.
    [[nodiscard]] const LockFilter& filter() const { return m_filter; } ///< in force
    [[nodiscard]] LockSort sort() const { return m_order.order().sort(); } ///< in force
    /// A job to be given to arrange() and then to adopt(); a later one makes it void.
    [[nodiscard]] LockArrangement beginArrangement(
        const LockFilter& filter, LockSort sort, SteadyTime now, ListGrouping grouping = ListGrouping::None);
    /// Merges in what changed since the job began; carry the plan out at once.
    [[nodiscard]] LockViewPlan adopt(LockArrangement&& arrangement, SteadyTime now);
    /// Asks the filter again for `count` slots from `fromSlot` on, for what time alone changed; returns the slot to go
    /// on with, or 0 at the end.
    quint32 review(quint32 fromSlot, quint32 count, SteadyTime now);

    // Reading.
    /// All locks, for jobs in other threads; see LockRows.
    [[nodiscard]] std::shared_ptr<const LockRows> rows() const { return m_rows; }
    [[nodiscard]] qsizetype rowCount() const { return qsizetype(m_order.rows().size()); }
    [[nodiscard]] qsizetype totalCount() const { return m_rows->count(); }
    [[nodiscard]] qsizetype stuckCount() const { return m_rows->stuckCount(); } ///< filtered ones, too
    [[nodiscard]] const LockRecord* recordAt(qsizetype row) const; ///< as shown; null beyond the end
    [[nodiscard]] const LockRecord* record(LockId id) const { return m_rows->find(id); }
    [[nodiscard]] qsizetype rowOf(LockId id) const; ///< -1 when not shown
    /// Its row after the plan, -1 if it will have none; only for bulk plans.
    [[nodiscard]] qsizetype rowOf(LockId id, const LockViewPlan& plan) const;
    /// Null without groups. With one, the rows of a group follow each other.
    [[nodiscard]] const LockGrouper* grouper() const { return m_order.grouper(); }
    [[nodiscard]] quint16 groupAt(qsizetype row) const { return m_order.groupOf(m_order.rows()[size_t(row)]); }
    /// Also of a group without locks. There must be a grouper().
    [[nodiscard]] quint16 numberOf(const ListGroup& group) const { return m_order.grouper()->numberOf(group); }
    /// LockOrder::rank() of the row when it was placed, which takes no assessment.
    [[nodiscard]] quint64 rankAt(qsizetype row) const { return m_order.placedRank(m_order.rows()[size_t(row)]); }
    [[nodiscard]] QHash<quint16, qsizetype> ghostsByGroup() const; ///< only of the ghosts that are kept
    /// Shown, but no longer among the living.
    [[nodiscard]] bool isGhost(qsizetype row) const;
    [[nodiscard]] qsizetype ghostCount() const { return m_traces.endingCount(); }
    [[nodiscard]] const LockEnding* ending(qsizetype row) const; ///< of a ghost; else null
    [[nodiscard]] RecentChange cue(qsizetype row, SteadyTime now) const;

private:
    enum Flag : quint8 { InOrder = 1, Dirty = 2, Shadowed = 4, Leaving = 8, Touched = 16, Arranged = 32, Resting = 64 };

    using KeyInDatabase = std::pair<qint32, QByteArray>;

    [[nodiscard]] bool isListed(const LockRecord& record, SteadyTime now) const; ///< by the filter and the pins
    [[nodiscard]] bool isPinned(const LockRecord& record) const;
    bool takeRemoved(LockId id, SteadyTime now); ///< whether a row on screen became a ghost
    [[nodiscard]] bool isWorthAGhost(const LockRecord& record, SteadyTime now) const;
    [[nodiscard]] Milliseconds ghostTime() const;
    void rest(LockId id);
    void replaceGhostsBySuccessors(SteadyTime now);
    void letGo(LockId id);
    void takeChanged(SharedLock&& lock, SteadyTime now, std::vector<quint32>& values);
    void markDirty(quint32 slot);
    void touch(quint32 slot);
    void unfoldGrown(SteadyTime now);
    void useBriefNames(LockFilter& filter) const;
    void shadow(quint32 slot); ///< keeps what its row shows now
    [[nodiscard]] ChangedRows rowsOf(const std::vector<quint32>& slots) const;

    /// What the slot's row is sorted by: the value that its lock had when it was placed.
    [[nodiscard]] const LockRecord& placed(quint32 slot) const;
    /// What it will be sorted by after a plan.
    [[nodiscard]] const LockRecord& placedNext(quint32 slot) const;
    [[nodiscard]] LockRowOrder::RecordOf placedRecords() const;
    /// Also marks the slots that leave.
    [[nodiscard]] LockRowOrder::Changes classifyDirty(SteadyTime now);

    std::shared_ptr<LockRows> m_rows;
    LockRowOrder m_order; // sorted by placed()
    std::vector<quint8> m_flags; // by slot
    std::vector<quint32> m_dirty; // slots whose place or membership may have to change
    std::unordered_map<quint32, SharedLock> m_shadows; // what rows were sorted by, or show, where m_rows has moved on
    std::vector<quint32> m_touched; // slots changed since the last arrangement began
    RecentChanges m_traces;
    BriefLocks m_brief;
    SteadyTime m_absorbedAt {};
    bool m_isBriefFolded = false;
    std::deque<LockId> m_resting; // ghosts that are kept, oldest first; some have gone already
    QHash<KeyInDatabase, LockId> m_betweenHolds; // the ghosts that a search keeps
    QHash<HoldName, LockId> m_pins; // with the lock that had the hold last
    Milliseconds m_ghostTime { 0 };
    std::shared_ptr<std::atomic_bool> m_arrangementCancelled;
    std::shared_ptr<const HolderRows> m_holderRows;
    LockFilter m_filter;
    bool m_isFrozen = false;
    bool m_isSearching = false;
    bool m_hasPendingMoves = false;
};

} // namespace lockscope
