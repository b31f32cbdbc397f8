// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"

#include <functional>

namespace lockscope {

/// Makes the server close Lockscope's MONITOR connection unless a deadline is renewed, even if Lockscope is frozen or
/// unreachable by then. A second connection pipelines a blocking command and CLIENT KILL. A pipeline cannot be
/// withdrawn, so a renewal starts another connection and then closes the first.
///
/// The connections bypass the deployment's CommandGate. They can close only the MONITOR connection: each first checks
/// that its server knows the client ID by that connection's name and address, and a server never reuses an ID.
///
/// One thread; must not be deleted from within its own callbacks or signals.
class ServerDeadline final : public QObject {
    Q_OBJECT
public:
    /// The shortest deadline that can be renewed over this link, or why the server cannot keep one.
    using ProbeHandler = std::function<void(const Result<Milliseconds>&)>;

    ServerDeadline(ConnectionSpec spec, Milliseconds timeout);
    ~ServerDeadline() override; ///< withdraws the deadline

    /// Tries the commands without closing any connection. Calls `done` once, unless this object is destroyed first.
    void probe(ProbeHandler done);
    /// After a successful probe: sets the first deadline for a connection that has not sent MONITOR yet. Emits
    /// started() or failed().
    void start(qint64 clientId, Milliseconds span);
    /// Moves the deadline to `span` after `readUntil`, the time up to which the output has been read. Does nothing if
    /// the change is small or the next connection is not ready, so call it often.
    void renew(SteadyTime readUntil, Milliseconds span);
    /// Has the server close the MONITOR connection now, in case Lockscope's own disconnect does not reach it.
    void finish();
    /// Leaves the MONITOR connection without a deadline.
    void withdraw();
    /// Whether the server may have closed the MONITOR connection.
    [[nodiscard]] bool hasPassed() const;

Q_SIGNALS:
    void started();
    /// The deadline cannot be set or renewed. Not emitted after finish() or withdraw().
    void failed(const lockscope::Error& error);

private:
    enum class Phase : quint8 { Probing, Idle, Preparing, Prepared, Replacing, Ended };
    using Step = std::function<void(ReplyView)>;

    void openNext(std::function<void()> onReady);
    void ask(const Command& command, Step next);
    void probeBlocking();
    void verifyNext(std::function<void()> onVerified);
    void replaceCurrent(Milliseconds wait);
    void abandon(const Error& error);
    [[nodiscard]] Command blockingCommand(Milliseconds wait) const;

    const ConnectionSpec m_spec;
    const Milliseconds m_timeout;
    Phase m_phase = Phase::Idle;
    ProbeHandler m_onProbed;
    SteadyTime m_probedAt;
    bool m_blocksWithWait = true;
    QByteArray m_clientId;
    QByteArray m_clientAddress; // as the server sees it
    std::unique_ptr<Connection> m_current; // blocked, with CLIENT KILL pending
    std::unique_ptr<Connection> m_next;
    // The earliest times at which each of them runs CLIENT KILL.
    SteadyTime m_currentEnd = SteadyTime::max();
    SteadyTime m_nextEnd = SteadyTime::max();
    Milliseconds m_roundTrip { 0 }; // the shortest so far
    bool m_wasLate = false;
};

} // namespace lockscope
