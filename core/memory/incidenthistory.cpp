// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/incidenthistory.h"

#include "assessment/thresholds.h"
#include "audit/auditplace.h"
#include "families/publictoken.h"
#include "locks/ownholds.h"
#include "memory/auditbook.h"
#include "memory/leadfile.h"
#include "memory/othernames.h"
#include "memory/recordingplace.h"
#include "operations/restore/publicentry.h"
#include "problems/announcedhistory.h"
#include "problems/incidentending.h"
#include "problems/incidentfile.h"
#include "problems/incidentset.h"
#include "problems/incidentstate.h"
#include "recording/announcements/announcementfile.h"

#include <QSet>

#include <algorithm>
#include <ranges>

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
    return AuditBook(auditFile).entriesNow(query).transform([&incident](QList<AuditEntry> entries) {
        const ProblemReport& report = incident.diagnosis;
        entries.removeIf([&report](const AuditEntry& entry) {
            return !wasSentTo(entry, report.servers)
                || (!report.databases.isEmpty() && !report.databases.contains(entry.database));
        });
        std::ranges::sort(entries, {}, &AuditEntry::id);
        // A recorder may already have supplied the actions of other operators.
        std::ranges::transform(std::as_const(entries), std::back_inserter(incident.actions), withoutSecretFingerprints);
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
    // After a diagnosis, nothing watches the holds until the operator acts.
    const qint64 unseenMs = incident.isFromDiagnosis ? qint64(threshold::mistakeLifetime.count()) : unsavedMs;
    const qint64 endMs = incident.endedMs == 0 ? incident.lastSeenMs + unseenMs : incident.endedMs;
    return entry.database == incident.database && entry.atMs >= incident.startedMs
        && entry.atMs <= std::max(endMs, incident.lastSeenMs)
        && (incident.holds.isEmpty() ? incident.keys.contains(entry.key)
                                     : std::ranges::any_of(incident.holds, isOfHold))
        && wasSentTo(entry, incident.servers);
}

/// A force-release usually ends its incident, so its undo comes too late for isActionOfIncident().
void addLaterRestores(RecordedIncident& incident, const QList<AuditEntry>& entries)
{
    auto missing = incident.actions | std::views::transform(&AuditEntry::restoredBy) | std::ranges::to<QSet<qint64>>();
    for (const AuditEntry& action : std::as_const(incident.actions))
        missing.remove(action.id);

    for (const AuditEntry& entry : entries) {
        if (missing.contains(entry.id))
            incident.actions.append(entry);
    }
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
    addLaterRestores(incident, entries);
    for (AuditEntry& action : incident.actions)
        action = withoutSecretFingerprints(action);
}

/// An incident keeps the entries of only some of its locks, so each entry gets the totals of its batch.
void addBatchOutcomes(QList<AuditEntry>& entries)
{
    QHash<qint64, QMap<QString, qint64>> batches;
    for (const AuditEntry& entry : std::as_const(entries)) {
        if (entry.batch != 0)
            ++batches[entry.batch][entry.outcome];
    }

    for (AuditEntry& entry : entries) {
        const QMap<QString, qint64> counts = batches.value(entry.batch);
        for (auto count = counts.begin(); count != counts.end(); ++count)
            entry.batchOutcomes.append({ count.key(), count.value() });
        std::ranges::stable_sort(entry.batchOutcomes, std::greater(), &std::pair<QString, qint64>::second);
    }
}

QList<AuditEntry> actionsDuring(const QList<RecordedIncident>& incidents, const QString& auditFile)
{
    if (incidents.isEmpty())
        return {};
    AuditQuery actions;
    actions.sinceMs = incidents.constFirst().startedMs;
    for (const RecordedIncident& incident : incidents)
        actions.sinceMs = std::min(actions.sinceMs.value_or(0), incident.startedMs - incident.clockSetByMs);
    QList<AuditEntry> entries = AuditBook(auditFile).entriesNow(actions).value_or(QList<AuditEntry>());
    addBatchOutcomes(entries);
    return entries;
}

Status addPastIncidents(
    Incident& incident, const QString& recording, const QString& auditFile, const ServerLineage& lineage)
{
    HistoryQuery query;
    query.sinceMs = incident.diagnosis.takenAtMs - exportedPeriodMs;
    return recordedIncidents(recording, query, auditFile).transform([&](QList<RecordedIncident> past) {
        for (RecordedIncident& one : past)
            one.origin = lineage.originOf(one.servers);
        past.removeIf([](const RecordedIncident& one) { return one.origin == ServerOrigin::OtherServer; });
        const QList<qint32>& databases = incident.diagnosis.databases;
        past.removeIf(
            [&](const RecordedIncident& one) { return !databases.isEmpty() && !databases.contains(one.database); });
        // An incident that has just ended matters more than one that began later.
        std::stable_sort(
            past.begin(), past.end(), [](const auto& a, const auto& b) { return a.lastSeenMs < b.lastSeenMs; });
        incident.past = past.last(std::min(past.size(), mostExportedIncidents));
    });
}

/// A diagnosis in another process cannot know that the operator of this one holds a lock in order to pause its job.
void removeIncidentsOfOwnHolds(QList<RecordedIncident>& incidents)
{
    const QSet<QByteArray> tokens = tokensOfOwnHolds();
    const auto isOwn = [&tokens](const IncidentHold& hold) {
        const auto isItsToken = [&hold](const QByteArray& token) {
            return PublicToken(FamilyId::None, hold.key, token).fingerprint() == hold.fingerprint;
        };
        return !hold.fingerprint.isEmpty() && std::any_of(tokens.cbegin(), tokens.cend(), isItsToken);
    };
    incidents.removeIf([&isOwn](const RecordedIncident& incident) {
        return !incident.holds.isEmpty() && std::ranges::all_of(incident.holds, isOwn);
    });
}

/// Of the files of other addresses, only the entries about this deployment.
QList<RecordedIncident> diagnosedUnderAllNames(const QList<ConnectionSpec>& specs, const QString& auditFile,
    qint64 sinceMs, const ServerLineage& lineage, QList<Error>* unreadable)
{
    QList<RecordedIncident> all;
    const QList<EvidenceFiles> names = filesOfAllNames(specs, lineage);
    for (qsizetype i = 0; i < names.size(); ++i) {
        const Result<QList<RecordedIncident>> stored = diagnosedIncidents(names[i].events, auditFile, sinceMs);
        if (!stored && unreadable)
            unreadable->append(stored.error());
        QList<RecordedIncident> read = stored.value_or(QList<RecordedIncident>());
        for (RecordedIncident& one : read) {
            one.origin = lineage.originOf(one.servers);
            if (i == 0 || isInherited(one.origin))
                all += one;
        }
    }
    return all;
}

void addDiagnosedLeads(
    QList<DiagnosedLead>& found, const QList<RememberedLead>& leads, ServerOrigin origin, const HistoryQuery& query)
{
    for (const RememberedLead& earlier : leads) {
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
        found.append({ group, origin });
    }
}

} // namespace

Result<QList<RecordedIncident>> diagnosedIncidents(const QString& file, const QString& auditFile, qint64 sinceMs)
{
    Result<QList<RecordedIncident>> incidents = readIncidents(file);
    if (!incidents)
        return incidents;
    const qint64 releasedSinceMs = sinceMs - threshold::mistakeLifetime.count();
    incidents->removeIf([releasedSinceMs](const RecordedIncident& one) {
        return std::max(one.lastSeenMs, one.endedMs) < releasedSinceMs;
    });
    removeIncidentsOfOwnHolds(*incidents);

    const QList<AuditEntry> entries = actionsDuring(*incidents, auditFile);
    for (RecordedIncident& incident : *incidents) {
        incident.isFromDiagnosis = true;
        addAuditedActions(incident, entries);
        endByAuditedReleases(incident);
    }
    incidents->removeIf(
        [sinceMs](const RecordedIncident& one) { return std::max(one.lastSeenMs, one.endedMs) < sinceMs; });
    return incidents;
}

QList<RecordedIncident> withDiagnosedIncidents(QList<RecordedIncident> recorded, const QList<ConnectionSpec>& specs,
    const HistoryQuery& query, const QString& auditFile, const ServerLineage& lineage, QList<Error>* unreadable)
{
    for (RecordedIncident& one : recorded)
        one.origin = lineage.originOf(one.servers);
    const QList<RecordedIncident> diagnosed
        = diagnosedUnderAllNames(specs, auditFile, std::max<qint64>(query.sinceMs, 0), lineage, unreadable);

    IncidentSet all(merging::diagnosed, std::move(recorded), lineage);
    for (const RecordedIncident& one : diagnosed) {
        // An incident outside the query can still add details to a selected one.
        if (all.merge(one).outcome == IncidentSet::Outcome::Appended && !isSelectedIncident(one, query))
            all.removeLast();
    }
    return all.sortedByStart();
}

Result<QList<DiagnosedLead>> diagnosedLeads(
    const QList<ConnectionSpec>& specs, const HistoryQuery& query, const ServerLineage& lineage)
{
    const qint64 nowMs = SystemClock::instance().wallNow().toMSecsSinceEpoch();
    const QList<EvidenceFiles> names = filesOfAllNames(specs, lineage);
    QList<DiagnosedLead> found;
    for (qsizetype i = 0; i < names.size(); ++i) {
        const Result<StoredLeads> stored = readLeads(names[i].leads, nowMs);
        if (!stored)
            return fail(stored.error());
        for (const QList<ServerLeads> sections = stored->all(); const ServerLeads& section : sections) {
            if (const ServerOrigin origin = lineage.originOf(section.servers); i == 0 || isInherited(origin))
                addDiagnosedLeads(found, section.leads, origin, query);
        }
    }
    return found;
}

Result<QList<RecordedIncident>> recordedIncidents(
    const QString& recording, const HistoryQuery& query, const QString& auditFile)
{
    Result<QList<RecordedIncident>> incidents = readIncidents(incidentFileOf(recording));
    if (incidents)
        incidents->removeIf([&query](const RecordedIncident& one) { return !isSelectedIncident(one, query); });
    if (!incidents || incidents->isEmpty())
        return incidents;
    const QList<AuditEntry> entries = actionsDuring(*incidents, auditFile);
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
    const ServerLineage lineage = storedLineage(specs, identifiedServers(incident.diagnosis.servers));
    const QString recording = file.isEmpty() ? existingRecording(specs, lineage) : file;
    Status actionsRead = addIncidentActions(incident, auditFile);
    const Status pastRead = addPastIncidents(incident, recording, auditFile, lineage);
    for (const auto& [database, key] : timelineLocks(incident)) {
        for (const NotedHold& hold :
            recordedHolds(recording, key, database, incident.diagnosis.takenAtMs, incident.actions, lineage))
            incident.timeline.append({ key, hold });
    }
    std::ranges::stable_sort(incident.timeline, {}, [](const auto& entry) { return entry.second.fromMs; });
    return actionsRead ? pastRead : actionsRead;
}

} // namespace lockscope
