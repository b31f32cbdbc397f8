// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"

#include <QByteArray>
#include <QSet>

#include <optional>

// Finds the jobs that Sidekiq stores in Redis. Only their IDs are kept, never their arguments.

namespace lockscope {

class Connection;

struct SidekiqJobs {
    /// Of all scheduled, retrying, queued and running jobs. No value if they could not all be read, exceed 8 MB or
    /// 500 commands, or if Sidekiq has neither a queue nor a process here.
    std::optional<QSet<QByteArray>> ids {};
    int commands = 0; ///< that were sent
};

/// Sends one read at a time, and calls `handler` exactly once, in the connection's thread. The search is not atomic, so
/// it can miss a job that moves meanwhile.
void readSidekiqJobs(Connection& connection, const QByteArray& prefix, UniqueFunction<void(SidekiqJobs)> handler);

} // namespace lockscope
