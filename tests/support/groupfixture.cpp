// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/groupfixture.h"

#include "errors/errortext.h"

#include <QRandomGenerator>
#include <QSignalSpy>
#include <QTcpServer>

namespace lockscope {

GroupFixture::GroupFixture(int servers, const SandboxServer::Options& options)
{
    for (int i = 0; i < servers; ++i)
        addServer(options);
}

GroupFixture::~GroupFixture() = default;

void GroupFixture::addServer(const SandboxServer::Options& options)
{
    auto server = SandboxServer::start(options);
    if (!server)
        qFatal("%s", qPrintable(errorMessage(server.error())));
    m_clients.push_back(std::make_unique<BlockingClient>((*server)->socketPath()));
    m_servers.push_back(std::move(*server));
}

BlockingClient::Answer GroupFixture::run(int index, const QList<QByteArray>& arguments)
{
    BlockingClient& client = *m_clients.at(size_t(index));
    if (!client.isConnected())
        client.reconnect();
    return client.run(arguments);
}

void GroupFixture::runAll(const QList<QByteArray>& arguments)
{
    for (int i = 0; i < serverCount(); ++i)
        run(i, arguments);
}

QList<ConnectionSpec> GroupFixture::specs() const
{
    QList<ConnectionSpec> specs;
    for (const auto& server : m_servers)
        specs.append(server->spec());
    return specs;
}

void GroupFixture::watch(const QList<ConnectionSpec>& specs, WatchOptions options)
{
    stopWatching();
    m_mirror = {};
    const auto gate = std::make_shared<const CommandGate>();
    TopologyOptions how;
    how.follow = options.follow;
    how.timeout = options.commandTimeout;
    auto made = ServerTopology::make(specs, gate, how);
    if (!made)
        qFatal("%s", qPrintable(errorMessage(made.error())));
    m_topology = std::move(*made);
    m_engine = std::make_unique<WatchEngine>(*m_topology, gate, std::move(options));
    m_engine->start();
    m_topology->start();
}

LockSnapshot GroupFixture::list(const QList<ConnectionSpec>& specs, WatchOptions options)
{
    constexpr int patience = 60'000;
    options.follow = false;
    watch(specs, std::move(options));
    QSignalSpy done(m_engine.get(), &WatchEngine::passCompleted);
    return done.wait(patience) ? m_engine->snapshot() : LockSnapshot();
}

void GroupFixture::stopWatching()
{
    m_engine.reset();
    m_topology.reset();
}

const LockRecord* GroupFixture::lock(const QByteArray& key)
{
    pull();
    return m_mirror.find(key);
}

const LockRecord* GroupFixture::lock(const QByteArray& key, qint32 database)
{
    pull();
    return m_mirror.find(key, database);
}

qsizetype GroupFixture::rowCount()
{
    pull();
    return m_mirror.size();
}

bool GroupFixture::hasEvent(const QByteArray& key, LockEventKind kind)
{
    pull();
    return m_mirror.kindsOf(key).contains(kind);
}

bool GroupFixture::settle()
{
    const bool hasCaughtUp = waitUntilCaughtUp(*m_engine);
    pull();
    return hasCaughtUp;
}

bool GroupFixture::isWhole()
{
    pull();
    return m_engine->status().completeness.complete;
}

quint16 freeLoopbackPort()
{
    // The kernel could assign an ephemeral port to another test before the caller binds it, so this range is lower.
    constexpr int firstPort = 10'000;
    constexpr int portCount = 20'000;
    static int next = QRandomGenerator::system()->bounded(portCount);
    for (int attempt = 0; attempt < portCount; ++attempt) {
        const auto port = quint16(firstPort + next++ % portCount);
        if (QTcpServer().listen(QHostAddress::LocalHost, port))
            return port;
    }
    qFatal("no free port");
}

} // namespace lockscope
