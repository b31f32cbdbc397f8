// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/listsections.h"
#include "trends/locktrends.h"

#include <QCoreApplication>
#include <QVariant>

namespace lockscope {

/// The texts of the list's group rows: the name, the count, the worst current state and the figures. GUI thread.
class GroupRows {
    Q_DECLARE_TR_FUNCTIONS(lockscope::GroupRows)

public:
    /// Call it after every sample. `trends` must stay valid until the next call; null while the list shows the past.
    void setTrends(const LockTrends* trends, const QHash<LockPlace, qint64>& standbys);
    [[nodiscard]] QHash<ListGroup, int> problemRanks() const; ///< for ListSections::setProblemRanks()

    [[nodiscard]] const GroupTrend* trendOf(
        const ListGroup& group) const; ///< null unless it is a lock group with a trend

    [[nodiscard]] QString name(const ListSection& section) const;
    [[nodiscard]] QString verdict(const ListSection& section) const; ///< empty without a problem
    [[nodiscard]] QString status(const ListSection& section) const; ///< `semaphore · 9 held`
    [[nodiscard]] QString details(const ListSection& section) const; ///< in paragraphs
    /// The holder, the oldest age or the shortest TTL; empty for other columns.
    [[nodiscard]] static QString figure(const ListSection& section, LockColumn column, SteadyTime now);
    [[nodiscard]] QVariant data(const ListSection& section, LockColumn column, int role, SteadyTime now) const;

private:
    const LockTrends* m_trends = nullptr;
    QHash<LockPlace, size_t> m_indexes; // into LockTrends::groups()
    QHash<LockPlace, qint64> m_standbys;
};

} // namespace lockscope
