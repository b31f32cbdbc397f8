// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

namespace lockscope {

/// Numbers the scans of one place, and remembers whether one has found all locks.
class PassHistory {
public:
    /// `pass`: the watcher's number for the scan.
    void begin(quint32 pass, SteadyTime now)
    {
        // After a failover the new watcher numbers its scans from 1 again. A repeated number would make every known
        // lock count as seen, and the missing ones would stay in the table.
        const auto numbered = quint16(pass % 0xffff + 1);
        m_current = numbered > m_current ? numbered : quint16(m_current % 0xffff + 1);
        m_startedAt = now;
    }
    void complete()
    {
        m_knowsAllLocks = true;
        m_completeStartedAt = m_startedAt;
    }
    /// The definition of a lock has changed, so the next scan may find locks that have existed for a long time.
    void invalidate() { m_knowsAllLocks = false; }

    [[nodiscard]] quint16 current() const { return m_current; } ///< for LockStore::Slot::pass; 0 before the first
    [[nodiscard]] bool knowsAllLocks() const { return m_knowsAllLocks; }
    /// When the last complete scan began. A lock that is new in the table did not exist at some time since then.
    [[nodiscard]] SteadyTime completeStartedAt() const { return m_completeStartedAt; }

private:
    SteadyTime m_startedAt {};
    SteadyTime m_completeStartedAt {};
    quint16 m_current = 0;
    bool m_knowsAllLocks = false;
};

} // namespace lockscope
