// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/jobs/jobstore.h"
#include "watch/load/loadbudget.h"
#include "watch/state/locktracker.h"

#include <QObject>
#include <QTimer>

#include <map>
#include <set>

namespace lockscope {

/// Reads what job libraries record about their locks and queues, in rounds of at most JobReads::mostCommands. It gives
/// locks the name, age and state of their jobs, and finds stalled jobs. It sends no command unless the server has the
/// keys of such a library. Engine thread.
class JobRecordWatch final : public QObject {
    Q_OBJECT
public:
    /// For one round. The others have their turn in the following rounds.
    static constexpr size_t mostQueues = 12;
    static constexpr size_t mostLocks = 30;

    /// `isEager`: a diagnosis waits for the results. All references outlive this object.
    JobRecordWatch(Connection& connection, const Clock& clock, LockTracker& tracker, LoadBudget& budget, bool isEager);

    /// Every key that a scan returns. Cheap.
    void noteKey(QByteArrayView key);
    /// Call it after each complete scan. The watch then runs until the connection is lost.
    void start();
    [[nodiscard]] QList<StalledJob> stalledJobs() const;

Q_SIGNALS:
    void changed(); ///< the tracker's locks or stalledJobs() may have changed

private:
    using Queue = std::pair<const JobStore*, QByteArray>;
    struct Round;

    void beginRound();
    void chooseQueues(Round& round);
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
    std::set<Queue> m_scanned; ///< since the latest complete scan
    std::map<Queue, QList<StalledJob>> m_queues;
    Queue m_lastQueue;
    quint32 m_nextSlot = 0;
    QHash<LockId, StalledJob> m_unclaimed;
};

} // namespace lockscope
