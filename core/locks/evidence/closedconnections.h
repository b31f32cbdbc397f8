// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QList>

namespace lockscope {

/// A host of which a long-lived connection has closed.
struct ClosedHost {
    QByteArray host {}; ///< the address without its port
    QByteArray name {}; ///< the client name of its closed connections; empty if they have none, or several
    qint64 atMs = 0; ///< wall clock; when a listing first lacked the connection
    bool hasLeft = false; ///< the host had no connection in that listing

    friend bool operator==(const ClosedHost&, const ClosedHost&) = default;
};

/// The long-lived connections that closed when a holder may have stopped. This is a coincidence in time: it names no
/// holder, and no state or command may rest on it. A value; the default says that nothing is known.
struct ClosedConnections {
    static constexpr qsizetype mostNamed = 3;
    /// One more than can be named, which shows that there are too many.
    static constexpr qsizetype mostKept = mostNamed + 1;

    QList<ClosedHost> hosts {}; ///< at most mostKept; those that have left come first
    qint32 hostCount = 0; ///< including those that `hosts` omits
    bool isComplete = false; ///< listings cover the whole time
    bool isOfStop = false; ///< the time is that around the last renewal, and not that since the hold began

    [[nodiscard]] bool isKnown() const { return isComplete || hostCount > 0; }
    /// Sets `hosts` and `hostCount` from distinct hosts in any order.
    void setHosts(QList<ClosedHost> all);

    friend bool operator==(const ClosedConnections&, const ClosedConnections&) = default;
};

/// Calls `field(name, member)` for each member that files store.
template <typename Field> void eachStoredClosedField(ClosedHost& host, Field& field)
{
    field("host", host.host);
    field("name", host.name);
    field("at_ms", host.atMs);
    field("left", host.hasLeft);
}

template <typename Field> void eachStoredClosedField(ClosedConnections& closed, Field& field)
{
    field("hosts", closed.hosts);
    field("host_count", closed.hostCount);
    field("complete", closed.isComplete);
    field("of_stop", closed.isOfStop);
}

} // namespace lockscope
