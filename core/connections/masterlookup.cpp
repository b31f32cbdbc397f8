// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/masterlookup.h"

#include "base/async/readyfuture.h"
#include "base/async/singleshot.h"
#include "connections/locklink.h"
#include "connections/savedconnections.h"
#include "redis/link/linkoptions.h"
#include "redis/serverfacts.h"
#include "redis/servertroubles.h"
#include "redis/topology/replicationfacts.h"
#include "redis/topology/sentinelspec.h"
#include "redis/topology/servertopology.h"

#include <QFutureWatcher>
#include <QHostAddress>
#include <QNetworkInterface>
#include <QPromise>
#include <QSysInfo>
#include <QTimer>

#include <algorithm>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

namespace lockscope {

namespace {

using FoundMasters = Result<QList<ConnectionSpec>>;

/// After the first reply, silent servers and Sentinels delay a write by no more than this.
constexpr Milliseconds productionSearchGrace { 1000 };
/// Every node of a cluster lists all the others.
constexpr qsizetype mostAskedClusterMasters = 3;

QFuture<FoundMasters> lookUpMasters(const QList<ConnectionSpec>& servers, Milliseconds timeout, QObject* owner)
{
    TopologyOptions options;
    options.timeout = timeout;
    options.follow = false;
    Result<std::unique_ptr<ServerTopology>> made
        = ServerTopology::make(servers, std::make_shared<const CommandGate>(true), options);
    if (!made)
        return readyFuture(FoundMasters(fail(made.error())));

    ServerTopology* topology = made->release();
    topology->setParent(owner);
    const auto promise = std::make_shared<QPromise<FoundMasters>>();
    promise->start();

    const auto finish = [topology, promise, isFinished = std::make_shared<bool>(false)](const Error& whyUnknown) {
        if (std::exchange(*isFinished, true))
            return;

        QList<ConnectionSpec> masters;
        for (const MasterNode& master : topology->map().masters)
            masters.append(master.spec);
        promise->addResult(masters.isEmpty() ? FoundMasters(fail(whyUnknown)) : FoundMasters(masters));
        promise->finish();
        topology->deleteLater();
    };
    const auto conclude = [topology, finish] { finish(topology->error().value_or(makeError(ErrorKind::Timeout))); };
    QObject::connect(topology, &ServerTopology::changed, topology, conclude);
    QObject::connect(topology, &ServerTopology::failed, topology, finish);
    QTimer::singleShot(timeout, topology, conclude);
    topology->start();
    return promise->future();
}

bool namesOwnMachine(const QString& host)
{
    return host.isEmpty() || host.compare(u"localhost", Qt::CaseInsensitive) == 0 || QHostAddress(host).isLoopback();
}

/// An address that the server at `asked` has reported. Its loopback is that of the server's machine.
Endpoint reportedEndpoint(const QString& host, quint16 port, const Endpoint& asked)
{
    if (!namesOwnMachine(host))
        return { host, port, {}, asked.via };
    return { asked.path.isEmpty() ? asked.host : QStringLiteral("127.0.0.1"), port, {}, asked.via };
}

/// The server's own TCP addresses, and those of its master and its replicas.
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

ConnectionSpec specWithEndpoints(const QList<Endpoint>& endpoints)
{
    ConnectionSpec spec;
    spec.endpoints = endpoints;
    return spec;
}

/// Collects the addresses of both sides until two of them meet. Deletes itself.
class ProductionSearch final : public QObject {
public:
    ProductionSearch(const SavedConnections& book, Milliseconds timeout, QObject* owner)
        : QObject(owner)
        , m_book(book)
        , m_timeout(timeout)
    {
        m_book.connections.removeIf(
            [](const SavedConnection& saved) { return saved.environment != Environment::Production; });
        setUpSingleShot(m_deadline, this, [this] { conclude(); });
        m_promise.start();
    }
    ~ProductionSearch() override
    {
        m_isFinished = true;
        m_links.clear(); // calls the pending handlers
    }

    [[nodiscard]] QFuture<FoundProduction> future() const { return m_promise.future(); }
    void start(const QList<ConnectionSpec>& servers);

private:
    void askMasters(const QList<ConnectionSpec>& masters, qsizetype most);
    void askServer(Connection& link);
    void askForSocket(Connection& link);
    void askSentinels(const QString& via);
    void openLink(const ConnectionSpec& spec, std::function<void(Connection&)> whenReady);
    void ask(Connection& link, const Command& command, ReplyHandler handler);
    [[nodiscard]] bool hasSavedSpec(const std::function<bool(const ConnectionSpec&)>& accepts) const;
    void settle();
    void conclude();
    void finish(const FoundProduction& found);

    SavedConnections m_book; ///< only production; the master behind a saved Sentinel is added to its specs
    const Milliseconds m_timeout;
    QList<ConnectionSpec> m_addresses; ///< of the addressed servers
    std::optional<Error> m_whyUnknown = makeError(ErrorKind::Timeout); ///< empty once a server has replied
    QPromise<FoundProduction> m_promise;
    QTimer m_deadline;
    std::vector<std::unique_ptr<Connection>> m_links;
    int m_awaited = 0;
    bool m_hasAskedSentinels = false;
    bool m_isFinished = false;
};

void ProductionSearch::start(const QList<ConnectionSpec>& servers)
{
    if (!hasIndirectMasters(servers))
        return askMasters(servers, servers.size());

    auto* lookup = new QFutureWatcher<FoundMasters>(this);
    connect(lookup, &QFutureWatcherBase::resultReadyAt, this, [this, lookup] {
        if (const FoundMasters masters = lookup->result())
            askMasters(*masters, mostAskedClusterMasters);
        else
            finish(fail(masters.error()));
    });
    lookup->setFuture(lookUpMasters(servers, m_timeout, this));
}

void ProductionSearch::askMasters(const QList<ConnectionSpec>& masters, qsizetype most)
{
    m_addresses = masters;
    if (savedProductionFor(m_addresses, m_book))
        return conclude();

    m_deadline.start(m_timeout);
    ++m_awaited;
    for (const ConnectionSpec& master : masters.mid(0, most))
        openLink(master, [this](Connection& link) { askServer(link); });
    settle();
}

void ProductionSearch::askServer(Connection& link)
{
    const Endpoint asked = link.spec().endpoint();
    ask(link, { "INFO" }, [this, &link, asked](const Result<ReplyView>& info) {
        if (!info && isNoAnswer(info.error()))
            return;
        if (std::exchange(m_whyUnknown, std::nullopt))
            m_deadline.start(productionSearchGrace);

        if (info)
            m_addresses += specWithEndpoints(endpointsInInfo(info->bytes(), asked));
        if (link.spec().memberOf == Topology::Cluster || (info && infoNumber(info->bytes(), "cluster_enabled") == 1)) {
            ask(link, { "CLUSTER", "NODES" }, [this, asked](const Result<ReplyView>& nodes) {
                if (nodes)
                    m_addresses += specWithEndpoints(endpointsInClusterNodes(nodes->bytes(), asked));
            });
        }
    });
    askForSocket(link);

    if (!hasSavedSpec([](const ConnectionSpec& spec) { return spec.topology == Topology::Sentinel; }))
        return;
    // Sentinels subscribe to this channel on every server that they watch.
    ask(link, { "PUBSUB", "NUMSUB", "__sentinel__:hello" }, [this, asked](const Result<ReplyView>& reply) {
        const bool isUnwatched = reply && reply->size() == 2 && reply->at(1).toInteger() == 0;
        if (!isUnwatched && !std::exchange(m_hasAskedSentinels, true))
            askSentinels(asked.via);
    });
}

void ProductionSearch::askForSocket(Connection& link)
{
    const Endpoint asked = link.spec().endpoint();
    const auto isSocket = [](const ConnectionSpec& spec) { return spec.link == LinkKind::Unix; };
    if (!namesOwnMachine(asked.host) || !hasSavedSpec(isSocket))
        return;

    ask(link, { "CONFIG", "GET", "unixsocket" }, [this, asked](const Result<ReplyView>& reply) {
        if (!reply || reply->size() != 2 || reply->at(1).bytes().isEmpty())
            return;
        const Endpoint socket { {}, 0, QString::fromUtf8(reply->at(1).bytes()), asked.via };
        m_addresses += specWithEndpoints({ socket });
    });
}

/// A Sentinel behind another tunnel cannot report the same address, so no other tunnel is opened.
void ProductionSearch::askSentinels(const QString& via)
{
    for (qsizetype i = 0; i < m_book.connections.size(); ++i) {
        const ConnectionSpec saved = m_book.connections.at(i).specs.value(0);
        if (saved.topology != Topology::Sentinel || saved.endpoint().via != via)
            continue;

        for (const Endpoint& sentinel : saved.endpoints) {
            const auto takeMaster = [this, i, sentinel](const Result<ReplyView>& reply) {
                if (!reply || reply->size() != 2)
                    return;
                const QString host = QString::fromUtf8(reply->at(0).bytes());
                const quint16 port = reply->at(1).toByteArray().toUShort();
                m_book.connections[i].specs += specWithEndpoints({ reportedEndpoint(host, port, sentinel) });
            };
            openLink(withoutCredentials(sentinelSpec(saved, sentinel)),
                [this, takeMaster, name = saved.sentinelMaster.toUtf8()](Connection& link) {
                    ask(link, { "SENTINEL", "GET-MASTER-ADDR-BY-NAME", name }, takeMaster);
                });
        }
    }
}

void ProductionSearch::openLink(const ConnectionSpec& spec, std::function<void(Connection&)> whenReady)
{
    m_links.push_back(std::make_unique<Connection>(
        spec, std::make_shared<const CommandGate>(true), oneTryOptions("lockscope-topology", m_timeout)));
    Connection* link = m_links.back().get();
    ++m_awaited;

    connect(link, &Connection::lost, this, [this](const Error& error) {
        if (m_whyUnknown)
            m_whyUnknown = error;
        settle();
    });
    connect(link, &Connection::ready, this, [this, link, whenReady = std::move(whenReady)] {
        // From here on, the handlers of the commands report a loss.
        disconnect(link, &Connection::lost, this, nullptr);
        if (!m_isFinished)
            whenReady(*link);
        settle();
    });
    link->open();
}

void ProductionSearch::ask(Connection& link, const Command& command, ReplyHandler handler)
{
    ++m_awaited;
    link.send(command, [this, handler = std::move(handler)](Result<ReplyView> reply) mutable {
        if (!m_isFinished)
            handler(std::move(reply));
        settle();
    });
}

bool ProductionSearch::hasSavedSpec(const std::function<bool(const ConnectionSpec&)>& accepts) const
{
    return std::ranges::any_of(m_book.connections,
        [&accepts](const SavedConnection& saved) { return std::ranges::any_of(saved.specs, accepts); });
}

void ProductionSearch::settle()
{
    if (!m_isFinished && (--m_awaited == 0 || savedProductionFor(m_addresses, m_book)))
        conclude();
}

void ProductionSearch::conclude()
{
    if (const SavedConnection* saved = savedProductionFor(m_addresses, m_book))
        finish(saved->name);
    else
        finish(m_whyUnknown ? FoundProduction(fail(*m_whyUnknown)) : FoundProduction(QString()));
}

void ProductionSearch::finish(const FoundProduction& found)
{
    if (std::exchange(m_isFinished, true))
        return;
    m_promise.addResult(found);
    m_promise.finish();
    deleteLater();
}

} // namespace

bool hasIndirectMasters(const QList<ConnectionSpec>& servers)
{
    return std::ranges::any_of(servers, [](const ConnectionSpec& spec) {
        return spec.topology == Topology::Sentinel || spec.topology == Topology::Cluster;
    });
}

bool mayLeadToProduction(const QList<ConnectionSpec>& servers, const SavedConnections& book)
{
    const auto hasAddress = [](const ConnectionSpec& spec) { return !spec.endpoints.isEmpty(); };
    return std::ranges::any_of(servers, hasAddress)
        && std::ranges::contains(book.connections, Environment::Production, &SavedConnection::environment);
}

QFuture<FoundProduction> lookUpProduction(
    const QList<ConnectionSpec>& servers, const SavedConnections& book, Milliseconds timeout, QObject* owner)
{
    auto* search = new ProductionSearch(book, timeout, owner);
    const QFuture<FoundProduction> found = search->future();
    search->start(servers);
    return found;
}

} // namespace lockscope
