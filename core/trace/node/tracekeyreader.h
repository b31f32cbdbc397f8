// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"
#include "trace/node/nodetrace.h"

namespace lockscope {

/// Pipelines the reads of idle time, type, content and TTL. `readings` has one entry for each key that could be read
/// once the reply to any later command on the connection has arrived. `database` is the connection's current one, and
/// is selected again afterwards.
void readTracedKeys(Connection& connection, qint32 database, const std::vector<TraceReadRequest>& requests,
    const std::shared_ptr<std::vector<TraceReading>>& readings);

/// Makes `node` follow the Redisson locks that have subscribers, which no scan finds if they are free. The connection
/// must be closed before `node` is destroyed.
void seedSubscribedLocks(Connection& connection, qint32 database, NodeTrace& node);

/// Pipelines a count of the subscribers or queue entries of each lock that is held or had waiters, if its library has
/// them. The connection must be closed before `node` is destroyed.
void countQueuedClients(Connection& connection, qint32 database, NodeTrace& node, const FamilyRegistry& registry);
/// Pipelines a check of the subscribers of the fair locks that are free. `usedDatabases` are those that had keys before
/// the trace. The connection must be closed before `node` is destroyed.
void checkFairWaiters(Connection& connection, qint32 database, const QList<qint32>& usedDatabases, NodeTrace& node);
/// The part of seedSubscribedLocks() without I/O. `channels` have subscribers.
void seedLocksOfChannels(const QByteArrayList& channels, qint32 database, NodeTrace& node);

} // namespace lockscope
