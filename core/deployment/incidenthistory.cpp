// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/incidenthistory.h"

#include "audit/auditplace.h"
#include "deployment/auditbook.h"
#include "deployment/recordingplace.h"

#include <algorithm>

namespace lockscope {

namespace {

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
    constexpr qint64 dayMs = 24LL * 3600 * 1000;
    AuditQuery query;
    query.sinceMs = incident.diagnosis.takenAtMs - dayMs;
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
        incident.actions = std::move(entries);
    });
}

} // namespace

Status addIncidentHistory(Incident& incident, const QList<ConnectionSpec>& specs, const QString& auditFile)
{
    Status actionsRead = addIncidentActions(incident, auditFile);
    for (const auto& [database, key] : timelineLocks(incident)) {
        for (const NotedHold& hold :
            recordedHolds(standardRecording(specs), key, database, incident.diagnosis.takenAtMs))
            incident.timeline.append({ key, hold });
    }
    std::ranges::stable_sort(incident.timeline, {}, [](const auto& entry) { return entry.second.fromMs; });
    return actionsRead;
}

} // namespace lockscope
