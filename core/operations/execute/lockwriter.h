// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/execute/failoverwait.h"
#include "operations/execute/lockrouter.h"

namespace lockscope {

/// What the check for a failover says about a write that a master has confirmed.
struct WriteCheck {
    enum class State : quint8 {
        Confirmed, ///< there was no failover, the new master shows the write, or the write changed nothing
        Missing, ///< the new master does not show the write
        Ambiguous, ///< the new master has the token, but other clients write the same one
        Unknown, ///< the failover has not ended, or the new master could not be read
    };
    State state = State::Confirmed;
    std::optional<LockInspection> onNewMaster {};
    /// Missing, with LockWrite::needsProofOfLoss: replication offsets show that the write never reached the new master.
    bool isProvablyLost = false;

    [[nodiscard]] bool isConfirmed() const { return state == State::Confirmed; }
    /// OutcomeUnknown, with the cause. For a write that is not confirmed.
    [[nodiscard]] Error error() const;
};

/// How a write shows on a master.
struct WriteEffect {
    /// Empty if there is nothing to check, as when the write changed nothing.
    std::function<bool(const LockInspection&)> isVisibleIn {};
    /// If set and true, the hold on the new master may be another client's. This is checked first.
    std::function<bool(const LockInspection&)> isAmbiguousIn {};
    SteadyTime validUntil = noDeadline; ///< of a lease that the write has granted; limits the time of the check
    bool isCancelable = false; ///< the caller reverts the write after LockWriter::cancel()
};

/// One change of one lock, whose reply is a T.
template <typename T> struct LockWrite {
    LockRoute route;
    /// Compares the hold and writes, atomically. It is called again only if the server did not run the command.
    LockRouter::Act<T> send;
    std::function<WriteEffect(const T&)> effectOf;
    bool needsProofOfLoss = false;
};

/// The path of every write to a lock. It follows redirects, never repeats a write whose reply was lost, and checks for
/// a failover: a master that is being replaced confirms writes that its successor never receives. Standalone servers
/// and Redlock masters get no additional command. Engine thread.
class LockWriter final : public QObject {
    Q_OBJECT
public:
    template <typename T> using Handler = UniqueFunction<void(Result<T>, const WriteCheck&)>;

    /// `router` and `topology` outlive this object. `timeout` limits the wait for the end of a failover.
    LockWriter(LockRouter& router, ServerTopology& topology, Milliseconds timeout);

    /// `done` is called exactly once, at the latest by close(). A reply is a success only if its check is confirmed.
    template <typename T> void write(LockWrite<T> write, Handler<T> done)
    {
        const auto sent = std::make_shared<Sent>(Sent { write.route.key, write.route.place, write.needsProofOfLoss });
        auto attempt = [this, sent, send = std::move(write.send)](LockTarget& target, LockRouter::Handler<T> replied) {
            noteMaster(sent, target);
            send(target, std::move(replied));
        };
        auto replied
            = [this, sent, effectOf = std::move(write.effectOf), done = std::move(done)](Result<T> reply) mutable {
                  if (reply && canFailOver())
                      sent->effect = effectOf(*reply);
                  check(sent, [reply = std::move(reply), done = std::move(done)](const WriteCheck& checked) mutable {
                      done(std::move(reply), checked);
                  });
              };
        m_router.perform<T>(std::move(write.route), std::move(attempt), std::move(replied));
    }

    [[nodiscard]] LockRouter& router() const { return m_router; }
    [[nodiscard]] Milliseconds timeout() const { return m_timeout; }
    [[nodiscard]] bool canFailOver() const { return m_router.map().kind != Topology::Standalone; }
    [[nodiscard]] bool isFailingOver() const { return m_topology.isFailingOver(); }
    /// Writes that wait for the end of a failover end as Unknown.
    void cancel();
    [[nodiscard]] SteadyTime canceledAt() const { return m_canceledAt; } ///< of the last cancel() or close()
    /// Ends all checks now. Call it after LockRouter::close().
    void close();
    [[nodiscard]] bool isIdle() const { return m_checks == 0; }

Q_SIGNALS:
    void idle();
    void canceled(); ///< by cancel() or close()

private:
    using CheckHandler = UniqueFunction<void(const WriteCheck&)>;
    struct Sent {
        QByteArray key;
        LockLocation place;
        bool needsProofOfLoss = false;
        Endpoint master {}; ///< of the key, by the map
        Endpoint server {}; ///< that received the write
        QByteArray replication {}; ///< INFO replication, from just before the write
        WriteEffect effect {};
    };

    void noteMaster(const std::shared_ptr<Sent>& sent, LockTarget& target) const;
    void check(const std::shared_ptr<Sent>& sent, CheckHandler handler);
    void readNewMaster(const std::shared_ptr<Sent>& sent, CheckHandler handler);

    LockRouter& m_router;
    const ServerTopology& m_topology;
    FailoverWait m_failovers;
    const Milliseconds m_timeout;
    SteadyTime m_canceledAt {};
    int m_checks = 0;
};

} // namespace lockscope
