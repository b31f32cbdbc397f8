// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/async/awaitedwork.h"
#include "base/clock.h"
#include "base/result.h"
#include "base/uniquefunction.h"
#include "redis/command.h"
#include "redis/commandgate.h"
#include "redis/connectionuri.h"
#include "redis/link/reply.h"
#include "redis/link/servertraits.h"

#include <QObject>

#include <memory>
#include <optional>

namespace lockscope {

/// Called exactly once for every command sent, on the connection's thread, also at shutdown. Error replies of the
/// server arrive as Error (errorFromReply), so the view is never an error on the top level. The view dies with the
/// call. The handler may send further commands, but must not delete the connection.
using ReplyHandler = UniqueFunction<void(Result<ReplyView>)>;

/// What a connection has done since it was made; feeds the load meter.
struct TrafficCounters {
    quint64 commands = 0;
    quint64 bytesSent = 0;
    quint64 bytesReceived = 0;
    quint64 reconnects = 0;

    TrafficCounters& operator+=(const TrafficCounters& more)
    {
        commands += more.commands;
        bytesSent += more.bytesSent;
        bytesReceived += more.bytesReceived;
        reconnects += more.reconnects;
        return *this;
    }
};

struct ConnectionOptions {
    QByteArray clientName = "lockscope"; ///< for CLIENT SETNAME, best effort
    Milliseconds connectTimeout { 5000 }; ///< resolve, connect, TLS and handshake together
    Milliseconds commandTimeout { 5000 }; ///< default deadline of a command
    Milliseconds pulse { 1500 }; ///< silence after which a PING asks for a sign of life; 0: never
    bool reconnect = true; ///< back off and try again when the link is lost
    Milliseconds backoffFirst { 50 };
    Milliseconds backoffLimit { 1000 }; ///< jittered; a server that came back is seen within this
    /// Each command goes behind ASKING: for a cluster node that a key's slot is only on its way to. Harmless elsewhere.
    bool asking = false;
    /// A command at which the peer closes the connection time and again is not sent any more, and refused here.
    bool findsClosedCommands = false;
    /// It may be let through by then: whoever wants it after so long has it tried on a link of its own.
    Milliseconds closedFor { 300'000 };
    /// Answers and messages stay unread while this comes first; null: nothing does.
    std::shared_ptr<const AwaitedWork> standsBackFor {};
    /// Reads do not count as an access, where the server allows that (see NoTouchMode). Writes always do.
    bool keepsIdleTimes = false;
};

/// One pipelined connection to one server: all commands of one event-loop turn leave in one write. Lives in, and is
/// used from, one thread. A command that was written and whose answer was lost ends as OutcomeUnknown unless it is a
/// known read (then ConnectionLost or Timeout); nothing is ever sent twice. Commands sent while the state is not Ready
/// fail at once with ConnectionLost and touch nothing.
class Connection final : public QObject {
    Q_OBJECT
public:
    enum class State : quint8 {
        Idle,
        Connecting,
        Securing,
        Authenticating,
        Selecting,
        Naming,
        Probing,
        Ready,
        BackingOff,
        Closed
    };
    Q_ENUM(State)

    /// `gate` is shared with the other connections of the deployment.
    Connection(ConnectionSpec spec, std::shared_ptr<const CommandGate> gate, ConnectionOptions options = {},
        QObject* parent = nullptr);
    ~Connection() override; ///< fails what is pending with Cancelled (writes: OutcomeUnknown)

    void open();
    /// Ends the link and stays closed; pending handlers are called before it returns: with `reason`, unless a write may
    /// have happened.
    void close(ErrorKind reason = ErrorKind::Cancelled);
    [[nodiscard]] State state() const;
    [[nodiscard]] bool isReady() const { return state() == State::Ready; }
    [[nodiscard]] const ConnectionSpec& spec() const;
    [[nodiscard]] std::shared_ptr<const CommandGate> gate() const;
    [[nodiscard]] const ConnectionOptions& options() const;
    [[nodiscard]] bool findsClosedCommands() const; ///< ConnectionOptions::findsClosedCommands
    /// Empty until the server has replied to HELLO on the current link; a reconnection may lead to another server.
    [[nodiscard]] std::optional<ServerTraits> traits() const;
    /// Whether the traits allow CLIENT NO-TOUCH, and the server has not refused it.
    [[nodiscard]] bool supportsNoTouch() const;
    /// Whether the server has rejected this command on the current link as unknown or not permitted. A caller that can
    /// do without the command checks this first, so that the server's error counters and ACL log get only one entry.
    [[nodiscard]] bool hasRefused(const QByteArray& command) const;
    [[nodiscard]] TrafficCounters traffic() const;
    /// Another one to the same server, through the same gate and with the same options; not open yet.
    [[nodiscard]] Connection* makeAnother(QObject* parent) const;
    /// Why the link is down; meaningful in BackingOff and Closed.
    [[nodiscard]] Error lastError() const;
    /// Wall clock of the last sign of life, on whichever link; 0: never.
    [[nodiscard]] qint64 lastHeardMs() const;
    /// When the server was heard last, if it owes an answer for `patience` or longer and has said nothing meanwhile;
    /// nothing: it answers, or is asked nothing.
    [[nodiscard]] std::optional<SteadyTime> silentSince(Milliseconds patience) const;
    /// Commands sent whose answer is still awaited.
    [[nodiscard]] qsizetype pendingCommands() const;
    /// Bytes handed to send() that the socket has not taken yet: background work pauses above 4 MiB.
    [[nodiscard]] qint64 unsentBytes() const;

    void send(const Command& command, ReplyHandler handler) { send(command, std::move(handler), Milliseconds(0)); }
    /// With a deadline of its own; 0 for the default.
    void send(const Command& command, ReplyHandler handler, Milliseconds timeout);

Q_SIGNALS:
    void stateChanged(lockscope::Connection::State state);
    void ready(); ///< the handshake is through and the first PING was answered
    void lost(const lockscope::Error& error); ///< was Ready, or could not become Ready; once per attempt

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace lockscope
