// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/labroutes.h"
#include "lab/model/stressconfig.h"
#include "lab/servers/labserver.h"
#include "redis/topology/servertopology.h"

namespace lockscope {

/// All servers of a run: sandboxes, those that URIs name, or the masters that Sentinel or a cluster name, followed as
/// long as the run goes on. In the director's thread.
class LabServers final : public QObject {
    Q_OBJECT
public:
    /// `config` outlives it; it is read from open() on, and has passed checkConfig() by then.
    explicit LabServers(const StressConfig& config);

    /// Starts sandboxes, finds the masters, connects to each of them. `handler` is called exactly once.
    void open(UniqueFunction<void(Status)> handler);
    [[nodiscard]] int count() const { return int(m_servers.size()); }
    [[nodiscard]] LabServer& at(int node) const { return *m_servers[size_t(node)]; }
    [[nodiscard]] const LabRoutes& routes() const { return m_routes; }
    /// For the report: of what topology each server is, and its own LabServer::facts().
    [[nodiscard]] QList<QMap<QString, QString>> facts() const;
    /// The cluster has led a client to a node that is not in its map yet: one without slots of its own.
    void welcome(const Endpoint& address);
    /// Removes all keys with the prefix from every master and answers how many are left, or why that is not known.
    void sweep(const QByteArray& prefix, KeySweeper::Handler handler);

Q_SIGNALS:
    void moved(); ///< routes() are others
    /// A replica has taken the place of a master, which was lost at `since`.
    void failedOver(int node, lockscope::SteadyTime since, const QString& to);

private:
    void findMasters();
    void openFixed();
    void probeAll();
    void finishOpening(Status status);
    [[nodiscard]] Status add(const ConnectionSpec& spec);
    void join(const ConnectionSpec& spec);
    void onMap();
    void followSentinel();
    void followCluster();
    void noteFailovers();
    void sweepNext();

    const StressConfig& m_config;
    LabServer::Needs m_needs;
    std::unique_ptr<ServerTopology> m_topology; ///< Sentinel and cluster
    TopologyMap m_map; ///< the one that m_routes were made of
    std::vector<std::unique_ptr<LabServer>> m_servers; ///< by node
    LabRoutes m_routes;
    UniqueFunction<void(Status)> m_opened;
    int m_probed = 0;

    QByteArray m_prefix; ///< to be swept
    KeySweeper::Handler m_sweptHandler;
    Result<qint64> m_left = 0;
    int m_swept = 0;
    int m_sweepsLeft = 0;
};

} // namespace lockscope
