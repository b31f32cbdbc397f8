// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "families/model/lockfamily.h"
#include "locks/status/watchstatus.h"
#include "support/replay/modelkeyspace.h"
#include "trace/effects/tracepeer.h"

#include <QSet>

namespace lockscope::replay {

/// The state that MONITOR output leaves in a Redis server: database 0, clients, subscriptions and error counts. It is
/// also the clock of a replay.
class ModelServer final : public Clock, public ModelKeyspace {
public:
    explicit ModelServer(qint64 nowMs) { advanceTo(nowMs); }
    Q_DISABLE_COPY_MOVE(ModelServer)
    ~ModelServer() override = default;

    [[nodiscard]] SteadyTime now() const override { return SteadyTime(Milliseconds(nowMs())); }
    [[nodiscard]] QDateTime wallNow() const override;

    /// Runs whole lines of MONITOR output, and returns them without the lines of events, whose names begin with `!`.
    /// The README of tests/scenarios lists those.
    [[nodiscard]] QByteArray run(const QByteArray& monitorOutput);
    void disconnect(const QByteArray& address) { m_clients.remove(address); }

    /// The channels that have subscribers.
    [[nodiscard]] QByteArrayList channels() const;
    /// The subscribers or queue entries of a lock.
    [[nodiscard]] qint32 waiters(const WaiterSource& source) const;
    [[nodiscard]] std::vector<ListedClient> clients() const;
    /// What the product reads from INFO.
    [[nodiscard]] ErrorCounts errors(qint64 uptimeSeconds) const;
    [[nodiscard]] QList<Error> troubles() const;

private:
    struct Client {
        QByteArray name {};
        QByteArray library {};
        QByteArray lastCommand {};
        QByteArrayList blockedWith {}; ///< the arguments of `lastCommand` while it blocks
        qint64 connectedMs = 0;
        qint64 activeMs = 0;
        QSet<QByteArray> channels {};
        bool hasPatterns = false;
    };

    void runEvent(const QByteArray& address, const QByteArray& name, const QByteArrayList& arguments);
    void noteClient(const QByteArray& address, const QByteArray& name, const QByteArrayList& arguments);
    void serveBlockedClients();

    QMap<QByteArray, Client> m_clients;
    QMap<QByteArray, qint64> m_errors;
    QSet<QByteArray> m_scripts;
    QByteArray m_info;
};

} // namespace lockscope::replay
