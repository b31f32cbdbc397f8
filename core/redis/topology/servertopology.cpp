// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/topology/servertopology.h"

#include "redis/redistext.h"
#include "redis/topology/clustertopology.h"
#include "redis/topology/sentineltopology.h"

#include <QCryptographicHash>

namespace lockscope {

namespace {

/// Empty unless the deployment performs failovers. The order of its addresses does not matter.
QByteArray supervisorDigestOf(const ConnectionSpec& deployment)
{
    if (deployment.topology != Topology::Sentinel && deployment.topology != Topology::Cluster)
        return {};

    QStringList names { deployment.sentinelMaster };
    for (const Endpoint& endpoint : deployment.endpoints)
        names += endpoint.text();
    names.sort();

    constexpr qsizetype digestBytes = 6;
    return QCryptographicHash::hash(names.join(u',').toUtf8(), QCryptographicHash::Sha256).first(digestBytes).toHex();
}

} // namespace

namespace {

/// Servers that are what their URIs say.
class FixedTopology final : public ServerTopology {
public:
    explicit FixedTopology(const QList<ConnectionSpec>& specs)
    {
        TopologyMap map;
        for (const ConnectionSpec& spec : specs)
            map.masters.append(MasterNode { spec, {} });
        setMap(std::move(map));
    }
    void start() override { }
    void stop() override { }
};

Status checkGroup(const QList<ConnectionSpec>& specs)
{
    QList<Endpoint> seen;
    for (const ConnectionSpec& spec : specs) {
        if (spec.topology != Topology::Standalone)
            return fail(ErrorKind::NotSupported,
                RedisText::tr("multiple URIs form a Redlock quorum, so each URI must refer to a standalone server, not "
                              "to Sentinel, a cluster or the sandbox"));
        if (seen.contains(spec.endpoint()))
            return fail(ErrorKind::Usage,
                RedisText::tr("%1 is specified twice; the masters in a quorum must all be different")
                    .arg(spec.endpoint().text()));
        seen += spec.endpoint();
    }
    return {};
}

} // namespace

Result<std::unique_ptr<ServerTopology>> ServerTopology::make(
    const QList<ConnectionSpec>& specs, std::shared_ptr<const CommandGate> gate, TopologyOptions options)
{
    if (specs.isEmpty())
        return fail(ErrorKind::Usage, RedisText::tr("no server was specified"));
    const ConnectionSpec& first = specs.first();
    if (specs.size() == 1 && first.topology == Topology::Sentinel)
        return std::make_unique<SentinelTopology>(first, std::move(gate), std::move(options));
    if (specs.size() == 1 && first.topology == Topology::Cluster)
        return std::make_unique<ClusterTopology>(first, std::move(gate), std::move(options));
    if (const Status usable = checkGroup(specs); !usable)
        return fail(usable.error());
    return std::make_unique<FixedTopology>(specs);
}

void ServerTopology::setMap(TopologyMap map)
{
    if (map == m_map)
        return;
    m_map = std::move(map);
    Q_EMIT changed();
}

void ServerTopology::setError(const std::optional<Error>& error)
{
    if (error == m_error)
        return;
    m_error = error;
    Q_EMIT errorChanged();
}

ConnectionSpec memberSpec(const ConnectionSpec& from, const Endpoint& endpoint)
{
    ConnectionSpec spec = from;
    if (from.topology != Topology::Standalone) {
        spec.memberOf = from.topology;
        spec.supervisor = supervisorDigestOf(from);
        spec.toldBy = from.endpoints.contains(endpoint) ? QString() : from.endpoint().text();
    }
    spec.topology = Topology::Standalone;
    spec.endpoints = { endpoint };
    spec.sentinelMaster.clear();
    return spec;
}

} // namespace lockscope

#include "moc_servertopology.cpp"
