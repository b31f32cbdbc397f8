// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/labroutes.h"
#include "lab/model/strategy.h"
#include "lab/model/stressconfig.h"

#include <atomic>
#include <vector>

namespace lockscope {

/// Everything about one run that all threads read and nobody changes, but for the atomics at its end.
struct RunPlan {
    StressConfig config; ///< with the seed
    const Strategy* strategy = nullptr;
    QByteArray nonce; ///< 24 hexadecimal digits: makes the tokens of this run its own
    QByteArray prefix; ///< of every key
    std::vector<QByteArray> keys;
    LabRoutes routes; ///< as the load begins; StressWorker::follow() tells of others
    int threads = 1;
    int connections = 1; ///< to each server, all threads together
    qint64 ttlNs = 0;
    bool wantsWakeUps = false;
    bool usesAdapter = false;

    /// Sections that may still begin; only counted with `config.sections`.
    mutable std::atomic<qint64> sectionsLeft { 0 };
    /// Start of the load; nanoseconds of the steady clock. Written before the first client begins.
    mutable std::atomic<qint64> start { 0 };
    /// When the last fault that stalls or breaks connections ended; the maximum while one is active, -1 before any.
    mutable std::atomic<qint64> disruptedUntil { -1 };
    /// What the latency fault adds to one round trip at present.
    mutable std::atomic<qint64> addedRoundTripNs { 0 };

    [[nodiscard]] bool isDisrupted() const { return disruptedUntil == std::numeric_limits<qint64>::max(); }
    /// How much earlier than its TTL a lease may end: the server keeps time in milliseconds and caches the time.
    [[nodiscard]] qint64 leaseSlackNs() const { return 10'000'000 + ttlNs / 100; }
    /// steadyNow() in nanoseconds.
    [[nodiscard]] static qint64 clockNow() { return steadyNow().time_since_epoch() / std::chrono::nanoseconds(1); }
    /// What falls to one thread of `total` clients or connections that all of them share.
    [[nodiscard]] int shareOf(int thread, int total) const { return (total - thread + threads - 1) / threads; }
    /// Nanoseconds since the start of the load.
    [[nodiscard]] qint64 now() const { return clockNow() - start.load(std::memory_order_relaxed); }
    [[nodiscard]] QByteArray wakeChannel(quint32 key) const { return prefix + "wake:" + QByteArray::number(key); }
    /// A token of this run: its nonce, the client and the number of the section in 40 hexadecimal digits.
    [[nodiscard]] QByteArray token(quint32 client, quint32 section) const;
    /// The client whose token it is; -1 for others.
    [[nodiscard]] qint32 clientOf(QByteArrayView token) const;
};

} // namespace lockscope
