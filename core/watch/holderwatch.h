// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/connectionlog.h"
#include "locks/status/watchstatus.h"
#include "redis/link/connection.h"
#include "watch/load/loadbudget.h"
#include "watch/state/locktracker.h"

#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>

namespace lockscope {

/// What a server has last said of its clients, for all who watch it: with a question for each of its databases, which
/// are clients themselves, the answers would grow with the square of their number.
struct ClientListing {
    ClientEvidence evidence = ClientEvidence::Unknown; ///< Unknown: it was not asked yet
    std::shared_ptr<const ClientIndex> clients; ///< null where the evidence is not Available
    bool areWritesPaused = false;
    Milliseconds rest { 0 }; ///< until the next question, for the sake of the server
    SteadyTime answeredAt {};
    std::optional<SteadyTime> askedAt; ///< an answer is awaited
    ConnectionLog connections; ///< compares the successive answers
};

/// Looks whether the connections that tokens name are still there: one CLIENT LIST every few seconds, the rarer the
/// longer it is, and none where the server has very many clients, or does not permit it. A holder is called gone only
/// where its token matched a connection before, and two listings in a row did without it, unless the server's
/// idle timeout can have closed it.
class HolderWatch final : public QObject {
    Q_OBJECT
public:
    HolderWatch(Connection& connection, const Clock& clock, LockTracker& tracker, LoadBudget& budget,
        QObject* parent = nullptr);

    /// Before start(): the watches of one server have one.
    void shareListing(std::shared_ptr<ClientListing> listing) { m_listing = std::move(listing); }
    void start();
    void stop();
    [[nodiscard]] ClientEvidence evidence() const { return m_evidence; }
    /// Of the whole server; never null.
    [[nodiscard]] std::shared_ptr<const ConnectionHistory> connections() const
    {
        return m_listing->connections.history();
    }

Q_SIGNALS:
    void changed(); ///< the tracker knows something new

private:
    void ask();
    void askForList();
    void answer(ClientEvidence evidence, QByteArrayView list = {});
    void askForTimeout();
    void read();
    void forgetLinks();
    [[nodiscard]] bool follow(const ClientIndex& clients);
    [[nodiscard]] bool wasRenewedSince(LockId id, SteadyTime time) const;
    [[nodiscard]] bool joinMore(const ClientIndex& clients);

    /// A holder whose connection was seen.
    struct Join {
        QByteArray token;
        LockDoubts found;
        int misses = 0; ///< listings in a row without it
        qint64 idleSeconds = -1; ///< in the last listing with it
    };

    Connection& m_connection;
    const Clock& m_clock;
    LockTracker& m_tracker;
    LoadBudget& m_budget;
    QTimer m_timer;
    std::shared_ptr<ClientListing> m_listing = std::make_shared<ClientListing>();
    SteadyTime m_readAt {}; ///< when the listing that was read last had come
    ClientEvidence m_evidence = ClientEvidence::Unknown;
    QHash<LockId, Join> m_joins;
    qint64 m_timeoutSeconds = -1; ///< the server's `timeout`; -1: unknown
    bool m_hasAskedForTimeout = false;
    quint32 m_next = 0; ///< the slot where the search for more goes on
};

} // namespace lockscope
