// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/node/nodetrace.h"

namespace lockscope {

/// One client that is waiting now. It may have used several connections.
struct CurrentWait {
    const TracedWait* wait = nullptr; ///< that of its latest connection
    qint64 attempts = 0;
    qint64 sinceUs = 0;
    bool isAsleep = false; ///< it is known to wait without sending commands
    bool isWaiting = false; ///< see TracedWaiter
    bool isOneThread = true; ///< false: it may stand for several clients that cannot be told apart
};

struct CurrentWaits {
    std::vector<CurrentWait> clients; ///< longest wait first
    qint64 threads = 0; ///< at least clients.size(), because threads can share a connection
    qint64 waitingThreads = 0; ///< of `threads`, those that are known to wait
    bool isExact = true; ///< false: there may be more threads
    bool hasUndecidedReaders = false; ///< other clients keep reading the key, and may be waiters or status pages
};

/// The clients that wait for the key at the node's current time, or were recently refused. The pointers are valid until
/// the node receives more input.
[[nodiscard]] CurrentWaits currentWaits(const NodeTrace& node, const KeyTrace& trace, qint64 queued);

} // namespace lockscope
