// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/jobs/jobreads.h"
#include "locks/lockrecord.h"
#include "locks/status/stalledjob.h"

#include <QHash>
#include <QSet>

#include <span>

// How a job library's own records are read. Only the names and IDs of jobs are kept, never their arguments.

namespace lockscope {

/// What the records say about the job that holds one lock. Each default means "unknown".
struct JobFacts {
    JobState state = JobState::Unknown;
    QString name {}; ///< ready for display
    qint64 runningMs = -1; ///< since the job's current run began
    bool isUnclaimed = false; ///< see StalledJob::Kind
};

/// A search among all jobs, for a library that has no record for each job.
struct JobSearch {
    QByteArray prefix {}; ///< of the library's keys
    QSet<QByteArray> ids {}; ///< that are sought
};
struct FoundJobs {
    /// Includes every sought job that exists. No value if the jobs could not all be read.
    std::optional<QSet<QByteArray>> ids {};
    int commands = 0; ///< that were sent
};

/// What the name of one key says about a queue.
struct QueueSign {
    static constexpr quint8 allParts = 0b111;

    QByteArrayView queue {}; ///< as JobStore::readQueue() takes it; empty if the key is no sign of a queue
    /// If other applications use such names too, each key is only one bit. The queue exists once all bits were seen.
    quint8 parts = allParts;
};

/// The result of one reading of a queue, and the starting point of the next one. A value.
struct QueueRecords {
    QList<StalledJob> stalled {}; ///< StalledJob::database is not set
    QByteArrayList otherQueues {}; ///< of the same library, which the records refer to
    bool isPartial = false; ///< a limit has kept records of the last JobStore::recentMs from being read
    /// The end times of jobs that have not stalled, by JobStore::entryId(). These jobs are not read again.
    QHash<size_t, qint64> cleared {};
    qint64 eventsReadUntilMs = 0; ///< the server's clock; 0 if no event stream has been read
    qint64 eventsSkippedUntilMs = 0; ///< the time of the newest event that a limit has kept from being read
};

/// The questions that one library's records answer. A null function means that the answer is always "unknown". All
/// functions are stateless and thread-safe.
struct JobStore {
    /// A reader looks at this many of the oldest running or waiting jobs of a queue.
    static constexpr int mostJobsOfList = 5;
    /// The same for the newest jobs in each list of ended jobs.
    static constexpr int mostEndedJobs = 100;
    /// Jobs that ended longer ago are not reported, so readers need not look for them.
    static constexpr qint64 recentMs = 3'600'000;
    /// A name is cut to this many characters.
    static constexpr int longestName = 80;

    const char* name = ""; ///< the value of `jobs` in shipped.conf
    /// Called for each scanned key. The result points into `key`.
    QueueSign (*queueOf)(QByteArrayView key) = nullptr;
    /// Which jobs of the queue have stalled? `previous` is the last reading that missed no reply, or empty.
    QueueRecords (*readQueue)(JobReads& reads, const QByteArray& queue, const QueueRecords& previous) = nullptr;
    /// Which job holds this lock, since when, and does it still exist?
    JobFacts (*readJob)(JobReads& reads, const LockRecord& lock) = nullptr;
    /// Do these jobs still exist? Sends one read at a time, and calls `handler` exactly once, in the connection's
    /// thread. The search is not atomic, so it can miss a job that moves meanwhile.
    void (*search)(Connection& connection, JobSearch search, UniqueFunction<void(FoundJobs)> handler) = nullptr;

    /// A job that is run again gets another score, and therefore another ID.
    [[nodiscard]] static size_t entryId(const JobReads::Scored& job) { return qHashMulti(0, job.member, job.score); }
};

/// Whether the key is a task of asynq. Such a hash is never a lock, and one of its fields contains the payload.
[[nodiscard]] bool isAsynqTaskKey(QByteArrayView key);

[[nodiscard]] JobStore arqJobStore();
[[nodiscard]] JobStore asynqJobStore();
[[nodiscard]] JobStore bullJobStore();
[[nodiscard]] JobStore bullDeduplicationJobStore();
[[nodiscard]] JobStore rqJobStore();
[[nodiscard]] JobStore sidekiqJobStore();

/// All of the above. They live as long as the process.
[[nodiscard]] std::span<const JobStore> jobStores();

} // namespace lockscope
