// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/lockhistory.h"
#include "reports/diagnosisreport.h"

namespace lockscope {

/// The incidents beside `recording` that concern the locks and the period of `query`, with their actions if the audit
/// log can be read. Blocks; any thread. Errors: as readIncidents().
[[nodiscard]] Result<QList<RecordedIncident>> recordedIncidents(
    const QString& recording, const HistoryQuery& query, const QString& auditFile);

/// Adds the last day's incidents and actions on this server, and the recorded holds of their keys and of the worst
/// problems' keys. An empty `auditFile` is the default location. Blocks while it reads the recording and the audit log;
/// any thread. An empty `file` is the recording of `specs`. Errors: those of reading the audit log and the incidents.
[[nodiscard]] Status addIncidentHistory(
    Incident& incident, const QList<ConnectionSpec>& specs, const QString& auditFile, const QString& file = {});

/// The incidents of EvidenceFiles::events that lasted until `sinceMs` or later, with their actions if the audit log can
/// be read. Blocks; any thread. Errors: as readIncidents().
[[nodiscard]] Result<QList<RecordedIncident>> diagnosedIncidents(
    const QString& file, const QString& auditFile, qint64 sinceMs);

/// Adds the problems that diagnoses on this computer have reported for the deployment, with their stories.
/// A recorder has no trace, and can miss them. The result is in the order of the start, and has the origins that
/// `lineage` gives. Files that cannot be read are added to `unreadable`, which may be null. Blocks.
[[nodiscard]] QList<RecordedIncident> withDiagnosedIncidents(QList<RecordedIncident> recorded,
    const QList<ConnectionSpec>& specs, const HistoryQuery& query, const QString& auditFile,
    const ServerLineage& lineage = {}, QList<Error>* unreadable = nullptr);

struct DiagnosedLead {
    GroupSummary group;
    ServerOrigin origin = ServerOrigin::ThisServer;
};
/// The leads about past events that diagnoses on this computer have reported for the locks and the period of `query`,
/// the latest of each server first. Blocks; any thread. Errors: as readLeads().
[[nodiscard]] Result<QList<DiagnosedLead>> diagnosedLeads(
    const QList<ConnectionSpec>& specs, const HistoryQuery& query, const ServerLineage& lineage);

} // namespace lockscope
