// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/jobs/jobstore.h"
#include "locks/names/namequery.h"
#include "watch/load/loadbudget.h"
#include "watch/watchoptions.h"

#include <QObject>
#include <QTimer>

#include <map>
#include <vector>

namespace lockscope {

/// The time after which job records are read again. `isEager`: a diagnosis waits for the results.
[[nodiscard]] Milliseconds jobReadInterval(const JobReads& reads, bool isEager);

/// Finds the job queues of one database among the scanned keys, and reads their records for stalled jobs. Each queue is
/// either read or counted as unread. It sends no command unless the server has keys that are named like those of a job
/// library. Engine thread.
class JobQueueWatch final : public QObject {
    Q_OBJECT
public:
    /// These are read at the same time, each with at most JobReads::mostCommands.
    static constexpr size_t queuesPerRound = 12;
    /// Further queues stay unread, unless they fit WatchOptions::soughtName.
    static constexpr size_t mostQueues = 5000;

    /// `connection`, `clock` and `budget` outlive this object.
    JobQueueWatch(Connection& connection, const Clock& clock, LoadBudget& budget, const WatchOptions& options);

    /// Every key that a scan returns. Cheap.
    void noteKey(QByteArrayView key);
    /// Call it after each complete scan. The watch then runs until the connection is lost.
    void start();
    /// Whether a round is running or due. False during the pause between two rounds.
    [[nodiscard]] bool isReading() const { return m_awaited > 0 || m_timer.remainingTime() == 0; }

    [[nodiscard]] const QList<StalledJob>& stalledJobs() const { return m_stalled; }
    /// See WatchStatus::unreadQueues.
    [[nodiscard]] const JobQueueCount& unreadQueues() const { return m_unread; }
    [[nodiscard]] const JobQueueCount& partlyReadQueues() const { return m_partlyRead; }

Q_SIGNALS:
    void changed(); ///< a round has ended

private:
    using QueueId = std::pair<const JobStore*, QByteArray>;
    struct Queue {
        bool isSought = false;
        bool isRead = false; ///< its latest reading missed no reply
        SteadyTime seenAt {}; ///< when a key or another queue last revealed it
        std::optional<SteadyTime> dueAt {}; ///< no value before the first reading
        QueueRecords records {}; ///< of the latest reading that missed no reply, with the jobs of later readings
    };

    void noteQueue(const JobStore& store, QByteArrayView name);
    void schedule();
    [[nodiscard]] std::vector<QueueId> dueQueues() const;
    void beginRound();
    void read(const QueueId& id);
    void take(const QueueId& id, QueueRecords records, const JobReads& reads);
    void summarize();

    Connection& m_connection;
    const Clock& m_clock;
    LoadBudget& m_budget;
    const bool m_isEager;
    const NameQuery m_sought;
    QTimer m_timer;
    std::map<QueueId, Queue> m_queues;
    QHash<size_t, quint8> m_parts; ///< QueueSign::parts of the running scan, by the hash of the queue
    QSet<size_t> m_excess; ///< hashes of the queues beyond mostQueues
    QByteArray m_excessExample;
    size_t m_awaited = 0; ///< queues of the running round
    qint64 m_roundCost = 0; ///< of the latest round, in commands
    SteadyTime m_roundEndedAt {};
    QList<StalledJob> m_stalled;
    JobQueueCount m_unread;
    JobQueueCount m_partlyRead;
};

} // namespace lockscope
