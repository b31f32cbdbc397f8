// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "locks/evidence/clientlist.h"
#include "locks/evidence/closedconnections.h"

#include <QSet>

#include <memory>

namespace lockscope {

/// `10.0.4.21` of `10.0.4.21:40312`, and `::1` of `[::1]:40312`.
[[nodiscard]] QByteArray hostOfClientAddress(const QByteArray& address);

/// What the successive client lists of one server have shown. It is replaced rather than changed, so it can cross
/// threads.
struct ConnectionHistory {
    static constexpr qsizetype mostClosings = 1024;

    /// The long-lived connections of one host that closed between two listings.
    struct Closing : ClosedHost {
        SteadyTime lastSeenAt {};
        SteadyTime missingAt {};
        qint64 idleSeconds = -1; ///< of the most recently used one, at `lastSeenAt`; -1: unknown
    };

    QList<Closing> closings; ///< oldest first; at most mostClosings
    QSet<QByteArray> hosts; ///< of the latest listing
    QSet<QByteArray> formerHosts; ///< of the listing before it
    SteadyTime listedAt = SteadyTime::min(); ///< the latest listing
    /// `closings` is complete from then until `listedAt`. SteadyTime::max() while the server gives no listing.
    SteadyTime coveredSince = SteadyTime::max();
    bool hasTwoListings = false; ///< the latest one followed another without a gap
    qint64 timeoutSeconds = -1; ///< see mayBeIdleTimeout()

    /// The connections that can have closed between these times.
    [[nodiscard]] ClosedConnections closedBetween(SteadyTime from, SteadyTime until) const;
    /// When the host of a holder lost its last connection, if it had a long-lived one, and has none in two listings.
    /// Empty if the server's idle timeout explains that, or if the holder has renewed after such a loss.
    [[nodiscard]] std::optional<SteadyTime> departureOf(
        const QByteArray& host, SteadyTime heldSince, SteadyTime lastRenewal) const;
};

/// Compares each client list of a server with the previous one. It ignores Lockscope's own connections. Memory is
/// bounded by one listing and by ConnectionHistory::mostClosings. No I/O; one thread.
class ConnectionLog {
public:
    /// Requests, health checks and commands in a shell end sooner.
    static constexpr qint64 longLivedSeconds = 10;
    /// The largest servers are listed about twice a minute. A longer gap hides whole connections.
    static constexpr Milliseconds longestGap { 45'000 };

    /// Returns whether a host has left, has stayed away for a second listing, or has arrived.
    bool take(std::vector<ServerClient> clients, SteadyTime now, qint64 wallMs);
    /// A listing has failed, or the connection to the server has ended. What closes meanwhile stays unknown.
    void interrupt();
    void setIdleTimeout(qint64 seconds);

    /// Never null.
    [[nodiscard]] const std::shared_ptr<const ConnectionHistory>& history() const { return m_history; }
    /// Whether a host that had a long-lived connection lost its last one just before the latest listing.
    [[nodiscard]] bool hasHostJustLeft() const;

private:
    void addClosings(ConnectionHistory& next, const std::vector<ServerClient>& clients, qint64 wallMs);

    std::shared_ptr<const ConnectionHistory> m_history = std::make_shared<const ConnectionHistory>();
    std::vector<ServerClient> m_clients; // of the latest listing
    QSet<QByteArray> m_settledHosts; // still connected, and have had a long-lived connection
};

} // namespace lockscope
