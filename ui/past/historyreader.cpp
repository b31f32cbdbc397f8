// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/historyreader.h"

#include "audit/auditentry.h"
#include "memory/auditbook.h"
#include "problems/announcedhistory.h"
#include "recording/announcements/announcementfile.h"
#include "recording/restoredholds.h"

#include <QElapsedTimer>

namespace lockscope {

HistoryReader::HistoryReader(const QString& auditFile, QObject* parent)
    : QObject(parent)
    , m_auditFile(auditFile)
    , m_reading(this, &HistoryReader::work, [this](const Job& job) {
        m_took = job.took;
        if (job.history)
            Q_EMIT arrived(*job.history);
        else
            Q_EMIT failed(job.history.error());
    })
{
}

void HistoryReader::setFile(const QString& file)
{
    m_file = file;
    m_follower.reset();
    m_reading.forget();
}

void HistoryReader::read(const HistoryQuery& query) { m_reading.start({ m_file, m_auditFile, query, {}, {}, {} }); }

void HistoryReader::follow()
{
    if (!m_follower)
        m_follower = std::make_shared<HistoryFollower>(m_file);
    m_reading.start({ m_file, m_auditFile, {}, m_follower, {}, {} });
}

Result<SharedHistory> HistoryReader::answer(Job& job)
{
    const auto noteActions = [&job](LockHistory& history) {
        // If the log cannot be read, the holds keep what the recording says about them.
        const auto audited = [&job, &history](const char* action) {
            AuditQuery query;
            query.action = QString::fromLatin1(action);
            query.sinceMs = history.firstMs;
            return history.intervals.empty() ? QList<AuditEntry>()
                                             : AuditBook(job.auditFile).entriesNow(query).value_or(QList<AuditEntry>());
        };
        noteForcedEnds(history, audited(auditaction::forceRelease));
        noteRestores(history, audited(auditaction::restore));

        const QList<Announcement> announcements = announcementsBeside(job.file);
        noteAnnouncedEnds(history, announcements);
        noteAnnouncedRestores(history, announcements);
    };
    if (job.follower)
        return job.follower->read(noteActions);
    Result<Recording> recording = Recording::open(job.file);
    if (!recording)
        return fail(recording.error());
    auto history = std::make_shared<LockHistory>(historyOf(*recording, job.query));
    noteActions(*history);
    return SharedHistory(std::move(history));
}

void HistoryReader::work(Job& job)
{
    QElapsedTimer timer;
    timer.start();
    job.history = answer(job);
    job.took = Milliseconds(timer.elapsed());
}

} // namespace lockscope
