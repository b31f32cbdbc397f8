// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/selectedperiod.h"
#include "table/listsections.h"
#include "trends/locktrends.h"

#include <QCoreApplication>
#include <QVariant>

namespace lockscope {

/// The texts of the list's group rows, with the rates and timelines of lock groups. GUI thread.
class GroupRows {
    Q_DECLARE_TR_FUNCTIONS(lockscope::GroupRows)

public:
    /// Call it after every sample. `trends` must stay valid until the next call; null while the list shows the past.
    /// Returns the groups that have a trend.
    QList<ListGroup> setTrends(const LockTrends* trends, const QHash<LockPlace, qint64>& standbys);
    /// While it is set, the rates are those of this period.
    void setPeriod(const SelectedPeriod& period) { m_period = period; }

    [[nodiscard]] const SelectedPeriod& period() const { return m_period; }
    [[nodiscard]] const LockTrends* trends() const { return m_trends; }
    [[nodiscard]] const GroupTrend* trendOf(
        const ListGroup& group) const; ///< null unless it is a lock group with a trend
    [[nodiscard]] const ActivityTrend* activityOf(const ListGroup& group) const; ///< null if it has no timeline
    [[nodiscard]] QString name(const ListSection& section) const;
    [[nodiscard]] QString verdict(const ListSection& section) const; ///< empty without a problem
    [[nodiscard]] QString status(const ListSection& section) const; ///< `9 held · 2.7/s · usually 4.0 s`
    [[nodiscard]] QString details(const ListSection& section) const; ///< in paragraphs
    [[nodiscard]] QVariant data(const ListSection& section, LockColumn column, int role) const;

private:
    [[nodiscard]] QString rateText(const ActivityTrend& activity) const;

    const LockTrends* m_trends = nullptr;
    QHash<LockPlace, size_t> m_indexes; // into LockTrends::groups()
    QHash<LockPlace, qint64> m_standbys;
    SelectedPeriod m_period;
};

} // namespace lockscope
