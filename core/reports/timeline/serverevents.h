// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/tracedevidence.h"
#include "locks/status/watchstatus.h"

#include <QList>
#include <QString>

#include <optional>

namespace lockscope {

/// Something that happened to a server, or to the watch of it. A value; times are wall clock.
struct ServerEvent {
    enum class Kind : quint8 {
        Connected, ///< the first reply that is known
        NoReply, ///< an outage or a stall
        NotWatched, ///< Lockscope was closed, suspended or not listening
        Restart, ///< it includes the time without a reply, like the next
        Failover,
    };

    Kind kind = Kind::Connected;
    qint64 fromMs = 0;
    qint64 untilMs = 0; ///< 0 while it lasts
    QString node {}; ///< empty for the whole deployment
    QString formerNode {}; ///< of a failover; empty if the address has stayed
    qint64 silentMs = 0; ///< of a restart or failover: for how long no reply came before it
};

/// Derives the events of the servers from the statuses of a watch or of a recording. Its memory is bounded. No I/O and
/// no clock; a value.
class ServerEventLog {
public:
    /// Every status, in order.
    void take(const WatchStatus& status, const EvidenceMoment& now);
    /// A gap that has closed. Call it after the status of its time, because an outage may explain it.
    void takeGap(qint64 fromMs, qint64 untilMs);
    /// Nothing is known from this time until a server replies again.
    void interrupt(qint64 atMs);
    /// Ends the events that still last.
    void finish(qint64 atMs);

    /// Without the interruptions that were too short to matter by `nowMs`.
    [[nodiscard]] QList<ServerEvent> events(qint64 nowMs) const;
    [[nodiscard]] const QList<ServerIdentity>& servers() const { return m_servers; } ///< all that have replied

private:
    struct Node {
        ServerIdentity server {}; ///< as of its latest reply, with its address
        std::optional<ServerEvent> outage {};
        qint64 silentFromMs = 0; ///< of the latest outage that has ended, like the next
        qint64 silentUntilMs = 0;
    };

    void takeNode(Node& node, const NodeStatus& status, const WatchStatus& all, const EvidenceMoment& now);
    void noteServer(Node& node, const ServerIdentity& server, qint64 nowMs);
    void addReplacement(const Node& node, const ServerIdentity& server, qint64 nowMs);
    void followOwnGap(const WatchStatus& status, qint64 nowMs);
    void close(std::optional<ServerEvent>& event, qint64 atMs);
    void add(const ServerEvent& event);

    QList<Node> m_nodes;
    QList<ServerEvent> m_ended;
    QList<ServerIdentity> m_servers;
    std::optional<ServerEvent> m_ownGap;
    bool m_isGapExplained = false; // the watch's open gap is that of an outage or a failover
};

} // namespace lockscope
