// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/connectionuri.h"

// The addresses in the replies of the server at `asked`, as this machine reaches them. Any thread.

namespace lockscope {

[[nodiscard]] bool namesOwnMachine(const QString& host);
/// A reported loopback address is that of the server's machine.
[[nodiscard]] Endpoint reportedEndpoint(const QString& host, quint16 port, const Endpoint& asked);
/// The TCP addresses of a server that was asked on its socket, and those of any server's master and replicas.
[[nodiscard]] QList<Endpoint> endpointsInInfo(QByteArrayView info, const Endpoint& asked);
/// The address and the host name of each node.
[[nodiscard]] QList<Endpoint> endpointsInClusterNodes(QByteArrayView nodes, const Endpoint& asked);

} // namespace lockscope
