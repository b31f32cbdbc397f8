// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/incidentwriter.h"

#include "assessment/holdidentity.h"
#include "assessment/thresholds.h"
#include "audit/auditplace.h"
#include "base/errortext.h"
#include "base/logging.h"
#include "families/lockrole.h"
#include "problems/incidentfile.h"
#include "problems/incidentstate.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostEndedIncidents = 2000;
/// How outdated the stored state of a lasting incident may be, and how soon a failed save is repeated.
constexpr qint64 incidentRefreshMs = 30'000;
/// The file may take one part in so many of the recording's size limit.
constexpr qint64 incidentShare = 16;

/// Each log names the first keys that it saw, so two entries for one large event may have no key in common.
bool areEntriesOfOneEvent(const RecordedIncident& one, const RecordedIncident& other)
{
    if (one.rule != other.rule || one.database != other.database)
        return false;
    if (one.rule == ruleName(Rule::DroppedByServer))
        return one.loss == other.loss
            && std::max(one.startedMs - other.endedMs, other.startedMs - one.endedMs) < problemGraceMs;

    const bool omitKeys = one.keyCount > one.keys.size() && other.keyCount > other.keys.size();
    return omitKeys && one.kind == ProblemKind::Abandoned
        && groupPatternOf(one.keys.value(0)) == groupPatternOf(other.keys.value(0))
        && Milliseconds(std::abs(one.startedMs - other.startedMs)) <= threshold::commonStop;
}

/// Whether the log of `known` followed the problem to its end, so that `other` is only a second view of it.
bool isFinalEntry(const RecordedIncident& known, const RecordedIncident& other)
{
    const bool haveEnded = known.endedMs != 0 && known.resolution != Resolution::NotSeen && other.endedMs != 0;
    const bool lacksEnding = known.ending == HoldEnd::Unknown && other.ending != HoldEnd::Unknown;
    return haveEnded && !lacksEnding && other.endedMs - known.endedMs < problemGraceMs
        && other.keyCount <= known.keyCount;
}

/// Adds the entries of another log. Of two entries for one problem, a final one remains, and otherwise the more recent
/// one. Returns whether `known` has changed.
bool addIncidentsOfOtherLog(QList<RecordedIncident>& known, const QList<RecordedIncident>& others)
{
    QList<ProblemIdentity> identities;
    for (const RecordedIncident& incident : std::as_const(known))
        identities.append(identityOfIncident(incident));
    const auto recencyOf = [](const RecordedIncident& one) { return std::pair(one.lastSeenMs, one.endedMs); };

    bool hasChanged = false;
    for (const RecordedIncident& other : others) {
        const ProblemIdentity identity = identityOfIncident(other);
        const auto isSameAt = [&](qsizetype index) {
            const RecordedIncident& one = known.at(index);
            // Only one of the logs may have had the trace that showed a deadlock.
            const bool isComparable = one.kind == other.kind ? one.loss == other.loss : isFinalEntry(one, other);
            return isComparable && (isSameProblem(identities.at(index), identity) || areEntriesOfOneEvent(one, other))
                && isSameDeployment(one.servers, other.servers);
        };
        qsizetype same = known.size() - 1;
        while (same >= 0 && !isSameAt(same))
            --same;

        if (same < 0) {
            known.append(other);
            identities.append(identity);
            hasChanged = true;
        } else if (!isFinalEntry(known.at(same), other) && recencyOf(other) > recencyOf(known.at(same))) {
            const qint64 startedMs = std::min(known.at(same).startedMs, other.startedMs);
            QStringList alerts = known.at(same).alerts + other.alerts;
            alerts.removeDuplicates();
            known[same] = other;
            known[same].alerts = alerts;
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
    const Result<QList<RecordedIncident>> stored = readIncidents(m_file);
    if (!stored)
        qCWarning(logDeployment).noquote() << errorMessage(stored.error());
    m_maySave = stored || stored.error().kind != ErrorKind::NotSupported;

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
