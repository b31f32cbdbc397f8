// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/error.h"
#include "redis/link/servertraits.h"

#include <QList>
#include <QMap>

#include <optional>

namespace lockscope {

/// What a server says of itself and lets us do: the one reading of INFO that watch, doctor, connection test and server
/// page share. A value; what the server does not tell is empty or -1.
struct ServerFacts {
    QByteArray flavour; ///< `redis`, `valkey`, `dragonfly`…
    QByteArray version; ///< as the server writes it
    QByteArray role; ///< `master`, `slave`
    QByteArray mode; ///< `standalone`, `cluster`, `sentinel`
    QByteArray runId;
    QByteArray replicationId; ///< master_replid
    QByteArray formerReplicationId; ///< master_replid2
    qint64 replicationOffset = -1; ///< master_repl_offset
    qint64 receivedFrom = -1; ///< the offset at which a promoted replica began to follow its former master
    qint64 receivedUntil = -1; ///< the offset at which it left that master
    qint64 readAtMs = 0; ///< wall clock; when factsIn() read the reply
    qint64 uptimeSeconds = -1;
    QByteArray memoryPolicy; ///< maxmemory-policy
    qint64 memoryLimitBytes = -1; ///< maxmemory; 0: none
    qint64 memoryUsedBytes = -1;
    qint64 memoryUncountedBytes = 0; ///< the part of the used memory that does not count towards maxmemory
    qint64 memoryDataBytes = 0; ///< the part of the used memory that holds keys and values, with their overhead
    qint64 evictedKeys = -1;
    qint64 changes = -1; ///< counts writes, expiries and evictions; it drops at each save
    qint64 clients = -1;
    qint64 blockedClients = -1;
    qint64 commandsPerSecond = -1; ///< of all clients
    qint64 replicas = -1;
    qint64 scripts = -1; ///< cached scripts and loaded functions
    qint64 evictedScripts = 0;
    /// Error replies since the server started, for the codes with which it refuses scripts and writes.
    QMap<QByteArray, qint64> errorReplies;
    /// When the last background save ended, in seconds since the epoch; 0: the server has never forked; -1: a child
    /// process is running, or INFO does not date the last one (AOF rewrite, diskless replication).
    qint64 lastForkSeconds = -1;
    QMap<qint32, quint64> databases; ///< that have keys: number → how many
    QMap<qint32, quint64> keysWithTtl; ///< likewise

    // What probeServer() asks besides.
    std::optional<Error> infoRefusal; ///< why nothing of the above is known
    QByteArray supervisor; ///< ConnectionSpec::supervisor
    bool configReadable = false; ///< CONFIG GET answered
    QByteArray notifyFlags; ///< value of notify-keyspace-events, where readable
    qint64 keysInDatabase = -1; ///< DBSIZE
    SteadyTime::duration roundTrip {}; ///< of a PING
    QList<Error> troubles; ///< that it tells of itself (servertroubles.h)

    /// Whether the server makes room at its memory limit, instead of refusing writes.
    [[nodiscard]] bool canEvict() const
    {
        return memoryLimitBytes > 0 && !memoryPolicy.isEmpty() && memoryPolicy != "noeviction";
    }
    [[nodiscard]] ServerTraits traits() const { return ServerTraits::of(flavour, version, mode); }
};

/// Reads an INFO answer, or the sections of one that there are.
[[nodiscard]] ServerFacts factsIn(QByteArrayView info);
/// `standalone`, `cluster` or `sentinel`; empty if the INFO reply does not say.
[[nodiscard]] QByteArray serverModeIn(QByteArrayView info);
/// For the fields that only one reader needs: fit to be shown whatever the server wrote; empty where it has none.
[[nodiscard]] QByteArray infoField(QByteArrayView info, QByteArrayView name);
[[nodiscard]] qint64 infoNumber(QByteArrayView info, QByteArrayView name, qint64 fallback = -1);

} // namespace lockscope
