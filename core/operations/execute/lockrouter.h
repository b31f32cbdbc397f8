// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/execute/lockroute.h"
#include "operations/execute/locktarget.h"
#include "redis/topology/servertopology.h"

#include <functional>
#include <map>
#include <memory>
#include <tuple>

namespace lockscope {

/// Brings operations to the masters of their key, whatever the topology. Each is an object on its way: it waits for the
/// map and for the links, goes where a cluster's answers point, and again where masters change places, if it was never
/// sent or was refused. Owns a connection to every server and database that an operation has gone to. Engine thread.
class LockRouter final : public QObject {
    Q_OBJECT
public:
    template <typename T> using Handler = UniqueFunction<void(Result<T>)>;
    /// What an operation does once it is there; called again where those were not the right masters.
    template <typename T> using Act = std::function<void(LockTarget&, Handler<T>)>;

    /// `topology` outlives it.
    LockRouter(ServerTopology& topology, std::shared_ptr<const CommandGate> gate, Milliseconds timeout,
        QObject* parent = nullptr);
    ~LockRouter() override;

    /// A route to take now: tried again for as long as anything may take, and `wait` more.
    [[nodiscard]] LockRoute routeTo(
        const QByteArray& key, const LockLocation& place, Milliseconds wait = Milliseconds(0)) const;
    /// `done` is called exactly once: with what the act answered, or with why its masters were not reached.
    template <typename T> void perform(LockRoute route, Act<T> act, Handler<T> done)
    {
        auto answer = std::make_shared<Result<T>>(fail(ErrorKind::Cancelled));
        Attempt attempt = [act = std::move(act), answer](LockTarget& target, Handler<void> answered) {
            act(target, [answer, answered = std::move(answered)](Result<T> result) mutable {
                *answer = std::move(result);
                answered(*answer ? Status() : fail(answer->error()));
            });
        };
        begin(std::move(route), std::move(attempt), [answer, done = std::move(done)](const Status& ended) mutable {
            done(ended ? std::move(*answer) : Result<T>(fail(ended.error())));
        });
    }
    void inspect(const InspectRequest& request, Handler<LockInspection> done);
    [[nodiscard]] const TopologyMap& map() const { return m_topology.map(); }

    /// From now on a link to every master stands before an operation needs it, in these databases; -1: that of the URI.
    void keepReady(const QList<int>& databases);
    /// Other families from now on; they outlive this object.
    void useFamilies(const FamilyRegistry& registry);
    /// Acquires that wait, and whatever has not reached its masters, end with Cancelled.
    void cancelPending();
    /// The same, and everything that comes later.
    void shutDown();
    [[nodiscard]] bool isStopping() const { return m_isStopping; }
    [[nodiscard]] bool isIdle() const;
    /// Ends everything that is awaited, now.
    void close();

Q_SIGNALS:
    void idle();

private:
    class Trip;
    using Attempt = std::function<void(LockTarget&, Handler<void>)>;
    struct ServerId {
        QString server;
        int database = 0;
        /// Reached where a server has sent us, not by the map: the key's slot may only be on its way there.
        bool isGuest = false;
        friend bool operator<(const ServerId& a, const ServerId& b)
        {
            return std::tie(a.server, a.database, a.isGuest) < std::tie(b.server, b.database, b.isGuest);
        }
    };
    struct Server {
        std::unique_ptr<Connection> link;
        std::unique_ptr<LockTarget> target; ///< of this one alone
        void close(ErrorKind reason) const;
    };

    void begin(LockRoute route, Attempt attempt, Handler<void> done);
    void onTripEnded(Trip* trip);
    [[nodiscard]] Result<LockTarget*> targetOf(const LockRoute& route);
    [[nodiscard]] Server& serverAt(ConnectionSpec spec, int database, bool isGuest = false);
    [[nodiscard]] std::unique_ptr<LockTarget> makeTarget(const QList<Connection*>& masters);
    void onTopologyChanged();
    void openReady();
    void leaveLostServers();
    void checkIdle();

    ServerTopology& m_topology;
    std::shared_ptr<const CommandGate> m_gate;
    Milliseconds m_timeout;
    std::map<ServerId, Server> m_servers;
    std::map<int, std::unique_ptr<LockTarget>> m_quorums; // by database; they use the servers, and go before them
    std::vector<Trip*> m_trips; // children
    QList<int> m_readyDatabases; // where links stand before they are needed
    const FamilyRegistry* m_families = &FamilyRegistry::instance();
    bool m_isStopping = false;
    bool m_isClosing = false;
};

} // namespace lockscope
