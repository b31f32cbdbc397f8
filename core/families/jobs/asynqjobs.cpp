// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "families/jobs/jobstore.h"

// asynq keeps a hash for each task, and the leases of the running tasks in one sorted set for each queue.
// A task's type, payload and latest error share the field `msg`. No command reads a part of a field, so `msg` is never
// read.

namespace lockscope {

namespace {

/// The queue is `asynq:{QUEUE}:`.
QueueSign asynqQueueOf(QByteArrayView key)
{
    const bool isOfQueue = key.startsWith("asynq:{")
        && (key.endsWith("}:lease") || key.endsWith("}:retry") || key.endsWith("}:archived"));
    return { isOfQueue ? key.first(key.lastIndexOf(':') + 1) : QByteArrayView() };
}

/// Only a unique task has its type outside `msg`, in the name of its lock: `asynq:{QUEUE}:unique:TYPE:DIGEST`.
StalledJob unlockedAsynqTask(JobReads& reads, const QByteArray& queue, const QByteArray& id, qint64 atMs)
{
    const QByteArray task = queue + "t:" + id;
    const QByteArray lock = reads.field(task, "unique_key").value_or(QByteArray());
    const QByteArray prefix = queue + "unique:";
    const QByteArray type
        = lock.startsWith(prefix) ? lock.left(lock.lastIndexOf(':')).mid(prefix.size()) : QByteArray();
    return { .kind = StalledJob::Kind::Unlocked,
        .key = lock.isEmpty() ? task : lock,
        .name = displayText(type, JobStore::longestName),
        .atMs = atMs };
}

/// Within about a minute, a running server moves a task whose lease has expired to `retry` or `archived`. Only `msg`
/// tells such a task from one that has failed for another reason.
bool mayHaveRecoveredAsynqTasks(JobReads& reads, const QByteArray& queue, qint64 nowMs)
{
    const QList<JobReads::Scored> retried = reads.sortedSet(queue + "retry", 0, 0);
    const QList<JobReads::Scored> archived = reads.sortedSet(queue + "archived", -1, -1);
    return !retried.isEmpty()
        || (!archived.isEmpty() && qint64(archived.first().score) * 1000 >= nowMs - JobStore::recentMs);
}

QueueRecords readAsynqQueue(JobReads& reads, const QByteArray& queue, const QueueRecords&)
{
    QueueRecords records;
    const qint64 nowMs = reads.serverMs().value_or(0);
    for (const QList<JobReads::Scored> leases = reads.sortedSet(queue + "lease", 0, JobStore::mostJobsOfList - 1);
         const auto& lease : leases) {
        if (const qint64 endMs = qint64(lease.score) * 1000; endMs < nowMs)
            records.stalled += unlockedAsynqTask(reads, queue, lease.member, endMs);
    }

    records.isPartial = mayHaveRecoveredAsynqTasks(reads, queue, nowMs);
    return records;
}

/// `asynq:{QUEUE}:unique:TYPE:DIGEST` contains the task's ID. An archived task keeps the lock, but never runs again.
JobFacts readUniqueAsynqTask(JobReads& reads, const LockRecord& lock)
{
    const QByteArray queue = lock.key.left(lock.key.indexOf("}:unique:") + 2);
    const std::optional<QByteArray> state = reads.field(queue + "t:" + lock.token, "state");
    if (!state)
        return {};
    if (!state->isEmpty() && *state != "archived")
        return { JobState::Found };
    // A task that succeeds is deleted together with its lock.
    return { reads.ttlMs(lock.key).value_or(-2) == -2 ? JobState::Unknown : JobState::Missing };
}

} // namespace

bool isAsynqTaskKey(QByteArrayView key) { return key.startsWith("asynq:{") && key.contains("}:t:"); }

JobStore asynqJobStore()
{
    return { .name = "asynq", .queueOf = asynqQueueOf, .readQueue = readAsynqQueue, .readJob = readUniqueAsynqTask };
}

} // namespace lockscope
