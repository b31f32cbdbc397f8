// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "families/jobs/jobstore.h"

#include <algorithm>

// Bull and BullMQ keep a hash for each job, and count in it how often the job has lost its lock. A busy queue soon
// buries or deletes that hash, but BullMQ also logs each stall in the queue's event stream.

namespace lockscope {

namespace {

/// Bull 3 moves a job to the active list first, and locks it with a second command.
constexpr qint64 longestBullStartMs = 2000;
/// Events contain the return values of jobs, which can have any size. The first page is therefore small, and each
/// further page is sized by the previous one.
constexpr qint64 firstBullEventPage = 8;
constexpr qint64 largestBullEventPage = 1000;
constexpr qint64 bullEventPageBytes = 256'000;
/// For one reading. The default stream of 10,000 events fits unless the return values are large.
constexpr qint64 mostBullEventBytes = 2'000'000;
constexpr qsizetype mostStalledBullJobs = 100;

/// The queue is `PREFIX:QUEUE:`. Every running worker writes `stalled-check`, but that key expires. The other names are
/// so common that under a custom prefix, only all three of BullMQ's permanent keys identify a queue.
QueueSign bullQueueOf(QByteArrayView key)
{
    constexpr std::pair<QByteArrayView, quint8> signs[]
        = { { ":stalled-check", QueueSign::allParts }, { ":id", 0b001 }, { ":meta", 0b010 }, { ":events", 0b100 } };
    for (const auto& [suffix, parts] : signs) {
        if (!key.endsWith(suffix))
            continue;
        const bool isCounter = suffix == ":id" && (key.startsWith("bull:") || key.startsWith("{bull}:"));
        return { key.chopped(suffix.size() - 1), isCounter ? QueueSign::allParts : parts };
    }
    return {};
}

/// The glob selects Bull's `stalledCounter` and BullMQ's `stc`, but not `stacktrace`.
bool hasBullJobStalled(JobReads& reads, const QByteArray& job)
{
    const JobReads::Fields fields
        = reads.fields(job, { "stalledCounter", "stc" }, "st*[cr]").value_or(JobReads::Fields());
    return fields.value("stalledCounter").toInt() > 0 || fields.value("stc").toInt() > 0;
}

/// `name` is read from the job's hash if it is empty.
StalledJob stalledBullJob(
    JobReads& reads, StalledJob::Kind kind, const QByteArray& job, qint64 atMs, QByteArray name = {})
{
    if (name.isEmpty())
        name = reads.field(job, "name").value_or(QByteArray());
    return { .kind = kind,
        .key = job + ":lock",
        .name = name == "__default__" ? QString() : displayText(name, JobStore::longestName),
        .atMs = atMs,
        .ttlSetting = QStringLiteral("lockDuration") };
}

/// Whether the job is not listed yet, and the list has room for it.
bool admitsBullJob(QueueRecords& records, const QByteArray& lockKey)
{
    if (std::ranges::count(std::as_const(records.stalled), lockKey, &StalledJob::key) > 0)
        return false;
    const bool isFull = records.stalled.size() >= mostStalledBullJobs;
    records.isPartial = records.isPartial || isFull;
    return !isFull;
}

/// When an active job without a lock was started; 0 if the job has its lock, or has just started or ended.
qint64 startOfUnlockedBullJob(JobReads& reads, const QByteArray& queue, const QByteArray& id)
{
    if (reads.ttlMs(queue + id + ":lock") != -2)
        return 0;
    const std::optional<QByteArray> start = reads.field(queue + id, "processedOn");
    const std::optional<QByteArrayList> active = reads.list(queue + "active", -JobStore::mostJobsOfList, -1, true);
    const std::optional<qint64> nowMs = reads.serverMs();
    if (!start || !active || !nowMs || !active->contains(id))
        return 0;
    const qint64 startedMs = start->toLongLong();
    return startedMs > 0 && startedMs < *nowMs - longestBullStartMs ? startedMs : 0;
}

/// The right end has the oldest active jobs, and the waiting jobs that were put back after a stall.
void readOpenBullJobs(JobReads& reads, const QByteArray& queue, QueueRecords& records)
{
    using Kind = StalledJob::Kind;
    for (const bool isActive : { true, false }) {
        const QByteArrayList ids = reads.list(queue + (isActive ? "active" : "wait"), -JobStore::mostJobsOfList, -1)
                                       .value_or(QByteArrayList());
        for (const QByteArray& id : ids) {
            const bool hasStalled = hasBullJobStalled(reads, queue + id);
            if (const qint64 startedMs = isActive ? startOfUnlockedBullJob(reads, queue, id) : 0; startedMs > 0)
                records.stalled += stalledBullJob(reads, Kind::Unlocked, queue + id, startedMs);
            else if (hasStalled)
                records.stalled += stalledBullJob(reads, Kind::Repeated, queue + id, 0);
        }
    }
}

/// Reads the newest `most` jobs of both lists. Returns false if a list may have more jobs that ended since `sinceMs`.
bool readEndedBullJobs(JobReads& reads, const QByteArray& queue, int most, qint64 sinceMs, const QueueRecords& previous,
    QueueRecords& records)
{
    using Kind = StalledJob::Kind;
    bool isWhole = true;
    for (const Kind kind : { Kind::Failed, Kind::Repeated }) {
        // The score is the time at which the job ended.
        const QList<JobReads::Scored> jobs
            = reads.sortedSet(queue + (kind == Kind::Failed ? "failed" : "completed"), -most, -1);
        isWhole = isWhole && (jobs.size() < most || qint64(jobs.first().score) < sinceMs);

        for (qsizetype i = jobs.size() - 1; i >= 0; --i) {
            const JobReads::Scored& job = jobs.at(i);
            const auto endedMs = qint64(job.score);
            const size_t entry = JobStore::entryId(job);
            if (endedMs < sinceMs && jobs.size() - i > JobStore::mostJobsOfList)
                break;
            if (previous.cleared.contains(entry) || !hasBullJobStalled(reads, queue + job.member))
                records.cleared.insert(entry, endedMs);
            else if (admitsBullJob(records, queue + job.member + ":lock"))
                records.stalled += stalledBullJob(reads, kind, queue + job.member, endedMs);
        }
    }
    return isWhole;
}

qint64 timeOfBullEvent(const QByteArrayList& event)
{
    const QByteArray id = event.value(0);
    return id.left(id.indexOf('-')).toLongLong();
}

QByteArray bullEventField(const QByteArrayList& event, QByteArrayView name)
{
    for (qsizetype i = 1; i + 1 < event.size(); i += 2) {
        if (QByteArrayView(event.at(i)) == name)
            return event.at(i + 1);
    }
    return {};
}

/// The events since `sinceMs`, newest first. Sets `skippedUntilMs` if older ones did not fit into the limit.
QList<QByteArrayList> bullEventsSince(JobReads& reads, const QByteArray& stream, qint64 sinceMs, qint64& skippedUntilMs)
{
    QList<QByteArrayList> events;
    qint64 count = firstBullEventPage;
    for (qint64 bytes = 0; bytes < mostBullEventBytes;) {
        // Redis before 6.2 has no exclusive ranges, so each page repeats the last event of the previous one.
        const QByteArray newest = events.isEmpty() ? QByteArray("+") : events.constLast().value(0);
        const std::optional<JobReads::StreamPage> page = reads.streamPage(stream, newest, sinceMs, count);
        if (!page)
            return events;
        events += page->entries;
        if (page->entries.size() < count)
            return events;

        bytes += page->bytes;
        const qint64 fitting = count * bullEventPageBytes / std::max<qint64>(page->bytes, 1);
        count = std::clamp(fitting, firstBullEventPage, std::min(count * 4, largestBullEventPage));
    }
    skippedUntilMs = timeOfBullEvent(events.constLast());
    return events;
}

void addLoggedBullJobs(
    JobReads& reads, const QByteArray& queue, const QList<QByteArrayList>& events, QueueRecords& records)
{
    // The job's hash, which also has its name, may have been deleted.
    QHash<QByteArray, QByteArray> names;
    for (const QByteArrayList& event : events) {
        if (bullEventField(event, "event") == "added")
            names.insert(bullEventField(event, "jobId"), bullEventField(event, "name"));
    }

    for (const QByteArrayList& event : events) {
        const QByteArray type = bullEventField(event, "event");
        const bool hasFailed
            = type == "failed" && bullEventField(event, "failedReason").startsWith("job stalled more than");
        const QByteArray id = hasFailed || type == "stalled" ? bullEventField(event, "jobId") : QByteArray();
        if (id.isEmpty() || !admitsBullJob(records, queue + id + ":lock"))
            continue;
        const auto kind = hasFailed ? StalledJob::Kind::Failed : StalledJob::Kind::Repeated;
        records.stalled += stalledBullJob(reads, kind, queue + id, timeOfBullEvent(event), names.value(id));
    }
}

/// Each event is read only once, and the job's hash may be gone by now.
void keepEarlierBullJobs(const QueueRecords& previous, qint64 sinceMs, QueueRecords& records)
{
    for (const StalledJob& earlier : previous.stalled) {
        const auto current = std::ranges::find(records.stalled, earlier.key, &StalledJob::key);
        const bool isRecent = earlier.kind != StalledJob::Kind::Unlocked && earlier.atMs >= sinceMs;
        if (current != records.stalled.end())
            current->name = current->name.isEmpty() ? earlier.name : current->name;
        else if (isRecent && admitsBullJob(records, earlier.key))
            records.stalled += earlier;
    }
}

QueueRecords readBullQueue(JobReads& reads, const QByteArray& queue, const QueueRecords& previous)
{
    const std::optional<qint64> nowMs = reads.serverMs();
    const std::optional<bool> hasStream = reads.hasType(queue + "events", "stream");
    QueueRecords records { .eventsSkippedUntilMs = previous.eventsSkippedUntilMs };
    readOpenBullJobs(reads, queue, records);
    if (!hasStream)
        return records;

    const qint64 sinceMs = std::max<qint64>(nowMs.value_or(0) - JobStore::recentMs, 1);
    const bool readsStream = *hasStream && nowMs && !reads.refusesStreams();
    const int mostEnded = readsStream ? JobStore::mostJobsOfList : JobStore::mostEndedJobs;
    const bool areListsWhole = readEndedBullJobs(reads, queue, mostEnded, sinceMs, previous, records);

    if (readsStream) {
        const qint64 unreadSinceMs = std::max(sinceMs, previous.eventsReadUntilMs);
        const QList<QByteArrayList> events
            = bullEventsSince(reads, queue + "events", unreadSinceMs, records.eventsSkippedUntilMs);
        addLoggedBullJobs(reads, queue, events, records);
        records.eventsReadUntilMs = nowMs.value_or(0);
    }
    keepEarlierBullJobs(previous, sinceMs, records);

    const bool isWhole = readsStream ? records.eventsSkippedUntilMs < sinceMs : areListsWhole && !*hasStream;
    records.isPartial = records.isPartial || !isWhole;
    return records;
}

/// `PREFIX:QUEUE:de:ID` contains the ID of the job that duplicates yield to. With a TTL, it may outlive that job.
JobFacts readDeduplicatedBullJob(JobReads& reads, const LockRecord& lock)
{
    const qsizetype mark = lock.key.indexOf(":de:");
    if (mark < 0 || lock.hasDeadline())
        return {};
    const std::optional<JobReads::Fields> job = reads.fields(lock.key.first(mark + 1) + lock.token, { "name" }, "name");
    if (job && !job->isEmpty())
        return { JobState::Found, displayText(job->value("name"), JobStore::longestName) };
    // The job and its key are deleted together.
    return { job && reads.ttlMs(lock.key) == -1 ? JobState::Missing : JobState::Unknown };
}

} // namespace

JobStore bullJobStore() { return { .name = "bull", .queueOf = bullQueueOf, .readQueue = readBullQueue }; }

JobStore bullDeduplicationJobStore() { return { .name = "bull-deduplication", .readJob = readDeduplicatedBullJob }; }

} // namespace lockscope
