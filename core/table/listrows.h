// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/names/lockquery.h"
#include "table/briefrows.h"
#include "table/listsections.h"
#include "table/pinnedrows.h"

#include <QSet>

namespace lockscope {

/// A row that is not in the sort order. A value.
struct ExtraRow {
    enum class Kind : quint8 {
        Match, ///< a result of the search that the filter does not list
        Newcomer, ///< a lock that was acquired while the rows were held still
    };

    Kind kind = Kind::Newcomer;
    LockEnding lock {}; ///< the latest reading; its id is invalid if the row has no lock
    LockMatch match {};
    QString text {}; ///< what is known about a match

    [[nodiscard]] bool isAboutSame(const ExtraRow& other) const;
};

/// All rows of the lock list: the pinned rows, the groups and locks of a LockView, the extra rows, and the brief
/// holds. While no row may move, new locks take the rows of ended locks or are appended. One thread.
class ListRows {
public:
    static constexpr qsizetype mostNewcomers = 500;

    /// What a row is about, which stays the same when rows move.
    struct Identity {
        LockId lock {};
        std::optional<ListGroup> group {};
        std::optional<ExtraRow> extra {};
        bool isRest = false; ///< of `group`
    };
    /// The rows of ended locks on screen.
    struct Vacancies {
        QList<qsizetype> ended {}; ///< for the next hold of the same key
        QSet<qsizetype> free {}; ///< those of them that any lock may take
    };

    /// `view` outlives it.
    explicit ListRows(LockView& view)
        : m_view(view)
        , m_pinned(view)
        , m_sections(view)
        , m_brief(view)
    {
    }

    [[nodiscard]] PinnedRows& pinned() { return m_pinned; }
    [[nodiscard]] const PinnedRows& pinned() const { return m_pinned; }
    /// Lets pinned rows come and go, which moves all others. Call update() afterwards.
    void placePinned();
    [[nodiscard]] ListSections& sections() { return m_sections; }
    [[nodiscard]] const ListSections& sections() const { return m_sections; }
    [[nodiscard]] BriefRows& brief() { return m_brief; }
    [[nodiscard]] const BriefRows& brief() const { return m_brief; }
    /// Call it after every plan that the view has carried out. The newcomers now have rows of their own.
    void update();
    void clear();

    /// Whether setExtras() would change values only.
    [[nodiscard]] bool hasSameExtras(ExtraRow::Kind kind, const QList<ExtraRow>& rows) const;
    void setExtras(ExtraRow::Kind kind, const QList<ExtraRow>& rows);
    /// Updates the extra rows in their places, and returns those of `rows` that have no place yet.
    [[nodiscard]] QList<ExtraRow> refreshExtras(ExtraRow::Kind kind, const QList<ExtraRow>& rows);
    /// Leaves out the results of a search whose keys have a row among the first locks.
    [[nodiscard]] QList<ExtraRow> withoutListedKeys(QList<ExtraRow> matches) const;
    void append(const QList<ExtraRow>& rows) { m_extras += rows; }

    /// Finds the locks that have no row yet, and returns the groups that have none.
    [[nodiscard]] QList<ListSection> countWaiting(SteadyTime now);
    /// Gives vacant rows to waiting locks. With `mayAppend`, returns further ones for append().
    [[nodiscard]] QList<ExtraRow> admitWaiting(const Vacancies& vacancies, bool mayAppend, SteadyTime now);
    [[nodiscard]] qsizetype waitingCount() const; ///< without the locks of collapsed or shortened groups
    [[nodiscard]] bool isWaitingCountExact() const { return m_pending.isComplete; }
    [[nodiscard]] bool hasNewcomers() const;
    /// Whether holding the rows still has left some of them out of the sort order.
    [[nodiscard]] bool isOutOfOrder() const { return m_view.hasPendingMoves() || hasNewcomers(); }

    [[nodiscard]] qsizetype count() const { return firstBriefRow() + m_brief.count(); }
    [[nodiscard]] qsizetype firstBriefRow() const { return m_sections.rowCount() + m_extras.size(); }
    /// The held locks that pass the filter, whether their rows are shown or not. Excludes brief holds.
    [[nodiscard]] qsizetype heldCount() const;
    /// The first held locks that have a row and pass the filter, which leaves out the results of a search.
    [[nodiscard]] QList<LockRecord> firstListedLocks() const;
    /// The row that a new filter leads to: the first one that it matches, and that is no expanded group.
    [[nodiscard]] qsizetype firstResultRow() const;
    [[nodiscard]] bool hasLockRows() const { return m_view.rowCount() > 0; } ///< held or ended, and not pinned
    // The pointers are valid until the view or this object changes. They are null if the row is of another kind.
    [[nodiscard]] const LockRecord* recordAt(qsizetype row) const;
    [[nodiscard]] const LockEnding* ending(qsizetype row) const;
    [[nodiscard]] const ListSection* groupAt(qsizetype row) const;
    [[nodiscard]] const ListSection* restAt(qsizetype row) const; ///< the row for the locks that a group does not list
    [[nodiscard]] const ExtraRow* extraAt(qsizetype row) const;
    [[nodiscard]] const BriefRows::Row* briefAt(qsizetype row) const { return m_brief.at(row - firstBriefRow()); }
    [[nodiscard]] bool isGhost(qsizetype row) const;
    [[nodiscard]] RecentChange cue(qsizetype row, SteadyTime now) const;
    /// The held ones, listed or not. Nobody has seen a possible lock that has no row, so it is left out.
    [[nodiscard]] QList<SharedLock> locksOf(const ListSection& section) const;

    [[nodiscard]] Identity identityAt(qsizetype row) const;
    [[nodiscard]] qsizetype rowOf(const Identity& identity) const; ///< -1: it has no row
    /// -1: it has no row. A pinned row is found only by its own id.
    [[nodiscard]] qsizetype rowOf(LockId id) const;

private:
    [[nodiscard]] QList<LockView::Pending::Lock> waitingLocks() const;
    [[nodiscard]] bool isMatch(qsizetype row) const;
    [[nodiscard]] qsizetype endOfFirstLocks() const;

    const LockView& m_view;
    PinnedRows m_pinned;
    ListSections m_sections;
    BriefRows m_brief;
    QList<ExtraRow> m_extras;
    QHash<qsizetype, ExtraRow> m_tenants; // newcomers in the rows of ended locks, by row
    LockView::Pending m_pending;
};

} // namespace lockscope
