// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"

namespace lockscope {

/// What tells a server from another that answers at its address later. Empty where it does not say.
struct ServerIdentity {
    QString node; ///< `host:port` or socket path
    QByteArray runId; ///< of its process
    QByteArray replicationId; ///< the one that it shares with its replicas
    QByteArray formerReplicationId; ///< that of the master whose place it has taken
};

/// Asks each for its INFO, in their order; no errors. The handler is called exactly once.
void readIdentities(const QList<Connection*>& servers, UniqueFunction<void(Result<QList<ServerIdentity>>)> handler);
/// Whether `now` is the server that `then` was, or has taken over its data. True where either does not say.
[[nodiscard]] bool isSameServer(const ServerIdentity& then, const ServerIdentity& now);

} // namespace lockscope
