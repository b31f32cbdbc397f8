// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/clusterfixture.h"

#include <QProcess>
#include <QRegularExpression>
#include <QTest>

namespace lockscope {

ClusterFixture::ClusterFixture(int masters, bool withReplicas, const TestAuthority* tls)
    : m_masters(masters)
    , m_tls(tls)
{
    const int count = withReplicas ? 2 * masters : masters;
    for (int i = 0; i < count; ++i)
        addNode();
    for (int i = 0; i < masters; ++i) {
        m_servers.run(i,
            { "CLUSTER", "ADDSLOTSRANGE", QByteArray::number(clusterSlotCount * i / masters),
                QByteArray::number(clusterSlotCount * (i + 1) / masters - 1) });
        m_servers.run(i, { "CLUSTER", "SET-CONFIG-EPOCH", QByteArray::number(i + 1) });
    }
    for (int i = 1; i < count; ++i)
        m_servers.run(0, { "CLUSTER", "MEET", "127.0.0.1", QByteArray::number(m_ports.at(i)), m_busPorts.at(i) });
}

bool ClusterFixture::hasDatabases()
{
    static const bool isSo = [] {
        QProcess server;
        server.start(QStringLiteral("redis-server"), { QStringLiteral("--version") });
        static const QRegularExpression valkey(QStringLiteral("^Valkey server v=([0-9]+)"));
        return server.waitForFinished()
            && valkey.match(QString::fromUtf8(server.readAllStandardOutput())).captured(1).toInt() >= 9;
    }();
    return isSo;
}

void ClusterFixture::addNode()
{
    const quint16 bus = freeLoopbackPort();
    m_busPorts += QByteArray::number(bus);
    SandboxServer::Options options;
    options.tcp = !m_tls;
    options.arguments = { QStringLiteral("--cluster-enabled"), QStringLiteral("yes"), QStringLiteral("--cluster-port"),
        QString::number(bus), QStringLiteral("--cluster-node-timeout"), QStringLiteral("1500"),
        QStringLiteral("--repl-diskless-sync-delay"), QStringLiteral("0") };
    if (hasDatabases())
        options.arguments += { QStringLiteral("--cluster-databases"), QStringLiteral("16") };
    const quint16 tlsPort = m_tls ? freeLoopbackPort() : 0;
    if (m_tls)
        options.arguments += m_tls->serverArguments(tlsPort, QStringLiteral("server"))
            + QStringList { QStringLiteral("--tls-cluster"), QStringLiteral("yes"), QStringLiteral("--tls-replication"),
                  QStringLiteral("yes") };
    m_servers.addServer(options);
    m_ports += m_tls ? tlsPort : m_servers.server(m_servers.serverCount() - 1).port();
}

int ClusterFixture::addEmptyMaster()
{
    const int added = m_servers.serverCount();
    addNode();
    m_servers.run(0, { "CLUSTER", "MEET", "127.0.0.1", QByteArray::number(m_ports.last()), m_busPorts.last() });
    const bool isKnown = waitUntilAllSay({ "CLUSTER", "NODES" }, idOf(added))
        && waitUntilAllSay({ "CLUSTER", "INFO" }, "cluster_state:ok");
    if (!isKnown)
        qFatal("the cluster does not take another node");
    return added;
}

bool ClusterFixture::waitUntilAllSay(const QList<QByteArray>& command, const QByteArray& text)
{
    return QTest::qWaitFor(
        [&] {
            for (int i = 0; i < m_servers.serverCount(); ++i) {
                if (!m_servers.run(i, command).text.contains(text))
                    return false;
            }
            return true;
        },
        leastPatienceMs);
}

bool ClusterFixture::waitUntilOk()
{
    const QByteArray known = "cluster_known_nodes:" + QByteArray::number(m_servers.serverCount()) + "\r";
    if (!waitUntilAllSay({ "CLUSTER", "INFO" }, known))
        return false;
    for (int i = m_masters; i < m_servers.serverCount(); ++i) {
        const QByteArray master = idOf(i - m_masters);
        if (!QTest::qWaitFor(
                [&] {
                    return m_servers.run(i, { "CLUSTER", "REPLICATE", master }).text == "OK";
                },
                leastPatienceMs))
            return false;
    }
    const auto synchronised = [this] {
        for (int i = m_masters; i < m_servers.serverCount(); ++i) {
            if (!m_servers.run(i, { "INFO", "replication" }).text.contains("master_link_status:up"))
                return false;
        }
        return true;
    };
    // Until a node has heard of it, a replica is a master without slots to it.
    for (int i = m_masters; i < m_servers.serverCount(); ++i) {
        if (!waitUntilAllSay({ "CLUSTER", "NODES" }, "slave " + idOf(i - m_masters)))
            return false;
    }
    return waitUntilAllSay({ "CLUSTER", "INFO" }, "cluster_state:ok") && QTest::qWaitFor(synchronised, leastPatienceMs);
}

ConnectionSpec ClusterFixture::spec()
{
    ConnectionSpec spec;
    spec.topology = Topology::Cluster;
    for (const int node : { 0, 1 })
        spec.endpoints += Endpoint { QStringLiteral("127.0.0.1"), m_ports.at(node), {} };
    if (m_tls) {
        spec.link = LinkKind::Tls;
        spec.tls.caCertificateFile = m_tls->caFile();
    }
    return spec;
}

QByteArray ClusterFixture::idOf(int node) { return m_servers.run(node, { "CLUSTER", "MYID" }).text; }

QString ClusterFixture::nameOf(int node)
{
    return Endpoint { QStringLiteral("127.0.0.1"), m_ports.at(node), {} }.text();
}

int ClusterFixture::ownerOf(const QByteArray& key) const
{
    const int slot = clusterSlotOf(key);
    for (int i = 0; i < m_masters; ++i) {
        if (slot < clusterSlotCount * (i + 1) / m_masters)
            return i;
    }
    return -1;
}

QByteArray ClusterFixture::keyOn(int owner, const QByteArray& prefix) const
{
    for (int i = 0;; ++i) {
        const QByteArray key = prefix + '{' + QByteArray::number(i) + '}';
        if (ownerOf(key) == owner)
            return key;
    }
}

BlockingClient::Answer ClusterFixture::set(int node, const QByteArray& key, const QByteArray& token, const char* ttlMs)
{
    return m_servers.run(node, { "SET", key, token, "PX", ttlMs });
}

void ClusterFixture::beginMove(int slot, int from, int to)
{
    m_servers.run(to, { "CLUSTER", "SETSLOT", QByteArray::number(slot), "IMPORTING", idOf(from) });
    m_servers.run(from, { "CLUSTER", "SETSLOT", QByteArray::number(slot), "MIGRATING", idOf(to) });
}

void ClusterFixture::moveKeys(int slot, int from, int to)
{
    const auto keys = m_servers.run(from, { "CLUSTER", "GETKEYSINSLOT", QByteArray::number(slot), "1000" });
    for (const auto& key : keys.items) {
        m_servers.run(from, { "MIGRATE", "127.0.0.1", QByteArray::number(m_ports.at(to)), key.text, "0", "5000" });
    }
}

void ClusterFixture::finishMove(int slot, int to)
{
    const QByteArray owner = idOf(to);
    m_servers.run(to, { "CLUSTER", "SETSLOT", QByteArray::number(slot), "NODE", owner });
    for (int i = 0; i < m_servers.serverCount(); ++i)
        m_servers.run(i, { "CLUSTER", "SETSLOT", QByteArray::number(slot), "NODE", owner });
}

} // namespace lockscope
