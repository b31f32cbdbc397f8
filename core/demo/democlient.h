// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "redis/link/connection.h"

#include <QTimer>

#include <functional>

namespace lockscope {

/// How one demo client uses its lock.
struct DemoRole {
    enum class Token : quint8 { Uuid, Base64, Hex, WorkerName, HostAndPid };

    QByteArray key;
    Token token = Token::Uuid;
    QByteArray worker; ///< names the connection, and the tokens that carry a name
    Milliseconds ttl { 30000 }; ///< 0: takes the lock without any
    Milliseconds hold { 1000 }; ///< varied by half of it
    Milliseconds pause { 1000 }; ///< between two holds, varied by half of it
    bool renews = false; ///< at a third of the TTL, as a watchdog does
    Milliseconds shift { 0 }; ///< how long it works before each `rest`
    Milliseconds rest { 0 }; ///< 0: it never rests
    Milliseconds slowHold { 0 }; ///< replaces `hold` during a recurring slowdown; 0: there is none
    Milliseconds retry { 0 }; ///< the pause before it offers a refused token again; 0: it returns with a new token

    /// The typical length of a hold that begins so long after the start of the demo.
    [[nodiscard]] Milliseconds holdAt(SteadyTime::duration elapsed) const;
    /// The token for another hold. A worker keeps its process ID, so that its holds share a lane.
    [[nodiscard]] QByteArray newToken() const;
};

/// One client of the demo workload, with the behaviour of a real lock library: takes by SET NX PX, renews and releases
/// by compare scripts, polls while somebody else holds the lock, and stops believing in its lock when a renewal fails.
/// Over several servers it is a Redlock client: a quorum of them decides.
class DemoClient final : public QObject {
    Q_OBJECT
public:
    /// `servers` outlive it.
    DemoClient(QList<Connection*> servers, DemoRole role, QObject* parent);
    void start();

Q_SIGNALS:
    void answered(); ///< it has its lock, or somebody else has it

private:
    enum class State : quint8 { Away, Waiting, Holding };

    void arrive();
    void onAnswer(bool taken);
    /// Sends to every server; `done` gets how many said yes.
    void askAll(const std::function<void(Connection&, std::function<void(bool)>)>& ask, std::function<void(int)> done);
    [[nodiscard]] int quorum() const { return int(m_servers.size()) / 2 + 1; }
    void releaseEverywhere();
    void renew();
    void leave();
    void goAway();

    const QList<Connection*> m_servers;
    const DemoRole m_role;
    State m_state = State::Away;
    QByteArray m_token;
    const SteadyTime m_created = steadyNow();
    SteadyTime m_shiftStart = steadyNow();
    QTimer m_next; // the end of what it does now
    QTimer m_renewal;
};

} // namespace lockscope
