// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/watchstatus.h"

namespace lockscope {

/// Tells a cache's steady eviction from the evictions that the connections of a diagnosis cause. Those can remove locks
/// before the scan has seen them. Time is the uptime that the servers report. A value without I/O.
class EvictionTrend {
public:
    /// Every status of one watch, in order.
    void take(const WatchStatus& status);
    /// Lockscope has opened another connection, so the evictions until now and in the next second may be its own.
    void noteConnection();

    /// Whether the servers have evicted keys, and nothing shows that they would have done so without Lockscope.
    [[nodiscard]] bool isOnlyWhileConnecting() const;

private:
    qint64 m_second = -1; // of the latest sample
    qint64 m_connectedSecond = -1; // the last one in which Lockscope was connecting
    qint64 m_earlierKeys = 0; // evicted before the watch
    qint64 m_keys = 0; // evicted during the watch
    qint64 m_keysWhileConnecting = 0;
    qint64 m_evictingSeconds = 0; // after m_connectedSecond
    qint64 m_lastEvictingSecond = -1;
    bool m_wasScanned = false;
};

} // namespace lockscope
