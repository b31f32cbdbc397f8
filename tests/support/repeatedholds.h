// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/blockingclient.h"
#include "support/tcpproxy.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QRandomGenerator>
#include <QTimer>

#include <array>

namespace lockscope {

/// A worker that writes the same token for each of its holds. The commands are separated by semicolons, and KEY, TOKEN
/// and TTL stand for the key, the token and a lease in seconds.
struct RepeatingWorker {
    const char* name;
    const char* token;
    const char* acquire;
    const char* release;
    const char* check; ///< replies 1 while the worker holds the lock
    const char* otherJoins = ""; ///< another holder of the same lock
    const char* otherLeaves = "";
    /// Words in the successive requests that read the hold for its preview. No scan sends the first one.
    const char* previewRead = "STRLEN";

    [[nodiscard]] bool isExclusive() const { return *otherJoins == '\0'; }
    /// Returns the number in the last reply.
    qint64 run(BlockingClient& client, const char* commands, const QByteArray& key, int ttlSeconds = 600) const
    {
        QByteArray text(commands);
        text.replace("KEY", key).replace("TOKEN", token).replace("TTL", QByteArray::number(ttlSeconds));
        text.replace("OTHER", "0d1f7a30-58b4-4f0e-9f39-7d6a4d0a11c2:7");

        qint64 last = 0;
        for (const QByteArrayList lines = text.split(';'); const QByteArray& line : lines)
            last = line.isEmpty() ? last : client.run(line.split(' ')).number;
        return last;
    }
    /// Acquires the lock, beside another holder if it is shared, and makes its key two hours old.
    void begin(BlockingClient& client, const QByteArray& key) const
    {
        run(client, otherJoins, key);
        run(client, acquire, key);
        const QByteArray ttlMs = QByteArray::number(std::max<qint64>(client.run({ "PTTL", key }).number, 0));
        client.run({ "RESTORE", key, ttlMs, client.run({ "DUMP", key }).text, "REPLACE", "IDLETIME", "7200" });
    }
    /// Redis cannot reveal a new hold that expires within a second of the old one, so this one expires later.
    void beginNextJob(BlockingClient& client, const QByteArray& key) const
    {
        run(client, release, key);
        run(client, acquire, key, 700);
    }
    [[nodiscard]] bool holds(BlockingClient& client, const QByteArray& key) const
    {
        return run(client, check, key) == 1;
    }
};

inline constexpr const char* repeatedThread = "8743c9c0-0795-4907-87fd-6c719a6b4586:1";

inline constexpr std::array repeatingWorkers {
    RepeatingWorker { "process", "web-1:4711", "SET KEY TOKEN NX", "DEL KEY", "EXISTS KEY" },
    RepeatingWorker { "process with a TTL", "web-1:4711", "SET KEY TOKEN NX EX TTL", "DEL KEY", "EXISTS KEY" },
    RepeatingWorker { "word", "locked", "SET KEY TOKEN NX", "DEL KEY", "EXISTS KEY" },
    RepeatingWorker { "Redisson", repeatedThread, "HSET KEY TOKEN 1;EXPIRE KEY TTL", "DEL KEY", "EXISTS KEY" },
    RepeatingWorker { "Redisson reader", repeatedThread,
        "HSET KEY mode read TOKEN 1;SET {KEY}:TOKEN:rwlock_timeout:1 1 EX TTL;EXPIRE KEY TTL",
        "HDEL KEY TOKEN;DEL {KEY}:TOKEN:rwlock_timeout:1", "HEXISTS KEY TOKEN",
        "HSET KEY mode read OTHER 1;SET {KEY}:OTHER:rwlock_timeout:1 1 EX TTL;EXPIRE KEY TTL",
        "HDEL KEY OTHER;DEL {KEY}:OTHER:rwlock_timeout:1", "STRLEN;rwlock_timeout:1" },
    RepeatingWorker { "member of a set", "11@web-1", "SADD KEY TOKEN", "SREM KEY TOKEN", "SISMEMBER KEY TOKEN",
        "SADD KEY 12@web-2", "SREM KEY 12@web-2" },
    // python-redis-lock and walrus make one random token for each lock object.
    RepeatingWorker { "lock object", "k3Jd9XbQ7mZp2LwR8sTf5VnA", "SET KEY TOKEN NX", "DEL KEY", "EXISTS KEY" },
    RepeatingWorker { "lock object with a TTL", "5c1e9b7a-42d3-4f86-b0a9-e7d31c68f254", "SET KEY TOKEN NX EX TTL",
        "DEL KEY", "EXISTS KEY" },
};

[[nodiscard]] inline const RepeatingWorker& anyExclusiveWorker(QRandomGenerator& random)
{
    while (true) {
        const RepeatingWorker& worker = repeatingWorkers.at(random.bounded(quint32(repeatingWorkers.size())));
        if (worker.isExclusive())
            return worker;
    }
}

/// Like QTest::qWaitFor(), which sleeps between its looks and would delay every request that passes a TcpProxy.
template <typename Condition> [[nodiscard]] bool waitWithoutSleeping(Condition isMet)
{
    const QDeadlineTimer patience(std::chrono::minutes(1));
    QTimer wakeUp;
    wakeUp.start(2);
    while (!isMet() && !patience.hasExpired())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    return isMet();
}

/// Has a worker begin its next job right before the server gets one of Lockscope's requests about a key. Position 0 is
/// the next request once the words of `firstRead`, separated by semicolons, have been sent in their order. Only the
/// last round trip, which is the release itself, is left out.
class HandoverAtPosition final : public QObject {
public:
    HandoverAtPosition(TcpProxy& proxy, BlockingClient& client, const RepeatingWorker& worker, const QByteArray& key,
        const QByteArray& firstRead, int position)
        : m_awaitedWords(firstRead.split(';'))
    {
        connect(&proxy, &TcpProxy::requestArrived, this, [=, this, &client, &worker](const QByteArray& request) {
            const bool namesKey = request.contains(key);
            const bool isCheck = request.contains("\nPING\r\n$") || request.contains("\nMULTI\r");
            m_isOver = m_isOver || (namesKey && request.contains("\nEVAL") && !request.contains("DRYRUN"));
            if (m_isOver || (!namesKey && !isCheck))
                return;

            if (m_awaitedWords.isEmpty() && m_requests++ == position) {
                worker.beginNextJob(client, key);
                m_hasHappened = true;
            }
            while (namesKey && !m_awaitedWords.isEmpty() && request.contains(m_awaitedWords.first()))
                m_awaitedWords.removeFirst();
        });
    }

    /// False if the position lies beyond the release.
    [[nodiscard]] bool hasHappened() const { return m_hasHappened; }

private:
    QByteArrayList m_awaitedWords;
    int m_requests = 0;
    bool m_hasHappened = false;
    bool m_isOver = false;
};

} // namespace lockscope
