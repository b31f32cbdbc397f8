// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "families/jobs/jobstore.h"

// asynq keeps a hash for each task, and the leases of the running tasks in one sorted set for each queue.

namespace lockscope {

namespace {

/// `asynq:{QUEUE}:`
QByteArrayView asynqQueueOf(QByteArrayView key)
{
    const bool isOfQueue = key.startsWith("asynq:{")
        && (key.endsWith("}:lease") || key.endsWith("}:retry") || key.endsWith("}:archived"));
    return isOfQueue ? key.first(key.lastIndexOf(':') + 1) : QByteArrayView();
}

/// The field `msg`, which contains the task's type, its payload and its latest error.
QByteArray asynqMessageOf(JobReads& reads, const QByteArray& task)
{
    return reads.fields(task, "msg").value_or(JobReads::Fields()).value("msg");
}

StalledJob stalledAsynqTask(JobReads& reads, StalledJob::Kind kind, const QByteArray& task, qint64 atMs)
{
    // The type is field 1 of a protocol buffer. A longer type has more than one byte for its length.
    const QByteArray message = asynqMessageOf(reads, task);
    const bool hasType = message.size() > 2 && message.front() == '\x0a' && quint8(message.at(1)) < 0x80U;
    return { .kind = kind,
        .key = reads.fields(task, "unique_key").value_or(JobReads::Fields()).value("unique_key", task),
        .name = hasType ? displayText(message.mid(2, quint8(message.at(1))), JobStore::longestName) : QString(),
        .atMs = atMs };
}

QList<StalledJob> readAsynqQueue(JobReads& reads, const QByteArray& queue)
{
    using Kind = StalledJob::Kind;
    constexpr int most = JobStore::mostJobsOfList;
    QList<StalledJob> stalled;
    const qint64 nowMs = reads.serverMs().value_or(0);
    for (const QList<JobReads::Scored> leases = reads.sortedSet(queue + "lease", 0, most - 1);
         const auto& lease : leases) {
        if (const qint64 endMs = qint64(lease.score) * 1000; endMs < nowMs)
            stalled += stalledAsynqTask(reads, Kind::Unlocked, queue + "t:" + lease.member, endMs);
    }
    // Within about a minute, a running server moves such a task on. Only an archived task's score is in the past.
    for (const Kind kind : { Kind::Failed, Kind::Repeated }) {
        const QList<JobReads::Scored> tasks = kind == Kind::Failed ? reads.sortedSet(queue + "archived", -most, -1)
                                                                   : reads.sortedSet(queue + "retry", 0, most - 1);
        for (const JobReads::Scored& task : tasks) {
            const QByteArray key = queue + "t:" + task.member;
            if (asynqMessageOf(reads, key).contains("asynq: task lease expired"))
                stalled += stalledAsynqTask(reads, kind, key, kind == Kind::Failed ? qint64(task.score) * 1000 : 0);
        }
    }
    return stalled;
}

/// `asynq:{QUEUE}:unique:TYPE:DIGEST` contains the task's ID. An archived task keeps the lock, but never runs again.
JobFacts readUniqueAsynqTask(JobReads& reads, const LockRecord& lock)
{
    const QByteArray queue = lock.key.left(lock.key.indexOf("}:unique:") + 2);
    const std::optional<JobReads::Fields> task = reads.fields(queue + "t:" + lock.token, "state");
    if (!task)
        return {};
    if (task->value("state", "archived") != "archived")
        return { JobState::Found };
    // A task that succeeds is deleted together with its lock.
    return { reads.ttlMs(lock.key).value_or(-2) == -2 ? JobState::Unknown : JobState::Missing };
}

} // namespace

JobStore asynqJobStore()
{
    return { .name = "asynq", .queueOf = asynqQueueOf, .readQueue = readAsynqQueue, .readJob = readUniqueAsynqTask };
}

} // namespace lockscope
