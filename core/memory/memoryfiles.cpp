// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/memoryfiles.h"

#include "alerts/alertstate.h"
#include "assessment/lockaccount.h"
#include "assessment/thresholds.h"
#include "audit/auditplace.h"
#include "base/durationtext.h"
#include "base/files/damagedfile.h"
#include "base/files/savefile.h"
#include "errors/errortext.h"
#include "memory/incidenthistory.h"
#include "memory/leadfile.h"
#include "memory/othernames.h"
#include "memory/recordedgroups.h"
#include "memory/recordingplace.h"
#include "problems/announcedhistory.h"
#include "problems/incidentfile.h"
#include "problems/incidentset.h"
#include "problems/incidentstate.h"
#include "recording/announcements/announcementfile.h"
#include "trends/activitytext.h"
#include "trends/recordedactivity.h"
#include "watch/holds/stoppedholders.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QFileInfo>

namespace lockscope {

namespace {

using RecallExtent = RecallQuery::Extent;

struct MemoryText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Memory)
};

/// The state of a very large recording is not worth its time and memory.
constexpr Milliseconds longestHoldsRead = 1s;
constexpr Milliseconds longestGroupsRead = 1500ms;
/// An operator who has named a period expects all of it.
constexpr Milliseconds longestRequestedRead = 30s;
constexpr qint64 storedEventLifetimeMs = 24LL * 3600 * 1000;
constexpr qsizetype mostEventsOfDiagnosis = 200;
constexpr qint64 largestEventFile = 1024LL * 1024;

/// Times of the recording become times of the steady clock.
LockRecord liveHoldOf(LockRecord lock, SteadyTime::duration shift, SteadyTime watchedUntil)
{
    lock.deadline += lock.hasDeadline() ? shift : 0ms;
    lock.acquiredAt += lock.acquiredAt == unknownTime ? 0ms : shift;
    lock.firstSeen += shift;
    lock.verifiedAt = std::max(lock.verifiedAt + shift, lock.state == LockState::Stale ? unknownTime : watchedUntil);

    const SharedExtras recorded = std::exchange(lock.extras, {});
    if (recorded->rhythm) {
        auto rhythm = std::make_shared<RenewalRhythm>(*recorded->rhythm);
        rhythm->lastBeat += shift;
        lock.extras.set(&LockExtras::rhythm, std::move(rhythm));
    }
    if (recorded->doubts && recorded->doubts->link != HolderLink::Unknown) {
        auto link = std::make_shared<LockDoubts>(holderLinkOf(*recorded->doubts));
        link->lastConnected += shift;
        link->goneSince += shift;
        lock.extras.set(&LockExtras::doubts, std::move(link));
    }
    return lock;
}

/// Diagnoses under different names can each have stored a lead about one group.
void keepLatestLead(QList<RememberedLead>& leads, const RememberedLead& lead)
{
    const auto known = std::ranges::find_if(leads, [&lead](const RememberedLead& other) {
        return other.database == lead.database
            && groupPatternOf(other.keys.first()) == groupPatternOf(lead.keys.first());
    });
    if (known == leads.end())
        leads += lead;
    else if (known->lead.diagnosedMs < lead.lead.diagnosedMs)
        *known = lead;
}

/// One pass over all sources.
class MemoryReader {
public:
    MemoryReader(const MemoryPlaces& places, const RecallQuery& query, const Clock& clock)
        : m_places(places)
        , m_query(query)
        , m_clock(clock)
        , m_now(EvidenceMoment::of(clock))
        , m_untilMs(query.observedSinceMs == 0 ? m_now.wallMs : query.observedSinceMs)
        , m_sinceMs(query.sinceMs.value_or(m_untilMs - defaultRecallPeriod.count()))
    {
    }

    [[nodiscard]] MemoryContents read()
    {
        m_contents.memory.sinceMs = m_sinceMs;
        m_contents.lineage = m_places.lineage;
        readAllNames();
        const QString local = m_places.ownRecording.isEmpty() ? existingRecording(m_places.specs, m_contents.lineage)
                                                              : m_places.ownRecording;
        m_contents.recording = local;
        // The recorder is the more complete source, so its groups are those that count.
        if (m_places.recorder)
            readRecorder(*m_places.recorder);
        readLocalRecording(local);
        if (m_skippedGroups)
            readPredecessors(*m_skippedGroups);
        std::ranges::sort(m_contents.memory.sources);
        return std::move(m_contents);
    }

private:
    struct Source {
        MemorySource kind = MemorySource::Recording;
        QString file;
        qint64 offsetMs = 0; ///< its clock minus ours
    };

    void addGap(const QString& message, bool couldChangeAnswer = true)
    {
        m_contents.memory.gaps.append({ BlindSpot::Kind::NotRecorded, message, couldChangeAnswer });
    }
    void addSource(MemorySource source)
    {
        if (!m_contents.memory.sources.contains(source))
            m_contents.memory.sources.append(source);
    }
    void noteOrigin(ServerOrigin origin);
    void readAllNames();
    void readAgeFile(const EvidenceFiles& files, bool isOfAddress);
    void readEvidence(const EvidenceFiles& files);
    void readEarlierLeads(const QString& file);
    void readRecorder(const RecorderCopy& copy);
    void readLocalRecording(const QString& file);
    /// Returns whether the recording is being written.
    bool readRecording(const Source& source);
    void readHolds(Recording& recording, const Source& source);
    void readGroups(const Source& source);
    void readPredecessors(const Source& source);
    void addRecordedGaps(const LockHistory& history, const Source& source, bool isExpected);
    void readIncidentsOf(const Source& source, bool isLive);
    void addAlerts(const QList<Notice>& notices);

    const MemoryPlaces& m_places;
    const RecallQuery& m_query;
    const Clock& m_clock;
    const EvidenceMoment m_now;
    const qint64 m_untilMs;
    const qint64 m_sinceMs;
    MemoryContents m_contents;
    QStringList m_evidenceOfOriginals; // the files of servers from which the present ones were copied
    std::optional<Source> m_skippedGroups; // whose groups the query does not need
    bool m_hasGroups = false;
    bool m_hasPredecessor = false;
};

QList<RecalledSlowdown> recalledSlowdowns(QList<ActivityRow> rows, qint64 sinceMs)
{
    rows.removeIf([sinceMs](const ActivityRow& row) { return row.slowdown->untilMs < sinceMs; });
    std::ranges::stable_sort(rows, std::greater(), [](const ActivityRow& row) { return row.slowdown->untilMs; });

    const ActivityTable table;
    QList<RecalledSlowdown> slowdowns;
    for (const ActivityRow& row : std::as_const(rows))
        slowdowns.append({ row.group.place, ActivityRowText(table, row).slowdownSentence() });
    return slowdowns;
}

/// Leads and groups have no mark of their own, unlike incidents.
void MemoryReader::noteOrigin(ServerOrigin origin)
{
    if (origin == ServerOrigin::Predecessor && !std::exchange(m_hasPredecessor, true))
        addGap(MemoryText::tr("Some earlier observations are from before a restart or failover"), false);
}

void MemoryReader::readAllNames()
{
    const QList<EvidenceFiles> names = filesOfAllNames(m_places.specs, m_contents.lineage);
    // The ages name the predecessors, which decide what applies of the other files.
    for (qsizetype i = 0; m_places.needsHolds && i < names.size(); ++i)
        readAgeFile(names[i], i == 0);
    for (qsizetype i = 0; i < names.size(); ++i) {
        readEvidence(names[i]);
        if (i > 0 && !m_evidenceOfOriginals.contains(names[i].evidence))
            m_contents.otherEvidence += names[i].evidence;
    }
}

void MemoryReader::readAgeFile(const EvidenceFiles& files, bool isOfAddress)
{
    Result<StoredAges> ages = readAges(files.ages, m_now);
    if (!ages)
        return m_contents.memory.gaps.append(unreadableMemorySpot(ages.error()));

    std::vector<ServerHolds> sections = std::move(ages->others);
    sections.insert(sections.begin(), std::move(static_cast<ServerHolds&>(*ages)));
    for (ServerHolds& section : sections) {
        m_contents.lineage.inherit(section.servers, section.predecessors);

        // A copy has the holds of its original, so a surviving hold proves a restart only at the same address.
        const bool isOriginal = !isOfAddress && m_contents.lineage.hasDataOf(section.servers)
            && m_contents.lineage.originOf(section.servers) == ServerOrigin::OtherServer;
        if (isOriginal) {
            section.runningAt = section.lastSeenRunning();
            section.holds.clear();
            m_evidenceOfOriginals += files.evidence;
        }
        m_contents.holds.push_back(std::move(section));
    }
}

void MemoryReader::readEvidence(const EvidenceFiles& files)
{
    if (std::ranges::any_of(files.all(), [](const QString& file) { return QFileInfo::exists(file); }))
        addSource(MemorySource::Evidence);
    if (m_query.extent != RecallExtent::Everything)
        return;
    readEarlierLeads(files.leads);
    const Result<QList<RecordedIncident>> events = diagnosedIncidents(files.events, m_places.auditFile, m_sinceMs);
    if (!events)
        return m_contents.memory.gaps.append(unreadableMemorySpot(events.error()));
    for (const RecordedIncident& event : *events) {
        const auto isWatched = [&](const QByteArray& key) {
            return m_places.selection.accepts(key, event.database, event.holds.value(0).family.toUtf8());
        };
        if (event.keys.isEmpty() || std::ranges::any_of(event.keys, isWatched))
            m_contents.incidents.append({ event });
    }
}

void MemoryReader::readEarlierLeads(const QString& file)
{
    const Result<StoredLeads> stored = readLeads(file, m_now.wallMs);
    if (!stored)
        return m_contents.memory.gaps.append(unreadableMemorySpot(stored.error()));

    for (const QList<ServerLeads> sections = stored->all(); const ServerLeads& section : sections) {
        const ServerOrigin origin = m_contents.lineage.originOf(section.servers);
        for (qsizetype i = 0; isInherited(origin) && i < section.leads.size(); ++i) {
            RememberedLead lead = section.leads[i];
            lead.keys.removeIf(
                [&](const QByteArray& key) { return !m_places.selection.accepts(key, lead.database, {}); });
            if (lead.lastMs() < m_sinceMs || lead.keys.isEmpty())
                continue;
            keepLatestLead(m_contents.memory.leads, lead);
            noteOrigin(origin);
        }
    }
}

void MemoryReader::readRecorder(const RecorderCopy& copy)
{
    for (const QString& trouble : copy.troubles)
        addGap(trouble.endsWith(u'.') ? trouble.chopped(1) : trouble);
    if (copy.recording.isEmpty())
        return;
    addSource(MemorySource::Recorder);
    const Source source { MemorySource::Recorder, copy.recording, copy.clockOffset.count() };
    m_contents.recording = copy.recording;
    readRecording(source);
    readIncidentsOf(source, true);
    addAlerts(copy.alerts);
}

void MemoryReader::readLocalRecording(const QString& file)
{
    const Source source { MemorySource::Recording, file };
    readIncidentsOf(source, readRecording(source));
    if (m_query.extent == RecallExtent::Holds || file == m_places.ownRecording)
        return;
    const AlertState state
        = readAlertState(AlertFiles::beside(standardRecording(m_places.specs))).value_or(AlertState());
    if ((state.isWatched && state.hasFailedSave) || troublesOfRecording(file).unsavedSinceMs > 0)
        addGap(MemoryText::tr("The recorder on this computer cannot save what it sees. Check its disk space"));
    else if (state.isWatched && !state.isCurrent(m_now.wallMs))
        addGap(MemoryText::tr("The recorder on this computer has stopped saving what it sees"));
    if (state.isCurrent(m_now.wallMs))
        addAlerts(state.notices);
}

bool MemoryReader::readRecording(const Source& source)
{
    if (!QFileInfo::exists(source.file))
        return false;
    Result<Recording> recording = Recording::open(source.file);
    // A recorder that has just started has not written the file's header yet.
    if (!recording && QFileInfo(source.file).size() > 0)
        m_contents.memory.gaps.append(unreadableMemorySpot(recording.error()));
    if (!recording)
        return false;
    const RecordedSpan span = recording->span(m_clock);
    if (m_places.needsHolds)
        readHolds(*recording, source);
    if (span.lastMs - source.offsetMs < m_sinceMs)
        return false;
    addSource(source.kind);
    const bool isSourceOfGroups = m_query.extent == RecallExtent::Everything && !std::exchange(m_hasGroups, true);
    if (isSourceOfGroups && m_query.needsGroups)
        readGroups(source);
    else if (isSourceOfGroups)
        m_skippedGroups = source;
    return span.isLive;
}

void MemoryReader::readHolds(Recording& recording, const Source& source)
{
    qint64 atMs = source.file == m_places.ownRecording ? m_places.startedMs : m_now.wallMs + source.offsetMs;
    if (const std::optional<RecordedGap> gap = recording.unrecordedAt(atMs, m_clock))
        atMs = gap->sinceMs;
    if (atMs == 0)
        return;
    const qint64 recordedMs = std::min(atMs, recording.span(m_clock).lastMs);
    recording.readWhile([limit = QDeadlineTimer(longestHoldsRead)] { return !limit.hasExpired(); });
    const PastLocks past = recording.at(atMs, m_clock);
    if (recording.wasEnded())
        return addGap(MemoryText::tr("The recording has too many locks to look up their ages"), false);
    if (past.gap && past.gap->reason == GapReason::Damaged)
        return addGap(MemoryText::tr("The end of the recording is damaged"), recordedMs >= m_sinceMs);
    const SteadyTime::duration shift = m_now.steady - pastTime(m_now.wallMs + source.offsetMs);
    // A watch that polls, or has lost its connection, notices the end of a hold late.
    const ListenMode mode = past.snapshot.status.listening;
    const bool isPrompt = !past.gap && (mode == ListenMode::Notifications || mode == ListenMode::Tracking);
    const SteadyTime watchedUntil = isPrompt ? pastTime(recordedMs) + shift - threshold::slack : unknownTime;
    const qint64 runningMs = past.gap ? past.gap->sinceMs : recordedMs;
    m_contents.holds.push_back({ .servers = addressedServers(past.snapshot.status),
        .runningAt = runningMs > 0 ? pastTime(runningMs) + shift : unknownTime });
    for (const SharedLock& lock : past.snapshot.locks) {
        // Without a TTL, each write may have been a new acquisition.
        if (lock->hasDeadline() || (lock->renewals == 0 && lock->ageDoubt != AgeDoubt::Rewritten))
            m_contents.holds.back().holds.push_back(liveHoldOf(*lock, shift, watchedUntil));
    }
}

void MemoryReader::readGroups(const Source& source)
{
    Result<Recording> recording = Recording::open(source.file);
    if (!recording)
        return;
    const Milliseconds longest = m_query.sinceMs ? longestRequestedRead : longestGroupsRead;
    recording->readWhile([limit = QDeadlineTimer(longest)] { return !limit.hasExpired(); });
    HistoryQuery query;
    static_cast<LockSelection&>(query) = m_places.selection;
    query.sinceMs = m_sinceMs + source.offsetMs;
    query.untilMs = m_untilMs + source.offsetMs;
    LockHistory history = historyOf(*recording, query);
    if (recording->wasEnded())
        return addGap(MemoryText::tr("The recording is too large to read the activity of the lock groups"), false);

    const RecordedSpan span = recording->span(m_clock);
    const bool isShared = source.kind == MemorySource::Recorder;
    if (!m_contents.lineage.present.isEmpty())
        m_contents.lineage = markOrigins(history, m_contents.lineage);
    // A running recorder watches this deployment, even if it is too old or not permitted to record an identity.
    if (!history.periods.empty() && history.periods.back().origin == ServerOrigin::Unidentified
        && (isShared || span.isLive))
        history.periods.back().origin = ServerOrigin::ThisServer;
    m_contents.memory.groups = recordedGroups(history, query.sinceMs, query.untilMs, -source.offsetMs);
    for (const HeldInterval& held : history.intervals)
        noteOrigin(history.originOf(held));

    const bool isOfOtherServer = !history.periods.empty() && history.periods.back().origin == ServerOrigin::OtherServer;
    const bool isExpected = isShared || (span.wasInterrupted && !isOfOtherServer);
    addRecordedGaps(history, source, isExpected);
    if (!m_query.needsSlowdowns)
        return;

    const QList<ActivityRow> slowdowns = recordedSlowdowns(*recording, query, history);
    if (!recording->wasEnded()) // without all usual holds, a slowdown could be misdated
        m_contents.slowdowns = recalledSlowdowns(slowdowns, query.sinceMs);
}

/// The failovers in a recording can show that an incident of another server belongs to a predecessor.
void MemoryReader::readPredecessors(const Source& source)
{
    const auto isOfKnownServer
        = [this](const SourceIncident& one) { return isInherited(m_contents.lineage.originOf(one.incident.servers)); };
    if (std::ranges::all_of(std::as_const(m_contents.incidents), isOfKnownServer))
        return;
    Result<Recording> recording = Recording::open(source.file);
    if (!recording)
        return;

    recording->readWhile([limit = QDeadlineTimer(longestGroupsRead)] { return !limit.hasExpired(); });
    HistoryQuery query;
    query.key = QByteArray(); // matches no lock, so only the statuses are read
    query.sinceMs = m_sinceMs + source.offsetMs;
    query.untilMs = m_untilMs + source.offsetMs;
    LockHistory history = historyOf(*recording, query);
    if (!recording->wasEnded())
        m_contents.lineage = markOrigins(history, m_contents.lineage);
}

/// `isExpected`: a recorder should be running now.
void MemoryReader::addRecordedGaps(const LockHistory& history, const Source& source, bool isExpected)
{
    const auto timeText = [&](qint64 atMs) { return wallSecondText(std::max(atMs - source.offsetMs, m_sinceMs)); };
    const bool isRequested = m_query.sinceMs.has_value();
    const RecordedGap* lastClosed = nullptr;
    for (const RecordedGap& gap : history.gaps) {
        const QString time = timeText(gap.sinceMs);
        const bool isBlind = gap.reason == GapReason::NotRecorded || gap.reason == GapReason::LinkLost;
        if (gap.reason == GapReason::Damaged)
            addGap(MemoryText::tr("A part of the recording is damaged, from %1").arg(time));
        else if (gap.reason == GapReason::Storage)
            addGap(MemoryText::tr("The recorder could not write its recording, from %1").arg(time));
        else if (isBlind && gap.untilMs == 0)
            addGap(MemoryText::tr("Nothing has been recorded since %1").arg(time), isExpected || isRequested);
        else if (isBlind && (isRequested || gap.sinceMs >= history.firstMs))
            lastClosed = &gap;
    }
    if (lastClosed)
        addGap(MemoryText::tr("Nothing was recorded from %1 to %2")
                   .arg(timeText(lastClosed->sinceMs), timeText(lastClosed->untilMs)),
            isRequested && lastClosed->sinceMs >= history.firstMs);
}

void MemoryReader::readIncidentsOf(const Source& source, bool isLive)
{
    if (m_query.extent == RecallExtent::Holds)
        return;
    HistoryQuery query;
    static_cast<LockSelection&>(query) = m_places.selection;
    query.sinceMs = m_sinceMs + source.offsetMs;
    const Result<QList<RecordedIncident>> incidents = recordedIncidents(source.file, query, m_places.auditFile);
    if (!incidents)
        return m_contents.memory.gaps.append(unreadableMemorySpot(incidents.error()));
    for (const RecordedIncident& incident : *incidents) {
        // This process finds the current problems of its own recording by itself, unless a holder died before it began.
        const bool isOwn = source.file == m_places.ownRecording
            && (incident.kind != ProblemKind::Abandoned || incident.startedMs >= m_places.startedMs);
        if (incident.endedMs != 0 ? m_query.extent == RecallExtent::Everything : !isOwn)
            m_contents.incidents.append({ incident, Milliseconds(source.offsetMs), isLive });
    }
    m_contents.takeOvers += announcedTakeOvers(announcementsBeside(source.file));
}

void MemoryReader::addAlerts(const QList<Notice>& notices)
{
    const auto isWatched
        = [this](const NoticedLock& lock) { return m_places.selection.accepts(lock.key, lock.database, {}); };
    for (const Notice& notice : notices) {
        const bool isKnown = std::ranges::count(std::as_const(m_contents.alerts), notice.id, &Notice::id) > 0;
        if (notice.state == NoticeState::Firing && !isKnown && std::ranges::any_of(notice.locks, isWatched))
            m_contents.alerts.append(notice);
    }
}

} // namespace

EvidenceFiles EvidenceFiles::of(const QList<ConnectionSpec>& specs)
{
    if (specs.first().topology == Topology::Sandbox)
        return {};
    QList<ConnectionSpec> server = specs;
    server.first().database = 0;
    const QFileInfo recording(standardRecording(server));
    return at(recording.path() + u'/' + recording.completeBaseName());
}

EvidenceFiles EvidenceFiles::at(const QString& base)
{
    return { base + u".evidence.json", base + u".ages.json", base + u".events.json", base + u".leads.json" };
}

MemoryContents readMemory(const MemoryPlaces& places, const RecallQuery& query, const Clock& clock)
{
    return MemoryReader(places, query, clock).read();
}

Status saveEvents(
    const QString& file, const QList<RecordedIncident>& incidents, qint64 nowMs, const ServerLineage& lineage)
{
    FileLock lock(file);
    if (Status ready = makeFolderOf(file).and_then([&lock] { return lock.take(1s); }); !ready)
        return ready;
    const Result<QList<RecordedIncident>> stored = contentsToUpdate(file, readIncidents(file));
    if (!stored)
        return fail(stored.error());
    QList<RecordedIncident> all = *stored;
    all.removeIf([nowMs](const RecordedIncident& one) { return one.lastSeenMs < nowMs - storedEventLifetimeMs; });

    IncidentSet merged(merging::continued, std::move(all), lineage);
    for (qsizetype i = 0; i < std::min(incidents.size(), mostEventsOfDiagnosis); ++i)
        merged.merge(incidents.at(i));
    return saveIncidents(file, merged.incidents(), largestEventFile);
}

BlindSpot unreadableMemorySpot(const Error& error)
{
    const QString text = error.kind == ErrorKind::NotSupported
        ? MemoryText::tr("Earlier observations cannot be read: %1. Upgrade Lockscope to use them")
        : MemoryText::tr("Earlier observations cannot be read: %1. Check the file's permissions, or delete it");
    return { BlindSpot::Kind::NotRecorded, text.arg(error.detail.isEmpty() ? errorMessage(error) : error.detail) };
}

} // namespace lockscope
