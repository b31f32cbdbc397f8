// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/clients/sectionmeter.h"

#include <algorithm>

namespace lockscope {

void SectionMeter::begin(quint32 key, qint64 plannedAt, qint64 now)
{
    m_key = key;
    m_wantedAt = plannedAt;
    m_waitingSince = now;
    m_isFirstAttempt = true;
    m_stats.firstWant[m_local].store(true, std::memory_order_relaxed);
}

void SectionMeter::noteGrant(qint64 invoked, qint64 answeredAt, qint64 now)
{
    m_enteredAt = now;
    m_waitingSince = -1;
    const qint64 service = answeredAt - invoked;
    m_stats.acquireService.record(service / 1000);
    m_stats.acquire.record((m_isFirstAttempt && m_hasRate ? answeredAt - m_wantedAt : service) / 1000);
    m_stats.wait.record((now - m_wantedAt) / 1000);
    m_stats.bump(WorkerStats::Sections);
    m_stats.progress.noteGrant(m_key, now);
    std::atomic<quint32>& grants = m_stats.grants[m_local];
    grants.store(grants.load(std::memory_order_relaxed) + 1, std::memory_order_relaxed);
}

void SectionMeter::noteCrash(qint64 now, qint64 downNs)
{
    m_waitingSince = -1;
    m_stats.bump(WorkerStats::Crashes);
    m_stats.progress.noteGrant(m_key, now);
    m_stats.noteHit({ "crash-client", now, downNs });
}

void SectionMeter::noteTimeout(qint64 now)
{
    m_stats.bump(WorkerStats::Timeouts);
    m_stats.wait.record((now - m_wantedAt) / 1000);
    endWait(now);
}

void SectionMeter::noteLeave(qint64 leaseEnd, qint64 now)
{
    if (now <= leaseEnd)
        return;
    const auto microseconds = quint64((now - leaseEnd) / 1000);
    m_stats.bump(WorkerStats::Overruns);
    m_stats.bump(WorkerStats::OverrunTotal, microseconds);
    m_stats.raise(WorkerStats::OverrunWorst, microseconds);
}

void SectionMeter::abandonWait(qint64 now)
{
    if (m_waitingSince < 0)
        return;
    m_stats.bump(WorkerStats::UnfinishedWaits);
    m_stats.raise(WorkerStats::LongestUnfinishedWait, quint64(std::max<qint64>(now - m_wantedAt, 0) / 1000));
    endWait(now);
}

void SectionMeter::endWait(qint64 now)
{
    const qint64 since = std::exchange(m_waitingSince, -1);
    // A first attempt that has only just been sent says nothing about the lock.
    if (since >= 0 && (!m_isFirstAttempt || now - since > KeyProgress::slackNs))
        m_stats.progress.noteFailedWait(m_key, since, now);
}

} // namespace lockscope
