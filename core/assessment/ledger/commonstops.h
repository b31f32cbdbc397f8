// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/lockaccount.h"
#include "locks/lockrecord.h"

#include <QHash>

#include <span>

namespace lockscope {

/// Finds the locks that stopped together: three or more silent locks with one steady period, whose last renewals lie
/// within that period. One lock may only have paused, but so many have lost their holder, even if no token names it.
/// The locks of a process that continues to renew others stop only together with each other.
/// It keeps only the locks that have missed a renewal. No I/O; one thread.
class CommonStops {
public:
    /// Every changed record of a watch, with its evidence. Cheap for a lock that is renewed on time.
    void take(const LockRecord& lock, SteadyTime now);
    void remove(LockId id);
    void clear();

    /// Returns the locks whose stopOf() or processRenewalOf() has changed. Call it about once a second while
    /// isUndecided() is true.
    [[nodiscard]] QList<LockPlace> decide(SteadyTime now);
    [[nodiscard]] bool isUndecided() const { return m_isUndecided; }
    /// The last renewal of any of the locks that stopped together with this one; `unknownTime` if there are none.
    [[nodiscard]] SteadyTime stopOf(LockId id) const;
    /// See HoldEvidence::processRenewedAt. It lags by a few seconds.
    [[nodiscard]] SteadyTime processRenewalOf(LockId id) const;

private:
    struct LateLock {
        LockPlace place;
        QByteArray process; ///< empty if the token names none
        SteadyTime lastRenewal {};
        Milliseconds period { 0 };
        Milliseconds longestInterval { 0 };
        bool isSilent = false;
        SteadyTime stoppedAt = unknownTime;
        SteadyTime processRenewedAt = unknownTime;

        /// Empty unless the process is known to run.
        [[nodiscard]] QByteArray runningProcess() const
        {
            return processRenewedAt == unknownTime ? QByteArray() : process;
        }

        /// A holder that has returned from a pause before may do so again.
        [[nodiscard]] bool hasStopped(SteadyTime now) const
        {
            return isSilent && now - lastRenewal >= longestInterval * 3 / 2;
        }
    };

    void noteRenewal(const LockRecord& lock, SteadyTime renewedAt);
    void decideProcesses(QList<LockPlace>& changed);
    static void decidePeriod(std::span<LateLock*> locks, SteadyTime now, QList<LockPlace>& changed);
    [[nodiscard]] static bool awaitsMore(
        std::span<LateLock* const> stop, std::span<LateLock* const> others, SteadyTime now);

    QHash<LockId, LateLock> m_locks;
    QHash<QByteArray, SteadyTime> m_processRenewals; // the latest, for the processes of late locks
    SteadyTime m_nextDecision = unknownTime;
    bool m_isUndecided = false;
};

} // namespace lockscope
