// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace lockscope {

/// The fields of an INFO reply that explain why a key disappeared. Counters are totals since the server started.
struct ServerCounters {
    QByteArray runId;
    QByteArray replicationId; ///< master_replid
    QByteArray previousReplicationId; ///< master_replid2: the master that this server used to replicate
    qint64 offset = 0; ///< master_repl_offset, in bytes; 0 without replication
    qint64 inheritedOffset = -1; ///< how much of the previous master's stream this server received; -1: none
    qint64 uptimeSeconds = 0;
    qint64 replicas = 0;
    qint64 evictedKeys = 0;
    qint64 flushes = 0; ///< calls of FLUSHALL, FLUSHDB and SWAPDB
    qint64 fullFlushes = 0; ///< calls of FLUSHALL
    qint64 keyDeletions = 0; ///< calls of DEL and similar commands, including those made by scripts
    qint64 elementRemovals = 0; ///< calls of HDEL and similar commands, which delete a key with its last element
    bool hasCommandStats = false; ///< false: the four call counters are unknown
    bool canEvict = false; ///< maxmemory-policy is not noeviction
    bool hasAppendOnlyFile = false;
    qint64 keys = 0; ///< in all databases
    qint64 snapshotKeys = 0; ///< in the snapshot that the server loaded; 0 without one, and before Redis 7.0
};

/// Parses the sections server, memory, persistence, stats, replication, commandstats and keyspace. Missing fields keep
/// their defaults.
[[nodiscard]] ServerCounters countersIn(QByteArrayView info);

} // namespace lockscope
