// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/kube/kuberoute.h"

#include "redis/redistext.h"

#include <QHostAddress>
#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

constexpr quint16 usualRedisPort = 6379;
constexpr quint16 usualSentinelPort = 26379;
constexpr quint16 usualExporterPort = 9121;

bool isExporterPort(const KubePort& port)
{
    return port.number != usualRedisPort
        && (port.number == usualExporterPort || port.name.contains(u"metrics") || port.name.contains(u"exporter")
            || port.name.contains(u"prometheus"));
}

/// The port of the pod to which a port of its service leads. The pod need not declare it.
KubePort containerPortOf(const KubePort& port, const KubePod& pod)
{
    const auto named = std::ranges::find(pod.ports, port.target, &KubePort::name);
    if (!port.target.isEmpty() && named != pod.ports.end())
        return *named;
    const quint16 number = port.target.toUShort() == 0 ? port.number : port.target.toUShort();
    const auto numbered = std::ranges::find(pod.ports, number, &KubePort::number);
    return numbered != pod.ports.end() ? *numbered : KubePort { port.target, number, {} };
}

bool isSelectedBy(const KubePod& pod, const KubeService& service)
{
    for (auto label = service.selector.cbegin(); label != service.selector.cend(); ++label) {
        if (pod.labels.value(label.key()) != label.value())
            return false;
    }
    return !service.selector.isEmpty();
}

/// Reading the workload itself would require another permission, so its pods are recognized by their owners. A pod
/// without an owner is recognized by the name that the controller would have given it.
bool belongsToWorkload(const KubePod& pod, const KubeTarget& target)
{
    if (target.kind == KubeTarget::Kind::Pod)
        return pod.name == target.name;
    const QString owner = pod.ownerKind.isEmpty() ? pod.name.section(u'-', 0, -2) : pod.ownerName;
    if (target.kind == KubeTarget::Kind::StatefulSet)
        return owner == target.name && (pod.ownerKind.isEmpty() || pod.ownerKind == u"StatefulSet");
    return owner.section(u'-', 0, -2) == target.name && (pod.ownerKind.isEmpty() || pod.ownerKind == u"ReplicaSet");
}

class KubeRouter {
public:
    KubeRouter(const KubeInventory& inventory, const KubeTarget& target, const Endpoint& endpoint)
        : m_inventory(inventory)
        , m_target(target)
        , m_host(endpoint.host.toLower())
        , m_port(endpoint.port)
    {
        if (m_host.endsWith(u'.'))
            m_host.chop(1);
        if (const QHostAddress address(m_host); !address.isNull())
            m_host = address.toString();
    }

    [[nodiscard]] Result<KubeRoute> route() const;

private:
    /// A ready pod if there is one: a Redis pod that loads its data or fails its probe is still worth reaching.
    template <typename Test> [[nodiscard]] const KubePod* runningPod(Test isWanted) const
    {
        const KubePod* found = nullptr;
        for (const KubePod& pod : m_inventory.pods) {
            if (pod.isRunning && isWanted(pod) && (!found || (pod.isReady && !found->isReady)))
                found = &pod;
        }
        return found;
    }
    [[nodiscard]] bool isHost(const QString& localName) const;
    [[nodiscard]] bool isAddressOf(const KubePod& pod) const;
    [[nodiscard]] Result<const KubeService*> targetService() const;
    [[nodiscard]] Result<const KubePod*> targetPod() const;
    [[nodiscard]] Result<const KubePod*> podOf(const KubeService& service) const;
    [[nodiscard]] Result<KubePort> defaultPort(const QList<KubePort>& declared) const;
    [[nodiscard]] Result<KubeRoute> toPod(const KubePod& pod) const;
    [[nodiscard]] Result<KubeRoute> toService(const KubeService& service) const;
    [[nodiscard]] Result<KubeRoute> toTarget() const;
    [[nodiscard]] std::unexpected<Error> noPod(const QString& what) const;

    const KubeInventory& m_inventory;
    const KubeTarget& m_target;
    QString m_host;
    const quint16 m_port;
};

/// Whether the host is this name of the namespace, with any part of the DNS search path.
bool KubeRouter::isHost(const QString& localName) const
{
    const QString qualified = localName + u'.' + m_target.space;
    return m_host == localName || m_host == qualified || m_host == QString(qualified + u".svc")
        || m_host.startsWith(qualified + u".svc.");
}

bool KubeRouter::isAddressOf(const KubePod& pod) const
{
    if (m_host == pod.name || (!pod.dnsName.isEmpty() && isHost(pod.dnsName)))
        return true;
    // All pods on the network of one node have the same address.
    if (pod.usesHostNetwork && std::ranges::find(pod.ports, m_port, &KubePort::number) == pod.ports.end())
        return false;
    const bool isOfNamespace = m_host.contains(u'.' + m_target.space + u".pod") || isHost(m_host.section(u'.', 0, 1));
    return std::ranges::any_of(pod.addresses, [&](QString address) {
        return m_host == address
            || (isOfNamespace && m_host.section(u'.', 0, 0) == address.replace(u'.', u'-').replace(u':', u'-'));
    });
}

std::unexpected<Error> KubeRouter::noPod(const QString& what) const
{
    return fail(
        ErrorKind::Connect, RedisText::tr("no running pod matches %1 in the namespace %2").arg(what, m_target.space));
}

Result<const KubeService*> KubeRouter::targetService() const
{
    const auto service = std::ranges::find(m_inventory.services, m_target.name, &KubeService::name);
    if (service == m_inventory.services.end())
        return fail(ErrorKind::Connect,
            RedisText::tr("the namespace %1 has no service named %2").arg(m_target.space, m_target.name));
    return &*service;
}

Result<const KubePod*> KubeRouter::podOf(const KubeService& service) const
{
    if (service.selector.isEmpty())
        return fail(ErrorKind::Kube,
            RedisText::tr(
                "the service %1 selects no pods. Specify a pod as the target, and put the service's address in the URI")
                .arg(service.name));
    const KubePod* pod = runningPod([&service](const KubePod& one) { return isSelectedBy(one, service); });
    return pod ? Result<const KubePod*>(pod) : noPod(QStringLiteral("svc/") + service.name);
}

Result<const KubePod*> KubeRouter::targetPod() const
{
    if (m_target.kind == KubeTarget::Kind::Service)
        return targetService().and_then([this](const KubeService* service) { return podOf(*service); });
    const KubePod* pod = runningPod([this](const KubePod& one) { return belongsToWorkload(one, m_target); });
    return pod ? Result<const KubePod*>(pod) : noPod(m_target.resource());
}

Result<KubePort> KubeRouter::defaultPort(const QList<KubePort>& declared) const
{
    QList<KubePort> ports = declared;
    ports.removeIf(isExporterPort);
    if (const KubePort* port = redisPortOf(ports))
        return *port;
    if (ports.size() <= 1)
        return ports.value(0, { {}, usualRedisPort, {} });
    return fail(ErrorKind::Kube,
        RedisText::tr("%1 has several ports, and their names do not indicate which one is for Redis. Specify the port "
                      "in a URI, such as redis://%2:%3")
            .arg(m_target.resource(), m_host, QString::number(ports.first().number)));
}

Result<KubeRoute> KubeRouter::toPod(const KubePod& pod) const
{
    if (m_port != 0)
        return KubeRoute { pod.name, m_port };
    return defaultPort(pod.ports).transform([&pod](const KubePort& port) {
        return KubeRoute { pod.name, port.number };
    });
}

Result<KubeRoute> KubeRouter::toService(const KubeService& service) const
{
    const Result<const KubePod*> pod = podOf(service);
    if (!pod)
        return fail(pod.error());
    QList<KubePort> candidates = service.ports;
    candidates.removeIf(
        [&pod](const KubePort& port) { return isExporterPort(port) || isExporterPort(containerPortOf(port, **pod)); });
    // The name of a headless service resolves to the pod, so the service maps no port. Some operators list only the
    // exporter's port in the service.
    if (m_port != 0 ? service.addresses.isEmpty() : candidates.isEmpty())
        return toPod(**pod);
    const auto given = std::ranges::find(service.ports, m_port, &KubePort::number);
    if (m_port != 0 && given == service.ports.end())
        return fail(ErrorKind::Kube, RedisText::tr("the service %1 has no port %2").arg(service.name).arg(m_port));
    const Result<KubePort> port = m_port == 0 ? defaultPort(candidates) : Result<KubePort>(*given);
    if (!port)
        return fail(port.error());
    return KubeRoute { (*pod)->name, containerPortOf(*port, **pod).number };
}

Result<KubeRoute> KubeRouter::toTarget() const
{
    if (m_port == 0 && m_target.kind == KubeTarget::Kind::Service)
        return targetService().and_then([this](const KubeService* service) { return toService(*service); });
    return targetPod().and_then([this](const KubePod* pod) { return toPod(*pod); });
}

Result<KubeRoute> KubeRouter::route() const
{
    if (m_port == 0 || m_host == u"localhost" || m_host == u"127.0.0.1" || m_host == u"::1")
        return toTarget();
    for (const KubeService& service : m_inventory.services) {
        if (!service.selector.isEmpty() && (isHost(service.name) || service.addresses.contains(m_host)))
            return toService(service);
    }
    if (const KubePod* pod = runningPod([this](const KubePod& one) { return isAddressOf(one); }))
        return KubeRoute { pod->name, m_port };
    if (m_target.kind != KubeTarget::Kind::Service && m_host == m_target.name)
        return toTarget();
    // The DNS name of a pod that is being replaced: a relay could not reach it either.
    for (const KubeService& service : m_inventory.services) {
        if (!service.selector.isEmpty() && isHost(m_host.section(u'.', 0, 0) + u'.' + service.name))
            return noPod(m_host);
    }
    // Servers announce hosts, and this one becomes an argument of the relay.
    static const QRegularExpression plainHost(QStringLiteral("\\A[a-z0-9][-a-z0-9._]*\\z|\\A[0-9a-f:.]+\\z"));
    if (!plainHost.match(m_host).hasMatch())
        return fail(ErrorKind::Kube, RedisText::tr("the host name contains an invalid character"));
    return targetPod().transform([this](const KubePod* pod) { return KubeRoute { pod->name, m_port, true }; });
}

} // namespace

const KubePort* redisPortOf(const QList<KubePort>& ports)
{
    static const QRegularExpression redisName(QStringLiteral("\\A(tcp-|tls-)?(redis|valkey)(-tls|-port|-client)?\\z"));
    const auto rankOf = [](const KubePort& port) {
        if (port.number == usualRedisPort)
            return 3;
        if (redisName.match(port.name).hasMatch() || port.target.toUShort() == usualRedisPort)
            return 2;
        return port.number == usualSentinelPort || port.name.contains(u"sentinel") ? 1 : 0;
    };
    const auto best = std::ranges::max_element(ports, {}, rankOf);
    return best == ports.end() || rankOf(*best) == 0 ? nullptr : &*best;
}

Result<KubeRoute> findKubeRoute(const KubeInventory& inventory, const KubeTarget& target, const Endpoint& endpoint)
{
    return KubeRouter(inventory, target, endpoint).route();
}

} // namespace lockscope
