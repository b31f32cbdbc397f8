// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/problems/alertincidents.h"
#include "recording/problems/problemlog.h"
#include "recording/segmentfile.h"

#include <functional>

namespace lockscope {

/// Keeps the problem log of a recorder, and saves its entries beside the recording. Blocks; the recorder's thread.
class IncidentWriter {
public:
    /// `clock` outlives this object.
    IncidentWriter(
        const QString& recording, const RecordingLimits& limits, const Clock& clock = SystemClock::instance());

    using IncidentSource = std::function<QList<RecordedIncident>(const QList<ServerIdentity>&)>;
    /// `source` returns the incidents that other recordings have of these servers. It is called once, when the watch
    /// has identified them, and the log continues those incidents. May be empty.
    void setOtherIncidents(IncidentSource source) { m_otherIncidents = std::move(source); }

    /// Every delta of one watch, in order.
    void take(const LockDelta& delta);
    /// The latest report of a trace of all locks, which replaces the previous one.
    void take(TraceReport trace) { m_trace = std::move(trace); }
    /// All alerts that fire now. Each gets an incident.
    void take(QList<FiringAlert> alerts) { m_firing = std::move(alerts); }
    /// Call it about once a second. Only the process that writes the recording may write its incidents, which
    /// `ownsRecording` says. With `isLast`, everything is saved now.
    void tick(const EvidenceMoment& now, bool ownsRecording, bool isLast = false);
    /// Call it with the time of a delta before take(), so that a change of the wall clock is noticed before its events.
    void followClock(const EvidenceMoment& now);
    /// As of the latest tick(), also while another process has the recording. It has no groups.
    [[nodiscard]] const ProblemReport& report() const { return m_report; }
    /// Whether the file lacks changes because it could not be replaced.
    [[nodiscard]] bool isBehind() const { return m_hasFailed || (m_isUnsaved && !m_maySave); }

private:
    void load();
    void adopt(const QList<RecordedIncident>& others);

    const QString m_file;
    const RecordingLimits m_limits;
    IncidentSource m_otherIncidents; // empty once it has been called
    ProblemLog m_log;
    ProblemReport m_report;
    std::optional<TraceReport> m_trace;
    QList<FiringAlert> m_firing;
    AlertIncidents m_alerted;
    EvidenceMoment m_clockSeen; // the latest
    qint64 m_savedMs = 0; // of the last attempt
    bool m_isLoaded = false;
    bool m_maySave = true; // false: the file is from a later version
    bool m_isUnsaved = false;
    bool m_hasFailed = false; // the last attempt
};

} // namespace lockscope
