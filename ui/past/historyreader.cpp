// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/historyreader.h"

#include "audit/auditentry.h"
#include "memory/auditbook.h"
#include "problems/announcedhistory.h"
#include "recording/announcements/announcementfile.h"
#include "recording/restoredholds.h"
#include "table/lockrows.h"

#include <QElapsedTimer>

namespace lockscope {

namespace {

std::vector<SharedLock> listedLocksOf(const LockRows* rows, const LockSelection& selection)
{
    constexpr quint32 slice = 4096; // the GUI thread may write between slices
    std::vector<SharedLock> locks;
    for (quint32 first = 0; rows; first += slice) {
        const auto reading = rows->lockForReading();
        if (first >= rows->slotEnd())
            break;

        for (quint32 slot = first; slot < first + slice; ++slot) {
            if (const LockRecord* lock = rows->at(slot); lock && selection.accepts(lock->key, lock->database, {}))
                locks.push_back(rows->shared(slot));
        }
    }
    return locks;
}

} // namespace

HistoryReader::HistoryReader(const QString& auditFile, QObject* parent)
    : QObject(parent)
    , m_auditFile(auditFile)
    , m_reading(this, &HistoryReader::work, [this](const Job& job) {
        m_took = job.took;
        m_query = job.query;
        m_wasUnrecorded = job.unrecorded.has_value();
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

void HistoryReader::read(const HistoryQuery& query)
{
    m_reading.start({ m_file, m_auditFile, query, {}, {}, {}, m_unrecorded ? m_unrecorded() : std::nullopt });
}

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
        noteForcedEnds(history, audited(auditaction::forceRelease) + audited(auditaction::shorten));
        noteRestores(history, audited(auditaction::restore));

        const QList<Announcement> announcements = announcementsBeside(job.file);
        noteAnnouncedEnds(history, announcements);
        noteAnnouncedRestores(history, announcements);
    };
    if (job.follower)
        return job.follower->read(noteActions);
    Result<Recording> recording = Recording::open(job.file);
    if (recording && job.unrecorded && recording->span().isLive)
        job.unrecorded.reset(); // another process records the connection
    if (!recording && !job.unrecorded)
        return fail(recording.error());

    LockHistory history = job.unrecorded ? job.unrecorded->recent.history(job.query, recording ? &*recording : nullptr,
                              listedLocksOf(job.unrecorded->rows.get(), job.query))
                                         : historyOf(*recording, job.query);
    noteActions(history);
    return shareHistory(std::move(history));
}

void HistoryReader::work(Job& job)
{
    QElapsedTimer timer;
    timer.start();
    job.history = answer(job);
    job.took = Milliseconds(timer.elapsed());
}

} // namespace lockscope
