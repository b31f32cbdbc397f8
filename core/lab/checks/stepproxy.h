// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/checks/proxiedcommand.h"
#include "redis/connectionuri.h"

#include <QSet>
#include <QTcpServer>

#include <functional>
#include <optional>
#include <vector>

namespace lockscope {

/// An ACL user that may do everything except write.
inline constexpr char writelessUser[] = "lockscope-lab-no-writes";

/// Where an operation is interrupted.
struct StopPoint {
    int command = 0; ///< counted from 0, over all servers
    bool isReply = false; ///< true: the server runs the command, but its reply is withheld
};

/// Stands between one client and all of its servers. Unlike FaultProxy, it reads the protocol, so it can stop or fail a
/// chosen command. It changes nothing on the servers. One thread.
class StepProxy final : public QObject {
public:
    enum class Failure : quint8 {
        ErrorReply,
        RefusedWrites, ///< only writes fail, also inside scripts; the server needs writelessUser
        LostCommand, ///< the connection closes before the server gets the command
        LostReply, ///< the connection closes after the server has run the command
        NoReply, ///< the server never gets the command, and the connection stays open
        Outage, ///< like LostCommand, and from then on housekeeping such as PING is lost too
    };
    enum class Scope : quint8 { Client, Connection };

    /// `servers` are plain TCP. `onActivity` is called after traffic, and must not call back into the proxy.
    StepProxy(QList<ConnectionSpec> servers, std::function<void()> onActivity);
    ~StepProxy() override;
    Q_DISABLE_COPY_MOVE(StepProxy)

    /// Opens one loopback port per server. A fixed `port` needs a single server. Errors: Connect.
    [[nodiscard]] Status listen(quint16 port = 0);
    /// Frees the ports, and keeps the open connections.
    void stopListening();
    /// From now on, any user and password log in as the default user.
    void acceptAnyLogin() { m_acceptsAnyLogin = true; }
    [[nodiscard]] QList<ConnectionSpec> doors() const;

    /// The commands since clearLog(), without housekeeping. Valid until control returns to the event loop.
    [[nodiscard]] ProxiedCommands log() const { return m_log; }
    void clearLog() { m_log.clear(); }
    /// Whether every forwarded command has been answered.
    [[nodiscard]] bool isIdle() const;
    /// Whether the servers have run every forwarded command, even if its reply is being withheld.
    [[nodiscard]] bool hasNothingInFlight() const;

    /// Withholds all commands and replies.
    void stop() { m_isStopped = true; }
    /// Withholds the traffic of `scope` from that point on. Commands are counted from now.
    void stopAt(StopPoint point, Scope scope);
    /// Withholds all replies once that command has been sent; commands still pass. They are counted from now.
    void withholdRepliesFrom(int command);
    /// Whether any of the above is in effect; false while a stop point has not been reached.
    [[nodiscard]] bool isWithholding() const;

    /// Fails every command from that one on. Commands are counted from now.
    void failFrom(int command, Failure failure);
    /// Closes all connections to the server, including future ones.
    void takeDown(int server);
    [[nodiscard]] bool hasServerDown() const { return !m_down.isEmpty(); }
    /// Closes every connection except `kept`, which is a Waiting::connection. The server drops their blocked commands.
    void closeConnections(std::optional<int> kept = {});
    /// EVALSHA fails with NOSCRIPT until the client loads the script again.
    void forgetScripts();
    /// Ends every fault except takeDown(), and delivers what was withheld.
    void heal();

    /// A command that waits for pass().
    struct Waiting {
        int connection = 0;
        QByteArrayList words; ///< empty if the frame is not a command
    };
    /// From now on, each command waits for pass(), even after its client has gone, and log() stays empty.
    void passOnlyOnRequest() { m_passesOnRequest = true; }
    /// The next command of a connection whose earlier commands have been answered. The connections take turns.
    [[nodiscard]] std::optional<Waiting> waiting() const;
    /// Forwards or fails the waiting command of that connection. `record` gets the beginning of the reply.
    void pass(int connection, std::shared_ptr<ProxiedCommand> record, std::optional<Failure> failure);
    /// Whether the connection awaits no reply, or is closed.
    [[nodiscard]] bool isAnswered(int connection) const;

private:
    class Pipe;
    void accept(QTcpServer& door, int server);
    [[nodiscard]] bool withholdsReplies() const { return m_firstDelayed && m_counted > *m_firstDelayed; }
    /// The command as the server should get it, given the scripts that it is supposed to have forgotten.
    [[nodiscard]] QByteArray withForgottenScripts(const QByteArray& frame, QByteArrayList words, int server);

    const QList<ConnectionSpec> m_servers;
    const std::function<void()> m_onActivity;
    std::vector<std::unique_ptr<QTcpServer>> m_doors;
    QTcpServer m_ipv6Door; ///< for a fixed port
    std::vector<Pipe*> m_pipes; // children
    std::vector<std::shared_ptr<ProxiedCommand>> m_log;

    bool m_passesOnRequest = false;
    bool m_acceptsAnyLogin = false;
    int m_accepted = 0;
    int m_counted = 0;
    std::optional<StopPoint> m_stopPoint;
    Scope m_scope = Scope::Client;
    bool m_isStopped = false;
    std::optional<int> m_firstDelayed;
    std::optional<Failure> m_failure;
    int m_firstFailing = 0;
    QSet<int> m_down;
    std::vector<QSet<QByteArray>> m_loadedScripts; ///< by server, since forgetScripts(); otherwise empty
};

} // namespace lockscope
