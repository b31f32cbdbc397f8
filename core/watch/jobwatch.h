// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/async/steppedwork.h"
#include "families/jobs/jobstore.h"
#include "watch/load/loadbudget.h"
#include "watch/state/locktracker.h"

#include <QObject>
#include <QTimer>

#include <map>

namespace lockscope {

/// Finds out whether the queued jobs that hold old locks without a TTL still exist, and sets LockDoubts::job. It sends
/// no command unless there are such locks. Engine thread.
class JobWatch final : public QObject {
    Q_OBJECT
public:
    /// All references outlive this object.
    JobWatch(Connection& connection, const Clock& clock, LockTracker& tracker, LoadBudget& budget);

    /// Call it after each complete scan. The watch then runs until the connection is lost.
    void start();

Q_SIGNALS:
    void changed(); ///< the tracker has new states

private:
    struct SoughtJob {
        LockId lock;
        QByteArray job;
    };
    /// By the library and the prefix of its keys.
    using SoughtJobs = std::map<std::pair<const JobStore*, QByteArray>, std::vector<SoughtJob>>;

    void beginRound();
    void collectLock(const LockStore::Slot& slot, SteadyTime now);
    void beginSearches();
    void searchNext();
    void conclude(const FoundJobs& jobs);

    Connection& m_connection;
    const Clock& m_clock;
    LockTracker& m_tracker;
    LoadBudget& m_budget;
    QTimer m_timer;
    SteppedWork m_collection; ///< fills `m_pending`
    SoughtJobs m_pending; ///< of this round; the first is being searched
    SoughtJobs m_missedOnce; ///< for the next round
    bool m_isSecondSearch = false;
    bool m_hasFailed = false; ///< during this round
};

} // namespace lockscope
