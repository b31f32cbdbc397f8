// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/adapters/adapterprocess.h"
#include "lab/model/runplan.h"

namespace lockscope {

/// The adapter processes of a run, one for each client. An adapter run has one worker thread, which owns the pool.
class AdapterPool final {
public:
    struct Hooks {
        std::function<void()> onReady; ///< every process has answered `init`
        std::function<void(const Error&)> onFailure; ///< the run cannot continue; may be called more than once
    };

    /// `plan` outlives the pool.
    AdapterPool(const RunPlan& plan, Hooks hooks);

    /// Starts the processes, a few at a time.
    void open();
    /// `handler` is not called if the process fails or is killed first.
    void call(quint32 client, LockPhase phase, quint32 key, UniqueFunction<void(const LockAnswer&)> handler);
    void setPaused(quint32 client, bool isPaused) { m_clients[client].process->setPaused(isPaused); }
    void crash(quint32 client);
    // With few clients, a victim chosen in advance may starve and never get its fault. Faults therefore wait here for
    // the next client that acquires a lock. Lengths are in ns; the take functions return 0 if no fault waits.
    void addPause(qint64 length) { m_pauses.push_back(length); }
    void addCrash(qint64 length) { m_crashes.push_back(length); }
    [[nodiscard]] qint64 takePause() { return takeFirst(m_pauses); }
    [[nodiscard]] qint64 takeCrash() { return takeFirst(m_crashes); }
    /// Starts a new process after crash(), unless a fault would keep it from connecting. Call it until it returns true.
    [[nodiscard]] bool restart(quint32 client);

    /// The token of the client's latest grant; empty if the adapter reports none.
    [[nodiscard]] const QByteArray& token(quint32 client) const { return m_clients[client].token; }
    /// Whether no live client can have held the key since `since` (run time, ns), however late its replies arrive.
    /// Only then does a refusal prove that the lock is an orphan.
    [[nodiscard]] bool wasUnclaimed(quint32 key, qint64 since) const;
    /// The first few distinct messages of `error` replies, fit for display.
    [[nodiscard]] const QStringList& errors() const { return m_errors; }

private:
    struct Client {
        std::unique_ptr<AdapterProcess> process;
        bool isReady = false;
        std::optional<quint32> claim; ///< the key that the process may hold
        QByteArray token;
    };

    void start(quint32 client, bool isRestart);
    void startNext();
    [[nodiscard]] static qint64 takeFirst(std::deque<qint64>& lengths);
    [[nodiscard]] LockAnswer noteReply(Client& client, LockPhase phase, const AdapterReply& reply);
    [[nodiscard]] std::optional<Milliseconds> replyLimit() const;

    const RunPlan& m_plan;
    const Hooks m_hooks;
    std::vector<Client> m_clients;
    std::vector<qint64> m_releasedAt; ///< by key: when the last release was answered
    std::deque<qint64> m_pauses;
    std::deque<qint64> m_crashes;
    quint32 m_started = 0;
    quint32 m_ready = 0;
    QStringList m_errors;
};

} // namespace lockscope
