// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "families/jobs/jobstore.h"

#include <algorithm>

// arq's lock is a constant without a heartbeat, so everything about its job comes from the keys beside it.

namespace lockscope {

namespace {

/// A worker gives the job's try counter this TTL whenever it starts the job.
constexpr qint64 arqTryCounterTtlMs = 88'400'000;
/// With the default interval. A shorter interval only makes a report seem older than it is.
constexpr qint64 arqHealthTtlMs = 3'601'000;
/// An idle worker also reports no job while another worker runs one, so the report counts only against a long run.
constexpr qint64 shortestUnclaimedArqRunMs = 60'000;
/// Another job that has run for longer shows that long runs may be normal.
constexpr qint64 longestBriefArqRunMs = 5000;

/// The member `f` of a job, which precedes the arguments, as pickle (protocol 4 and later), MessagePack or JSON.
QByteArray arqFunctionIn(const QByteArray& job)
{
    const auto after = [&job](QByteArrayView mark) {
        const qsizetype at = job.indexOf(mark);
        return at < 0 ? QByteArray() : job.sliced(at + mark.size());
    };
    if (job.startsWith('{')) {
        const QByteArrayList parts = after("\"f\":").split('"');
        return parts.size() > 2 ? parts.at(1) : QByteArray();
    }
    // Each of these is followed by one byte with the length.
    for (const QByteArrayView mark : { QByteArrayView("\x8c\x01\x66\x94\x8c"), QByteArrayView("\xa1\x66\xd9") }) {
        if (const QByteArray rest = after(mark); !rest.isEmpty())
            return rest.mid(1, quint8(rest.front()));
    }
    const QByteArray rest = after("\xa1\x66");
    const bool isShortString = !rest.isEmpty() && (quint8(rest.front()) & 0xe0U) == 0xa0U;
    return isShortString ? rest.mid(1, quint8(rest.front()) & 0x1fU) : QByteArray();
}

/// Whether a worker of the default queue has reported no running job since this job of that queue began.
bool isArqJobUnclaimed(JobReads& reads, const QByteArray& id, qint64 runningMs)
{
    const QByteArray health = "arq:queue:health-check";
    const qint64 ttlMs = reads.ttlMs(health).value_or(-1);
    if (ttlMs < 0 || ttlMs > arqHealthTtlMs || arqHealthTtlMs - ttlMs >= runningMs
        || !reads.beginningOf(health).value_or(QByteArray()).contains(" j_ongoing=0 "))
        return false;
    // A running job stays in the queue, among those that have been due for longest.
    const QList<JobReads::Scored> due = reads.sortedSet("arq:queue", 0, 99);
    return std::ranges::count(due, id, &JobReads::Scored::member) > 0;
}

QByteArray arqFunctionOf(JobReads& reads, const QByteArray& id)
{
    return arqFunctionIn(reads.beginningOf("arq:job:" + id).value_or(QByteArray()));
}

/// Whether the job is in the default queue, and the others there call the same function and have not run for long.
bool isAmongLikeArqJobs(JobReads& reads, const QByteArray& id)
{
    const QByteArray function = arqFunctionOf(reads, id);
    const QList<JobReads::Scored> queued = reads.sortedSet("arq:queue", 0, JobStore::mostJobsOfList - 1);
    bool areAlike
        = queued.size() > 1 && !function.isEmpty() && std::ranges::count(queued, id, &JobReads::Scored::member) > 0;
    for (const JobReads::Scored& other : queued) {
        if (other.member == id)
            continue;
        // Both are asked in any case, so that all reads share one round trip.
        const bool isSame = arqFunctionOf(reads, other.member) == function;
        const qint64 ttlMs = reads.ttlMs("arq:retry:" + other.member).value_or(0);
        areAlike = areAlike && isSame && (ttlMs < 0 || arqTryCounterTtlMs - ttlMs < longestBriefArqRunMs);
    }
    return areAlike;
}

JobFacts readArqJob(JobReads& reads, const LockRecord& lock)
{
    const QByteArray id = lock.key.mid(QByteArrayView("arq:in-progress:").size());
    JobFacts facts;
    facts.name = displayText(arqFunctionOf(reads, id), JobStore::longestName);
    facts.state = isAmongLikeArqJobs(reads, id) ? JobState::AmongItsKind : JobState::Unknown;
    if (const qint64 ttlMs = reads.ttlMs("arq:retry:" + id).value_or(-1); ttlMs >= 0 && ttlMs <= arqTryCounterTtlMs)
        facts.runningMs = arqTryCounterTtlMs - ttlMs;
    facts.isUnclaimed = facts.runningMs >= shortestUnclaimedArqRunMs && isArqJobUnclaimed(reads, id, facts.runningMs);
    return facts;
}

} // namespace

JobStore arqJobStore() { return { .name = "arq", .readJob = readArqJob }; }

} // namespace lockscope
