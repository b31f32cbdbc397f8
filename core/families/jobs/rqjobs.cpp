// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "families/jobs/jobstore.h"

#include <QDateTime>

// RQ has no lock for a job. A worker keeps moving the job's score in the registry of started jobs into the future.

namespace lockscope {

namespace {

constexpr QByteArrayView rqFailedPrefix = "rq:failed:";

QByteArrayView rqQueueOf(QByteArrayView key)
{
    return key.startsWith("rq:wip:") || key.startsWith(rqFailedPrefix) ? key : QByteArrayView();
}

QByteArray rqJobField(JobReads& reads, const QByteArray& job, const QByteArray& field)
{
    return reads.fields(job, field).value_or(JobReads::Fields()).value(field);
}

/// By default, the description is the call with its arguments.
QString rqJobName(JobReads& reads, const QByteArray& job)
{
    return displayText(rqJobField(reads, job, "description").split('(').constFirst(), JobStore::longestName);
}

/// The next worker moves an abandoned job here. Unlike a job that raised an error, it has no end time.
QList<StalledJob> readFailedRqJobs(JobReads& reads, const QByteArray& registry)
{
    QList<StalledJob> stalled;
    for (const QList<JobReads::Scored> failed = reads.sortedSet(registry, -JobStore::mostJobsOfList, -1);
         const JobReads::Scored& entry : failed) {
        const QByteArray job = "rq:job:" + entry.member;
        const std::optional<JobReads::Fields> end = reads.fields(job, "ended_at");
        if (!end || !end->value("ended_at").isEmpty())
            continue;
        const QDateTime heartbeat
            = QDateTime::fromString(QString::fromLatin1(rqJobField(reads, job, "last_heartbeat")), Qt::ISODateWithMs);
        if (heartbeat.isValid()) {
            stalled.append({ .kind = StalledJob::Kind::Failed,
                .key = job,
                .name = rqJobName(reads, job),
                .atMs = heartbeat.toMSecsSinceEpoch() });
        }
    }
    return stalled;
}

QList<StalledJob> readRqQueue(JobReads& reads, const QByteArray& registry)
{
    if (registry.startsWith(rqFailedPrefix))
        return readFailedRqJobs(reads, registry);
    QList<StalledJob> stalled;
    const qint64 nowMs = reads.serverMs().value_or(0);
    const QList<JobReads::Scored> started = reads.sortedSet(registry, 0, JobStore::mostJobsOfList - 1);
    for (const JobReads::Scored& entry : started) {
        const qint64 endMs = qint64(entry.score) * 1000;
        if (endMs <= 0 || endMs >= nowMs)
            continue;
        // Since version 2, the job's ID is followed by that of the execution.
        const QByteArray job = "rq:job:" + entry.member.split(':').constFirst();
        stalled.append(
            { .kind = StalledJob::Kind::Unlocked, .key = job, .name = rqJobName(reads, job), .atMs = endMs });
    }
    return stalled;
}

} // namespace

JobStore rqJobStore() { return { .name = "rq", .queueOf = rqQueueOf, .readQueue = readRqQueue }; }

} // namespace lockscope
