// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/recordedreplication.h"

namespace lockscope {

WatchStatus RecordedReplication::recordable(WatchStatus status)
{
    m_nodes.resize(status.nodes.size());
    for (qsizetype i = 0; i < m_nodes.size(); ++i) {
        Node& recorded = m_nodes[i];
        NodeStatus& node = status.nodes[i];
        const ServerIdentity& before = recorded.server;
        ServerIdentity& now = node.identity;

        const bool hasChanged = node.link != recorded.link || now.runId != before.runId
            || now.replicationId != before.replicationId || now.replication.peers != before.replication.peers;
        // The first write after a replica has left shows that this server is still a master.
        const bool isFirstWrite = recorded.awaitsWrite && now.replication.offset != before.replication.offset;
        if (hasChanged || isFirstWrite)
            recorded = { now, node.link, hasChanged };
        else
            now.replication = before.replication;
    }
    return status;
}

} // namespace lockscope
