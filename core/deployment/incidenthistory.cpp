// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/incidenthistory.h"

#include "audit/auditplace.h"
#include "deployment/auditbook.h"
#include "deployment/memory/leadfile.h"
#include "deployment/memory/memoryfiles.h"
#include "deployment/recordingplace.h"
#include "recording/announcements/announcedhistory.h"
#include "recording/announcements/announcementfile.h"
#include "recording/incidentfile.h"
#include "recording/incidenttracker.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qint64 exportedPeriodMs = 24LL * 3600 * 1000;
constexpr qsizetype mostExportedIncidents = 20;

/// Each key costs one read of the recording, so their number is limited.
QList<std::pair<int, QByteArray>> timelineLocks(const Incident& incident)
{
    constexpr qsizetype mostProblemKeys = 5;
    constexpr qsizetype mostTimelineKeys = 30;
    QList<std::pair<int, QByteArray>> locks;
    const auto add = [&locks](int database, const QByteArray& key, qsizetype most) {
        if (!key.isEmpty() && locks.size() < most && !locks.contains(std::pair(database, key)))
            locks.append({ database, key });
    };
    for (const Problem& problem : incident.diagnosis.problems) {
        for (const QByteArray& key : problem.keys.mid(0, problem.kind == ProblemKind::Deadlock ? mostProblemKeys : 1))
            add(problem.database, key, mostProblemKeys);
    }
    // A released lock is no longer a problem, but it is part of the incident.
    std::for_each(incident.actions.crbegin(), incident.actions.crend(),
        [&](const auto& entry) { add(entry.database, entry.key, mostTimelineKeys); });
    return locks;
}

Status addIncidentActions(Incident& incident, const QString& auditFile)
{
    constexpr int mostActions = 100;
    AuditQuery query;
    query.sinceMs = incident.diagnosis.takenAtMs - exportedPeriodMs;
    query.limit = mostActions;
    query.nodes = incident.diagnosis.nodes;
    // Without a node, the query would match the actions on every server.
    if (query.nodes.isEmpty())
        return {};
    return AuditBook(auditFile).entriesNow(query).map([&incident](QList<AuditEntry> entries) {
        const ProblemReport& report = incident.diagnosis;
        entries.removeIf([&report](const AuditEntry& entry) {
            return !wasSentTo(entry, report.servers)
                || (!report.databases.isEmpty() && !report.databases.contains(entry.database));
        });
        std::ranges::sort(entries, {}, &AuditEntry::id);
        // A recorder may already have supplied the actions of other operators.
        incident.actions += entries;
    });
}

bool isSelectedIncident(const RecordedIncident& incident, const HistoryQuery& query)
{
    if (incident.startedMs > query.untilMs || std::max(incident.endedMs, incident.lastSeenMs) < query.sinceMs)
        return false;
    const QByteArray family = incident.holds.value(0).family.toUtf8();
    return (query.isEverything() && !query.filter) || std::ranges::any_of(incident.keys, [&](const QByteArray& key) {
        return query.selects(key, incident.database, family);
    });
}

bool isActionOfIncident(const AuditEntry& entry, const RecordedIncident& incident)
{
    const auto isOfHold = [&entry](const IncidentHold& hold) {
        return hold.key == entry.key && (hold.endedMs == 0 || entry.atMs <= hold.endedMs)
            && (entry.tokenFingerprint.isEmpty() || entry.tokenFingerprint == hold.fingerprint);
    };
    // An open incident is saved only every 30 s, and stays open for another 30 s after a release has broken a deadlock.
    constexpr qint64 unsavedMs = 60'000;
    const qint64 endMs = incident.endedMs == 0 ? incident.lastSeenMs + unsavedMs : incident.endedMs;
    return entry.database == incident.database && entry.atMs >= incident.startedMs
        && entry.atMs <= std::max(endMs, incident.lastSeenMs)
        && (incident.holds.isEmpty() ? incident.keys.contains(entry.key)
                                     : std::ranges::any_of(incident.holds, isOfHold))
        && wasSentTo(entry, incident.servers);
}

void addAuditedActions(RecordedIncident& incident, const QList<AuditEntry>& entries)
{
    for (const AuditEntry& entry : entries) {
        if (isActionOfIncident(entry, incident)) {
            incident.actions.append(entry);
        } else if (incident.clockSetByMs != 0) {
            AuditEntry shifted = entry;
            shifted.atMs += incident.clockSetByMs;
            if (isActionOfIncident(shifted, incident))
                incident.actions.append(shifted);
        }
    }
}

Status addPastIncidents(Incident& incident, const QString& recording, const QString& auditFile)
{
    HistoryQuery query;
    query.sinceMs = incident.diagnosis.takenAtMs - exportedPeriodMs;
    return recordedIncidents(recording, query, auditFile).map([&incident](QList<RecordedIncident> past) {
        const QList<qint32>& databases = incident.diagnosis.databases;
        past.removeIf(
            [&](const RecordedIncident& one) { return !databases.isEmpty() && !databases.contains(one.database); });
        // An incident that has just ended matters more than one that began later.
        std::stable_sort(
            past.begin(), past.end(), [](const auto& a, const auto& b) { return a.lastSeenMs < b.lastSeenMs; });
        incident.past = past.last(std::min(past.size(), mostExportedIncidents));
    });
}

} // namespace

QList<RecordedIncident> withDiagnosedIncidents(
    QList<RecordedIncident> recorded, const QList<ConnectionSpec>& specs, const HistoryQuery& query)
{
    QList<RecordedIncident> diagnosed
        = readIncidents(EvidenceFiles::of(specs).events).value_or(QList<RecordedIncident>());
    for (RecordedIncident& one : diagnosed) {
        const auto isSame = [&one](const RecordedIncident& known) {
            const qint64 gapMs = std::max(one.startedMs - known.lastSeenMs, known.startedMs - one.lastSeenMs);
            return known.kind == one.kind && known.database == one.database && gapMs <= IncidentTracker::graceMs
                && known.keys.contains(one.keys.value(0));
        };
        one.isFromDiagnosis = true;
        const auto known = std::ranges::find_if(recorded, isSame);
        if (known != recorded.end() && !known->story.value(0).isTraced && !one.story.isEmpty())
            known->story = one.story;
        else if (known == recorded.end() && one.endedMs != 0 && isSelectedIncident(one, query))
            recorded.append(one);
    }
    std::stable_sort(
        recorded.begin(), recorded.end(), [](const auto& a, const auto& b) { return a.startedMs < b.startedMs; });
    return recorded;
}

Result<QList<GroupSummary>> diagnosedLeads(const QList<ConnectionSpec>& specs, const HistoryQuery& query)
{
    const qint64 nowMs = SystemClock::instance().wallNow().toMSecsSinceEpoch();
    return readLeads(EvidenceFiles::of(specs).leads, nowMs).map([&query](const StoredLeads& stored) {
        QList<GroupSummary> groups;
        for (const RememberedLead& earlier : stored.leads) {
            const auto isSelected = [&](const QByteArray& key) { return query.selects(key, earlier.database, {}); };
            if (earlier.lastMs() < query.sinceMs || earlier.lastMs() > query.untilMs
                || std::ranges::none_of(earlier.keys, isSelected))
                continue;
            GroupSummary group;
            group.database = earlier.database;
            group.keys = earlier.keys;
            group.pattern = groupPatternOf(group.keys.first());
            group.result = GroupResult::Unverified;
            group.lead = earlier.lead;
            groups += group;
        }
        return groups;
    });
}

Result<QList<RecordedIncident>> recordedIncidents(
    const QString& recording, const HistoryQuery& query, const QString& auditFile)
{
    Result<QList<RecordedIncident>> incidents = readIncidents(incidentFileOf(recording));
    if (incidents)
        incidents->removeIf([&query](const RecordedIncident& one) { return !isSelectedIncident(one, query); });
    if (!incidents || incidents->isEmpty())
        return incidents;
    AuditQuery actions;
    actions.sinceMs = incidents->constFirst().startedMs;
    for (const RecordedIncident& incident : std::as_const(*incidents))
        actions.sinceMs = std::min(actions.sinceMs.value_or(0), incident.startedMs - incident.clockSetByMs);
    const QList<AuditEntry> entries = AuditBook(auditFile).entriesNow(actions).value_or(QList<AuditEntry>());
    const QList<Announcement> announcements = announcementsBeside(recording);
    for (RecordedIncident& incident : *incidents) {
        addAuditedActions(incident, entries);
        noteAnnouncedActions(incident, announcements);
    }
    return incidents;
}

Status addIncidentHistory(
    Incident& incident, const QList<ConnectionSpec>& specs, const QString& auditFile, const QString& file)
{
    const QString recording = file.isEmpty() ? existingRecording(specs) : file;
    Status actionsRead = addIncidentActions(incident, auditFile);
    const Status pastRead = addPastIncidents(incident, recording, auditFile);
    for (const auto& [database, key] : timelineLocks(incident)) {
        for (const NotedHold& hold :
            recordedHolds(recording, key, database, incident.diagnosis.takenAtMs, incident.actions))
            incident.timeline.append({ key, hold });
    }
    std::ranges::stable_sort(incident.timeline, {}, [](const auto& entry) { return entry.second.fromMs; });
    return actionsRead ? pastRead : actionsRead;
}

} // namespace lockscope
