// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/observedserver.h"

#include <algorithm>

namespace lockscope {

ServerIdentity observedServer(const ServerFacts& facts)
{
    if (facts.runId.isEmpty() && facts.replicationId.isEmpty())
        return {};

    constexpr qint64 mostReplicas = 1'000'000;
    const bool isUptimeValid = facts.uptimeSeconds >= 0 && facts.uptimeSeconds < facts.readAtMs / 1000;
    const ReplicationState state { .seenMs = facts.readAtMs,
        .startedMs = isUptimeValid ? facts.readAtMs - facts.uptimeSeconds * 1000 : 0,
        .offset = facts.replicationOffset,
        .peers = std::clamp<qint64>(facts.replicas, 0, mostReplicas) + (facts.role == "slave" ? 1 : 0),
        .receivedFrom = facts.receivedFrom,
        .receivedUntil = facts.receivedUntil,
        .supervisor = facts.supervisor };
    return { {}, facts.runId, facts.replicationId, facts.formerReplicationId, state };
}

} // namespace lockscope
