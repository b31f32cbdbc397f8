// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/waits/tracedwait.h"

namespace lockscope {

/// Bounds the tables of the waiters of one key. Their entries have a member `lastUs`. Not thread-safe.
class WaitRoom {
public:
    /// Call this before an entry is added.
    template <typename Entries> void make(Entries& table, qint64 nowUs)
    {
        if (table.size() >= m_capacity)
            thinOut(table, nowUs);
    }

    /// Whether entries were dropped that may have been waiters, and that may not have shown themselves again.
    [[nodiscard]] bool hasDroppedWaiters(qint64 nowUs) const
    {
        return m_droppedUs != 0 && nowUs - m_droppedUs < 60 * traceSecond;
    }

private:
    static constexpr size_t mostEntries = 16'384;

    template <typename Entries> void thinOut(Entries& table, qint64 nowUs);
    static bool isEstablished(const TracedWait& wait, qint64 nowUs) { return wait.isEstablished(nowUs); }
    static bool isEstablished(const TokenTrail& trail, qint64 nowUs) { return trail.isRetrying(nowUs); }
    static bool isEstablished(const auto&, qint64) { return false; }

    size_t m_capacity = 2048; // of each table; it grows while the entries are in use
    qint64 m_droppedUs = 0;
};

/// Drops old entries first, then lets the table grow, and finally keeps a sample. A table that dropped its oldest
/// entries instead would never see a second attempt from any of a large number of waiters.
template <typename Entries> void WaitRoom::thinOut(Entries& table, qint64 nowUs)
{
    const auto isCrowded = [&] { return table.size() > m_capacity * 3 / 4; };
    std::erase_if(table, [nowUs](const auto& entry) {
        return nowUs - entry.second.lastUs > slowestTracedRetryUs && !isEstablished(entry.second, nowUs);
    });
    if (isCrowded() && m_capacity < mostEntries) {
        m_capacity *= 2;
        return;
    }
    m_droppedUs = nowUs;
    for (bool sparesWaiters = true; isCrowded(); sparesWaiters = false) {
        size_t position = 0;
        std::erase_if(table, [&](const auto& entry) {
            return ++position % 3 == 0 && !(sparesWaiters && isEstablished(entry.second, nowUs));
        });
    }
}

} // namespace lockscope
