// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"
#include "table/listrows.h"
#include "table/lockcolumn.h"
#include "table/lockfilter.h"
#include "table/locksearch.h"
#include "table/recentchanges.h"

#include <QAbstractTableModel>

#include <functional>
#include <memory>
#include <optional>

namespace lockscope {

struct ActivityTable;
class GroupRows;
class LockTrends;

/// The lock list for views: an adapter over LockView and ListRows (core/table), which own rows, order, filter and
/// groups. Brief holds come last, and are refreshed once a second. GUI thread.
class LockTableModel final : public QAbstractTableModel {
    Q_OBJECT
public:
    explicit LockTableModel(const Clock& clock = SystemClock::instance(), QObject* parent = nullptr);
    ~LockTableModel() override;

    /// Brings the rows up to the delta; emits at most a few signals whatever its size. Its events tell how locks ended;
    /// its status, whether the connection stands.
    void apply(LockDelta&& delta);
    /// Holds structure still (rows neither come, go nor move) while something is aimed at; values go on.
    void setStill(bool still);
    [[nodiscard]] bool isStill() const;
    /// While the rows are still, shows new locks without moving any row. The next hold of a key takes that key's row.
    /// With `mayAppend`, other locks take the free rows, or are appended.
    void admitWaiting(const ListRows::Vacancies& vacancies, bool mayAppend);
    /// Puts all rows in their places now, even while they are still. Does nothing while frozen.
    void settle();
    /// How many rows fit on the screen. Groups start collapsed if their locks would push other groups off it.
    void setRoom(int rows);

    /// Holds values still, too: changes are taken in behind the rows, merged by lock. Time goes on, and a lock that
    /// ends is a ghost at once. A new filter or sort shows the present, and so does the end, at once.
    void setFrozen(bool frozen);
    /// Locks whose change is held back.
    [[nodiscard]] qsizetype heldBackCount() const;

    /// Above some ten thousand rows, a filter or sort is worked out in a worker; until then rows stay as they are.
    void setFilter(const LockFilter& filter);
    [[nodiscard]] bool isArranging() const; ///< a worker is at it
    [[nodiscard]] LockSort sortSpec() const;
    void sort(int column, Qt::SortOrder order = Qt::AscendingOrder) override;

    /// Arranged like a filter. While there is a filter, a list by lock group has the matching locks without groups.
    void setGrouping(ListGrouping grouping);
    [[nodiscard]] ListGrouping grouping() const;
    void setExpanded(const ListGroup& group, bool isExpanded);
    void listAll(const ListGroup& group); ///< expands it, and no longer shortens it
    /// Gives these locks rows, although their groups are collapsed or shortened.
    void reveal(const QList<LockId>& ids);
    /// The locks that this function returns keep their rows in every grouping, and their brief rows outlast a refresh.
    void setKeptVisible(std::function<QList<LockId>()> ids);
    void setSelectedGroups(std::function<QSet<ListGroup>()> groups); ///< for ListSections::setSelectedGroups()
    /// The last two minutes, which give lock groups their charts and notes, and rows while they are free.
    void setActivity(const ActivityTable& table);
    void setHolderRows(std::shared_ptr<const HolderRows> rows); ///< as LockView::setHolderRows()
    /// In a list by holder, the Holder column has the evidence of each holder, and nothing for a lock.
    [[nodiscard]] bool isEvidenceCell(const QModelIndex& index) const;
    /// As GroupRows::setTrends(). Lock groups with a problem come first.
    void setTrends(const LockTrends* trends, const QHash<std::pair<qint32, QByteArray>, qint64>& standbys);
    void setSearching(bool isSearching); ///< see LockView::setSearching()
    /// Results of the search, as rows below the locks. A result has a row only while its key has no other.
    void setMatches(const QList<ExtraRow>& matches);
    [[nodiscard]] const ListRows& rows() const;
    [[nodiscard]] GroupRows& groupRows() const;

    /// Valid until the next apply(); null beyond the end, and for a row that is not a lock.
    [[nodiscard]] const LockRecord* recordAt(int row) const;
    [[nodiscard]] const LockRecord* record(LockId id) const; ///< null when it is gone; also of filtered rows
    /// -1 when gone, filtered or not listed by its group. The watch's id of an own hold leads to its pinned row.
    [[nodiscard]] int rowOf(LockId id) const;
    [[nodiscard]] qsizetype totalCount() const; ///< before the filter
    /// The same, but it agrees with the counts of the groups instead of changing with each short hold.
    [[nodiscard]] qsizetype shownTotalCount() const;
    [[nodiscard]] qsizetype stuckCount() const; ///< that may be stuck, before the filter
    /// Whether brief holds are kept out of the sort order while there is no filter or grouping. Off at first.
    void foldBrief(bool fold);
    void showBrief(bool show); ///< whether those holds get the last rows; on at first
    [[nodiscard]] bool showsBrief() const;
    [[nodiscard]] bool hasBriefLocks() const; ///< see LockView::omitsBrief()
    [[nodiscard]] bool listsAllBriefHolds() const; ///< false if there are none, or some have no row
    /// Takes a new snapshot of the brief holds, unless they are still or frozen. A timer calls it once a second.
    void refreshBrief();
    /// Exempts the brief rows from setStill() until its next call, because the user does not aim at them.
    void setBriefExempt(bool isExempt);
    [[nodiscard]] bool isBriefStill() const;
    /// It ended, and its row is still there; it can't be selected unless it is pinned or brief.
    [[nodiscard]] bool isGhost(int row) const;
    [[nodiscard]] const LockEnding* ending(int row) const; ///< of a ghost; else null. Valid until the next apply()
    [[nodiscard]] RecentChange cue(int row) const; ///< what has happened to it last
    [[nodiscard]] qsizetype liveRowCount() const; ///< held locks that pass the filter
    /// How long the row of a lock that ended stays; zero (the default): until the next change of structure.
    void setGhostTime(Milliseconds time);
    /// The lock of this key was or is being released by us with force.
    void noteForced(qint32 database, const QByteArray& key);
    /// Adds or updates a pinned row. Like any other row, it comes and goes only while the rows are not still.
    void setOwnHold(const OwnHold& hold);
    void removeOwnHold(quint64 id);
    [[nodiscard]] QString nodeName(const LockRecord& lock) const; ///< by the last delta
    /// Whether locks of more than one library have been listed since the last reset.
    [[nodiscard]] bool hasSeveralFamilies() const;
    /// Whether locks have been listed since the last reset, and the holder of none of them was known.
    [[nodiscard]] bool lacksHolders() const;
    // The same for searchLocks() and countFigures().
    [[nodiscard]] LockSearch search(const QString& typed) const;
    [[nodiscard]] LockCensus census() const;
    [[nodiscard]] SteadyTime now() const; ///< by the model's clock

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex& index) const override;
    [[nodiscard]] QVariant headerData(
        int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

Q_SIGNALS:
    void countsChanged(); ///< rowCount() or totalCount() may have changed
    void structureAboutToChange(); ///< rows will come, go or move in the next few signals
    void structureChanged(); ///< they have
    void groupingChanged(); ///< before the rows are arranged
    void arrangingChanged(bool arranging);
    void ownHoldMissing(quint64 id); ///< the watch has stopped listing an own hold that has not ended

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace lockscope
