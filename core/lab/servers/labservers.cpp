// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/servers/labservers.h"

#include "lab/model/fault.h"

#include <algorithm>

namespace lockscope {

namespace {

LabServer::Needs needsOf(const StressConfig& config)
{
    LabServer::Needs needs { config.proxied, config.proxied && config.isSandbox() };
    for (const FaultSpec& spec : config.faults) {
        needs.proxy = needs.proxy || faultNeedsProxy(config, spec);
        needs.replica = needs.replica || findFault(spec.name)->facts().needsReplica;
    }
    // An adapter gets one TCP address that stays valid through failovers.
    for (const ConnectionSpec& server : config.servers) {
        const bool isIndirect = server.topology == Topology::Sentinel
            || (server.topology == Topology::Standalone && server.link == LinkKind::Unix);
        needs.proxy = needs.proxy || (config.usesAdapter() && isIndirect);
    }
    return needs;
}

QString nameOf(Topology topology)
{
    return topology == Topology::Sentinel ? QStringLiteral("sentinel")
        : topology == Topology::Cluster   ? QStringLiteral("cluster")
                                          : QStringLiteral("standalone");
}

} // namespace

LabServers::LabServers(const StressConfig& config)
    : m_config(config)
{
}

void LabServers::open(UniqueFunction<void(Status)> handler)
{
    m_opened = std::move(handler);
    m_needs = needsOf(m_config);
    if (m_config.isFollowed())
        findMasters();
    else
        openFixed();
}

void LabServers::openFixed()
{
    for (const ConnectionSpec& spec : m_config.servers) {
        const int count = spec.serverCount();
        for (int i = 0; i < count; ++i) {
            if (Status added = add(spec); !added)
                return finishOpening(std::move(added));
        }
    }
    probeAll();
}

void LabServers::findMasters()
{
    TopologyOptions options;
    options.clientName = "lockscope-lab-control";
    options.timeout = m_config.timeout;
    Result<std::unique_ptr<ServerTopology>> topology
        = ServerTopology::make(m_config.servers, std::make_shared<const CommandGate>(false), std::move(options));
    if (!topology)
        return finishOpening(fail(topology.error()));
    m_topology = std::move(*topology);
    connect(m_topology.get(), &ServerTopology::changed, this, &LabServers::onMap);
    connect(
        m_topology.get(), &ServerTopology::failed, this, [this](const Error& error) { finishOpening(fail(error)); });
    QTimer::singleShot(m_config.timeout, this, [this] {
        if (!m_map.isKnown())
            finishOpening(fail(m_topology->error().value_or(makeError(ErrorKind::Timeout))));
    });
    m_topology->start();
}

Status LabServers::add(const ConnectionSpec& spec)
{
    Result<std::unique_ptr<LabServer>> server = LabServer::make(spec, m_needs, m_config.timeout);
    if (!server)
        return fail(server.error());
    m_routes.nodes.push_back({ (*server)->clientSpec(), (*server)->address() });
    if (m_topology)
        connect(server->get(), &LabServer::lost, m_topology.get(), &ServerTopology::refresh);
    m_servers.push_back(std::move(*server));
    return {};
}

void LabServers::probeAll()
{
    for (const FaultSpec& fault : m_config.faults) {
        if (Status usable = checkFaultNode(fault, count()); !usable)
            return finishOpening(std::move(usable));
    }
    for (const auto& server : m_servers) {
        // A master that joins meanwhile is probed by itself.
        server->probe([this, wanted = count()](Status status) {
            if (!status || ++m_probed == wanted)
                finishOpening(std::move(status));
        });
    }
}

void LabServers::finishOpening(Status status)
{
    if (UniqueFunction<void(Status)> handler = std::exchange(m_opened, {}))
        handler(std::move(status));
}

// While the run goes on.
void LabServers::join(const ConnectionSpec& spec)
{
    if (const Status added = add(spec); !added)
        return qWarning("%s", qPrintable(added.error().detail));
    m_servers.back()->probe([](const Status&) {});
}

void LabServers::welcome(const Endpoint& address)
{
    if (m_routes.indexOf(address) >= 0)
        return;
    join(memberSpec(m_config.servers.first(), address));
    Q_EMIT moved();
}

void LabServers::onMap()
{
    const bool isFirst = !m_map.isKnown();
    const TopologyMap& map = m_topology->map();
    if (isFirst) {
        for (const MasterNode& master : map.masters) {
            if (Status added = add(master.spec); !added)
                return finishOpening(std::move(added));
        }
    }
    if (map.kind == Topology::Cluster)
        followCluster();
    else if (!isFirst)
        followSentinel();
    m_map = map;
    if (isFirst)
        probeAll();
    else
        Q_EMIT moved();
}

void LabServers::followSentinel()
{
    const ConnectionSpec& master = m_topology->map().masters.first().spec;
    LabServer& server = at(0);
    Q_EMIT failedOver(0, server.lostSince().value_or(steadyNow()), master.endpoint().text());
    server.moveTo(master);
    m_routes.nodes.front() = { server.clientSpec(), server.address() };
}

void LabServers::followCluster()
{
    const TopologyMap& map = m_topology->map();
    noteFailovers();
    std::vector<qint16> nodes; // by master
    for (const MasterNode& master : map.masters) {
        if (m_routes.indexOf(master.spec.endpoint()) < 0)
            join(master.spec);
        nodes.push_back(qint16(m_routes.indexOf(master.spec.endpoint())));
    }
    // One that has never been in the map is on its way into it.
    for (LabRoutes::Node& node : m_routes.nodes)
        node.isMaster = map.indexOf(node.address) >= 0 || (node.isMaster && m_map.indexOf(node.address) < 0);
    m_routes.nodeOfSlot.resize(map.slotOwners.size());
    std::transform(map.slotOwners.begin(), map.slotOwners.end(), m_routes.nodeOfSlot.begin(),
        [&nodes](qint16 master) { return master < 0 ? qint16(-1) : nodes[size_t(master)]; });
}

// A master that is gone, and whose slots belong to one that was none: else they have been moved.
void LabServers::noteFailovers()
{
    const TopologyMap& map = m_topology->map();
    for (qsizetype i = 0; i < m_map.masters.size(); ++i) {
        const Endpoint& former = m_map.masters.at(i).spec.endpoint();
        const auto slot = std::find(m_map.slotOwners.begin(), m_map.slotOwners.end(), qint16(i));
        if (map.indexOf(former) >= 0 || slot == m_map.slotOwners.end())
            continue;
        const int heir = map.slotOwners[size_t(slot - m_map.slotOwners.begin())];
        if (heir < 0 || m_map.indexOf(map.masters.at(heir).spec.endpoint()) >= 0)
            continue;
        const int node = m_routes.indexOf(former);
        const SteadyTime since = at(node).lostSince().value_or(steadyNow());
        Q_EMIT failedOver(node, since, map.masters.at(heir).name());
    }
}

QList<QMap<QString, QString>> LabServers::facts() const
{
    QList<QMap<QString, QString>> all;
    for (const auto& server : m_servers) {
        all.append(server->facts());
        all.last().insert(QStringLiteral("topology"), nameOf(m_map.kind));
    }
    return all;
}

void LabServers::sweep(const QByteArray& prefix, KeySweeper::Handler handler)
{
    m_prefix = prefix;
    m_sweptHandler = std::move(handler);
    m_left = 0;
    m_swept = 0;
    // A key that is on its way from one node to another slips by, once.
    m_sweepsLeft = m_routes.isCluster() ? 2 : 1;
    sweepNext();
}

void LabServers::sweepNext()
{
    while (m_swept < count() && !m_routes.nodes[size_t(m_swept)].isMaster)
        ++m_swept;
    if (m_swept == count() && --m_sweepsLeft > 0) {
        m_left = 0;
        m_swept = 0;
        return sweepNext();
    }
    if (m_swept == count())
        return std::exchange(m_sweptHandler, {})(std::move(m_left));
    at(m_swept++).sweep(m_prefix, m_routes.isCluster(), [this](Result<qint64> left) {
        if (left && m_left)
            *m_left += *left;
        else if (!left)
            m_left = std::move(left);
        // Not from the sweeper's own call.
        QMetaObject::invokeMethod(this, &LabServers::sweepNext, Qt::QueuedConnection);
    });
}

} // namespace lockscope

#include "moc_labservers.cpp"
