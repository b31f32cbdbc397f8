// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/heldchanges.h"
#include "trends/locktrends.h"

#include <QObject>
#include <QTimer>

namespace lockscope {

class LockTableModel;
class Session;

/// Feeds a tab's LockTrends once a second. It counts the holds in a worker, less often if there are many or if
/// none has changed. GUI thread.
class TrendSampler final : public QObject {
    Q_OBJECT
public:
    /// `session` and `table` outlive it.
    TrendSampler(const Session& session, const LockTableModel& table, QObject* parent);

    [[nodiscard]] const LockTrends& trends() const { return m_trends; }
    [[nodiscard]] LockTrends& trends() { return m_trends; }
    /// Updates the holds of the groups at once, if there are few locks.
    void recount();
    /// Every delta of the watch, in order.
    void take(const LockDelta& delta);
    /// False while the watch polls, and after it has dropped events.
    [[nodiscard]] bool isRateExact() const;

Q_SIGNALS:
    void sampled();

private:
    void restart();
    void tick();
    void countHolds();
    void sample();

    const Session& m_session;
    const LockTableModel& m_table;
    LockTrends m_trends;
    QHash<LockPlace, GroupHolds> m_holds;
    QTimer m_timer;
    HeldChanges m_changes; // since the latest census
    SteadyTime m_nextCensus {};
    SteadyTime m_nextUnchangedCensus {};
    std::optional<SteadyTime> m_droppedAt;
    qint64 m_watchedSinceMs = 0; // wall clock; 0 until the server has replied
    quint64 m_generation = 0; // counts deployments, so that a late census is dropped
    bool m_isCounting = false;
};

} // namespace lockscope
