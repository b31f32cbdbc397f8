// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "support/tracefixture.h"

#include <QSemaphore>
#include <QThread>
#include <QUuid>

#include <array>
#include <atomic>
#include <deque>
#include <memory>
#include <mutex>

namespace lockscope {

/// A deadlock, a hung holder with five waiters, and abandoned locks, all with random tokens on a default server. The
/// clients have their own thread, because they would seem to have stopped whenever the window is busy.
class StagedIncident {
public:
    static constexpr int chunks = 30; ///< the abandoned locks

    explicit StagedIncident(TraceFixture& server)
        : m_thread(QThread::create([this, port = server.server->port()] { runClients(port); }))
    {
        const QByteArray setIdleKey
            = "redis.call('set', KEYS[1], ARGV[1]) "
              "redis.call('restore', KEYS[1], 0, redis.call('dump', KEYS[1]), 'REPLACE', 'IDLETIME', 7200)";
        for (int i = 0; i < chunks; ++i)
            server.client.run({ "EVAL", setIdleKey, "1", "lock:import:chunk:" + QByteArray::number(i), newToken() });

        m_thread->start();
        m_acquired.acquire();
    }
    ~StagedIncident()
    {
        m_stop.release();
        m_thread->wait();
    }
    Q_DISABLE_COPY_MOVE(StagedIncident)

    /// How often the holders have renewed their locks.
    [[nodiscard]] int renewals() const { return m_renewals; }
    /// Postpones the renewals while the result exists. A release dialog that sees one asks a further question.
    [[nodiscard]] std::unique_lock<std::mutex> postponeRenewals() { return std::unique_lock(m_renewing); }

private:
    static constexpr std::array held { "lock:account:alice", "lock:account:bob", "lock:billing:run" };
    static constexpr int retryIntervalMs = 200;
    /// As in common watchdogs. A holder counts as alive until a renewal is late by more than half of this time.
    static constexpr Milliseconds renewalInterval = 10s;

    struct Client {
        Client(quint16 port, const char* name)
            : application(port)
        {
            application.run({ "CLIENT", "SETNAME", name });
        }
        void tryLock(const char* key) { application.tryLock(key, token); }

        TracedApplication application;
        const QByteArray token = newToken();
    };

    [[nodiscard]] static QByteArray newToken() { return QUuid::createUuid().toByteArray(QUuid::Id128); }

    void runClients(quint16 port)
    {
        std::deque<Client> clients;
        for (const char* name : { "transfer-a", "transfer-b", "billing-worker-1", "w2", "w3", "w4", "w5", "w6" })
            clients.emplace_back(port, name);
        for (size_t i = 0; i < held.size(); ++i)
            clients[i].tryLock(held[i]);
        m_acquired.release();

        while (!m_stop.tryAcquire(1, retryIntervalMs)) {
            renewIfDue(clients);
            clients[0].tryLock(held[1]);
            clients[1].tryLock(held[0]);
            for (size_t i = held.size(); i < clients.size(); ++i)
                clients[i].tryLock(held[2]);
        }
    }

    void renewIfDue(std::deque<Client>& clients)
    {
        const std::unique_lock permission(m_renewing, std::try_to_lock);
        if (!permission || steadyNow() < m_nextRenewal)
            return;

        m_nextRenewal = steadyNow() + renewalInterval;
        for (size_t i = 0; i < held.size(); ++i)
            clients[i].application.renew(held[i], clients[i].token);
        ++m_renewals;
    }

    QSemaphore m_acquired;
    QSemaphore m_stop;
    std::mutex m_renewing;
    std::atomic<int> m_renewals = 0;
    SteadyTime m_nextRenewal {}; // used only by the clients' thread
    const std::unique_ptr<QThread> m_thread;
};

} // namespace lockscope
