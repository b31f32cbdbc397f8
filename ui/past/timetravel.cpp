// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/timetravel.h"

#include "problems/incidentfile.h"
#include "problems/pastdeadlocks.h"

namespace lockscope {

TimeTravel::TimeTravel(QObject* parent)
    : QObject(parent)
    , m_recording(std::make_shared<std::optional<Recording>>())
    , m_reading(this, &TimeTravel::read, [this](const Job& job) {
        if (job.past)
            Q_EMIT arrived(*job.past);
        else
            Q_EMIT failed(job.past.error());
    })
{
}

void TimeTravel::setFile(const QString& file)
{
    m_file = file;
    m_recording = std::make_shared<std::optional<Recording>>();
    forget();
}

void TimeTravel::go(qint64 atMs) { m_reading.start({ m_file, atMs, m_recording, {} }); }

void TimeTravel::read(Job& job)
{
    std::optional<Recording>& recording = *job.recording;
    if (!recording) {
        Result<Recording> opened = Recording::open(job.file);
        if (!opened) {
            job.past = fail(opened.error());
            return;
        }
        recording = std::move(*opened);
    }
    job.past = recording->at(job.atMs);
    if (job.past) // the Incidents page reports a file that cannot be read
        addPastDeadlocks(
            job.past->snapshot, readIncidents(incidentFileOf(job.file)).value_or(QList<RecordedIncident>()));
}

} // namespace lockscope
