// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

namespace lockscope {

/// Distinguishes a server from another one that later answers at the same address. A value; a field is empty if the
/// server does not report it.
struct ServerIdentity {
    QString node {}; ///< `host:port` or socket path
    QByteArray runId {}; ///< of its process
    QByteArray replicationId {}; ///< shared with its replicas
    QByteArray formerReplicationId {}; ///< of the master that it has replaced

    friend bool operator==(const ServerIdentity&, const ServerIdentity&) = default;
};

/// Whether `now` is the server that `then` was, or has taken over its data. True if either has no run ID.
[[nodiscard]] inline bool isSameServer(const ServerIdentity& then, const ServerIdentity& now)
{
    if (then.runId.isEmpty() || now.runId.isEmpty() || then.runId == now.runId)
        return true;
    return !then.replicationId.isEmpty()
        && (then.replicationId == now.replicationId || then.replicationId == now.formerReplicationId);
}

} // namespace lockscope
