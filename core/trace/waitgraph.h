// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/locksummary.h"

namespace lockscope {

/// The holder of one lock waits for another.
struct WaitEdge {
    /// Why holder and waiter are taken for the same thread, strongest first.
    enum class Link : quint8 {
        Thread, ///< their tokens name the same thread
        Connection, ///< they share a connection that does nothing else
        /// Their tokens, a connection or a host suggest one process, nothing suggests a second thread that uses locks,
        /// and the wait has lasted.
        Process,
        Address, ///< they share only a host, or a connection that other threads use too
    };

    size_t held = 0; ///< index of a lock summary
    size_t wanted = 0;
    size_t waiter = 0; ///< index into the waiters of `wanted`
    Link link = Link::Address;
    qint64 stallUs = 0; ///< how long the hold and the wait have coexisted
};

struct WaitCycle {
    std::vector<WaitEdge> edges; ///< each edge's `wanted` is the next one's `held`
    WaitEdge::Link link = WaitEdge::Link::Thread; ///< the weakest
    qint64 stallUs = 0; ///< the shortest
};

/// Links waiters to the contended locks that they hold.
[[nodiscard]] std::vector<WaitEdge> findWaitEdges(const std::vector<TracedLockSummary>& locks);
/// The cycles in which no client has made progress for `leastStallUs`. No two of them share a lock.
[[nodiscard]] std::vector<WaitCycle> findWaitCycles(
    const std::vector<TracedLockSummary>& locks, const std::vector<WaitEdge>& edges, qint64 leastStallUs);

} // namespace lockscope
