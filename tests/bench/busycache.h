// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/blockingclient.h"

#include <chrono>
#include <random>
#include <thread>

namespace lockscope::bench {

/// An application with 300,000 cache keys. Each second, it writes 10,000 of them, reads 10,000, and holds 50 locks for
/// 10 ms each. It also holds Redisson locks with ordinary names for 3 s each. All calls block; the client must outlive
/// this object.
class BusyCache {
public:
    explicit BusyCache(BlockingClient& client)
        : m_client(client)
    {
    }

    void fill()
    {
        for (quint32 number = 0; number < keyCount; ++number) {
            queue({ "SET", cacheKey(number), m_value, "EX", "3600" });
            if (m_queued == 1000)
                send();
        }
        send();
    }

    void run(std::chrono::seconds duration)
    {
        const auto start = std::chrono::steady_clock::now();
        const auto ticks = int(duration / tickLength);
        m_ordinaryLocks.clear();
        for (int tick = 0; tick < ticks; ++tick) {
            std::this_thread::sleep_until(start + tickLength * tick);
            for (int i = 0; i < writesPerTick; ++i) {
                queue({ "SET", cacheKey(quint32(m_random() % keyCount)), m_value, "EX", "3600" });
                queue({ "GET", cacheKey(quint32(m_random() % keyCount)) });
            }

            const QByteArray lock = "lock:order:" + QByteArray::number(tick / ticksPerLock);
            if (tick % ticksPerLock == 0)
                queue({ "SET", lock, "web-1:" + QByteArray::number(tick), "NX", "PX", "30000" });
            if (tick % ticksPerLock == ticksPerLock / 2)
                queue({ "DEL", lock });
            queueOrdinaryLocks(tick, ticks);
            send();
        }
    }

    /// The keys with ordinary names that the latest run() has held.
    [[nodiscard]] const QByteArrayList& ordinaryLocks() const { return m_ordinaryLocks; }

private:
    static constexpr quint32 keyCount = 300'000;
    static constexpr std::chrono::milliseconds tickLength { 2 };
    static constexpr int writesPerTick = 20;
    static constexpr int ticksPerLock = 10;
    static constexpr int ticksPerOrdinaryLock = 50;
    static constexpr int ticksOfOrdinaryHold = 1500;

    static QByteArray cacheKey(quint32 number)
    {
        return QByteArray(number % 2 == 0 ? "catalog:item:" : "pages/article/").append(QByteArray::number(number));
    }

    void queueOrdinaryLocks(int tick, int ticks)
    {
        if (tick % ticksPerOrdinaryLock != 0)
            return;

        if (tick + ticksOfOrdinaryHold < ticks) {
            // Without digits, no earlier hold can teach the watch the form of this name.
            QByteArray key = "settlement-";
            for (int letter = 0; letter < 5; ++letter)
                key += char('a' + m_random() % 26);
            m_ordinaryLocks += key;
            queue({ "HINCRBY", key, "7d0c3e5a-5b8f-4c83-9f0e-2f6d1f1b7a10:57", "1" });
            queue({ "PEXPIRE", key, "30000" });
        }
        if (tick >= ticksOfOrdinaryHold)
            queue({ "DEL", m_ordinaryLocks.at((tick - ticksOfOrdinaryHold) / ticksPerOrdinaryLock) });
    }

    void queue(const QByteArrayList& command)
    {
        m_client.queue(command);
        ++m_queued;
    }

    void send()
    {
        m_client.flush();
        for (; m_queued > 0; --m_queued)
            m_client.read();
    }

    BlockingClient& m_client;
    const QByteArray m_value = QByteArray("<p>A paragraph of a page.</p>").repeated(8);
    std::mt19937 m_random { 1 };
    QByteArrayList m_ordinaryLocks;
    int m_queued = 0;
};

} // namespace lockscope::bench
