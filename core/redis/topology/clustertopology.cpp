// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/topology/clustertopology.h"

#include "base/async/singleshot.h"
#include "base/logging.h"
#include "redis/link/retire.h"
#include "redis/redistext.h"

#include <QHostAddress>

#include <algorithm>

namespace lockscope {

namespace {

constexpr auto calmInterval = 500ms;
constexpr auto busyInterval = 100ms;
constexpr auto unsettledTime = 5s;
/// Rounds without news, while others meet that something has changed, after which another node is asked.
constexpr int mostFruitless = 10;
/// There are others to ask.
constexpr Milliseconds nearPatience = 1000ms;

ConnectionOptions memberLinkOptions(const TopologyOptions& options, Milliseconds connectTimeout)
{
    ConnectionOptions result;
    result.clientName = options.clientName;
    result.connectTimeout = connectTimeout;
    result.commandTimeout = std::min(options.timeout, nearPatience);
    result.reconnect = false;
    return result;
}

/// The slots that CLUSTER NODES shows as `[SLOT->-NODE]` (leaving) or `[SLOT-<-NODE]` (coming).
QSet<quint16> movingSlots(QByteArrayView nodes)
{
    QSet<quint16> result;
    for (qsizetype open = nodes.indexOf('['); open >= 0; open = nodes.indexOf('[', open + 1)) {
        const qsizetype end = nodes.indexOf('-', open);
        bool ok = false;
        const quint16 slot = end < 0 ? 0 : nodes.sliced(open + 1, end - open - 1).toByteArray().toUShort(&ok);
        if (ok && slot < clusterSlotCount)
            result.insert(slot);
    }
    return result;
}

/// Whom the cluster itself has given up is away, not out of our reach.
void markFailed(QList<MasterNode>& masters, QByteArrayView nodes)
{
    const QList<QByteArray> lines = nodes.toByteArray().split('\n');
    for (const QByteArray& line : lines) {
        const QList<QByteArray> words = line.split(' ');
        if (!words.value(2).split(',').contains("fail"))
            continue;
        for (MasterNode& master : masters) {
            if (master.id == words.first())
                master.spec.toldBy.clear();
        }
    }
}

/// `IP:PORT@BUSPORT,NAME` of CLUSTER NODES.
Endpoint listedEndpoint(const QByteArray& place, bool byName, const Endpoint& asked)
{
    const QList<QByteArray> parts = place.split(',');
    const QByteArray address = parts.first().split('@').first();
    const qsizetype colon = address.lastIndexOf(':');
    const QByteArray name = byName ? parts.value(1) : QByteArray();
    Endpoint result;
    result.via = asked.via;
    result.port = address.mid(colon + 1).toUShort();
    result.host = QString::fromUtf8(name.isEmpty() ? address.left(std::max<qsizetype>(colon, 0)) : name);
    if (result.host.isEmpty())
        result.host = asked.host;
    return result;
}

int indexOfId(const TopologyMap& map, const QByteArray& id)
{
    const auto master = std::ranges::find(map.masters, id, &MasterNode::id);
    return master == map.masters.end() ? -1 : int(master - map.masters.begin());
}

bool servesSlots(const TopologyMap& map, int master)
{
    const auto& owners = map.slotOwners;
    return master >= 0 && std::find(owners.begin(), owners.end(), qint16(master)) != owners.end();
}

/// Masters that serve no slot yet have the keys that were moved to them already. CLUSTER SLOTS does not name them.
QList<MasterNode> mastersWithoutSlots(
    QByteArrayView nodes, const TopologyMap& fresh, const TopologyMap& before, const Endpoint& asked)
{
    const ConnectionSpec& other = fresh.masters.first().spec;
    const bool byName = QHostAddress(other.endpoint().host).isNull();
    QList<MasterNode> result;
    const QList<QByteArray> lines = nodes.toByteArray().split('\n');
    for (const QByteArray& line : lines) {
        const QList<QByteArray> words = line.split(' ');
        const QByteArray& id = words.first();
        const QList<QByteArray> flags = words.value(2).split(',');
        const bool isAway = flags.contains("fail") || flags.contains("noaddr") || flags.contains("handshake");
        // Who has just lost all slots was succeeded, and is a replica in a moment.
        const bool isKnown = indexOfId(fresh, id) >= 0 || servesSlots(before, indexOfId(before, id));
        if (!flags.contains("master") || isAway || isKnown)
            continue;
        const Endpoint endpoint = listedEndpoint(words.at(1), byName, asked);
        if (endpoint.port != 0)
            result += MasterNode { memberSpec(other, endpoint), id };
    }
    std::ranges::sort(result, {}, &MasterNode::id);
    return result;
}

} // namespace

Endpoint clusterNodeEndpoint(ReplyView node, const Endpoint& asked)
{
    Endpoint result;
    result.via = asked.via;
    result.port = quint16(node.at(1).toInteger());
    result.host = QString::fromUtf8(node.at(0).bytes());
    if (result.host == QLatin1Char('?')) {
        const ReplyView facts = node.at(3);
        for (qsizetype i = 0; i + 1 < facts.size(); i += 2) {
            if (facts.at(i).bytes() == "ip")
                result.host = QString::fromUtf8(facts.at(i + 1).bytes());
        }
    }
    if (result.host.isEmpty() || result.host == QLatin1Char('?'))
        result.host = asked.host;
    return result;
}

ClusterTopology::ClusterTopology(ConnectionSpec spec, std::shared_ptr<const CommandGate> gate, TopologyOptions options)
    : m_spec(std::move(spec))
    , m_gate(std::move(gate))
    , m_options(std::move(options))
{
    m_timer.setTimerType(Qt::PreciseTimer);
    setUpSingleShot(m_timer, this, [this] {
        if (m_connection && m_connection->isReady())
            ask();
        else if (!m_connection)
            connectNext();
    });
}

ClusterTopology::~ClusterTopology()
{
    blockSignals(true);
    stop();
}

void ClusterTopology::start()
{
    m_running = true;
    m_timer.start(0);
}

void ClusterTopology::stop()
{
    m_running = false;
    m_timer.stop();
    retire(m_connection);
}

void ClusterTopology::refresh()
{
    m_unsettledUntil = steadyNow() + unsettledTime;
    if (m_running && (m_timer.remainingTime() > busyInterval.count()))
        m_timer.start(busyInterval);
}

bool ClusterTopology::confirmSince(SteadyTime since)
{
    if (m_confirmedAt >= since || error() || !m_running)
        return true;

    if (m_connection && m_connection->isReady())
        ask();
    return false;
}

bool ClusterTopology::isUnsettled() const { return steadyNow() < m_unsettledUntil || !map().movingSlots.isEmpty(); }

void ClusterTopology::connectNext()
{
    QList<Endpoint> candidates = m_spec.endpoints;
    for (const Endpoint& endpoint : m_known) {
        if (!candidates.contains(endpoint))
            candidates.append(endpoint);
    }
    m_asked = candidates.at(m_next++ % candidates.size());
    m_asking = false;
    m_openedAt = steadyNow();
    m_connection
        = std::make_unique<Connection>(memberSpec(m_spec, m_asked), m_gate, memberLinkOptions(m_options, patience()));
    connect(m_connection.get(), &Connection::ready, this, &ClusterTopology::handleReady);
    connect(m_connection.get(), &Connection::lost, this, &ClusterTopology::handleLost);
    m_connection->open();
}

Milliseconds ClusterTopology::patience() const
{
    // Only ssh takes its time to get in, to any of them.
    const bool takesLong = m_isFar || !m_asked.via.isEmpty();
    return takesLong ? m_options.timeout : std::min(m_options.timeout, nearPatience);
}

bool ClusterTopology::tookLong() const { return steadyNow() - m_openedAt > nearPatience / 2; }

void ClusterTopology::handleReady()
{
    m_isFar = tookLong();
    m_wasTooSlow = false;
    m_openedAt = SteadyTime::max();
    ask();
}

void ClusterTopology::handleLost(const Error& error)
{
    retire(m_connection);
    if (!m_running)
        return;
    m_wasTooSlow = m_wasTooSlow || (patience() < m_options.timeout && tookLong());
    ++m_failures;
    const bool wasEachAsked = m_failures >= std::max(m_spec.endpoints.size(), m_known.size());
    if (wasEachAsked && m_wasTooSlow && !m_isFar) {
        m_isFar = true; // they may be: each gets all the time there is before anything is said
        m_failures = 0;
    } else if (wasEachAsked) {
        // One node that is away says nothing of the cluster; when nobody answered, that is worth telling.
        setError(error);
        if ((isFinal(error) || isRefusal(error)) && !map().isKnown())
            Q_EMIT failed(error);
    }
    m_timer.start(m_failures > m_known.size() + m_spec.endpoints.size() ? Milliseconds(calmInterval) : 20ms);
}

void ClusterTopology::ask()
{
    if (std::exchange(m_asking, true))
        return;
    m_fresh.reset();
    m_askedAt = steadyNow();
    m_connection->send({ "CLUSTER", "SLOTS" }, [this](const Result<ReplyView>& reply) { readSlots(reply); });
    m_connection->send({ "CLUSTER", "NODES" }, [this](const Result<ReplyView>& reply) { readNodes(reply); });
}

void ClusterTopology::readSlots(const Result<ReplyView>& reply)
{
    if (!reply) {
        if (reply.error().kind == ErrorKind::Cancelled || reply.error().kind == ErrorKind::ConnectionLost)
            return;
        // "This instance has cluster support disabled", or no right to ask.
        QTimer::singleShot(0, this, [this, error = reply.error()] { handleLost(error); });
        return;
    }
    TopologyMap fresh;
    fresh.kind = Topology::Cluster;
    fresh.slotOwners.assign(clusterSlotCount, -1);
    QList<Endpoint> known;
    std::vector<ReplyView> ranges;
    for (const ReplyView range : *reply)
        ranges.push_back(range);
    std::sort(ranges.begin(), ranges.end(),
        [](ReplyView a, ReplyView b) { return a.at(0).toInteger() < b.at(0).toInteger(); });
    for (const ReplyView range : ranges) {
        const qint64 first = range.at(0).toInteger(-1);
        const qint64 last = std::min<qint64>(range.at(1).toInteger(-1), clusterSlotCount - 1);
        if (range.size() < 3 || first < 0)
            continue;
        for (qsizetype i = 2; i < range.size(); ++i)
            known.append(clusterNodeEndpoint(range.at(i), m_asked));
        MasterNode node { memberSpec(m_spec, clusterNodeEndpoint(range.at(2), m_asked)),
            range.at(2).at(2).toByteArray() };
        qsizetype owner = fresh.masters.indexOf(node);
        if (owner < 0) {
            owner = fresh.masters.size();
            fresh.masters.append(std::move(node));
        }
        for (qint64 slot = first; slot <= last; ++slot)
            fresh.slotOwners[size_t(slot)] = qint16(owner);
    }
    if (!known.isEmpty())
        m_known = known;
    m_fresh = std::move(fresh);
}

void ClusterTopology::readNodes(const Result<ReplyView>& reply)
{
    m_asking = false;
    if (!m_fresh || !m_running)
        return;
    TopologyMap fresh = std::move(*std::exchange(m_fresh, std::nullopt));
    if (reply && fresh.isKnown()) {
        fresh.movingSlots = movingSlots(reply->bytes());
        markFailed(fresh.masters, reply->bytes());
        fresh.masters += mastersWithoutSlots(reply->bytes(), fresh, map(), m_asked);
    }
    m_failures = 0;
    if (!fresh.isKnown()) {
        setError(makeError(ErrorKind::Loading, RedisText::tr("the cluster has no slots assigned yet"), m_asked.text()));
    } else {
        setError(std::nullopt);
        m_fruitless = fresh == map() ? m_fruitless + 1 : 0;
        m_confirmedAt = m_askedAt;
        setMap(std::move(fresh));
    }
    schedule();
    Q_EMIT replied();
}

void ClusterTopology::schedule()
{
    if (!m_running || (!m_options.follow && map().isKnown()))
        return;
    const bool unsettled = isUnsettled();
    // The one that we ask may be cut off from the others, and be the last to know.
    if (unsettled && map().movingSlots.isEmpty() && m_fruitless > mostFruitless) {
        m_fruitless = 0;
        retire(m_connection);
    }
    m_timer.start(unsettled ? Milliseconds(busyInterval) : Milliseconds(calmInterval));
}

} // namespace lockscope

#include "moc_clustertopology.cpp"
