// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/groupfigures.h"
#include "table/lockview.h"

#include <QSet>

namespace lockscope {

/// The row of one group, which is followed by the rows of its locks if it is expanded. A value.
struct ListSection {
    ListGroup group {};
    int number = -1; ///< from the LockGrouper
    qsizetype firstLock = 0; ///< row of the LockView
    qsizetype lockRows = 0; ///< in the LockView, including ended locks
    qsizetype held = 0;
    bool isExpanded = false;
    qsizetype row = 0; ///< of the list
    bool isPlain = false; ///< it has never had two locks at once, so it is always expanded, and has no row of its own
    GroupFigures figures {};
    // Only in a list by holder.
    SharedLock worst {}; ///< the lock with the most severe problem; null if none has one
    QString tracedName {}; ///< of a process that its tokens identify only by a random ID; empty without a trace

    [[nodiscard]] qsizetype firstLockRow() const { return isPlain ? row : row + 1; } ///< of the list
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
    /// The rows above it are pinned. Call update() afterwards.
    void setFirstRow(qsizetype row) { m_firstRow = row; }
    /// The lock groups that have a problem, each with a rank above 0; the highest is listed first. Takes effect with
    /// the next update. Returns whether they have changed.
    bool setProblemRanks(const QHash<ListGroup, int>& ranks) { return std::exchange(m_problemRanks, ranks) != ranks; }
    /// Brings the counts up to date between two plans. Returns the groups that have locks, but no row.
    [[nodiscard]] QList<ListSection> recount(const LockView::Pending& pending);
    void append(ListSection section); ///< moves no other row
    /// Groups are collapsed at first, and expanded while there is a filter. Takes effect with the next update.
    void setExpanded(const ListGroup& group, bool isExpanded) { m_expanded.insert(group, isExpanded); }
    void forgetExpansions() { m_expanded.clear(); }

    [[nodiscard]] bool isGrouped() const { return m_isGrouped; }
    [[nodiscard]] const QList<ListSection>& sections() const { return m_sections; }
    [[nodiscard]] qsizetype firstRow() const { return m_firstRow; }
    /// Includes the rows above firstRow(), so it is also the first extra row.
    [[nodiscard]] qsizetype rowCount() const { return m_isGrouped ? m_rowCount : m_firstRow + m_view.rowCount(); }
    /// The section that contains the row; null without groups, and beyond the end.
    [[nodiscard]] const ListSection* sectionAt(qsizetype row) const;
    [[nodiscard]] const ListSection* sectionOf(const ListGroup& group) const;
    [[nodiscard]] qsizetype lockAt(qsizetype row) const; ///< the view's row; -1 for a group, and beyond the end
    [[nodiscard]] qsizetype rowOfLock(qsizetype lockRow) const; ///< -1 if that is -1, or in a collapsed group

private:
    [[nodiscard]] qsizetype endOfGroup(qsizetype first) const;
    [[nodiscard]] int problemRankOf(const ListSection& section) const;
    void describeGroups(QList<ListSection>& sections) const;
    void describeHolders(QList<ListSection>& sections) const;
    void sort(QList<ListSection>& sections) const;

    const LockView& m_view;
    QList<ListSection> m_sections;
    QHash<int, qsizetype> m_indexByNumber;
    QHash<ListGroup, int> m_problemRanks;
    QHash<ListGroup, bool> m_expanded; // as the user has chosen
    QSet<ListGroup> m_crowded; // have had two locks at once, and keep their row, so that it does not come and go
    qsizetype m_firstRow = 0;
    qsizetype m_rowCount = 0;
    bool m_isGrouped = false;
};

} // namespace lockscope
