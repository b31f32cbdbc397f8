// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/clients/workerlinks.h"
#include "redis/topology/topologymap.h"

#include <QTimer>

namespace lockscope {

/// Carries the commands of one thread to the masters of a cluster, each to the one that has the slot of its lock. What
/// a node refuses with MOVED, ASK, TRYAGAIN or CLUSTERDOWN has not run, nor has what could not be sent: it goes again,
/// where the answer points or the map says by then, until the time of a command is over.
class ClusterSender final : public QObject {
    Q_OBJECT
public:
    /// `links` outlives all sending, not this object.
    ClusterSender(WorkerLinks& links, Milliseconds patience);
    /// `handler` is called once, unless this object goes before.
    void send(quint32 client, QByteArrayView key, const Command& command, ReplyHandler handler);

Q_SIGNALS:
    void unknownNodeNamed(
        const lockscope::Endpoint& address); ///< an answer points to a node that the routes do not know

private:
    struct Errand {
        quint32 client = 0;
        quint16 slot = 0;
        int redirects = 0; ///< since it last waited
        SteadyTime until;
        Command command;
        ReplyHandler handler;
    };

    void depart(std::unique_ptr<Errand> errand);
    void sendTo(int node, bool asks, std::unique_ptr<Errand> errand);
    void read(int node, std::unique_ptr<Errand> errand, Result<ReplyView> reply);
    void lead(const Redirect& redirect, std::unique_ptr<Errand> errand);
    void wait(std::unique_ptr<Errand> errand);

    WorkerLinks& m_links;
    const Milliseconds m_patience;
    std::vector<std::unique_ptr<Errand>> m_waiting;
    QTimer m_pause;
};

} // namespace lockscope
