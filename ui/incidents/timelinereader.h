// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "past/newestjob.h"
#include "redis/connectionuri.h"
#include "reports/timeline/timeline.h"

#include <QObject>
#include <QTimer>

namespace lockscope {

class TimelineKeeper;

/// Gives a TimelineKeeper what the files know. Workers read the recording once, and the small files beside it and the
/// audit log again and again. GUI thread.
class TimelineReader final : public QObject {
    Q_OBJECT
public:
    /// An empty `auditFile` is the default location. `timeline` outlives the reader.
    TimelineReader(QString auditFile, TimelineKeeper& timeline, QObject* parent);

    /// Empty: there is no recording. It also reads what diagnoses have found for `specs`, if there are any.
    void setRecording(const QString& file, const QList<ConnectionSpec>& specs);
    void readRecordingAgain();
    void setActive(bool isActive); ///< it reads only while it is
    [[nodiscard]] const Status& status() const { return m_status; } ///< of the latest incidentsRead()

Q_SIGNALS:
    void incidentsRead();
    void recordingRead();

private:
    struct FileJob {
        QString recording {};
        QString auditFile {};
        QList<ConnectionSpec> specs {};
        QList<ServerIdentity> servers {};
        QList<ServerIdentity> presentServers {};
        SteadyTime startedAt {};
        TimelinePast past {};
        Status status {};
    };
    struct RecordingJob {
        QString recording {};
        qint64 untilMs = 0;
        RecordedPast past {};
    };

    static void readFiles(FileJob& job);
    static void readRecording(RecordingJob& job);
    void read();
    void takeFiles(const FileJob& job);
    void takeRecording(const RecordingJob& job);

    const QString m_auditFile;
    TimelineKeeper& m_timeline;
    QString m_recording;
    QList<ConnectionSpec> m_specs;
    NewestJob<FileJob> m_files;
    NewestJob<RecordingJob> m_recorded;
    Status m_status;
    QTimer m_next;
    qint64 m_startedMs = 0; // of the watch for which it reads
    bool m_isRecordingDue = true;
    bool m_isActive = false;
};

} // namespace lockscope
