// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/watcheddatabases.h"

#include "base/logging.h"
#include "base/text/globpattern.h"
#include "watch/state/statusmerge.h"

#include <algorithm>

namespace lockscope {

namespace {

/// A key that one node after the other sends away is asked for again after a while: they will agree.
constexpr quint8 mostHops = 4;
constexpr auto hopRest = 100ms;
/// When a cluster's new map is seen, its old one was true at most so long ago.
constexpr auto mapAge = 600ms;

LockTracker::Options trackerOptions(const WatchOptions& options, bool keysMove)
{
    LockTracker::Options result;
    result.explicitMatch = options.hasExplicitMatch();
    for (const QByteArray& match : result.explicitMatch ? options.matches : QByteArrayList()) {
        // The literal head of a pattern without a wildcard grows with the pattern.
        if (const QByteArray key = globLiteralHead(match); key != globLiteralHead(QByteArray(match + 'x')))
            result.exactMatches += key;
    }
    result.possible = options.possible;
    // The key that the operator asks about may be one of a crowd.
    result.samplesAllPossible
        = options.samplesAllPossible || !options.namedKey.isEmpty() || !options.soughtName.isEmpty();
    result.marks = options.marks;
    result.namedKey = options.namedKey;
    result.families = options.families;
    result.keepEvents = options.keepEvents;
    result.keepDeadlines = options.follow;
    result.keysMove = keysMove;
    result.holds = options.holds;
    if (options.registry)
        result.registry = options.registry;
    return result;
}

} // namespace

WatchedDatabases::WatchedDatabases(
    ServerTopology& topology, std::shared_ptr<const CommandGate> gate, WatchOptions options, const Clock& clock)
    : m_topology(topology)
    , m_gate(std::move(gate))
    , m_options(std::move(options))
    , m_clock(clock)
{
    m_watched.events->setMost(m_options.mostEvents);
    connect(&m_topology, &ServerTopology::changed, this, &WatchedDatabases::applyMap);
    connect(&m_topology, &ServerTopology::errorChanged, this, &WatchedDatabases::statusChanged);
    if (m_topology.map().isKnown())
        applyMap();
}

WatchedDatabases::~WatchedDatabases() { blockSignals(true); }

void WatchedDatabases::start()
{
    m_running = true;
    forEach([this](WatchedDatabase& place) { startWatcher(place, 0); });
    for (const auto& node : m_nodes)
        watchDatabases(*node);
}

void WatchedDatabases::stop()
{
    m_running = false;
    for (const auto& node : m_nodes) {
        if (node->finder)
            node->finder->stop();
        for (const auto& place : node->places) {
            if (place->watcher)
                place->watcher->stop();
        }
    }
}

ConnectionSpec WatchedDatabases::specOf(const WatchNode& node, qint32 database) const
{
    ConnectionSpec spec = node.master.spec;
    spec.database = database;
    return spec;
}

void WatchedDatabases::applyMap()
{
    const TopologyMap& fresh = m_topology.map();
    const std::vector<int> nodeOf = matchMasters(fresh);
    const TopologyMap before = std::exchange(m_map, fresh);
    const std::vector<int> nodeBefore = std::exchange(m_nodeOf, nodeOf);
    for (size_t master = 0; master < nodeOf.size(); ++master) {
        const MasterNode& wanted = m_map.masters.at(qsizetype(master));
        if (nodeOf[master] < 0) {
            m_nodeOf[master] = int(m_nodes.size());
            addNode(wanted);
        } else {
            takeOver(*m_nodes[size_t(nodeOf[master])], wanted);
        }
    }
    for (size_t i = 0; i < m_nodes.size(); ++i) {
        const bool stays = std::find(m_nodeOf.begin(), m_nodeOf.end(), int(i)) != m_nodeOf.end();
        if (!stays && m_nodes[i]->isMember)
            dropNode(*m_nodes[i]);
    }
    if (m_hasOrphans)
        m_hasOrphans = settleOrphans();
    if (before.isKnown() && m_map.kind == Topology::Cluster)
        settleSlots(before, nodeBefore);
    Q_EMIT statusChanged();
}

void WatchedDatabases::takeOver(WatchNode& node, const MasterNode& master)
{
    const bool isBack = !std::exchange(node.isMember, true);
    if (isBack || node.master.spec.endpoint() != master.spec.endpoint())
        moveNode(node, master);
    node.master = master;
    if (node.places.empty())
        addPlaces(node);
}

/// Which of our nodes each master is; -1: a new one.
std::vector<int> WatchedDatabases::matchMasters(const TopologyMap& fresh) const
{
    std::vector<int> nodeOf(size_t(fresh.masters.size()), -1);
    if (fresh.kind == Topology::Sentinel && !m_nodes.empty()) {
        nodeOf[0] = 0; // one master, wherever it is
        return nodeOf;
    }
    const auto isTaken
        = [&nodeOf](size_t i) { return std::find(nodeOf.begin(), nodeOf.end(), int(i)) != nodeOf.end(); };
    for (const bool byId : { true, false }) {
        for (size_t master = 0; master < nodeOf.size(); ++master) {
            const MasterNode& wanted = fresh.masters.at(qsizetype(master));
            for (size_t i = 0; i < m_nodes.size() && nodeOf[master] < 0; ++i) {
                const MasterNode& known = m_nodes[i]->master;
                const bool isIt = byId ? !wanted.id.isEmpty() && wanted.id == known.id
                                       : wanted.spec.endpoint() == known.spec.endpoint();
                if (isIt && !isTaken(i))
                    nodeOf[master] = int(i);
            }
        }
    }
    for (size_t i = 0; i < m_nodes.size(); ++i) {
        const int successor = isTaken(i) ? -1 : successorOf(int(i), fresh, nodeOf);
        if (successor >= 0)
            nodeOf[size_t(successor)] = int(i);
    }
    return nodeOf;
}

/// The new master that has taken over the slots of a node that is none any more; -1: nobody.
int WatchedDatabases::successorOf(int node, const TopologyMap& fresh, const std::vector<int>& nodeOf) const
{
    const auto place = std::find(m_nodeOf.begin(), m_nodeOf.end(), node);
    const TopologyMap& old = m_map; // not replaced yet
    if (place == m_nodeOf.end() || old.slotOwners.empty() || fresh.slotOwners.empty())
        return -1;
    const auto master = qint16(place - m_nodeOf.begin());
    std::vector<int> shares(nodeOf.size(), 0);
    for (size_t slot = 0; slot < old.slotOwners.size(); ++slot) {
        const qint16 owner = fresh.slotOwners[slot];
        if (old.slotOwners[slot] == master && owner >= 0 && nodeOf[size_t(owner)] < 0)
            ++shares[size_t(owner)];
    }
    const auto largest = std::max_element(shares.begin(), shares.end());
    return largest == shares.end() || *largest == 0 ? -1 : int(largest - shares.begin());
}

void WatchedDatabases::addNode(const MasterNode& master)
{
    auto node = std::make_unique<WatchNode>();
    node->master = master;
    // The events of a group are taken in together, in their order; its tables are one a master.
    node->books = m_watched;
    if (m_map.isQuorumGroup())
        node->books.store = std::make_shared<LockStore>();
    m_nodes.push_back(std::move(node));
    WatchNode& added = *m_nodes.back();
    Q_EMIT nodeAdded(int(m_nodes.size()) - 1);
    addPlaces(added);
}

void WatchedDatabases::addPlaces(WatchNode& node)
{
    const QList<qint32>& wanted = m_options.databases.numbers;
    if (wanted.isEmpty())
        addPlace(node, node.master.spec.database);
    node.databasesLeftOut = wanted.mid(mostDatabases);
    for (const qint32 database : wanted.first(std::min<qsizetype>(wanted.size(), mostDatabases)))
        addPlace(node, database);
    if (m_running)
        watchDatabases(node);
}

void WatchedDatabases::watchDatabases(WatchNode& node)
{
    if (!m_options.databases.all || node.finder)
        return;
    node.databasesKnown = false;
    node.databasesError.reset();
    node.finder = std::make_unique<DatabaseFinder>(
        specOf(node, node.master.spec.database), m_gate, m_options.commandTimeout, m_options.follow);
    connect(node.finder.get(), &DatabaseFinder::found, this, [this, &node](const QList<qint32>& databases) {
        const bool isNews = !std::exchange(node.databasesKnown, true);
        node.databasesError.reset();
        const QList<qint32> leftOutBefore = std::exchange(node.databasesLeftOut, {});
        for (const qint32 found : databases) {
            const bool known = std::any_of(node.places.begin(), node.places.end(),
                [found](const auto& place) { return place->database == found; });
            if (!known && node.places.size() < size_t(mostDatabases))
                addPlace(node, found);
            else if (!known)
                node.databasesLeftOut.append(found);
        }
        if (isNews || leftOutBefore != node.databasesLeftOut)
            Q_EMIT statusChanged();
    });
    connect(node.finder.get(), &DatabaseFinder::failed, this, [this, &node](const Error& error) {
        qCInfo(logWatch).noquote() << "databases:" << error.detail;
        // A lost link comes back; where INFO is refused from now on, nobody would see new ones.
        node.databasesKnown = node.databasesKnown && error.kind != ErrorKind::Permission;
        node.databasesError = error;
        Q_EMIT statusChanged();
    });
    node.finder->start();
}

void WatchedDatabases::addPlace(WatchNode& node, qint32 database)
{
    const auto index = quint16(std::find_if(m_nodes.begin(), m_nodes.end(), [&node](const auto& candidate) {
        return candidate.get() == &node;
    }) - m_nodes.begin());
    node.places.push_back(std::make_unique<WatchedDatabase>(
        m_clock, trackerOptions(m_options, m_map.kind == Topology::Cluster), node.books, index, database));
    if (m_running)
        startWatcher(*node.places.back(), 0);
    shareVerifyRate(node);
    Q_EMIT statusChanged();
}

void WatchedDatabases::lookFor(const QByteArray& glob)
{
    m_sought = glob;
    forEach([&glob](const WatchedDatabase& place) {
        if (place.watcher)
            place.watcher->lookFor(glob);
    });
}

/// A single look at more databases than may be open at a time: one that was read gives its place to the next.
void WatchedDatabases::makeRoom(WatchedDatabase& place)
{
    WatchNode& node = *m_nodes[place.node];
    if (m_options.follow || node.databasesLeftOut.isEmpty())
        return;
    place.watcher->fillStatus(place.told.emplace());
    place.watcher->stop();
    addPlace(node, node.databasesLeftOut.takeFirst());
}

/// What one server may be asked in all is shared by its databases.
LoadBudget::Limits WatchedDatabases::limitsOf(const WatchNode& node) const
{
    const auto open
        = std::count_if(node.places.begin(), node.places.end(), [](const auto& place) { return !place->told; });
    const auto databases
        = std::max<qsizetype>(std::min<qsizetype>(m_options.databases.numbers.size(), mostDatabases), open);
    return LoadBudget::limitsAt(m_options.pace, m_options.verifyRate, int(databases));
}

void WatchedDatabases::shareVerifyRate(const WatchNode& node)
{
    for (const auto& place : node.places) {
        if (place->watcher)
            place->watcher->setLimits(limitsOf(node));
    }
}

void WatchedDatabases::setVerifyRate(int keysPerSecond)
{
    m_options.verifyRate = keysPerSecond;
    for (const auto& node : m_nodes)
        shareVerifyRate(*node);
}

void WatchedDatabases::useFamilies(const FamilyRegistry& registry)
{
    m_options.registry = &registry;
    forEach([&registry](WatchedDatabase& place) {
        place.tracker.setRegistry(registry);
        if (place.watcher)
            place.watcher->examineAnew();
    });
}

void WatchedDatabases::useMarks(const KeyMarks& marks, const QByteArray& key)
{
    m_options.marks = marks;
    forEach([&](WatchedDatabase& place) { place.tracker.useMarks(marks, key); });
}

void WatchedDatabases::reviewHolds()
{
    forEach([](WatchedDatabase& place) { place.tracker.reviewAllHolds(); });
}

void WatchedDatabases::sampleAllPossible(bool all)
{
    if (std::exchange(m_options.samplesAllPossible, all) == all)
        return;
    forEach([all](WatchedDatabase& place) {
        if (place.tracker.sampleAllPossible(all) && place.watcher)
            place.watcher->examineAnew();
    });
}

void WatchedDatabases::startWatcher(WatchedDatabase& place, qint64 gapSinceMs)
{
    const WatchNode& node = *m_nodes[place.node];
    place.failure.reset();
    m_options.isQuorumMember = isQuorumGroup();
    place.watcher
        = std::make_unique<NodeWatcher>(specOf(node, place.database), m_gate, m_options, m_clock, place.tracker);
    NodeWatcher* watcher = place.watcher.get();
    watcher->setLimits(limitsOf(node));
    watcher->verifier().shareClientListing(node.clients);
    connect(&watcher->verifier(), &LockVerifier::changed, this, &WatchedDatabases::changed);
    connect(&watcher->verifier(), &LockVerifier::elsewhere, this,
        [this, &place](
            const QByteArray& key, const Error& error, const ChangeHints& hints) { route(place, key, error, hints); });
    connect(watcher, &NodeWatcher::statusChanged, this, [this, watcher] {
        if (watcher->link() == LinkState::Lost)
            m_topology.refresh();
        Q_EMIT statusChanged();
    });
    connect(watcher, &NodeWatcher::passCompleted, this, [this, &place] {
        makeRoom(place);
        Q_EMIT passCompleted();
    });
    connect(watcher, &NodeWatcher::failed, this, [this, &place](const Error& error) {
        place.failure = error;
        Q_EMIT placeFailed();
    });
    if (m_connectionListener)
        connect(&watcher->connection(), &Connection::ready, this, [this, &place] { m_connectionListener(place); });
    if (gapSinceMs > 0)
        watcher->assumeGap(gapSinceMs);
    watcher->lookFor(m_sought);
    watcher->start();
}

/// A failover: the locks stay what they were, until the new master has told.
void WatchedDatabases::moveNode(WatchNode& node, const MasterNode& master)
{
    qCInfo(logWatch).noquote() << node.master.name() << "has been succeeded by" << master.name();
    const qint64 lastTrue = m_clock.wallNow().addMSecs(-mapAge.count()).toMSecsSinceEpoch();
    node.master = master;
    node.clients = std::make_shared<ClientListing>();
    node.finder.reset();
    for (const auto& place : node.places) {
        const NodeWatcher* before = place->watcher.get();
        const bool wasWatched = before && before->gap().wasEverWhole();
        const qint64 since = !wasWatched ? 0
            : before->gap().isOpen()     ? before->gap().sinceMs()
                                         : std::min(lastTrue, before->lastHeardMs());
        if (wasWatched)
            place->watcher->confirmUnchangedLocks(since);
        place->watcher.reset();
        place->tracker.forgetHolderLinks();
        place->tracker.losses().setServerChange(LossCause::Failover);
        if (m_running)
            startWatcher(*place, since);
    }
    if (m_running)
        watchDatabases(node);
    Q_EMIT changed();
}

void WatchedDatabases::dropNode(WatchNode& node)
{
    qCInfo(logWatch).noquote() << node.master.name() << "has left the cluster";
    node.isMember = false;
    node.finder.reset();
    for (const auto& place : node.places)
        place->tracker.markAllStale();
    node.places.clear();
    m_hasOrphans = true;
    Q_EMIT changed();
}

/// Gives the locks of nodes that have left to those who serve their slots now, and will be read. True while there are
/// some whose slots nobody serves.
bool WatchedDatabases::settleOrphans()
{
    LockStore& store = *m_watched.store;
    bool areLeft = false;
    for (quint32 index = 0; index < store.slotCount(); ++index) {
        LockStore::Slot& slot = store.slot(index);
        if (!slot.alive || m_nodes[slot.record().node]->isMember)
            continue;
        if (WatchedDatabase* heir = placeOnMaster(m_map.masterOf(slot.record().key), slot.record().database))
            heir->tracker.adopt(slot);
        else
            areLeft = true;
    }
    return areLeft;
}

/// Slots have moved: those who have lost or got some look through their keys again, for not every way of moving tells.
void WatchedDatabases::settleSlots(const TopologyMap& before, const std::vector<int>& nodeBefore)
{
    std::vector<bool> touched(m_nodes.size(), false);
    const size_t count = std::min(before.slotOwners.size(), m_map.slotOwners.size());
    for (size_t slot = 0; slot < count; ++slot) {
        const qint16 owner = m_map.slotOwners[slot];
        const qint16 last = before.slotOwners[slot];
        const int now = owner < 0 ? -1 : m_nodeOf[size_t(owner)];
        const int then = last < 0 ? -1 : nodeBefore[size_t(last)];
        if (now == then)
            continue;
        for (const int node : { now, then }) {
            if (node >= 0)
                touched[size_t(node)] = true;
        }
    }
    for (size_t i = 0; i < touched.size(); ++i) {
        for (const auto& place : m_nodes[i]->places) {
            if (touched[i] && place->watcher)
                place->watcher->refresh();
        }
    }
}

WatchedDatabase* WatchedDatabases::placeOnMaster(int master, qint32 database) const
{
    if (master < 0 || size_t(master) >= m_nodeOf.size())
        return nullptr;
    for (const auto& place : m_nodes[size_t(m_nodeOf[size_t(master)])]->places) {
        if (place->database == database)
            return place.get();
    }
    return nullptr;
}

void WatchedDatabases::route(const WatchedDatabase& from, const QByteArray& key, const Error& error, ChangeHints hints)
{
    const std::optional<Redirect> redirect = redirectOf(error, m_nodes[from.node]->master.spec.endpoint(), m_map);
    if (!redirect || !redirect->ask)
        m_topology.refresh();
    WatchedDatabase* place = redirect ? placeOnMaster(m_map.indexOf(redirect->to), from.database) : nullptr;
    // A single listing gets no second chance. If this node has the key, it is importing the slot.
    if (!m_options.follow && (!place || place->told) && hints.hops++ == 0) {
        from.watcher->verifier().verifyMoved(key, hints, true);
        return;
    }
    if (!place)
        return; // the next map knows it, and its node will be read as a whole
    if (++hints.hops <= mostHops) {
        place->watcher->verifier().verifyMoved(key, hints, redirect->ask);
        return;
    }
    hints.hops = 1; // it was sent on all the same
    QTimer::singleShot(hopRest, place->watcher.get(),
        [watcher = place->watcher.get(), key, hints] { watcher->verifier().verifyMoved(key, hints, false); });
}

std::vector<WatchedDatabase*> WatchedDatabases::placesOf(QByteArrayView key) const
{
    std::vector<WatchedDatabase*> result;
    const int master = m_map.kind == Topology::Cluster ? m_map.masterOf(key) : -1;
    forEach([&](WatchedDatabase& place) {
        if (place.watcher && (master < 0 || m_nodeOf[size_t(master)] == place.node))
            result.push_back(&place);
    });
    return result;
}

bool WatchedDatabases::isSettled() const
{
    size_t whole = 0;
    for (const auto& node : m_nodes) {
        if (!node->databasesKnown && !node->databasesError)
            return false;
        const bool isFailed = std::any_of(
            node->places.begin(), node->places.end(), [](const auto& place) { return place->failure.has_value(); });
        if (!m_options.follow && !node->databasesLeftOut.isEmpty() && !isFailed)
            return false;
        for (const auto& place : node->places) {
            if (!place->watcher || !place->isSettled())
                return false;
            whole += place->isWhole() ? 1 : 0;
            // Of one server a part is not to be taken for all that there is to get.
            if (m_map.masters.size() == 1 && !place->isWhole())
                return false;
        }
    }
    return whole > 0;
}

void WatchedDatabases::fillStatus(WatchStatus& status) const
{
    QList<WatchStatus> all;
    status.nodes.clear();
    status.databases.clear();
    for (const auto& node : m_nodes) {
        QList<WatchStatus> parts;
        for (const auto& place : node->places) {
            WatchStatus& part = parts.emplace_back();
            if (place->told)
                part = *place->told;
            else if (place->watcher)
                place->watcher->fillStatus(part);
            if (!status.databases.contains(place->database))
                status.databases.append(place->database);
        }
        WatchStatus sum;
        mergeStatus(sum, parts);
        sum.completeness.complete = sum.completeness.complete && node->databasesKnown;
        sum.databasesLeftOut = node->databasesLeftOut;
        if (!sum.error && !node->databasesKnown)
            sum.error = node->databasesError;
        status.nodes.append(nodeStatusOf(sum, node->master.name()));
        status.nodes.last().isMember = node->isMember;
        if (!node->isMember)
            status.nodes.last().link = LinkState::Closed;
        if (node->isMember)
            all.append(sum);
    }
    std::sort(status.databases.begin(), status.databases.end());
    mergeStatus(status, all);
    if (m_map.kind == Topology::Cluster)
        status.elsewhere = otherDatabasesOfCluster(all);
    status.elsewhere.removeIf(
        [&status](const DatabaseKeys& found) { return status.databases.contains(found.database); });
    if (isQuorumGroup()) {
        // They hold the same keys.
        status.possible = status.nonLocks = status.unreadable = status.sampledOut = 0;
        const auto answering = std::count_if(all.begin(), all.end(),
            [](const WatchStatus& part) { return part.link == LinkState::Ready && !part.silentSince; });
        if (answering >= quorum())
            status.silentSince.reset();
        for (const WatchStatus& part : std::as_const(all)) {
            if (part.possible > status.possible) {
                status.possible = part.possible;
                status.possibleSample = part.possibleSample;
            }
            status.nonLocks = std::max(status.nonLocks, part.nonLocks);
            status.sampledOut = std::max(status.sampledOut, part.sampledOut);
            if (part.unreadable > status.unreadable) {
                status.unreadable = part.unreadable;
                status.unreadableKeys = part.unreadableKeys;
            }
        }
    }
    status.quorum = isQuorumGroup() ? int(quorum()) : 0;
    const std::optional<Error>& error = m_topology.error();
    if (error && !m_map.isKnown())
        status.link = LinkState::Lost;
    if (error && !status.error)
        status.error = error;
}

TrafficCounters WatchedDatabases::traffic() const
{
    TrafficCounters sum;
    for (const auto& node : m_nodes) {
        if (node->finder)
            sum += node->finder->traffic();
    }
    forEach([&sum](const WatchedDatabase& place) {
        if (place.watcher)
            sum += place.watcher->traffic();
    });
    return sum;
}

} // namespace lockscope

#include "moc_watcheddatabases.cpp"
