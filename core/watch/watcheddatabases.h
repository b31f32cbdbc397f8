// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/topology/servertopology.h"
#include "watch/watcheddatabase.h"

namespace lockscope {

/// All places of a deployment: makes them as the topology and the choice of databases want it, keeps them through
/// failovers and resharding, and leads a key that has moved to where it is.
class WatchedDatabases final : public QObject {
    Q_OBJECT
public:
    WatchedDatabases(
        ServerTopology& topology, std::shared_ptr<const CommandGate> gate, WatchOptions options, const Clock& clock);
    ~WatchedDatabases() override;

    /// Set before start(). `listener` is called whenever a place has connected, before its scan starts.
    void setConnectionListener(std::function<void(const WatchedDatabase&)> listener)
    {
        m_connectionListener = std::move(listener);
    }
    void start();
    void stop();
    [[nodiscard]] const std::vector<std::unique_ptr<WatchNode>>& nodes() const { return m_nodes; }
    /// Calls `visit(place)` for each.
    template <typename Visit> void forEach(Visit visit) const
    {
        for (const auto& node : m_nodes) {
            for (const auto& place : node->places)
                visit(*place);
        }
    }
    /// The places that may have this key.
    [[nodiscard]] std::vector<WatchedDatabase*> placesOf(QByteArrayView key) const;
    /// Deployment::lookFor()
    void lookFor(const QByteArray& glob);
    [[nodiscard]] bool isQuorumGroup() const { return m_map.isQuorumGroup(); }
    [[nodiscard]] qsizetype quorum() const { return m_map.quorum(); }
    /// Where they write; of a quorum group only its events.
    [[nodiscard]] const WatchedLocks& books() const { return m_watched; }
    [[nodiscard]] bool isSettled() const;
    /// Keys a second of each server, for all its databases together; also of those that come.
    void setVerifyRate(int keysPerSecond);
    /// Other families from now on; outlives this object.
    void useFamilies(const FamilyRegistry& registry);
    void sampleAllPossible(bool all);
    void reviewHolds();
    void useMarks(const KeyMarks& marks, const QByteArray& key);
    /// Everything but what is measured over all.
    void fillStatus(WatchStatus& status) const;
    [[nodiscard]] TrafficCounters traffic() const;

Q_SIGNALS:
    void changed(); ///< a tracker may have something new; often
    void nodeAdded(int node);
    void statusChanged();
    void passCompleted(); ///< of one place
    void placeFailed(); ///< permanent

private:
    void applyMap();
    [[nodiscard]] std::vector<int> matchMasters(const TopologyMap& fresh) const;
    [[nodiscard]] int successorOf(int node, const TopologyMap& fresh, const std::vector<int>& nodeOf) const;
    void addNode(const MasterNode& master);
    void moveNode(WatchNode& node, const MasterNode& master);
    void dropNode(WatchNode& node);
    [[nodiscard]] bool settleOrphans();
    void settleSlots(const TopologyMap& before, const std::vector<int>& nodeBefore);
    void takeOver(WatchNode& node, const MasterNode& master);
    void addPlaces(WatchNode& node);
    void addPlace(WatchNode& node, qint32 database);
    void makeRoom(WatchedDatabase& place);
    void startWatcher(WatchedDatabase& place, qint64 gapSinceMs);
    [[nodiscard]] LoadBudget::Limits limitsOf(const WatchNode& node) const;
    void shareVerifyRate(const WatchNode& node);
    void watchDatabases(WatchNode& node);
    void route(const WatchedDatabase& from, const QByteArray& key, const Error& error, ChangeHints hints);
    [[nodiscard]] ConnectionSpec specOf(const WatchNode& node, qint32 database) const;
    [[nodiscard]] WatchedDatabase* placeOnMaster(int master, qint32 database) const;

    ServerTopology& m_topology;
    const std::shared_ptr<const CommandGate> m_gate;
    WatchOptions m_options;
    const Clock& m_clock;
    const WatchedLocks m_watched;
    TopologyMap m_map; ///< as applied
    std::vector<int> m_nodeOf; ///< by index of master
    std::vector<std::unique_ptr<WatchNode>> m_nodes; ///< never reordered: locks name them by index
    std::function<void(const WatchedDatabase&)> m_connectionListener;
    QByteArray m_sought; ///< lookFor()
    bool m_hasOrphans = false; ///< locks whose node has left while nobody else served their slots
    bool m_running = false;
};

} // namespace lockscope
