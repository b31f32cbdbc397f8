// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/lockrouter.h"

#include "base/async/singleshot.h"
#include "base/text/processname.h"
#include "errors/diagnosis.h"
#include "locks/evidence/clientlist.h"
#include "operations/execute/sidekeyscript.h"
#include "operations/model/operationtext.h"
#include "redis/link/linkoptions.h"
#include "redis/servertroubles.h"

#include <QPointer>
#include <QTimer>

#include <algorithm>

namespace lockscope {

namespace {

constexpr auto retryPause = 100ms;

/// The router follows redirects, so one that remains is a symptom of the migration, and not of a wrong URI.
Error withMigratingSlot(Error error, const QByteArray& key)
{
    error.trouble = Trouble::SlotMigrating;
    error.detail = OperationText::tr("slot %1: %2").arg(QString::number(clusterSlotOf(key)), error.detail);
    return error;
}

SideKeyRouter::Sender sideKeySenderOf(LockRouter& router, int database)
{
    return [&router, database](const QByteArrayList& command, SideKeyRouter::Handler done) {
        const LockRouter::Act<QByteArray> send = [command](LockTarget& target, SideKeyRouter::Handler replied) {
            SideKeyRouter::sendDirectly(target.anyMaster(), command, std::move(replied));
        };
        router.perform<QByteArray>(router.routeTo(command.value(1), { database, {} }), send, std::move(done));
    };
}

} // namespace

/// One operation on its way.
class LockRouter::Trip final : public QObject {
public:
    Trip(LockRouter& router, LockRoute route, Attempt attempt, Handler<void> done)
        : QObject(&router)
        , m_router(router)
        , m_route(std::move(route))
        , m_attempt(std::move(attempt))
        , m_done(std::move(done))
    {
        setUpSingleShot(m_timer, this, [this] {
            if (m_needsMap)
                end(fail(m_router.m_topology.error().value_or(makeError(ErrorKind::Timeout))));
            else
                go();
        });
    }
    ~Trip() override
    {
        if (m_done)
            m_done(fail(ErrorKind::Cancelled));
    }

    void go();
    void cancel();
    void end(const Status& ended);
    [[nodiscard]] bool needsMap() const { return m_needsMap; }

private:
    void arrive(const Status& link);
    void onAnswer(const Status& answer);

    LockRouter& m_router;
    LockRoute m_route;
    const Attempt m_attempt;
    Handler<void> m_done; // null: ended
    QPointer<LockTarget> m_target;
    Endpoint m_asked; // the one server that acts, or has answered
    QTimer m_timer; // until the map is given up, or until the next try
    bool m_needsMap = false;
    bool m_isActing = false;
    bool m_isCancelled = false;
};

void LockRouter::Trip::go()
{
    if (!m_done)
        return;
    m_needsMap = !m_router.map().isKnown();
    if (m_needsMap)
        return m_timer.start(m_router.m_timeout);
    m_timer.stop();
    m_asked = {};
    const Result<LockTarget*> target = m_router.targetOf(m_route);
    if (!target)
        return onAnswer(fail(target.error()));
    m_target = *target;
    m_target->whenReachable(m_router.m_timeout, [self = QPointer(this)](const Status& link) {
        if (self)
            self->arrive(link);
    });
}

void LockRouter::Trip::arrive(const Status& link)
{
    if (!m_done)
        return;
    if (!link)
        return onAnswer(link);
    if (!m_target->isQuorum())
        m_asked = m_target->anyMaster().spec().endpoint();
    m_isActing = true;
    m_attempt(*m_target, [self = QPointer(this)](const Status& answer) {
        if (self)
            self->onAnswer(answer);
    });
}

void LockRouter::Trip::onAnswer(const Status& answer)
{
    m_isActing = false;
    const SteadyTime now = SystemClock::instance().now();
    const LockRoute::Next next
        = answer ? LockRoute::Next::Report : m_route.goOn(answer.error(), m_asked, m_router.map(), now);
    if (next != LockRoute::Next::Report) {
        if (m_isCancelled)
            return end(fail(ErrorKind::Cancelled));
        m_router.m_topology.refresh();
        return m_timer.start(next == LockRoute::Next::TryNow ? 0ms : retryPause);
    }
    const QByteArray code = answer ? QByteArray() : answer.error().serverCode;
    if (m_router.map().kind == Topology::Cluster && (code == "TRYAGAIN" || code == "ASK"))
        return end(fail(withMigratingSlot(answer.error(), m_route.key)));
    if (answer || m_asked == Endpoint() || !m_target || !isWorthExplaining(answer.error()))
        return end(answer);
    explain(m_target->anyMaster(), answer.error(), [self = QPointer(this)](Error error) {
        if (self)
            self->end(fail(std::move(error)));
    });
}

void LockRouter::Trip::cancel()
{
    m_isCancelled = true;
    if (!m_isActing)
        end(fail(ErrorKind::Cancelled));
}

void LockRouter::Trip::end(const Status& ended)
{
    if (!m_done)
        return;
    m_timer.stop();
    Handler<void> done = std::move(m_done);
    done(ended);
    m_router.onTripEnded(this);
}

LockRouter::LockRouter(
    ServerTopology& topology, std::shared_ptr<const CommandGate> gate, Milliseconds timeout, QObject* parent)
    : QObject(parent)
    , m_topology(topology)
    , m_gate(std::move(gate))
    , m_timeout(timeout)
{
    connect(&m_topology, &ServerTopology::changed, this, &LockRouter::onTopologyChanged);
    connect(&m_topology, &ServerTopology::failed, this, [this](const Error& error) {
        for (Trip* trip : std::vector(m_trips)) {
            if (trip->needsMap())
                trip->end(fail(error));
        }
    });
}

LockRouter::~LockRouter() { close(); }

LockRoute LockRouter::routeTo(const QByteArray& key, const LockLocation& place, Milliseconds wait) const
{
    const SteadyTime now = SystemClock::instance().now();
    return LockRoute { key, place, now + m_timeout + wait, now + wait };
}

void LockRouter::begin(LockRoute route, Attempt attempt, Handler<void> done)
{
    if (m_isStopping)
        return done(fail(ErrorKind::Cancelled));
    m_trips.push_back(new Trip(*this, std::move(route), std::move(attempt), std::move(done)));
    m_trips.back()->go();
}

void LockRouter::onTripEnded(Trip* trip)
{
    std::erase(m_trips, trip);
    trip->deleteLater();
    checkIdle();
}

void LockRouter::inspect(const InspectRequest& request, Handler<LockInspection> done)
{
    const Act<LockInspection> look = [request](LockTarget& target, Handler<LockInspection> seen) {
        target.inspect(request.key, std::move(seen), request.holders);
    };
    perform<LockInspection>(routeTo(request.key, request.place), look, std::move(done));
}

Result<LockTarget*> LockRouter::targetOf(const LockRoute& route)
{
    const int database = route.place.database;
    if (route.redirect) {
        ConnectionSpec spec = map().masters.first().spec;
        spec.endpoints = { route.redirect->to };
        const bool isGuest = route.redirect->ask || map().indexOf(route.redirect->to) < 0;
        return serverAt(spec, database, isGuest).target.get();
    }
    const Result<QList<qsizetype>> masters = route.mastersIn(map());
    if (!masters)
        return fail(masters.error());
    if (masters->size() == 1)
        return serverAt(map().masters.at(masters->first()).spec, database).target.get();
    std::unique_ptr<LockTarget>& quorum = m_quorums[database];
    if (!quorum) {
        QList<Connection*> links;
        for (const qsizetype master : *masters)
            links.append(serverAt(map().masters.at(master).spec, database).link.get());
        quorum = makeTarget(links);
    }
    return quorum.get();
}

LockRouter::Server& LockRouter::serverAt(ConnectionSpec spec, int database, bool isGuest)
{
    if (database >= 0)
        spec.database = database;
    Server& server = m_servers[{ spec.endpoint().text(), spec.database, isGuest }];
    if (!server.link) {
        ConnectionOptions options = linkOptions(ownClientPrefix.toByteArray() + processName(), m_timeout);
        options.asking = isGuest;
        options.findsClosedCommands = true;
        options.keepsIdleTimes = true;
        server.link = std::make_unique<Connection>(spec, m_gate, options);
        server.target = makeTarget({ server.link.get() });
        if (spec.memberOf == Topology::Cluster)
            new SideKeyRouter(sideKeySenderOf(*this, spec.database), *server.link);
        // Whoever was the master may not be it any more.
        connect(server.link.get(), &Connection::lost, &m_topology, &ServerTopology::refresh);
    }
    return server;
}

std::unique_ptr<LockTarget> LockRouter::makeTarget(const QList<Connection*>& masters)
{
    auto target = std::make_unique<LockTarget>(masters);
    target->useFamilies(*m_families);
    connect(target.get(), &LockTarget::idle, this, &LockRouter::checkIdle);
    return target;
}

void LockRouter::useFamilies(const FamilyRegistry& registry)
{
    m_families = &registry;
    for (const auto& [id, server] : m_servers)
        server.target->useFamilies(registry);
    for (const auto& [database, quorum] : m_quorums)
        quorum->useFamilies(registry);
}

void LockRouter::keepReady(const QList<int>& databases)
{
    if (m_readyDatabases == databases)
        return;
    m_readyDatabases = databases;
    openReady();
}

void LockRouter::openReady()
{
    for (const MasterNode& master : map().masters) {
        for (const int database : std::as_const(m_readyDatabases)) {
            Connection& link = *serverAt(master.spec, database).link;
            if (link.state() == Connection::State::Idle)
                link.open();
        }
    }
}

void LockRouter::onTopologyChanged()
{
    leaveLostServers();
    openReady();
    for (Trip* trip : std::vector(m_trips)) {
        if (trip->needsMap())
            trip->go();
    }
}

// What is awaited from a server that is no master any more ends as on a lost link. A guest is there with good reason
// whatever the map says, and goes when it is through.
void LockRouter::leaveLostServers()
{
    if (map().isQuorumGroup())
        return;
    for (auto entry = m_servers.begin(); entry != m_servers.end();) {
        const Server& server = entry->second;
        const bool isBusy = !server.target->children().isEmpty() || server.link->pendingCommands() > 0;
        if (entry->first.isGuest ? isBusy : map().indexOf(server.link->spec().endpoint()) >= 0) {
            ++entry;
            continue;
        }
        const auto left = std::make_shared<Server>(std::move(entry->second));
        entry = m_servers.erase(entry);
        left->close(ErrorKind::ConnectionLost);
        QTimer::singleShot(0, this, [left] {}); // whoever hears of it now may still speak to it
    }
}

void LockRouter::Server::close(ErrorKind reason) const
{
    target->cancelFollows();
    link->close(reason);
}

void LockRouter::cancelPending()
{
    for (Trip* trip : std::vector(m_trips))
        trip->cancel();
    for (const auto& [database, quorum] : m_quorums)
        quorum->cancelAcquires();
    for (const auto& [id, server] : m_servers) {
        server.target->cancelAcquires();
        server.target->cancelFollows();
    }
}

void LockRouter::shutDown()
{
    m_isStopping = true;
    cancelPending();
}

void LockRouter::close()
{
    m_isClosing = true;
    shutDown();
    for (const auto& [id, server] : m_servers)
        server.close(ErrorKind::Cancelled);
    // What still has no answer gets it from the destructors.
    m_quorums.clear();
    m_servers.clear();
    qDeleteAll(std::exchange(m_trips, {}));
}

void LockRouter::checkIdle()
{
    if (!m_isClosing && isIdle())
        Q_EMIT idle();
}

bool LockRouter::isIdle() const
{
    const auto isIdle = [](const auto& entry) { return entry.second->isIdle(); };
    return m_trips.empty() && std::all_of(m_quorums.begin(), m_quorums.end(), isIdle)
        && std::all_of(
            m_servers.begin(), m_servers.end(), [](const auto& entry) { return entry.second.target->isIdle(); });
}

} // namespace lockscope
