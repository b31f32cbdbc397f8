// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/jobs/jobreads.h"
#include "locks/lockrecord.h"
#include "locks/status/stalledjob.h"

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

/// The questions that one library's records answer. A null function means that the answer is always "unknown". All
/// functions are stateless and thread-safe.
struct JobStore {
    /// A reader looks at this many jobs in each list of a queue.
    static constexpr int mostJobsOfList = 5;
    /// A name is cut to this many characters.
    static constexpr int longestName = 80;

    const char* name = ""; ///< the value of `jobs` in shipped.conf
    /// The queue that a key of this name reveals, as readQueue() takes it; usually empty. Called for each scanned key.
    QByteArrayView (*queueOf)(QByteArrayView key) = nullptr;
    /// Which jobs of the queue have stalled? StalledJob::database is not set.
    QList<StalledJob> (*readQueue)(JobReads& reads, const QByteArray& queue) = nullptr;
    /// Which job holds this lock, since when, and does it still exist?
    JobFacts (*readJob)(JobReads& reads, const LockRecord& lock) = nullptr;
    /// Do these jobs still exist? Sends one read at a time, and calls `handler` exactly once, in the connection's
    /// thread. The search is not atomic, so it can miss a job that moves meanwhile.
    void (*search)(Connection& connection, JobSearch search, UniqueFunction<void(FoundJobs)> handler) = nullptr;
};

[[nodiscard]] JobStore arqJobStore();
[[nodiscard]] JobStore asynqJobStore();
[[nodiscard]] JobStore bullJobStore();
[[nodiscard]] JobStore bullDeduplicationJobStore();
[[nodiscard]] JobStore rqJobStore();
[[nodiscard]] JobStore sidekiqJobStore();

/// All of the above. They live as long as the process.
[[nodiscard]] std::span<const JobStore> jobStores();

} // namespace lockscope
