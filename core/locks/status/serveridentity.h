// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

namespace lockscope {

/// The replication state of a server at one moment, which tells a failover from a copy. A value. Times are wall clock,
/// in milliseconds; offsets are in bytes, and -1 if unknown.
struct ReplicationState {
    qint64 seenMs = 0; ///< 0 in the data of version 0.6.0 and earlier, which has none of these fields
    qint64 startedMs = 0; ///< of the process, to within a second; 0 if unknown
    qint64 offset = -1; ///< in the stream of ServerIdentity::replicationId
    qint64 peers = 0; ///< its connected replicas, plus its master if it has one
    qint64 receivedFrom = -1; ///< the offset at which it began to follow its former master
    qint64 receivedUntil = -1; ///< the offset at which it left that master; -1 if it is no promoted replica
    QByteArray supervisor {}; ///< a digest of the Sentinel service or cluster that named the server; empty if none did

    friend bool operator==(const ReplicationState&, const ReplicationState&) = default;
};

/// The stored form: ASCII, and empty for an unknown state.
[[nodiscard]] QByteArray replicationStateText(const ReplicationState& state);
/// An unknown state if the text is invalid.
[[nodiscard]] ReplicationState parseReplicationState(const QByteArray& text);

/// Distinguishes a server from another one that later answers at the same address. A value; a field is empty if the
/// server does not report it.
struct ServerIdentity {
    QString node {}; ///< `host:port` or socket path
    QByteArray runId {}; ///< of its process
    QByteArray replicationId {}; ///< shared with its replicas
    QByteArray formerReplicationId {}; ///< of the master that it has replaced, or was copied from
    ReplicationState replication {};

    friend bool operator==(const ServerIdentity&, const ServerIdentity&) = default;
};

/// Whether both have one run ID, or one replication ID as a master and its replicas do.
[[nodiscard]] bool isOneServer(const ServerIdentity& one, const ServerIdentity& other);
/// Whether the data of `now` came from `then`, by a failover, a restart or a copy.
[[nodiscard]] bool descendsFrom(const ServerIdentity& now, const ServerIdentity& then);
/// Whether a failover from `then` to `now` is proven or confirmed. Alerts, memory and undo all depend on this decision.
[[nodiscard]] bool isFailover(const ServerIdentity& then, const ServerIdentity& now);
/// Whether `then` was still seen after the process of `now` had started, so that `now` is not its restart.
[[nodiscard]] bool wasSeenBeside(const ServerIdentity& then, const ServerIdentity& now);
/// Whether `now` is the server that `then` was, or has replaced it in a failover. True if either has no run ID.
[[nodiscard]] bool isSameServer(const ServerIdentity& then, const ServerIdentity& now);

} // namespace lockscope
