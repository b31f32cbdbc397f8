// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/lockview.h"

#include <map>

namespace lockscope {

/// A hold that the operator has acquired in this window. A value.
struct OwnHold {
    quint64 id = 0; ///< above 0; a later hold has a larger one
    HoldName name {};
    SteadyTime acquiredAt {};
    SteadyTime validUntil {};
    Milliseconds ttl { 0 };
    bool isAtRisk = false; ///< the last extension or release has failed
    LockEnd end = LockEnd::StillHeld;
};

/// The id of an own hold's row. The watch's id would not do: it passes to the next holder of the key, and a lock in a
/// database that is not watched has none.
[[nodiscard]] LockId pinnedIdOf(quint64 ownHold);
/// The inverse of pinnedIdOf(); 0 for any other id.
[[nodiscard]] quint64 ownHoldOf(LockId id);

/// The first rows of the lock list: the operator's own holds, oldest first, whatever the filter, order or grouping.
/// Their locks have no other row. Values change at once, but rows come and go only in place(). One thread.
class PinnedRows {
public:
    /// `view` outlives it.
    explicit PinnedRows(LockView& view)
        : m_view(view)
    {
    }

    /// Adds or updates a hold. A new one costs a pass over the keys of all locks. Call refresh() afterwards.
    void set(const OwnHold& hold, SteadyTime now);
    void remove(quint64 ownHold, SteadyTime now);
    /// Takes over what the view knows about the holds. Returns those that the watch has just stopped listing although
    /// they count as held; they may be lost.
    [[nodiscard]] QList<quint64> refresh(SteadyTime now);

    [[nodiscard]] bool hasPendingRows() const { return m_hasPendingRows; } ///< whether place() would change a row
    [[nodiscard]] qsizetype waitingCount() const { return qsizetype(m_holds.size()) - count(); } ///< without a row yet
    void place();

    [[nodiscard]] qsizetype count() const { return m_rows.size(); }
    [[nodiscard]] bool contains(qsizetype row) const { return row >= 0 && row < count(); }
    /// The holds that the list would count if they were not pinned: those that are watched and pass the filter.
    [[nodiscard]] qsizetype countedLocks() const { return m_counted; }

    // `row` must be one of these rows. References and pointers are valid until the next change.
    [[nodiscard]] const LockRecord& recordAt(qsizetype row) const { return entryAt(row).shown.last; }
    [[nodiscard]] const LockEnding* ending(qsizetype row) const; ///< null while it is held
    [[nodiscard]] bool isAtRisk(qsizetype row) const { return entryAt(row).hold.isAtRisk; }
    [[nodiscard]] bool matchesFilter(qsizetype row) const { return entryAt(row).matchesFilter; } ///< and is held
    [[nodiscard]] LockId watchedId(qsizetype row) const; ///< invalid if the watch does not list the hold

    [[nodiscard]] const LockRecord* record(LockId pinnedId) const; ///< null unless it is held
    [[nodiscard]] qsizetype rowOf(LockId pinnedId) const; ///< -1: it has no row
    [[nodiscard]] qsizetype rowOfWatched(LockId id) const; ///< -1 unless that lock is an own hold with a row

private:
    struct Entry {
        OwnHold hold {};
        SharedLock watched {}; // null if the watch does not list the hold
        LockEnding shown {};
        bool matchesFilter = false;
        bool isPinned = false; // in the view
        bool isRemoved = false;

        [[nodiscard]] bool isHeld() const { return shown.how == LockEnd::StillHeld; }
    };

    [[nodiscard]] const Entry& entryAt(qsizetype row) const { return m_holds.at(m_rows.at(row)); }
    void unpin(Entry& entry);

    LockView& m_view;
    std::map<quint64, Entry> m_holds; // by OwnHold::id
    QList<quint64> m_rows; // ascending
    qsizetype m_counted = 0;
    bool m_hasPendingRows = false;
};

} // namespace lockscope
