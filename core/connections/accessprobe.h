// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/probeadvice.h"
#include "redis/link/connection.h"
#include "redis/serverfacts.h"

namespace lockscope {

/// The part of a connection test that finds a server's role, and whether the user can read locks and detect changes
/// there. One thread; outlives the replies.
class AccessProbe {
public:
    /// `log` outlives it.
    explicit AccessProbe(ProbeLog& log)
        : m_log(log)
    {
    }

    /// Tests the server of a ready connection. `handler` is called exactly once; one test runs at a time.
    void start(Connection& connection, bool isOfCluster, ProbeHandler handler);

private:
    void showRole();
    void tryReading();
    void showReading();
    void showCapabilities();
    void finish(const Result<bool>& outcome) { std::exchange(m_handler, {})(outcome); }

    ProbeLog& m_log;
    Connection* m_connection = nullptr;
    bool m_isOfCluster = false; ///< the connection's type is Cluster
    ProbeHandler m_handler;
    ServerFacts m_facts;
    QStringList m_refused; ///< commands
    QStringList m_absent;
    std::optional<Error> m_loss; ///< why a command got no reply
};

} // namespace lockscope
