// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "families/jobs/jobstore.h"

// RQ has no lock for a job. A worker keeps moving the job's score in the registry of started jobs into the future.

namespace lockscope {

namespace {

QByteArrayView rqQueueOf(QByteArrayView key) { return key.startsWith("rq:wip:") ? key : QByteArrayView(); }

QList<StalledJob> readRqQueue(JobReads& reads, const QByteArray& registry)
{
    QList<StalledJob> stalled;
    const qint64 nowMs = reads.serverMs().value_or(0);
    const QList<JobReads::Scored> started = reads.sortedSet(registry, 0, JobStore::mostJobsOfList - 1);
    for (const JobReads::Scored& entry : started) {
        const qint64 endMs = qint64(entry.score) * 1000;
        if (endMs <= 0 || endMs >= nowMs)
            continue;
        // Since version 2, the job's ID is followed by that of the execution.
        const QByteArray job = "rq:job:" + entry.member.split(':').constFirst();
        // By default, the description is the call with its arguments.
        const QByteArray call = reads.fields(job, "description").value_or(JobReads::Fields()).value("description");
        stalled.append({ .kind = StalledJob::Kind::Unlocked,
            .key = job,
            .name = displayText(call.split('(').constFirst(), JobStore::longestName),
            .atMs = endMs });
    }
    return stalled;
}

} // namespace

JobStore rqJobStore() { return { .name = "rq", .queueOf = rqQueueOf, .readQueue = readRqQueue }; }

} // namespace lockscope
