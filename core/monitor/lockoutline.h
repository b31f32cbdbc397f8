// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "monitor/locktrends.h"

#include <QSet>

namespace lockscope {

/// One row of the lock tree. A value.
struct OutlineRow {
    enum class Kind : quint8 { Problem, Lead, Group, Lock, More };

    Kind kind = Kind::Group;
    QByteArray id {}; ///< unique among its siblings, and constant while the row is about the same thing
    LockPlace place {}; ///< of the row's group; for a problem, the group of its first key
    qsizetype groupIndex = -1; ///< of `place` in LockTrends::groups() at the latest update; -1: it has no trend
    std::shared_ptr<const Problem> problem {}; ///< Problem, and its More row
    std::shared_ptr<const GroupSummary> lead {}; ///< Lead
    SharedLock lock {}; ///< Lock: its latest hold, which may have ended. Group: the hold of its only key, or null
    qint64 count = 0; ///< Group: the held locks that no problem lists. More: the locks without a row
    std::optional<qint64> standbys {}; ///< Group: set for a leader whose standbys retry; see leaderText()
    bool hasProblemRow = false; ///< Group: another row shows its current problem
    bool hasBriefHolds = false; ///< Group: most of its locks end before they can be read
    SteadyTime neededAt {}; ///< Lock and More: when the row last had something to show
    QList<OutlineRow> children {}; ///< Lock rows, and then at most one More row

    /// The lock that stands for the row; null if there is none, as for a group of several keys.
    [[nodiscard]] SharedLock mainLock() const;
    /// Null if the row has no trend, or `trends` has removed a group since the latest update.
    [[nodiscard]] const GroupTrend* groupIn(const LockTrends& trends) const;
};

/// How many of the problem's locks a suggested release takes; 0 if no release is suggested.
[[nodiscard]] qsizetype suggestedReleaseCount(const Problem& problem);

/// Arranges problems, leads and lock groups as one tree, in this order. The work of an update depends on the number of
/// groups and problems, and not on the number of locks. No I/O and no clock; one thread.
class LockOutline {
public:
    static constexpr qsizetype mostLockRows = 8; ///< below one row
    /// The row of an ended lock waits this long for another lock, so that a busy group does not keep changing its
    /// height.
    static constexpr std::chrono::seconds vacantRowTime { 15 };

    /// The references are used only during update().
    struct Reading {
        const ProblemReport& report;
        const std::vector<GroupTrend>& groups;
        const LockRows& locks;
        SteadyTime now {};
        QByteArray selectedId {}; ///< a Lock row with this id stays after its lock has ended
    };
    void update(const Reading& reading);

    [[nodiscard]] const QList<OutlineRow>& rows() const { return m_rows; }
    /// The ids of the rows whose children fit into `spareRows` rows together. Problems have the first claim, followed
    /// by the rows that the previous call chose. Groups with brief holds come last.
    [[nodiscard]] const QSet<QByteArray>& fit(qsizetype spareRows);

private:
    QList<OutlineRow> m_rows;
    QSet<QByteArray> m_fitting;
    quint64 m_problemCount = 0; // makes ids
};

} // namespace lockscope
