// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/clients/clustersender.h"

#include "base/async/singleshot.h"

namespace lockscope {

namespace {

constexpr Milliseconds pauseLength { 20 };
constexpr int mostRedirects = 3; // in a row: while a slot changes hands two nodes may point to each other

/// Refused as the cluster stands, or never sent; a lost write is OutcomeUnknown.
bool hasNotRun(const Error& error)
{
    return error.kind == ErrorKind::Loading || error.kind == ErrorKind::ConnectionLost
        || error.kind == ErrorKind::Cancelled;
}

/// By which a redirect that names no host is read.
TopologyMap mastersOf(const LabRoutes& routes)
{
    TopologyMap map;
    for (const LabRoutes::Node& node : routes.nodes) {
        if (node.isMaster)
            map.masters.emplace_back().spec.endpoints = { node.address };
    }
    return map;
}

} // namespace

ClusterSender::ClusterSender(WorkerLinks& links, Milliseconds patience)
    : m_links(links)
    , m_patience(patience)
{
    setUpSingleShot(m_pause, pauseLength, this, [this] {
        for (std::unique_ptr<Errand>& errand : std::exchange(m_waiting, {}))
            depart(std::move(errand));
    });
}

void ClusterSender::send(quint32 client, QByteArrayView key, const Command& command, ReplyHandler handler)
{
    auto errand = std::make_unique<Errand>();
    errand->client = client;
    errand->slot = clusterSlotOf(key);
    errand->until = steadyNow() + m_patience;
    errand->command = command;
    errand->handler = std::move(handler);
    depart(std::move(errand));
}

void ClusterSender::depart(std::unique_ptr<Errand> errand)
{
    const int node = m_links.routes().nodeOfSlot[errand->slot];
    if (node >= 0)
        sendTo(node, false, std::move(errand));
    else
        read(node, std::move(errand), fail(ErrorKind::Loading));
}

void ClusterSender::sendTo(int node, bool asks, std::unique_ptr<Errand> errand)
{
    Connection& link = m_links.at(node, errand->client);
    if (asks)
        link.send({ "ASKING" }, [](const Result<ReplyView>&) {});
    const Command& command = errand->command; // lives as long as the handler that gets the errand
    link.send(command, [this, node, errand = std::move(errand)](Result<ReplyView> reply) mutable {
        read(node, std::move(errand), std::move(reply));
    });
}

void ClusterSender::read(int node, std::unique_ptr<Errand> errand, Result<ReplyView> reply)
{
    const bool isOverdue = steadyNow() >= errand->until;
    if (reply || isOverdue)
        return errand->handler(std::move(reply));
    if (node >= 0) {
        const LabRoutes& routes = m_links.routes();
        if (const auto where = redirectOf(reply.error(), routes.nodes[size_t(node)].address, mastersOf(routes)))
            return lead(*where, std::move(errand));
    }
    if (hasNotRun(reply.error()))
        return wait(std::move(errand));
    errand->handler(std::move(reply));
}

void ClusterSender::lead(const Redirect& redirect, std::unique_ptr<Errand> errand)
{
    const int node = m_links.routes().indexOf(redirect.to);
    if (node < 0)
        Q_EMIT unknownNodeNamed(redirect.to);
    else if (!redirect.ask)
        m_links.learn(redirect.slot, node);
    if (node < 0 || ++errand->redirects > mostRedirects)
        return wait(std::move(errand));
    sendTo(node, redirect.ask, std::move(errand));
}

void ClusterSender::wait(std::unique_ptr<Errand> errand)
{
    errand->redirects = 0;
    m_waiting.push_back(std::move(errand));
    if (!m_pause.isActive())
        m_pause.start();
}

} // namespace lockscope

#include "moc_clustersender.cpp"
