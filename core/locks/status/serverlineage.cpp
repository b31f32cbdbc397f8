// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/status/serverlineage.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostUnitedServers = 128;

bool isOneId(const QByteArray& one, const QByteArray& other) { return !one.isEmpty() && one == other; }

/// A master and its replicas have one replication ID, and the same data.
bool isOneServer(const ServerIdentity& one, const ServerIdentity& other)
{
    return isOneId(one.runId, other.runId) || isOneId(one.replicationId, other.replicationId);
}

bool wasReplacedBy(const ServerIdentity& earlier, const ServerIdentity& later)
{
    return isOneId(earlier.replicationId, later.formerReplicationId);
}

bool hasRelatedPair(const QList<ServerIdentity>& earlier, const QList<ServerIdentity>& later,
    bool (*isRelated)(const ServerIdentity&, const ServerIdentity&))
{
    return std::ranges::any_of(earlier, [&](const ServerIdentity& one) {
        return std::ranges::any_of(later, [&](const ServerIdentity& other) { return isRelated(one, other); });
    });
}

bool hasIdentity(const ServerIdentity& server) { return !server.runId.isEmpty() || !server.replicationId.isEmpty(); }

} // namespace

QLatin1StringView serverOriginName(ServerOrigin origin)
{
    if (origin == ServerOrigin::Predecessor)
        return QLatin1StringView("predecessor");
    return origin == ServerOrigin::OtherServer ? QLatin1StringView("other_server") : QLatin1StringView();
}

QString withOriginMark(const QString& text, ServerOrigin origin)
{
    if (origin == ServerOrigin::Predecessor)
        return QCoreApplication::translate("lockscope::Memory", "%1 (before a restart or failover)").arg(text);
    if (origin == ServerOrigin::OtherServer)
        return QCoreApplication::translate("lockscope::Memory", "%1 (another server, or before a restart)").arg(text);
    return text;
}

QList<ServerIdentity> identifiedServers(QList<ServerIdentity> servers)
{
    servers.removeIf([](const ServerIdentity& server) { return !hasIdentity(server); });
    return servers;
}

QList<ServerIdentity> unitedServers(const QList<ServerIdentity>& first, const QList<ServerIdentity>& more)
{
    QList<ServerIdentity> united;
    for (const QList<ServerIdentity> all = first + more; const ServerIdentity& server : all) {
        const auto isListed = [&server](const ServerIdentity& known) {
            return known.runId == server.runId && known.replicationId == server.replicationId;
        };
        if (hasIdentity(server) && united.size() < mostUnitedServers && std::ranges::none_of(united, isListed))
            united.append(server);
    }
    return united;
}

ServerOrigin ServerLineage::originOf(const QList<ServerIdentity>& stored) const
{
    if (present.isEmpty() || hasRelatedPair(stored, present, isOneServer))
        return ServerOrigin::ThisServer;
    if (hasRelatedPair(stored, present, wasReplacedBy) || hasRelatedPair(stored, predecessors, isOneServer))
        return ServerOrigin::Predecessor;

    const bool isStoredIdentified = std::ranges::any_of(stored, hasIdentity);
    if (isStoredIdentified != std::ranges::any_of(present, hasIdentity))
        return ServerOrigin::Unidentified;
    return isStoredIdentified ? ServerOrigin::OtherServer : ServerOrigin::ThisServer;
}

void ServerLineage::inherit(const QList<ServerIdentity>& stored, const QList<ServerIdentity>& itsPredecessors)
{
    const ServerOrigin origin = originOf(stored);
    if (present.isEmpty() || !isInherited(origin))
        return;
    if (origin == ServerOrigin::Predecessor)
        predecessors = unitedServers(predecessors, stored);
    predecessors = unitedServers(predecessors, itsPredecessors);
}

} // namespace lockscope
