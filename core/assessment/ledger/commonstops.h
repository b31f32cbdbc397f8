// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/lockaccount.h"
#include "locks/lockrecord.h"

#include <QHash>

#include <span>

namespace lockscope {

/// Finds the locks that stopped together: three or more silent locks with one steady period, whose last renewals lie
/// within that period. One lock may only have paused, but so many have lost their holder, even if no token names it.
/// It keeps only the locks that have missed a renewal. No I/O; one thread.
class CommonStops {
public:
    /// Every changed record of a watch, with its evidence. Cheap for a lock that is renewed on time.
    void take(const LockRecord& lock, SteadyTime now);
    void remove(LockId id);
    void clear();

    /// Returns the locks whose stopOf() has changed. Call it about once a second while isUndecided() is true.
    [[nodiscard]] QList<LockPlace> decide(SteadyTime now);
    [[nodiscard]] bool isUndecided() const { return m_isUndecided; }
    /// The last renewal of any of the locks that stopped together with this one; `unknownTime` if there are none.
    [[nodiscard]] SteadyTime stopOf(LockId id) const;

private:
    struct LateLock {
        LockPlace place;
        SteadyTime lastRenewal {};
        Milliseconds period { 0 };
        Milliseconds longestInterval { 0 };
        bool isSilent = false;
        SteadyTime stoppedAt = unknownTime;

        /// A holder that has returned from a pause before may do so again.
        [[nodiscard]] bool hasStopped(SteadyTime now) const
        {
            return isSilent && now - lastRenewal >= longestInterval * 3 / 2;
        }
    };

    static void decidePeriod(std::span<LateLock*> locks, SteadyTime now, QList<LockPlace>& changed);
    [[nodiscard]] static bool awaitsMore(
        std::span<LateLock* const> stop, std::span<LateLock* const> others, SteadyTime now);

    QHash<LockId, LateLock> m_locks;
    SteadyTime m_nextDecision = unknownTime;
    bool m_isUndecided = false;
};

} // namespace lockscope
