// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/tracedevidence.h"
#include "locks/changes/lockdelta.h"
#include "problems/firingalert.h"
#include "problems/recordedincident.h"

#include <map>

namespace lockscope {

/// Keeps the history of firing alerts beside that of problems. An alert is named in the incident of its problem. If it
/// has no problem, it gets an incident with `isAlertOnly`. No I/O; one thread.
class AlertIncidents {
public:
    /// Continues the stored incidents of alerts, and returns those of problems.
    [[nodiscard]] QList<RecordedIncident> resume(QList<RecordedIncident> stored);
    /// Every delta of the watch, in order.
    void take(const LockDelta& delta);
    /// `alerts`: all that fire now. Returns whether an incident has started, has ended or names another rule.
    bool update(const QList<FiringAlert>& alerts, const EvidenceMoment& now);
    /// Forgets the incidents that ended before `ms` (wall clock), and the oldest ended ones beyond `most`. Returns
    /// whether it did.
    bool prune(qint64 ms, qsizetype most);

    [[nodiscard]] bool hasOpenIncidents() const;
    /// The incidents of problems with the names of their alerts, and those of the other alerts, by their start.
    [[nodiscard]] QList<RecordedIncident> mergedWith(QList<RecordedIncident> ofProblems) const;

private:
    /// Database, lock group, and the label of an event; all alerts about lasting holds share `Rule::NoHandover`.
    using Subject = std::tuple<qint32, QByteArray, Rule>;

    [[nodiscard]] RecordedIncident& incidentOf(const FiringAlert& alert, bool isLasting, qint64 nowMs);
    [[nodiscard]] bool isLasting(const FiringAlert& alert, const EvidenceMoment& now) const;
    bool closeAbsent(qint64 nowMs);

    std::map<Subject, RecordedIncident> m_latest;
    QList<RecordedIncident> m_earlier; // all have ended
    QHash<std::pair<qint32, QByteArray>, Subject> m_held; // the named holds that have not ended, by database and key
    QList<ServerIdentity> m_servers;
    qint64 m_seesLocksSinceMs = 0; // 0: not at present
    bool m_seesLocks = false;
};

} // namespace lockscope
