// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/incidentwriter.h"

#include "assessment/holdidentity.h"
#include "audit/auditplace.h"
#include "base/errortext.h"
#include "base/logging.h"
#include "recording/incidentfile.h"
#include "recording/problems/incidentstate.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostEndedIncidents = 2000;
/// How outdated the stored state of a lasting incident may be, and how soon a failed save is repeated.
constexpr qint64 incidentRefreshMs = 30'000;
/// The file may take one part in so many of the recording's size limit.
constexpr qint64 incidentShare = 16;
/// As in the recording: beyond this, the wall clock was set.
constexpr qint64 incidentClockToleranceMs = 1500;

/// Adds the entries of another log. Of two entries for one problem, the more recent one remains. Returns whether
/// `known` has changed.
bool addIncidentsOfOtherLog(QList<RecordedIncident>& known, const QList<RecordedIncident>& others)
{
    QList<ProblemIdentity> identities;
    for (const RecordedIncident& incident : std::as_const(known))
        identities.append(identityOfIncident(incident));
    const auto recencyOf = [](const RecordedIncident& one) { return std::pair(one.lastSeenMs, one.endedMs); };

    bool hasChanged = false;
    for (const RecordedIncident& other : others) {
        const ProblemIdentity identity = identityOfIncident(other);
        qsizetype same = known.size() - 1;
        while (same >= 0
            && (known.at(same).kind != other.kind || !isSameProblem(identities.at(same), identity)
                || !isSameDeployment(known.at(same).servers, other.servers)))
            --same;

        if (same < 0) {
            known.append(other);
            identities.append(identity);
            hasChanged = true;
        } else if (recencyOf(other) > recencyOf(known.at(same))) {
            const qint64 startedMs = std::min(known.at(same).startedMs, other.startedMs);
            known[same] = other;
            known[same].startedMs = startedMs;
            identities[same] = identityOfIncident(known.at(same));
            hasChanged = true;
        }
    }
    std::stable_sort(
        known.begin(), known.end(), [](const auto& a, const auto& b) { return a.startedMs < b.startedMs; });
    return hasChanged;
}

} // namespace

IncidentWriter::IncidentWriter(const QString& recording, const RecordingLimits& limits, const Clock& clock)
    : m_file(incidentFileOf(recording))
    , m_limits(limits)
    , m_log(clock)
{
    m_log.keepAllEntries();
}

void IncidentWriter::take(const LockDelta& delta)
{
    // The entries must be known before the first scan, which confirms their holds.
    if (m_otherIncidents && m_isLoaded) {
        if (const QList<ServerIdentity> servers = identifiedServers(addressedServers(delta.status)); !servers.isEmpty())
            adopt(std::exchange(m_otherIncidents, {})(servers));
    }

    m_log.take(delta);
    m_alerted.take(delta);
}

void IncidentWriter::followClock(const EvidenceMoment& now)
{
    // A delta that waited in the queue still has the time from before the change.
    if (m_clockSeen.wallMs != 0 && now.steady < m_clockSeen.steady)
        return;
    const EvidenceMoment before = std::exchange(m_clockSeen, now);
    const qint64 setByMs = now.wallMs - before.wallOf(now.steady);
    if (before.wallMs == 0 || std::abs(setByMs) < incidentClockToleranceMs)
        return;
    m_log.entries().shiftOpenIncidents(setByMs);
    m_trace.reset(); // its times are those of the old clock
}

void IncidentWriter::load()
{
    const Result<QList<RecordedIncident>> stored = readIncidents(m_file);
    if (!stored)
        qCWarning(logDeployment).noquote() << errorMessage(stored.error());
    m_maySave = stored || stored.error().kind != ErrorKind::NotSupported;
    m_log.resume(m_alerted.resume(stored.value_or(QList<RecordedIncident>())));
}

void IncidentWriter::adopt(const QList<RecordedIncident>& others)
{
    QList<RecordedIncident> all = m_alerted.mergedWith(m_log.entries().incidents());
    if (others.isEmpty() || !addIncidentsOfOtherLog(all, others))
        return;

    m_log.resume(m_alerted.resume(all));
    m_isUnsaved = true;
    m_savedMs = 0;
}

void IncidentWriter::tick(const EvidenceMoment& now, bool ownsRecording, bool isLast)
{
    followClock(now);
    // Another process may change the file while it has the recording.
    const bool wasLoaded = std::exchange(m_isLoaded, ownsRecording);
    if (ownsRecording && !wasLoaded)
        load();
    ProblemReport& report = m_report = m_log.find(m_trace ? &*m_trace : nullptr, now);
    if (!report.wasTraced)
        m_trace.reset();
    bool isChanged = m_log.enter(report);
    isChanged = m_alerted.update(m_firing, now) || isChanged;

    const qint64 oldestMs = m_limits.age.count() > 0 ? now.wallMs - m_limits.age.count() : 0;
    bool isPruned = m_log.entries().prune(oldestMs, mostEndedIncidents);
    isPruned = m_alerted.prune(oldestMs, mostEndedIncidents) || isPruned;
    if (!ownsRecording)
        return;

    m_isUnsaved
        = m_isUnsaved || isChanged || isPruned || m_log.entries().hasOpenIncidents() || m_alerted.hasOpenIncidents();
    const bool isDue = isLast || (isChanged && !m_hasFailed) || std::abs(now.wallMs - m_savedMs) >= incidentRefreshMs;
    if (!m_isUnsaved || !isDue || !m_maySave)
        return;
    const qint64 share = m_limits.bytes > 0 ? m_limits.bytes / incidentShare : mostIncidentFileBytes;
    const Status saved = saveIncidents(
        m_file, m_alerted.mergedWith(m_log.entries().incidents()), std::min(share, mostIncidentFileBytes));
    if (!saved && !m_hasFailed)
        qCWarning(logDeployment).noquote() << errorMessage(saved.error());
    m_savedMs = now.wallMs;
    m_isUnsaved = m_hasFailed = !saved;
}

} // namespace lockscope
