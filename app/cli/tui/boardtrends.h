// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"
#include "trends/activitytable.h"
#include "trends/locktrends.h"

#include <QObject>
#include <QTimer>

namespace lockscope {
class ProblemWatch;
}

namespace lockscope::cli {

class BoardTable;

/// Feeds the LockTrends of the terminal UI once a second. Main thread.
class BoardTrends final : public QObject {
    Q_OBJECT
public:
    /// All arguments outlive it.
    BoardTrends(const BoardTable& locks, const ProblemWatch& problems, const WatchStatus& status);

    /// Call it for every delta of a live watch. Sampling begins with the first one.
    void take(const LockDelta& delta);
    /// The last two minutes.
    [[nodiscard]] ActivityTable table() const;

Q_SIGNALS:
    void sampled();

private:
    void tick();
    void sample();

    const BoardTable& m_locks;
    const ProblemWatch& m_problems;
    const WatchStatus& m_status;
    LockTrends m_trends;
    QHash<LockPlace, GroupHolds> m_holds;
    QTimer m_timer;
    SteadyTime m_nextCensus {};
    bool m_hasDroppedEvents = false; // since the previous sample
};

} // namespace lockscope::cli
