// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/slotcheck.h"

#include "redis/serverfacts.h"

#include <QPointer>

#include <algorithm>

namespace lockscope {

namespace {

/// One migration takes two rounds. The limit ends a listing whose slots keep moving.
constexpr int mostListingRounds = 4;

SlotSet assignedSlots(const TopologyMap& map)
{
    SlotSet assigned;
    for (size_t slot = 0; slot < map.slotOwners.size(); ++slot)
        assigned[slot] = map.slotOwners[slot] >= 0;
    return assigned;
}

/// With more databases than connections, a listing closes the connections of those that it has read.
bool isPlaceOpen(const std::unique_ptr<WatchedDatabase>& place) { return !place->told; }

} // namespace

SlotCheck::SlotCheck(const ServerTopology& topology, WatchedDatabases& places)
    : m_topology(topology)
    , m_places(places)
{
    m_places.setConnectionListener([this](const WatchedDatabase& place) { readFirstSlots(place); });
}

void SlotCheck::readFirstSlots(const WatchedDatabase& place)
{
    if (m_topology.map().kind != Topology::Cluster || m_masters.contains(place.node))
        return;

    if (m_masters.empty())
        m_coverage = SlotCoverage(assignedSlots(m_topology.map()));
    readSlots(place, m_masters[place.node].scan.before);
}

void SlotCheck::readSlots(const WatchedDatabase& place, OwnSlots& result)
{
    Connection& connection = place.watcher->connection();
    const QByteArray nodeId = m_places.nodes()[place.node]->master.id;
    result = {};
    ++m_pendingReads;

    connection.send(
        { "CLUSTER", "NODES" }, [self = QPointer(this), &connection, nodeId, &result](const Result<ReplyView>& reply) {
            if (!self)
                return;

            const std::optional<OwnSlots> own = reply ? ownSlotsOf(reply->bytes()) : std::nullopt;
            const bool hasReplied = reply || isRefusal(reply.error());
            if (!own && hasReplied) {
                self->compareMigrationCounts(connection, nodeId);
                return self->readServedSlots(connection, nodeId, result);
            }

            result = own.value_or(OwnSlots());
            self->finishRead();
        });
}

/// CLUSTER NODES is an optional permission. CLUSTER SLOTS shows only the migrations that have finished.
void SlotCheck::readServedSlots(Connection& connection, const QByteArray& nodeId, OwnSlots& result)
{
    connection.send({ "CLUSTER", "SLOTS" }, [self = QPointer(this), nodeId, &result](const Result<ReplyView>& reply) {
        if (!self)
            return;

        if (reply) {
            for (const ReplyView range : *reply) {
                if (range.at(2).at(2).toByteArray() == nodeId)
                    result.served |= slotRange(range.at(0).toInteger(), range.at(1).toInteger());
            }
        }
        self->finishRead();
    });
}

/// The counts show that keys have moved, but not where to. The target may be a master that CLUSTER SLOTS omits.
void SlotCheck::compareMigrationCounts(Connection& connection, const QByteArray& nodeId)
{
    ++m_pendingReads;
    connection.send({ "INFO", "commandstats" }, [self = QPointer(this), nodeId](const Result<ReplyView>& reply) {
        if (!self)
            return;

        if (reply) {
            const QByteArray counts
                = infoField(reply->bytes(), "cmdstat_migrate") + infoField(reply->bytes(), "cmdstat_restore-asking");
            const auto earliest = self->m_migrationCounts.try_emplace(nodeId, counts).first;
            self->m_hasUnlocatedMoves = self->m_hasUnlocatedMoves || earliest->second != counts;
        }
        self->finishRead();
    });
}

void SlotCheck::finishRead()
{
    if (--m_pendingReads == 0)
        Q_EMIT progressed();
}

bool SlotCheck::conclude()
{
    // A listing with an unreachable master is already incomplete.
    if (m_masters.empty() || !areAllScanned())
        return true;
    if (m_pendingReads > 0)
        return false;

    if (m_phase == Phase::Scanning)
        readLastSlots();
    else if (m_phase == Phase::Reading)
        finishRound();

    if (m_phase != Phase::Done)
        Q_EMIT progressed(); // a step can have nothing to wait for
    return m_phase == Phase::Done;
}

bool SlotCheck::areAllScanned() const
{
    bool areScanned = true;
    m_places.forEach([&areScanned](const WatchedDatabase& place) { areScanned = areScanned && place.isWhole(); });
    return areScanned;
}

void SlotCheck::readLastSlots()
{
    m_phase = Phase::Reading;
    for (auto& [node, master] : m_masters) {
        const auto& places = m_places.nodes()[node]->places;
        if (const auto open = std::ranges::find_if(places, isPlaceOpen); open != places.end())
            readSlots(**open, master.scan.after);
    }
}

void SlotCheck::finishRound()
{
    std::vector<SlotCoverage::Scan> scans;
    for (const auto& [node, master] : m_masters) {
        if (master.isScanned)
            scans.push_back(master.scan);
    }
    m_coverage.addRound(scans);

    if (m_coverage.isComplete() || ++m_rounds == mostListingRounds) {
        m_hasGivenUp = !m_coverage.isComplete() || m_hasUnlocatedMoves;
        m_phase = Phase::Done;
        return;
    }

    m_phase = Phase::Scanning;
    for (auto& [node, master] : m_masters) {
        const auto& places = m_places.nodes()[node]->places;
        master.scan.before = master.scan.after;
        master.isScanned = m_coverage.needsScan(master.scan.before) && std::ranges::all_of(places, isPlaceOpen);
        if (!master.isScanned)
            continue;

        for (const auto& place : places)
            place->watcher->examineAnew();
    }
}

} // namespace lockscope

#include "moc_slotcheck.cpp"
