// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/probelog.h"
#include "redis/link/connection.h"

namespace lockscope {

/// The part of a connection test that asks Sentinels or cluster nodes for their masters. One thread; outlives the
/// replies. One question runs at a time, on a ready connection, and its handler is called exactly once.
class MemberProbe {
public:
    /// `log` outlives it. `spec` is the connection under test.
    MemberProbe(ProbeLog& log, const ConnectionSpec& spec);

    void askSentinel(Connection& connection, ProbeHandler handler);
    void askClusterNode(Connection& connection, ProbeHandler handler);
    /// The masters that are still to be tested: the first one that a Sentinel named, or those of a cluster that the
    /// connection does not name. Each is returned once.
    [[nodiscard]] QList<Endpoint> takeMasters() { return std::exchange(m_untested, {}); }
    /// Whether any server has named a master.
    [[nodiscard]] bool hasFoundMaster() const { return m_hasFoundMaster; }

private:
    void showMaster(ReplyView reply, const Endpoint& asked);
    void listMasters(Connection& connection);
    void showNodes(ReplyView reply, const Endpoint& asked);
    void finish(const Result<bool>& outcome) { std::exchange(m_handler, {})(outcome); }

    ProbeLog& m_log;
    const QByteArray m_masterName;
    ProbeHandler m_handler;
    QList<Endpoint> m_nodes; ///< of a cluster: named by the connection or by a node
    QList<Endpoint> m_untested;
    bool m_hasFoundMaster = false;
};

} // namespace lockscope
