// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/connectionuri.h"

#include <vector>

namespace lockscope {

/// Where the clients of a run find its servers, as of one moment. A value: threads get a new one when masters change.
struct LabRoutes {
    struct Node {
        ConnectionSpec door; ///< where the clients connect: the proxy's door, or the server itself
        Endpoint address; ///< the server's own: what the answers of a cluster call it
        bool isMaster = true; ///< false: another server has taken its place
    };
    std::vector<Node> nodes; ///< a server keeps its number for the whole run; behind Sentinel the master is the first
    std::vector<qint16> nodeOfSlot; ///< of a cluster, -1 where nobody serves it; empty for all others

    [[nodiscard]] bool isCluster() const { return !nodeOfSlot.empty(); }
    /// -1: none of the nodes.
    [[nodiscard]] int indexOf(const Endpoint& address) const
    {
        for (size_t i = 0; i < nodes.size(); ++i) {
            if (nodes[i].address == address)
                return int(i);
        }
        return -1;
    }
};

} // namespace lockscope
