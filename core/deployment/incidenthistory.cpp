// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/incidenthistory.h"

#include "deployment/auditbook.h"
#include "deployment/recordingplace.h"

namespace lockscope {

Status addIncidentHistory(Incident& incident, const QList<ConnectionSpec>& specs, const QString& auditFile)
{
    // Each key costs one read of the recording.
    constexpr qsizetype mostTimelineKeys = 5;
    constexpr int mostActions = 100;
    constexpr qint64 dayMs = 24LL * 3600 * 1000;
    const qint64 nowMs = incident.diagnosis.takenAtMs;
    qsizetype keys = 0;
    for (const Problem& problem : incident.diagnosis.problems) {
        for (const QByteArray& key :
            problem.keys.mid(0, problem.kind == ProblemKind::Deadlock ? mostTimelineKeys : 1)) {
            if (++keys > mostTimelineKeys)
                break;
            for (const NotedHold& hold : recordedHolds(standardRecording(specs), key, problem.database, nowMs))
                incident.timeline.append({ key, hold });
        }
    }
    std::ranges::stable_sort(incident.timeline, {}, [](const auto& entry) { return entry.second.fromMs; });

    AuditQuery query;
    query.sinceMs = nowMs - dayMs;
    query.limit = mostActions;
    query.nodes = incident.diagnosis.nodes;
    // Without a node, the query would match the actions on every server.
    if (query.nodes.isEmpty())
        return {};
    return AuditBook(auditFile).entriesNow(query).map([&incident](QList<AuditEntry> entries) {
        std::ranges::sort(entries, {}, &AuditEntry::id);
        incident.actions = std::move(entries);
    });
}

} // namespace lockscope
