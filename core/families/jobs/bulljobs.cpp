// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "families/jobs/jobstore.h"

// Bull and BullMQ keep a hash for each job, and count in it how often the job has lost its lock.

namespace lockscope {

namespace {

/// Bull 3 moves a job to the active list first, and locks it with a second command.
constexpr qint64 longestBullStartMs = 2000;

/// `PREFIX:QUEUE:`. Every running worker writes the first key. The second is too common a name for other prefixes.
QByteArrayView bullQueueOf(QByteArrayView key)
{
    if (key.endsWith(":stalled-check"))
        return key.chopped(QByteArrayView("stalled-check").size());
    const bool isCounter = key.endsWith(":id") && (key.startsWith("bull:") || key.startsWith("{bull}:"));
    return isCounter ? key.chopped(2) : QByteArrayView();
}

/// The glob selects Bull's `stalledCounter` and BullMQ's `stc`, but not `stacktrace`.
bool hasBullJobStalled(JobReads& reads, const QByteArray& job)
{
    const JobReads::Fields fields = reads.fields(job, "st*[cr]").value_or(JobReads::Fields());
    return fields.value("stalledCounter").toInt() > 0 || fields.value("stc").toInt() > 0;
}

StalledJob stalledBullJob(JobReads& reads, StalledJob::Kind kind, const QByteArray& job, qint64 atMs)
{
    const QByteArray name = reads.fields(job, "name").value_or(JobReads::Fields()).value("name");
    return { .kind = kind,
        .key = job + ":lock",
        .name = name == "__default__" ? QString() : displayText(name, JobStore::longestName),
        .atMs = atMs,
        .ttlSetting = QStringLiteral("lockDuration") };
}

/// When an active job without a lock was started; 0 if the job has its lock, or has just started or ended.
qint64 startOfUnlockedBullJob(JobReads& reads, const QByteArray& queue, const QByteArray& id)
{
    if (reads.ttlMs(queue + id + ":lock") != -2)
        return 0;
    const std::optional<JobReads::Fields> fields = reads.fields(queue + id, "processedOn");
    const std::optional<QByteArrayList> active = reads.list(queue + "active", -JobStore::mostJobsOfList, -1, true);
    const std::optional<qint64> nowMs = reads.serverMs();
    if (!fields || !active || !nowMs || !active->contains(id))
        return 0;
    const qint64 startedMs = fields->value("processedOn").toLongLong();
    return startedMs > 0 && startedMs < *nowMs - longestBullStartMs ? startedMs : 0;
}

QList<StalledJob> readBullQueue(JobReads& reads, const QByteArray& queue)
{
    using Kind = StalledJob::Kind;
    constexpr int first = -JobStore::mostJobsOfList;
    QList<StalledJob> stalled;
    // The score is the time at which the job ended.
    for (const Kind kind : { Kind::Failed, Kind::Repeated }) {
        const QByteArray ended = queue + (kind == Kind::Failed ? "failed" : "completed");
        for (const QList<JobReads::Scored> jobs = reads.sortedSet(ended, first, -1); const auto& job : jobs) {
            if (hasBullJobStalled(reads, queue + job.member))
                stalled += stalledBullJob(reads, kind, queue + job.member, qint64(job.score));
        }
    }
    // The right end has the oldest active jobs, and the waiting jobs that were put back after a stall.
    for (const bool isActive : { true, false }) {
        const QByteArrayList ids
            = reads.list(queue + (isActive ? "active" : "wait"), first, -1).value_or(QByteArrayList());
        for (const QByteArray& id : ids) {
            const bool hasStalled = hasBullJobStalled(reads, queue + id);
            if (const qint64 startedMs = isActive ? startOfUnlockedBullJob(reads, queue, id) : 0; startedMs > 0)
                stalled += stalledBullJob(reads, Kind::Unlocked, queue + id, startedMs);
            else if (hasStalled)
                stalled += stalledBullJob(reads, Kind::Repeated, queue + id, 0);
        }
    }
    return stalled;
}

/// `PREFIX:QUEUE:de:ID` contains the ID of the job that duplicates yield to. With a TTL, it may outlive that job.
JobFacts readDeduplicatedBullJob(JobReads& reads, const LockRecord& lock)
{
    const qsizetype mark = lock.key.indexOf(":de:");
    if (mark < 0 || lock.hasDeadline())
        return {};
    const std::optional<JobReads::Fields> job = reads.fields(lock.key.first(mark + 1) + lock.token, "name");
    if (job && !job->isEmpty())
        return { JobState::Found, displayText(job->value("name"), JobStore::longestName) };
    // The job and its key are deleted together.
    return { job && reads.ttlMs(lock.key) == -1 ? JobState::Missing : JobState::Unknown };
}

} // namespace

JobStore bullJobStore() { return { .name = "bull", .queueOf = bullQueueOf, .readQueue = readBullQueue }; }

JobStore bullDeduplicationJobStore() { return { .name = "bull-deduplication", .readJob = readDeduplicatedBullJob }; }

} // namespace lockscope
