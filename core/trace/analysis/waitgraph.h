// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/analysis/locksummary.h"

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

struct WaitGraph {
    std::vector<WaitEdge> edges;
    bool isComplete = true; ///< false: a limit was reached, so a cycle may be missing
};

/// Links waiters to the contended locks that they hold.
[[nodiscard]] WaitGraph findWaitEdges(const std::vector<TracedLockSummary>& locks);
/// The cycles in which no client has made progress for `leastStallUs`. No two of them share a lock. Marks the graph as
/// incomplete if a chain is too long to follow.
[[nodiscard]] std::vector<WaitCycle> findWaitCycles(
    const std::vector<TracedLockSummary>& locks, WaitGraph& graph, qint64 leastStallUs);
/// Whether several selected locks outside `cycles` are stalled with a holder and a waiter at one and the same address.
/// Behind a sidecar, a proxy or a Unix socket, those can be different processes that wait for each other.
[[nodiscard]] bool maySharedAddressHideCycle(
    const std::vector<TracedLockSummary>& locks, const std::vector<WaitCycle>& cycles);

} // namespace lockscope
