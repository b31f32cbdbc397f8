// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/topology/neighbourcheck.h"

#include "errors/diagnosis.h"
#include "redis/link/linkoptions.h"
#include "redis/topology/clustertopology.h"

#include <QPointer>

namespace lockscope {

namespace {

constexpr qsizetype mostKnocks = 3;

/// The masters but the node `self`, by CLUSTER SLOTS.
QList<Endpoint> otherMasters(const ReplyView& ranges, QByteArrayView self, const Endpoint& asked)
{
    QList<Endpoint> places;
    for (const ReplyView range : ranges) {
        if (range.size() < 3 || range.at(2).at(2).bytes() == self)
            continue;
        const Endpoint place = clusterNodeEndpoint(range.at(2), asked);
        if (!places.contains(place))
            places += place;
    }
    return places;
}

} // namespace

NeighbourCheck::NeighbourCheck(Connection& node, Milliseconds patience, Handler handler)
    : Inquiry(node, patience, false, std::move(handler))
{
    ask(node);
}

void NeighbourCheck::ask(Connection& node)
{
    const auto self = std::make_shared<QByteArray>();
    node.send({ "CLUSTER", "MYID" }, [self](const Result<ReplyView>& reply) {
        if (reply)
            *self = reply->toByteArray();
    });
    node.send({ "CLUSTER", "SLOTS" }, [guard = QPointer(this), &node, self](const Result<ReplyView>& reply) {
        if (!guard)
            return;
        const QList<Endpoint> places
            = reply && !self->isEmpty() ? otherMasters(*reply, *self, node.spec().endpoint()) : QList<Endpoint>();
        if (places.isEmpty())
            guard->finish(false);
        else
            guard->knock(node, places.mid(0, mostKnocks));
    });
}

void NeighbourCheck::knock(const Connection& node, const QList<Endpoint>& places)
{
    m_awaited = places.size();
    const auto gate = std::make_shared<const CommandGate>(true);
    for (const Endpoint& place : places) {
        ConnectionSpec spec = node.spec();
        spec.endpoints = { place };
        m_neighbours.push_back(
            std::make_unique<Connection>(spec, gate, oneTryOptions("lockscope-topology", patience())));
        const Connection* neighbour = m_neighbours.back().get();
        connect(neighbour, &Connection::ready, this, [this] { finish(true); });
        connect(neighbour, &Connection::lost, this, [this] {
            if (--m_awaited == 0)
                finish(false);
        });
    }
    for (const auto& neighbour : m_neighbours)
        neighbour->open();
}

void checkAddress(Connection& connection, const ServerFacts& facts, bool leadsOn, Milliseconds patience,
    UniqueFunction<void(std::optional<Error>)> handler)
{
    for (const Error& trouble : facts.troubles) {
        if (trouble.trouble == Trouble::Sentinel)
            return handler(trouble);
        if (trouble.trouble == Trouble::ClusterNode && leadsOn) {
            new NeighbourCheck(connection, patience, [trouble, handler = std::move(handler)](bool isReached) mutable {
                handler(isReached ? std::optional(trouble) : std::nullopt);
            });
            return;
        }
    }
    handler({});
}

} // namespace lockscope
