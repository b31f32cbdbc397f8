// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/incidentwriter.h"

#include "audit/auditplace.h"
#include "base/files/damagedfile.h"
#include "base/logging.h"
#include "errors/errortext.h"
#include "problems/incidentfile.h"
#include "problems/incidentset.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostEndedIncidents = 2000;
/// How outdated the stored state of a lasting incident may be, and how soon a failed save is repeated.
constexpr qint64 incidentRefreshMs = 30'000;
/// The file may take one part in so many of the recording's size limit.
constexpr qint64 incidentShare = 16;

/// Returns whether `known` has changed.
bool addIncidentsOfOtherLog(QList<RecordedIncident>& known, const QList<RecordedIncident>& others)
{
    IncidentSet all(merging::otherLog, known);
    bool hasChanged = false;
    for (const RecordedIncident& other : others)
        hasChanged = all.merge(other).outcome != IncidentSet::Outcome::Absorbed || hasChanged;

    known = all.sortedByStart();
    return hasChanged;
}

} // namespace

IncidentWriter::IncidentWriter(const QString& recording, const RecordingLimits& limits, IncidentSource otherIncidents)
    : m_file(incidentFileOf(recording))
    , m_limits(limits)
    , m_otherIncidents(std::move(otherIncidents))
{
}

void IncidentWriter::setOwnsRecording(bool owns, ProblemLog& log)
{
    // Another process may change the file while it has the recording.
    if (const bool owned = std::exchange(m_ownsRecording, owns); owns && !owned)
        load(log.entries());
}

void IncidentWriter::take(const LockDelta& delta, ProblemLog& log)
{
    // The entries must be known before the first scan, which confirms their holds.
    if (m_otherIncidents && m_ownsRecording) {
        if (const QList<ServerIdentity> servers = identifiedServers(addressedServers(delta.status)); !servers.isEmpty())
            adopt(std::exchange(m_otherIncidents, {})(servers), log.entries());
    }

    m_alerted.take(delta);
}

void IncidentWriter::load(IncidentTracker& entries)
{
    const Result<QList<RecordedIncident>> stored = contentsToUpdate(m_file, readIncidents(m_file));
    if (!stored)
        qCWarning(logDeployment).noquote() << errorMessage(stored.error());
    m_maySave = stored.has_value();

    // The watch may have begun before the recording.
    QList<RecordedIncident> all = m_alerted.resume(stored.value_or(QList<RecordedIncident>()));
    if (const QList<RecordedIncident> own = entries.replaceableIncidents(); !own.isEmpty())
        m_isUnsaved = addIncidentsOfOtherLog(all, own) || m_isUnsaved;
    entries.resume(all);
    m_savedMs = 0;
}

void IncidentWriter::adopt(const QList<RecordedIncident>& others, IncidentTracker& entries)
{
    QList<RecordedIncident> all = m_alerted.mergedWith(entries.replaceableIncidents());
    if (others.isEmpty() || !addIncidentsOfOtherLog(all, others))
        return;

    entries.resume(m_alerted.resume(all));
    m_isUnsaved = true;
    m_savedMs = 0;
}

void IncidentWriter::save(ProblemLog& log, const EvidenceMoment& now, bool isChanged, bool isLast)
{
    IncidentTracker& entries = log.entries();
    isChanged = m_alerted.update(m_firing, now) || isChanged;

    const qint64 oldestMs = m_limits.age.count() > 0 ? now.wallMs - m_limits.age.count() : 0;
    bool isPruned = entries.prune(oldestMs, mostEndedIncidents);
    isPruned = m_alerted.prune(oldestMs, mostEndedIncidents) || isPruned;
    if (!m_ownsRecording)
        return;

    const bool hasNewLosses = std::exchange(m_lossesSeen, entries.lossesTaken()) != entries.lossesTaken();
    const bool hasOpenIncidents = entries.hasOpenIncidents() || m_alerted.hasOpenIncidents();
    m_isUnsaved = m_isUnsaved || isChanged || isPruned || hasNewLosses || hasOpenIncidents;
    const bool isDue = isLast || (isChanged && !m_hasFailed) || std::abs(now.wallMs - m_savedMs) >= incidentRefreshMs;
    if (!m_isUnsaved || !isDue || !m_maySave)
        return;
    const qint64 share = m_limits.bytes > 0 ? m_limits.bytes / incidentShare : mostIncidentFileBytes;
    const Status saved
        = saveIncidents(m_file, m_alerted.mergedWith(entries.incidents()), std::min(share, mostIncidentFileBytes));
    if (!saved && !m_hasFailed)
        qCWarning(logDeployment).noquote() << errorMessage(saved.error());
    m_savedMs = now.wallMs;
    m_isUnsaved = m_hasFailed = !saved;
}

} // namespace lockscope
