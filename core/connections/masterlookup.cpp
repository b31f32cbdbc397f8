// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/masterlookup.h"

#include "base/async/readyfuture.h"
#include "base/async/singleshot.h"
#include "connections/locklink.h"
#include "connections/reportedendpoints.h"
#include "connections/savedconnections.h"
#include "redis/link/linkoptions.h"
#include "redis/serverfacts.h"
#include "redis/servertroubles.h"
#include "redis/topology/replicationfacts.h"
#include "redis/topology/sentinelspec.h"
#include "redis/topology/servertopology.h"

#include <QFutureWatcher>
#include <QHash>
#include <QPromise>
#include <QSet>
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

ConnectionSpec specWithEndpoints(const QList<Endpoint>& endpoints)
{
    ConnectionSpec spec;
    spec.endpoints = endpoints;
    return spec;
}

bool isLocalSocketSpec(const ConnectionSpec& spec)
{
    return spec.link == LinkKind::Unix && spec.topology != Topology::Sentinel && spec.endpoint().via.isEmpty();
}

/// A plain TCP address may turn out to be a Sentinel.
bool mayBeSentinelSpec(const ConnectionSpec& spec)
{
    return spec.topology == Topology::Sentinel
        || (spec.topology == Topology::Standalone && spec.link != LinkKind::Unix);
}

bool hasNoPartners(QByteArrayView info)
{
    return infoNumber(info, "cluster_enabled") != 1 && !masterOf(info) && infoNumber(info, "connected_slaves") == 0;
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
    void takeAddresses(Connection& link, const Result<ReplyView>& info, QList<ConnectionSpec>& side);
    void askForSocket(Connection& link);
    void askSavedSockets();
    void askWhetherWatched(Connection& link);
    void askSentinelsOf(SavedConnection& saved);
    void askWhetherSentinel(SavedConnection& saved);
    void askForMaster(Connection& sentinel, const QByteArray& name, SavedConnection& saved);
    Connection* openLink(const ConnectionSpec& spec, std::function<void(Connection&)> whenReady);
    void ask(Connection& link, const Command& command, ReplyHandler handler);
    [[nodiscard]] bool hasSavedSpec(const std::function<bool(const ConnectionSpec&)>& accepts) const;
    void settle(const Connection* link);
    void conclude();
    void finish(const FoundProduction& found);

    /// Only production. What a saved server reports is added to its specs. Never copied, so references stay valid.
    SavedConnections m_book;
    const Milliseconds m_timeout;
    QList<ConnectionSpec> m_addresses; ///< of the addressed servers
    std::optional<Error> m_whyUnknown = makeError(ErrorKind::Timeout); ///< empty once a server has replied
    QPromise<FoundProduction> m_promise;
    QTimer m_deadline;
    std::vector<std::unique_ptr<Connection>> m_links;
    QHash<const Connection*, int> m_awaited; ///< replies, for each link that still owes one
    QMultiHash<const SavedConnection*, const Connection*> m_sentinels; ///< of these, one answer is enough
    QSet<const SavedConnection*> m_askedAsSentinel;
    bool m_hasAskedSockets = false;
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
    ++m_awaited[nullptr];
    for (const ConnectionSpec& master : masters.mid(0, most))
        openLink(master, [this](Connection& link) { askServer(link); });
    settle(nullptr);
}

void ProductionSearch::askServer(Connection& link)
{
    ask(link, { "INFO" }, [this, &link](const Result<ReplyView>& info) {
        if (!info && isNoAnswer(info.error()))
            return;
        if (std::exchange(m_whyUnknown, std::nullopt))
            m_deadline.start(productionSearchGrace);

        takeAddresses(link, info, m_addresses);
        if (!info || !hasNoPartners(info->bytes()))
            askSavedSockets();
    });
    askForSocket(link);
    askWhetherWatched(link);
}

/// Describes the addressed servers and the saved ones alike.
void ProductionSearch::takeAddresses(Connection& link, const Result<ReplyView>& info, QList<ConnectionSpec>& side)
{
    const Endpoint asked = link.spec().endpoint();
    if (info)
        side += specWithEndpoints(endpointsInInfo(info->bytes(), asked));

    const bool isClusterNode
        = link.spec().memberOf == Topology::Cluster || (info && infoNumber(info->bytes(), "cluster_enabled") == 1);
    if (!isClusterNode)
        return;
    ask(link, { "CLUSTER", "NODES" }, [&side, asked](const Result<ReplyView>& nodes) {
        if (nodes)
            side += specWithEndpoints(endpointsInClusterNodes(nodes->bytes(), asked));
    });
}

void ProductionSearch::askForSocket(Connection& link)
{
    const Endpoint asked = link.spec().endpoint();
    const auto isSocket = [](const ConnectionSpec& spec) { return spec.link == LinkKind::Unix; };
    if (!namesOwnMachine(asked.host) || !hasSavedSpec(isSocket))
        return;

    ask(link, { "CONFIG", "GET", "unixsocket" }, [this, asked](const Result<ReplyView>& reply) {
        if (!reply || reply->size() != 2)
            return askSavedSockets();
        if (reply->at(1).bytes().isEmpty())
            return;
        const Endpoint socket { {}, 0, QString::fromUtf8(reply->at(1).bytes()), asked.via };
        m_addresses += specWithEndpoints({ socket });
    });
}

/// Servers name each other by TCP addresses, which a saved socket does not show.
void ProductionSearch::askSavedSockets()
{
    if (std::exchange(m_hasAskedSockets, true))
        return;

    for (SavedConnection& saved : m_book.connections) {
        const auto describe = [this, &saved](Connection& link) {
            ask(link, { "INFO" },
                [this, &link, &saved](const Result<ReplyView>& info) { takeAddresses(link, info, saved.specs); });
        };
        for (const QList<ConnectionSpec> specs = saved.specs; const ConnectionSpec& spec : specs) {
            if (isLocalSocketSpec(spec))
                openLink(withoutCredentials(memberSpec(spec, spec.endpoint())), describe);
        }
    }
}

void ProductionSearch::askWhetherWatched(Connection& link)
{
    if (!hasSavedSpec(mayBeSentinelSpec))
        return;

    // Sentinels subscribe to this channel on every server that they watch.
    const QString via = link.spec().endpoint().via;
    ask(link, { "PUBSUB", "NUMSUB", "__sentinel__:hello" }, [this, via](const Result<ReplyView>& reply) {
        const bool isKnown = reply && reply->size() == 2;
        if (isKnown && reply->at(1).toInteger() == 0)
            return;

        for (SavedConnection& saved : m_book.connections) {
            // A Sentinel behind another tunnel cannot report the same address, so no other tunnel is opened.
            const ConnectionSpec spec = saved.specs.value(0);
            if (!mayBeSentinelSpec(spec) || spec.endpoints.isEmpty() || spec.endpoint().via != via
                || m_askedAsSentinel.contains(&saved))
                continue;
            if (spec.topology == Topology::Sentinel)
                askSentinelsOf(saved);
            else if (isKnown)
                askWhetherSentinel(saved);
        }
    });
}

void ProductionSearch::askSentinelsOf(SavedConnection& saved)
{
    m_askedAsSentinel.insert(&saved);
    const ConnectionSpec spec = saved.specs.value(0);
    const auto askIt
        = [this, &saved, name = spec.sentinelMaster.toUtf8()](Connection& link) { askForMaster(link, name, saved); };
    for (const Endpoint& sentinel : spec.endpoints)
        m_sentinels.insert(&saved, openLink(withoutCredentials(sentinelSpec(spec, sentinel)), askIt));
}

/// Unlike SENTINEL, ROLE adds nothing to the error counts of an ordinary server.
void ProductionSearch::askWhetherSentinel(SavedConnection& saved)
{
    m_askedAsSentinel.insert(&saved);
    const ConnectionSpec spec = saved.specs.value(0);
    openLink(withoutCredentials(sentinelSpec(spec, spec.endpoint())), [this, &saved](Connection& link) {
        ask(link, { "ROLE" }, [this, &link, &saved](const Result<ReplyView>& role) {
            if (!role || role->size() != 2 || role->at(0).toByteArray() != "sentinel")
                return;
            for (const ReplyView name : role->at(1))
                askForMaster(link, name.toByteArray(), saved);
        });
    });
}

void ProductionSearch::askForMaster(Connection& sentinel, const QByteArray& name, SavedConnection& saved)
{
    const auto takeMaster = [this, &saved, asked = sentinel.spec().endpoint()](const Result<ReplyView>& reply) {
        if (!reply || reply->size() != 2)
            return;
        const QString host = QString::fromUtf8(reply->at(0).bytes());
        const quint16 port = reply->at(1).toByteArray().toUShort();
        saved.specs += specWithEndpoints({ reportedEndpoint(host, port, asked) });

        for (const QList<const Connection*> peers = m_sentinels.values(&saved); const Connection* peer : peers)
            m_awaited.remove(peer);
    };
    ask(sentinel, { "SENTINEL", "GET-MASTER-ADDR-BY-NAME", name }, takeMaster);
}

Connection* ProductionSearch::openLink(const ConnectionSpec& spec, std::function<void(Connection&)> whenReady)
{
    m_links.push_back(std::make_unique<Connection>(
        spec, std::make_shared<const CommandGate>(true), oneTryOptions("lockscope-topology", m_timeout)));
    Connection* link = m_links.back().get();
    ++m_awaited[link];

    connect(link, &Connection::lost, this, [this, link](const Error& error) {
        if (m_whyUnknown)
            m_whyUnknown = error;
        settle(link);
    });
    connect(link, &Connection::ready, this, [this, link, whenReady = std::move(whenReady)] {
        // From here on, the handlers of the commands report a loss.
        disconnect(link, &Connection::lost, this, nullptr);
        if (!m_isFinished)
            whenReady(*link);
        settle(link);
    });
    link->open();
    return link;
}

void ProductionSearch::ask(Connection& link, const Command& command, ReplyHandler handler)
{
    ++m_awaited[&link];
    link.send(command, [this, &link, handler = std::move(handler)](Result<ReplyView> reply) mutable {
        if (!m_isFinished)
            handler(std::move(reply));
        settle(&link);
    });
}

bool ProductionSearch::hasSavedSpec(const std::function<bool(const ConnectionSpec&)>& accepts) const
{
    return std::ranges::any_of(m_book.connections,
        [&accepts](const SavedConnection& saved) { return std::ranges::any_of(saved.specs, accepts); });
}

void ProductionSearch::settle(const Connection* link)
{
    if (m_isFinished)
        return;
    if (--m_awaited[link] <= 0)
        m_awaited.remove(link);
    if (m_awaited.isEmpty() || savedProductionFor(m_addresses, m_book))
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
