// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/inquiry.h"
#include "redis/serverfacts.h"

#include <vector>

namespace lockscope {

/// Whether another master of the cluster that a node belongs to lets us in: behind a forwarded port the node alone can
/// be reached, and the others' addresses lead nowhere. Opens links to some of them that send nothing but the handshake.
class NeighbourCheck final : public Inquiry<bool> {
public:
    /// Who does not answer within `patience` is out of reach.
    NeighbourCheck(Connection& node, Milliseconds patience, Handler handler);

private:
    void ask(Connection& node);
    void knock(const Connection& node, const QList<Endpoint>& places);

    std::vector<std::unique_ptr<Connection>> m_neighbours;
    qsizetype m_awaited = 0;
};

/// Checks whether an address leads elsewhere, for commands that do not start a watch. `facts` are from probeServer().
/// `handler` is called once, possibly before this returns. It receives the error to pass to followedAddress() if the
/// server is a Sentinel, or if `leadsOn` is set and the server is one node of a cluster that can be reached.
void checkAddress(Connection& connection, const ServerFacts& facts, bool leadsOn, Milliseconds patience,
    UniqueFunction<void(std::optional<Error>)> handler);

} // namespace lockscope
