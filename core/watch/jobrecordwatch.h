// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/jobs/jobstore.h"
#include "watch/load/loadbudget.h"
#include "watch/state/locktracker.h"

#include <QObject>
#include <QTimer>

#include <vector>

namespace lockscope {

/// Reads what job libraries record about their locks, in rounds of at most JobReads::mostCommands. It gives locks the
/// name, age and state of their jobs. It sends no command unless the server has the locks of such a library. Engine
/// thread.
class JobRecordWatch final : public QObject {
    Q_OBJECT
public:
    /// For one round. The others have their turn in the following rounds.
    static constexpr size_t mostLocks = 30;

    /// `isEager`: a diagnosis waits for the results. All references outlive this object.
    JobRecordWatch(Connection& connection, const Clock& clock, LockTracker& tracker, LoadBudget& budget, bool isEager);

    /// Call it after each complete scan. The watch then runs until the connection is lost.
    void start();
    [[nodiscard]] bool isReading() const { return m_isReading; }
    /// Jobs that hold their locks, but that no worker runs.
    [[nodiscard]] QList<StalledJob> stalledJobs() const;

Q_SIGNALS:
    void changed(); ///< the tracker's locks or stalledJobs() may have changed

private:
    using Round = std::vector<std::pair<LockRecord, JobFacts>>;

    void beginRound();
    void chooseLocks(Round& round);
    void conclude(const Round& round, const JobReads& reads);
    void annotate(const LockRecord& read, const JobFacts& job);

    Connection& m_connection;
    const Clock& m_clock;
    LockTracker& m_tracker;
    LoadBudget& m_budget;
    const bool m_isEager;
    QTimer m_timer;
    bool m_isReading = false;
    quint32 m_nextSlot = 0;
    QHash<LockId, StalledJob> m_unclaimed;
};

} // namespace lockscope
