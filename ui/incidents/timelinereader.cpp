// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/timelinereader.h"

#include "base/async/singleshot.h"
#include "incidents/timelinekeeper.h"
#include "memory/incidenthistory.h"
#include "memory/othernames.h"
#include "memory/timelinepast.h"
#include "recording/announcements/announcementfile.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

constexpr Milliseconds incidentReloadPause { 2000 };
constexpr int restAfterIncidentRead = 20; // times as long as the read took

} // namespace

TimelineReader::TimelineReader(QString auditFile, TimelineKeeper& timeline, QObject* parent)
    : QObject(parent)
    , m_auditFile(std::move(auditFile))
    , m_timeline(timeline)
    , m_files(this, &TimelineReader::readFiles, [this](const FileJob& job) { takeFiles(job); })
    , m_recorded(this, &TimelineReader::readRecording, [this](const RecordingJob& job) { takeRecording(job); })
{
    setUpSingleShot(m_next, this, &TimelineReader::read);
}

void TimelineReader::readFiles(FileJob& job)
{
    Result<QList<RecordedIncident>> incidents = QList<RecordedIncident>();
    if (!job.recording.isEmpty()) {
        incidents = recordedIncidents(job.recording, HistoryQuery(), job.auditFile);
        job.past.announcements = announcementsBeside(job.recording);
    }
    if (incidents && !job.specs.isEmpty()) {
        incidents = withDiagnosedIncidents(std::move(*incidents), job.specs, HistoryQuery(), job.auditFile,
            storedLineage(job.specs, job.presentServers));
    }
    const Result<QList<AuditEntry>> actions = readActionsOn(job.servers, job.auditFile);

    job.past.incidents = incidents.value_or(QList<RecordedIncident>());
    job.past.actions = actions.value_or(QList<AuditEntry>());
    if (!incidents || !actions)
        job.status = fail(incidents ? actions.error() : incidents.error());
}

void TimelineReader::readRecording(RecordingJob& job) { job.past = readRecordedPast(job.recording, job.untilMs); }

void TimelineReader::setRecording(const QString& file, const QList<ConnectionSpec>& specs)
{
    m_specs = specs;
    if (file != m_recording || m_startedMs != m_timeline.startedMs()) {
        m_recording = file;
        m_startedMs = m_timeline.startedMs();
        m_isRecordingDue = true;
        m_files.forget();
        m_recorded.forget();
        m_timeline.setPast({});
    }
    read();
}

void TimelineReader::readRecordingAgain() { m_isRecordingDue = true; }

void TimelineReader::setActive(bool isActive)
{
    m_isActive = isActive;
    read();
}

void TimelineReader::read()
{
    m_next.stop();
    if (!m_isActive)
        return;

    m_files.start(
        { m_recording, m_auditFile, m_specs, m_timeline.servers(), m_timeline.presentServers(), steadyNow() });
    if (!m_recording.isEmpty() && std::exchange(m_isRecordingDue, false))
        m_recorded.start({ m_recording, m_startedMs });
}

void TimelineReader::takeFiles(const FileJob& job)
{
    TimelinePast past = job.past;
    past.recorded = m_timeline.past().recorded;
    m_timeline.setPast(past);
    m_status = job.status;
    Q_EMIT incidentsRead();

    const auto took = std::chrono::duration_cast<Milliseconds>(steadyNow() - job.startedAt);
    m_next.start(std::max(incidentReloadPause, took * restAfterIncidentRead));
}

void TimelineReader::takeRecording(const RecordingJob& job)
{
    TimelinePast past = m_timeline.past();
    past.recorded = job.past;
    m_timeline.setPast(past);
    Q_EMIT recordingRead();
    read(); // the actions on its earlier servers
}

} // namespace lockscope
