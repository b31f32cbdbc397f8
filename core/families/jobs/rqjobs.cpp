// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "families/jobs/jobstore.h"

#include <QDateTime>

// RQ has no lock for a job. A worker keeps moving the job's score in the registry of started jobs into the future.

namespace lockscope {

namespace {

constexpr QByteArrayView rqStartedMark = ":wip:";
constexpr QByteArrayView rqFailedMark = ":failed:";
constexpr QByteArrayView rqIndexSuffix = ":queues";
/// More than a watch keeps, so that the watch reports the excess as unread.
constexpr qsizetype mostRqRegistries = 10'000;

/// Each registry counts as a queue. Under another RQ_KEY_PREFIX, the names of the registries are too common, so they
/// are taken from the set `PREFIX:queues`.
QueueSign rqQueueOf(QByteArrayView key)
{
    const bool isRegistry = key.startsWith("rq:wip:") || key.startsWith("rq:failed:");
    const bool isCustomIndex = key.endsWith(rqIndexSuffix) && key != "rq:queues";
    return { isRegistry || isCustomIndex ? key : QByteArrayView() };
}

/// Resque and Sidekiq have such a set too, but only RQ's members are whole keys.
QueueRecords readRqIndex(JobReads& reads, const QByteArray& index)
{
    const QByteArray prefix = index.chopped(rqIndexSuffix.size());
    const QByteArray queuePrefix = prefix + ":queue:";
    QueueRecords records;
    QByteArray cursor = "0";
    do {
        const QByteArrayList page = reads.setPage(index, cursor).value_or(QByteArrayList());
        for (const QByteArray& member : page) {
            if (!member.startsWith(queuePrefix))
                continue;
            for (const QByteArrayView mark : { rqStartedMark, rqFailedMark })
                records.otherQueues += prefix + mark.toByteArray() + member.sliced(queuePrefix.size());
        }
        cursor = page.value(0, "0");
    } while (cursor != "0" && !records.otherQueues.isEmpty() && records.otherQueues.size() < mostRqRegistries);
    return records;
}

/// 0 if the field is empty.
qint64 rqTimeMs(const QByteArray& field)
{
    const QDateTime time = QDateTime::fromString(QString::fromLatin1(field), Qt::ISODateWithMs);
    return time.isValid() ? time.toMSecsSinceEpoch() : 0;
}

/// By default, the description is the call with its arguments.
QString rqJobName(JobReads& reads, const QByteArray& job)
{
    const QByteArray description = reads.field(job, "description").value_or(QByteArray());
    return displayText(description.left(description.indexOf('(')), JobStore::longestName);
}

/// The next worker moves an abandoned job here. Unlike a try that raised an error, its last try has no end time, but
/// the job keeps the end time of an earlier try. The same is true of a job that an operator has stopped.
QueueRecords readFailedRqJobs(
    JobReads& reads, const QByteArray& registry, const QByteArray& jobPrefix, const QueueRecords& previous)
{
    QueueRecords records;
    const QList<JobReads::Scored> failed = reads.sortedSet(registry, -JobStore::mostEndedJobs, -1);
    for (const JobReads::Scored& entry : failed) {
        const size_t id = JobStore::entryId(entry);
        if (previous.cleared.contains(id)) {
            records.cleared.insert(id, previous.cleared.value(id));
            continue;
        }

        const QByteArray job = jobPrefix + entry.member;
        const std::optional<JobReads::Fields> times = reads.fields(job, { "started_at", "ended_at" }, "*ed_at");
        if (!times)
            continue;
        const qint64 endedMs = rqTimeMs(times->value("ended_at"));
        const bool hasLastTryEnded = endedMs > 0 && endedMs >= rqTimeMs(times->value("started_at"));
        const bool isAbandoned = !hasLastTryEnded && reads.field(job, "status").value_or("stopped") != "stopped";
        const qint64 heartbeatMs = isAbandoned ? rqTimeMs(reads.field(job, "last_heartbeat").value_or("")) : 0;
        if (heartbeatMs > 0)
            records.stalled.append({ StalledJob::Kind::Failed, job, rqJobName(reads, job), heartbeatMs });
        else
            records.cleared.insert(id, endedMs);
    }

    if (failed.size() == JobStore::mostEndedJobs) {
        const qint64 sinceMs = reads.serverMs().value_or(0) - JobStore::recentMs;
        records.isPartial = records.cleared.value(JobStore::entryId(failed.first()), sinceMs) >= sinceMs;
    }
    return records;
}

QueueRecords readStartedRqJobs(JobReads& reads, const QByteArray& registry, const QByteArray& jobPrefix)
{
    QueueRecords records;
    const QList<JobReads::Scored> started = reads.sortedSet(registry, 0, JobStore::mostJobsOfList - 1);
    for (const JobReads::Scored& entry : started) {
        const qint64 endMs = qint64(entry.score) * 1000;
        if (endMs <= 0 || endMs >= reads.serverMs().value_or(0))
            continue;
        // Since version 2, the job's ID is followed by that of the execution.
        const QByteArray job = jobPrefix + entry.member.split(':').constFirst();
        records.stalled.append({ StalledJob::Kind::Unlocked, job, rqJobName(reads, job), endMs });
    }
    return records;
}

QueueRecords readRqQueue(JobReads& reads, const QByteArray& key, const QueueRecords& previous)
{
    // The queue's name follows the mark, and can contain anything.
    const qsizetype started = key.indexOf(rqStartedMark);
    const qsizetype failed = key.indexOf(rqFailedMark);
    if (failed >= 0 && (started < 0 || failed < started))
        return readFailedRqJobs(reads, key, key.first(failed) + ":job:", previous);
    return started >= 0 ? readStartedRqJobs(reads, key, key.first(started) + ":job:") : readRqIndex(reads, key);
}

} // namespace

JobStore rqJobStore() { return { .name = "rq", .queueOf = rqQueueOf, .readQueue = readRqQueue }; }

} // namespace lockscope
