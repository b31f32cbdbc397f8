// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/clients/workerlinks.h"

#include "redis/link/linkoptions.h"
#include "redis/link/retire.h"

#include <algorithm>
#include <iterator>

namespace lockscope {

namespace {

ConnectionOptions withQuickReturn(ConnectionOptions options)
{
    options.backoffFirst = Milliseconds(10);
    options.backoffLimit = Milliseconds(100);
    return options;
}

} // namespace

WorkerLinks::WorkerLinks(const RunPlan& plan, int connections, std::function<void(const PubSubMessage&)> onMessage)
    : m_plan(plan)
    , m_connections(connections)
    , m_gate(std::make_shared<const CommandGate>(false))
    , m_onMessage(std::move(onMessage))
    , m_routes(plan.routes)
{
}

WorkerLinks::~WorkerLinks() { close(); }

void WorkerLinks::open()
{
    const bool usesAll = m_plan.strategy->facts().usesQuorum || m_routes.isCluster();
    const size_t count = usesAll ? m_routes.nodes.size() : 1;
    m_missing = int(count) * m_connections + (m_plan.wantsWakeUps ? 1 : 0);
    for (size_t node = 0; node < count; ++node)
        m_links.push_back(openLinks(m_routes.nodes[node].door));
    if (m_plan.wantsWakeUps)
        openSubscriber();
}

WorkerLinks::Links WorkerLinks::openLinks(const ConnectionSpec& door)
{
    Links links;
    for (int i = 0; i < m_connections; ++i) {
        links.push_back(std::make_unique<Connection>(
            door, m_gate, withQuickReturn(linkOptions("lockscope-lab", m_plan.config.timeout))));
        Connection* const link = links.back().get();
        connect(link, &Connection::ready, this, [this, link] { onLinkReady(*link); });
        connect(link, &Connection::lost, this, &WorkerLinks::noteFault);
        link->open();
    }
    return links;
}

// Any node of a cluster will do: they pass messages on to each other.
void WorkerLinks::openSubscriber()
{
    const auto master = std::ranges::find_if(m_routes.nodes, &LabRoutes::Node::isMaster);
    if (master == m_routes.nodes.end() || (m_subscriber && master->door == m_subscribedAt))
        return;
    retire(m_subscriber);
    m_subscribedAt = master->door;
    ConnectionOptions options;
    options.clientName = "lockscope-lab";
    m_subscriber = std::make_unique<Subscriber>(m_subscribedAt, m_gate, withQuickReturn(std::move(options)));
    m_subscriber->setMessageHandler(m_onMessage);
    connect(m_subscriber.get(), &Subscriber::subscribed, this, &WorkerLinks::checkReady);
    connect(m_subscriber.get(), &Subscriber::lost, this, &WorkerLinks::noteFault);
    m_subscriber->open({ m_plan.prefix + "wake:*" });
}

// First on every link, also on one that came back: a restarted server has forgotten the scripts.
void WorkerLinks::onLinkReady(Connection& connection)
{
    for (const LuaScript* script : m_plan.strategy->scripts())
        connection.send({ "SCRIPT", "LOAD", script->source() }, [this](Result<ReplyView> reply) {
            if (!reply)
                noteFault(reply.error());
        });
    if (!m_hasBegun)
        connection.send({ "PING" }, [this](const Result<ReplyView>& reply) {
            if (reply)
                checkReady();
        });
}

void WorkerLinks::noteFault(const Error& error)
{
    if (!m_hasBegun)
        Q_EMIT failed(error);
}

void WorkerLinks::checkReady()
{
    if (!m_hasBegun && --m_missing == 0)
        Q_EMIT ready();
}

void WorkerLinks::follow(const LabRoutes& routes)
{
    m_routes = routes;
    m_links.resize(m_routes.nodes.size());
    Links former;
    for (size_t node = 0; node < m_links.size(); ++node) {
        const ConnectionSpec& door = m_routes.nodes[node].door;
        if (!m_links[node].empty() && m_links[node].front()->spec() == door)
            continue;
        std::move(m_links[node].begin(), m_links[node].end(), std::back_inserter(former));
        m_links[node] = openLinks(door);
    }
    // Whoever hears that an answer is lost may send again at once: all new links are there by now.
    for (std::unique_ptr<Connection>& link : former)
        retire(link);
    for (size_t node = 0; node < m_links.size(); ++node)
        setOpen(m_links[node], m_routes.nodes[node].isMaster);
    if (m_plan.wantsWakeUps)
        openSubscriber();
}

void WorkerLinks::setOpen(const Links& links, bool isOpen)
{
    for (const std::unique_ptr<Connection>& link : links) {
        if (!isOpen)
            link->close();
        else if (link->state() == Connection::State::Closed)
            link->open();
    }
}

void WorkerLinks::cutOneToEach(quint32 chooser)
{
    for (const Links& links : m_links) {
        Connection& victim = *links[chooser % links.size()];
        victim.close();
        victim.open();
    }
}

void WorkerLinks::close()
{
    blockSignals(true);
    m_links.clear();
    m_subscriber.reset();
}

} // namespace lockscope

#include "moc_workerlinks.cpp"
