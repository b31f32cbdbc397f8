// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/watchstatus.h"

namespace lockscope {

/// Chooses the replication states that a recording stores. Each INFO reply has a new one, but only those around a
/// change of the server, its connection or its replicas tell a failover from a copy. No I/O; one thread.
class RecordedReplication {
public:
    /// Each status of one watch, in order. Returns it with the previous states of the nodes that have no such change.
    [[nodiscard]] WatchStatus recordable(WatchStatus status);

private:
    struct Node {
        ServerIdentity server {};
        LinkState link = LinkState::Closed;
        bool awaitsWrite = false; ///< the offset has not moved since the latest change
    };

    QList<Node> m_nodes;
};

} // namespace lockscope
