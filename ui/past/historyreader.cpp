// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/historyreader.h"

#include "audit/auditentry.h"
#include "memory/auditbook.h"
#include "problems/announcedhistory.h"
#include "recording/announcements/announcementfile.h"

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
    const auto noteForced = [&job](LockHistory& history) {
        AuditQuery forced;
        forced.action = QString::fromLatin1(auditaction::forceRelease);
        forced.sinceMs = history.firstMs;
        // Where the log can't be read, such a hold was released, as far as anybody knows.
        const Result<QList<AuditEntry>> entries
            = history.intervals.empty() ? QList<AuditEntry>() : AuditBook(job.auditFile).entriesNow(forced);
        if (entries)
            noteForcedEnds(history, *entries);
        noteAnnouncedEnds(history, announcementsBeside(job.file));
    };
    if (job.follower)
        return job.follower->read(noteForced);
    Result<Recording> recording = Recording::open(job.file);
    if (!recording)
        return fail(recording.error());
    auto history = std::make_shared<LockHistory>(historyOf(*recording, job.query));
    noteForced(*history);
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
