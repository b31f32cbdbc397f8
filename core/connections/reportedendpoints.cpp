// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/reportedendpoints.h"

#include "redis/serverfacts.h"
#include "redis/servertroubles.h"
#include "redis/topology/replicationfacts.h"

#include <QHostAddress>
#include <QNetworkInterface>
#include <QSysInfo>

namespace lockscope {

bool namesOwnMachine(const QString& host)
{
    return host.isEmpty() || host.compare(u"localhost", Qt::CaseInsensitive) == 0 || QHostAddress(host).isLoopback();
}

Endpoint reportedEndpoint(const QString& host, quint16 port, const Endpoint& asked)
{
    if (!namesOwnMachine(host))
        return { host, port, {}, asked.via };
    return { asked.path.isEmpty() ? asked.host : QStringLiteral("127.0.0.1"), port, {}, asked.via };
}

QList<Endpoint> endpointsInInfo(QByteArrayView info, const Endpoint& asked)
{
    QList<Endpoint> found;
    const auto port = quint16(infoNumber(info, "tcp_port", 0));
    if (port != 0 && !asked.path.isEmpty()) {
        found += reportedEndpoint({}, port, asked);
        if (asked.via.isEmpty()) {
            found += Endpoint { QSysInfo::machineHostName(), port, {} };
            for (const QList<QHostAddress> own = QNetworkInterface::allAddresses(); const QHostAddress& address : own)
                found += Endpoint { address.toString(), port, {} };
        }
    }

    if (const std::optional<Endpoint> master = masterOf(info))
        found += reportedEndpoint(master->host, master->port, asked);
    for (const ReplicationFacts facts = replicationFacts(info); const auto& replica : facts.replicas)
        found += reportedEndpoint(replica.endpoint.host, replica.endpoint.port, asked);
    // Replicas that listen only on a socket would all look alike.
    found.removeIf([](const Endpoint& endpoint) { return endpoint.port == 0; });
    return found;
}

/// The second word of each line of CLUSTER NODES is `IP:PORT@BUSPORT,NAME`.
QList<Endpoint> endpointsInClusterNodes(QByteArrayView nodes, const Endpoint& asked)
{
    QList<Endpoint> found;
    for (const QStringList lines = QString::fromUtf8(nodes).split(u'\n'); const QString& line : lines) {
        const QString place = line.section(u' ', 1, 1);
        const QString address = place.section(u',', 0, 0).section(u'@', 0, 0);
        const qsizetype colon = address.lastIndexOf(u':');
        const quint16 port = address.mid(colon + 1).toUShort();
        if (colon < 0 || port == 0)
            continue;

        found += reportedEndpoint(address.left(colon), port, asked);
        if (const QString name = place.section(u',', 1, 1); !name.isEmpty())
            found += reportedEndpoint(name, port, asked);
    }
    return found;
}

} // namespace lockscope
