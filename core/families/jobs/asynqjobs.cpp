// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "families/jobs/jobstore.h"

// asynq keeps a hash for each task, and the leases of the running tasks in one sorted set for each queue.

namespace lockscope {

namespace {

/// A task's type, payload and latest error share one field, and no command reads a part of a field. Tasks above this
/// size are not read.
constexpr qint64 largestReadAsynqTask = 4096;

/// The queue is `asynq:{QUEUE}:`.
QueueSign asynqQueueOf(QByteArrayView key)
{
    const bool isOfQueue = key.startsWith("asynq:{")
        && (key.endsWith("}:lease") || key.endsWith("}:retry") || key.endsWith("}:archived"));
    return { isOfQueue ? key.first(key.lastIndexOf(':') + 1) : QByteArrayView() };
}

/// The field `msg`. No value if it is too large, or if a reply is missing.
std::optional<QByteArray> asynqMessageOf(JobReads& reads, const QByteArray& task)
{
    const std::optional<qint64> bytes = reads.mostFieldBytes(task, "msg");
    return bytes && *bytes <= largestReadAsynqTask ? reads.field(task, "msg") : std::nullopt;
}

StalledJob stalledAsynqTask(JobReads& reads, StalledJob::Kind kind, const QByteArray& task, qint64 atMs)
{
    // The type is field 1 of a protocol buffer. A longer type has more than one byte for its length.
    const QByteArray message = asynqMessageOf(reads, task).value_or(QByteArray());
    const bool hasType = message.size() > 2 && message.front() == '\x0a' && quint8(message.at(1)) < 0x80U;
    const QByteArray lock = reads.field(task, "unique_key").value_or(QByteArray());
    return { .kind = kind,
        .key = lock.isEmpty() ? task : lock,
        .name = hasType ? displayText(message.mid(2, quint8(message.at(1))), JobStore::longestName) : QString(),
        .atMs = atMs };
}

/// Within about a minute, a running server moves a task whose lease has expired to `retry` or `archived`.
void readRecoveredAsynqTasks(
    JobReads& reads, const QByteArray& queue, bool isArchive, const QueueRecords& previous, QueueRecords& records)
{
    constexpr int most = JobStore::mostEndedJobs;
    const qint64 sinceMs = reads.serverMs().value_or(0) - JobStore::recentMs;
    const QList<JobReads::Scored> tasks
        = isArchive ? reads.sortedSet(queue + "archived", -most, -1) : reads.sortedSet(queue + "retry", 0, most - 1);
    // Only an archived task's score is in the past.
    const auto endOf = [isArchive](const JobReads::Scored& task) { return isArchive ? qint64(task.score) * 1000 : 0; };
    const auto isOld = [&](const JobReads::Scored& task) { return isArchive && endOf(task) < sinceMs; };
    records.isPartial = records.isPartial || (tasks.size() == most && !isOld(tasks.first()));

    for (const JobReads::Scored& task : tasks) {
        const size_t id = JobStore::entryId(task);
        if (isOld(task) || previous.cleared.contains(id)) {
            records.cleared.insert(id, endOf(task));
            continue;
        }

        const QByteArray key = queue + "t:" + task.member;
        const std::optional<QByteArray> message = asynqMessageOf(reads, key);
        const auto kind = isArchive ? StalledJob::Kind::Failed : StalledJob::Kind::Repeated;
        if (!message)
            records.isPartial = true;
        else if (message->contains("asynq: task lease expired"))
            records.stalled += stalledAsynqTask(reads, kind, key, endOf(task));
        else
            records.cleared.insert(id, endOf(task));
    }
}

QueueRecords readAsynqQueue(JobReads& reads, const QByteArray& queue, const QueueRecords& previous)
{
    QueueRecords records;
    const qint64 nowMs = reads.serverMs().value_or(0);
    for (const QList<JobReads::Scored> leases = reads.sortedSet(queue + "lease", 0, JobStore::mostJobsOfList - 1);
         const auto& lease : leases) {
        if (const qint64 endMs = qint64(lease.score) * 1000; endMs < nowMs)
            records.stalled += stalledAsynqTask(reads, StalledJob::Kind::Unlocked, queue + "t:" + lease.member, endMs);
    }

    for (const bool isArchive : { true, false })
        readRecoveredAsynqTasks(reads, queue, isArchive, previous, records);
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
