// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/status/serverlineage.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostUnitedServers = 128;

bool haveEqualIds(const ServerIdentity& one, const ServerIdentity& other)
{
    return one.runId == other.runId && one.replicationId == other.replicationId;
}

bool hasRelatedPair(const QList<ServerIdentity>& earlier, const QList<ServerIdentity>& later,
    bool (*isRelated)(const ServerIdentity&, const ServerIdentity&))
{
    return std::ranges::any_of(earlier, [&](const ServerIdentity& one) {
        return std::ranges::any_of(later, [&](const ServerIdentity& other) { return isRelated(one, other); });
    });
}

bool hasIdentity(const ServerIdentity& server) { return !server.runId.isEmpty() || !server.replicationId.isEmpty(); }

/// A server that was taken for a predecessor may have kept running. What it did afterwards is not inherited.
bool wasSeenAsPredecessor(const ServerIdentity& stored, const ServerLineage& lineage)
{
    const auto ranBeside = [&stored](const ServerIdentity& server) { return wasSeenBeside(stored, server); };
    return std::ranges::any_of(lineage.predecessors, [&](const ServerIdentity& predecessor) {
        if (!isOneServer(stored, predecessor))
            return isFailover(stored, predecessor);

        const bool isCovered = stored.replication.seenMs <= predecessor.replication.seenMs;
        return isCovered || !std::ranges::all_of(lineage.present, ranBeside);
    });
}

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
        const auto isListed = [&server](const ServerIdentity& known) { return haveEqualIds(known, server); };
        if (hasIdentity(server) && united.size() < mostUnitedServers && std::ranges::none_of(united, isListed))
            united.append(server);
    }
    refreshServers(united, more);
    return united;
}

void refreshServers(QList<ServerIdentity>& stored, const QList<ServerIdentity>& seen)
{
    for (ServerIdentity& known : stored) {
        for (const ServerIdentity& server : seen) {
            if (server.replication.seenMs > known.replication.seenMs && haveEqualIds(known, server))
                known.replication = server.replication;
        }
    }
}

ServerOrigin ServerLineage::originOf(const QList<ServerIdentity>& stored) const
{
    if (present.isEmpty() || hasRelatedPair(stored, present, isOneServer))
        return ServerOrigin::ThisServer;

    const auto isPredecessor = [this](const ServerIdentity& server) { return wasSeenAsPredecessor(server, *this); };
    if (hasRelatedPair(stored, present, isFailover) || std::ranges::any_of(stored, isPredecessor))
        return ServerOrigin::Predecessor;

    const bool isStoredIdentified = std::ranges::any_of(stored, hasIdentity);
    if (isStoredIdentified != std::ranges::any_of(present, hasIdentity))
        return ServerOrigin::Unidentified;
    return isStoredIdentified ? ServerOrigin::OtherServer : ServerOrigin::ThisServer;
}

bool ServerLineage::hasDataOf(const QList<ServerIdentity>& stored) const
{
    return hasRelatedPair(present, stored, descendsFrom);
}

bool ServerLineage::isBackupOf(const QList<ServerIdentity>& stored) const
{
    return hasRelatedPair(stored, present, [](const ServerIdentity& then, const ServerIdentity& now) {
        return descendsFrom(now, then) && now.replication.receivedUntil < 0 && wasSeenBeside(then, now);
    });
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
