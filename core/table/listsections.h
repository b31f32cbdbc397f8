// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/groupfigures.h"
#include "table/lockview.h"
#include "table/recentgroups.h"

#include <QSet>
#include <QVarLengthArray>

#include <array>
#include <optional>
#include <vector>

namespace lockscope {

/// The rows of one group: its own, those of the locks that it lists, and one for the rest of its locks. A value.
struct ListSection {
    static constexpr qsizetype notableLocks = 3; ///< that a shortened group lists

    ListGroup group {};
    int number = -1; ///< from the LockGrouper
    qsizetype firstLock = 0; ///< row of the LockView
    qsizetype lockRows = 0; ///< in the LockView, including ended locks
    qsizetype held = 0;
    bool isExpanded = false;
    qsizetype row = 0; ///< of the list
    bool isPlain = false; ///< a lock with a name of its own, which cannot be expanded
    bool hasOwnRow = true; ///< false for a plain section that lists its lock
    bool isWhole = true; ///< false: it lists only the `picks`
    bool lacksRoom = false; ///< its locks would push other groups off the screen
    bool hasRest = false; ///< its last row stands for the locks that it does not list
    QVarLengthArray<qsizetype, notableLocks + 1> picks {}; ///< rows of the LockView, ascending

    // Rows of the list.
    [[nodiscard]] qsizetype firstLockRow() const { return hasOwnRow ? row + 1 : row; }
    [[nodiscard]] qsizetype listedCount() const { return !isExpanded ? 0 : isWhole ? lockRows : picks.size(); }
    [[nodiscard]] qsizetype endRow() const { return firstLockRow() + listedCount() + (hasRest ? 1 : 0); }
};

/// Maps the rows of the list to the groups and the rows of a LockView. Without groups, they differ by firstRow(). The
/// cost of an update depends on the number of groups, and not on the number of locks. One thread.
class ListSections {
public:
    /// `view` outlives it.
    explicit ListSections(const LockView& view)
        : m_view(view)
    {
    }

    /// Call it after every plan that the view has carried out.
    void update();
    /// Brings the counts up to date between two plans. Returns the groups that have locks, but no row.
    [[nodiscard]] QList<ListSection> recount(const LockView::Pending& pending);
    void append(ListSection section); ///< moves no other row
    void forgetFigures() { m_figures.clear(); } ///< because values have changed

    // All of these take effect with the next update.
    /// The rows above `row` are pinned. A lock of `pinnedGroups` is held, although the view does not list it.
    void setPinned(qsizetype row, QSet<ListGroup> pinnedGroups);
    /// The lock groups that have a problem, each with a rank above 0; the highest is listed first. Returns whether they
    /// have changed.
    bool setProblemRanks(const QHash<ListGroup, int>& ranks) { return std::exchange(m_problemRanks, ranks) != ranks; }
    bool setPasts(const QList<GroupPast>& groups) { return m_recent.set(groups); } ///< as RecentGroups::set()
    /// A plain section among them keeps its own row when its lock is acquired, because the user has not chosen that
    /// hold.
    void setSelectedGroups(QSet<ListGroup> groups) { m_selected = std::move(groups); }
    /// How many rows fit on the screen; without it, any number. Returns whether that has changed.
    bool setRoom(qsizetype rows);
    /// At first, holders, groups with brief holds and groups that lack room are collapsed, unless there is a filter.
    /// Collapsing a group also shortens it again.
    void setExpanded(const ListGroup& group, bool isExpanded);
    void listAll(const ListGroup& group); ///< expands it, and no longer shortens it
    /// Lists those of these locks that are in the view but have no row, until their group is collapsed. Returns whether
    /// there is one.
    bool reveal(const QList<LockId>& ids);
    void forgetExpansions();

    [[nodiscard]] bool isGrouped() const { return m_isGrouped; }
    [[nodiscard]] const QList<ListSection>& sections() const { return m_sections; }
    [[nodiscard]] qsizetype heldCount() const; ///< of all sections
    [[nodiscard]] qsizetype recentCount() const { return m_recent.all().size(); }
    [[nodiscard]] qsizetype firstRow() const { return m_firstRow; }
    /// Includes the rows above firstRow(), so it is also the first extra row.
    [[nodiscard]] qsizetype rowCount() const { return m_isGrouped ? m_rowCount : m_firstRow + m_view.rowCount(); }
    /// The section that contains the row; null without groups, and beyond the end.
    [[nodiscard]] const ListSection* sectionAt(qsizetype row) const;
    [[nodiscard]] const ListSection* sectionOf(const ListGroup& group) const;
    [[nodiscard]] qsizetype lockAt(qsizetype row) const; ///< the view's row; -1 for any row that is not a lock
    [[nodiscard]] qsizetype rowOfLock(qsizetype lockRow) const; ///< -1 if that is -1, or is not listed

    // About one of sections(). They take time only when they are asked, so ask only about visible rows.
    /// Valid until this object changes, or is asked again.
    [[nodiscard]] const GroupFigures& figuresOf(const ListSection& section) const;
    [[nodiscard]] qsizetype restOf(const ListSection& section) const; ///< the held locks that it does not list
    [[nodiscard]] QList<SharedLock> firstLocksOf(const ListSection& section, qsizetype most) const; ///< held ones
    /// Its first lock if that has a problem, and else null. In the usual order, the worst lock comes first.
    [[nodiscard]] const LockRecord* worstOf(const ListSection& section) const;
    /// What is known about a holder now, although its row may be held still.
    [[nodiscard]] std::pair<Liveness, HolderRows::Row> holderOf(const ListSection& section) const;

private:
    using Precedence = std::array<qsizetype, 4>; // the greatest comes first

    [[nodiscard]] qsizetype endOfGroup(qsizetype first, qsizetype expectedRows) const;
    [[nodiscard]] QList<ListSection> heldSections() const;
    void addFreeSections(QList<ListSection>& sections) const;
    void findPlainSections(QList<ListSection>& sections);
    [[nodiscard]] qsizetype leadingLockOf(const ListSection& section) const;
    [[nodiscard]] Precedence precedenceOf(const ListSection& section) const;
    [[nodiscard]] std::vector<ListSection*> sorted(QList<ListSection>& sections) const;
    void findRevealedRows();
    void shareRoom(const std::vector<ListSection*>& order);
    void chooseLocks(ListSection& section) const;
    void pickLocks(ListSection& section, qsizetype mostUnshortened, qsizetype shortenedTo) const;

    const LockView& m_view;
    QList<ListSection> m_sections;
    QHash<int, qsizetype> m_indexByNumber;
    mutable QHash<ListGroup, qsizetype> m_indexByGroup; // filled when it is needed
    mutable QHash<int, GroupFigures> m_figures; // by number
    QHash<ListGroup, int> m_problemRanks;
    RecentGroups m_recent;
    QSet<ListGroup> m_pinned;
    QSet<ListGroup> m_selected;
    // As the user has chosen.
    QHash<ListGroup, bool> m_expanded;
    QSet<ListGroup> m_whole;
    QHash<LockId, ListGroup> m_revealed;
    QMultiHash<int, qsizetype> m_revealedRows; // of the view, by number
    QSet<ListGroup> m_crowded; // have had several keys, and keep their own row, so that it does not come and go
    QSet<ListGroup> m_withRoom; // for their locks, at the last update
    bool m_wasRoomShort = false;
    std::optional<qsizetype> m_room;
    qsizetype m_firstRow = 0;
    qsizetype m_rowCount = 0;
    bool m_isGrouped = false;
};

} // namespace lockscope
