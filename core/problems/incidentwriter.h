// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problems/alertincidents.h"
#include "problems/problemlog.h"
#include "recording/segmentfile.h"

#include <functional>

namespace lockscope {

/// Stores the entries of a problem log beside a recording, and continues those that are stored there. Every call must
/// pass the same log. Blocks; the log's thread.
class IncidentWriter {
public:
    /// Returns the incidents that other recordings have of these servers.
    using IncidentSource = std::function<QList<RecordedIncident>(const QList<ServerIdentity>&)>;

    /// `otherIncidents` is called once, when the watch has identified its servers, and the log continues those
    /// incidents. It may be empty.
    IncidentWriter(const QString& recording, const RecordingLimits& limits, IncidentSource otherIncidents = {});

    /// Only the process that writes the recording may write its incidents. When it begins to, `log` gets the stored
    /// ones.
    void setOwnsRecording(bool owns, ProblemLog& log);
    /// Every delta of one watch, in order, before `log` takes it.
    void take(const LockDelta& delta, ProblemLog& log);
    /// All alerts that fire now. Each gets an incident.
    void take(QList<FiringAlert> alerts) { m_firing = std::move(alerts); }
    /// Call it after each ProblemLog::enter(), whose result is `isChanged`. With `isLast`, everything is saved now.
    void save(ProblemLog& log, const EvidenceMoment& now, bool isChanged, bool isLast);
    /// Whether the file lacks changes because it could not be replaced.
    [[nodiscard]] bool isBehind() const { return m_hasFailed || (m_isUnsaved && !m_maySave); }

private:
    void load(IncidentTracker& entries);
    void adopt(const QList<RecordedIncident>& others, IncidentTracker& entries);

    const QString m_file;
    const RecordingLimits m_limits;
    IncidentSource m_otherIncidents; // empty once it has been called
    QList<FiringAlert> m_firing;
    AlertIncidents m_alerted;
    qint64 m_savedMs = 0; // of the last attempt
    quint64 m_lossesSeen = 0; // IncidentTracker::lossesTaken() at the latest save()
    bool m_ownsRecording = false;
    bool m_maySave = true; // false: the file is from a later version, or could not be set aside
    bool m_isUnsaved = false;
    bool m_hasFailed = false; // the last attempt
};

} // namespace lockscope
