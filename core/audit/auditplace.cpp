// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditplace.h"

#include <algorithm>

namespace lockscope {

bool wasSentTo(const AuditEntry& entry, const QList<ServerIdentity>& servers)
{
    const auto isHere = [&](const QString& address) {
        const auto known = std::ranges::find(entry.servers, address, &AuditServer::node);
        const AuditServer then = known == entry.servers.end() ? AuditServer() : *known;
        return std::ranges::any_of(servers, [&](const ServerIdentity& now) {
            if (!then.runId.isEmpty() && !now.runId.isEmpty())
                return isSameServer(then, now);
            return address.isEmpty() || now.node.isEmpty() || now.node.split(u',').contains(address);
        });
    };
    return servers.isEmpty() || std::ranges::any_of(entry.server.split(u','), isHere);
}

QList<ServerIdentity> addressedServers(const WatchStatus& status)
{
    QList<ServerIdentity> servers;
    for (const NodeStatus& node : status.nodes) {
        servers.append(node.identity);
        servers.last().node = node.name;
    }
    return servers;
}

} // namespace lockscope
