// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/clients/workerstats.h"

namespace lockscope {

/// Times the critical sections of one virtual client, from the wish for the lock to its end, and adds the results to
/// the statistics of the client's thread. Times are nanoseconds of the run.
class SectionMeter {
public:
    /// `stats` outlives the meter. `local`: the client's number in its thread. `hasRate`: sections start on a schedule,
    /// so that a late start counts as latency.
    SectionMeter(WorkerStats& stats, quint32 local, bool hasRate)
        : m_stats(stats)
        , m_local(local)
        , m_hasRate(hasRate)
    {
    }

    [[nodiscard]] qint64 wantedAt() const { return m_wantedAt; }
    [[nodiscard]] qint64 enteredAt() const { return m_enteredAt; }

    void begin(quint32 key, qint64 plannedAt, qint64 now);
    void noteFailedAttempt() { m_isFirstAttempt = false; }
    /// `now` is later than `answeredAt` if the client was paused in between.
    void noteGrant(qint64 invoked, qint64 answeredAt, qint64 now);
    /// The client has received the lock and crashed.
    void noteCrash(qint64 now, qint64 downNs);
    void noteTimeout(qint64 now);
    /// Counts an overrun if the section ends after its lease.
    void noteLeave(qint64 leaseEnd, qint64 now);
    /// Accounts for a wait that ends without the lock and without a timeout, if there is one.
    void abandonWait(qint64 now);

private:
    void endWait(qint64 now);

    WorkerStats& m_stats;
    const quint32 m_local;
    const bool m_hasRate;
    quint32 m_key = 0;
    qint64 m_wantedAt = 0;
    qint64 m_waitingSince = -1; // the first attempt, which can be later than m_wantedAt; -1: not waiting
    qint64 m_enteredAt = 0;
    bool m_isFirstAttempt = true;
};

} // namespace lockscope
