// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "redis/topology/servertopology.h"

#include <QTimer>

#include <vector>

namespace lockscope {

enum class MasterState : quint8 {
    Unchanged, ///< no reachable Sentinel or cluster node knows of a failover
    Replaced, ///< the map names another master for the key
    Undecided, ///< the wait ended before the failover did, or was canceled
};

/// The master of `key` in `map`; empty if there is no single one.
[[nodiscard]] Endpoint masterEndpointOf(const TopologyMap& map, const QByteArray& key);

/// Finds out whether the masters that have just confirmed writes are still masters, and waits for the end of a running
/// failover. Concurrent writes share their requests. Engine thread.
class FailoverWait final : public QObject {
public:
    struct Request {
        QByteArray key {};
        Endpoint master {}; ///< masterEndpointOf() when the write was sent
        Milliseconds replyLimit { 0 }; ///< a Sentinel or node that takes longer to reply is ignored
        Milliseconds failoverLimit { 0 }; ///< for the end of a failover
        bool isCancelable = false; ///< cancel() does not even wait for the first replies
    };
    using Handler = UniqueFunction<void(MasterState)>;

    explicit FailoverWait(ServerTopology& topology); ///< `topology` outlives this object

    /// `handler` is called once, after this function has returned, unless this object is destroyed first.
    void add(Request request, Handler handler);
    /// The present requests stop waiting for the end of a failover.
    void cancel();
    /// Ends all requests now, as Undecided.
    void close();

private:
    struct Pending {
        Request request;
        Handler handler;
        SteadyTime since;
        bool isCanceled = false;
    };

    void evaluate();
    [[nodiscard]] std::optional<MasterState> stateOf(const Pending& pending);

    ServerTopology& m_topology;
    std::vector<Pending> m_pending;
    QTimer m_evaluation;
    QTimer m_poll; // Sentinels do not announce every end of a failover
};

} // namespace lockscope
