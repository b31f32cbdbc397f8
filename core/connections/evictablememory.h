// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"
#include "redis/serverfacts.h"

#include <QObject>

#include <functional>
#include <vector>

// Estimates the memory that a server can free by evicting keys other than locks.

namespace lockscope {

/// Whether a key of that database is a lock, or may be one.
using LockKeyTest = std::function<bool(qint32 database, QByteArrayView key)>;

/// How many keys the eviction policy may remove from each database. Empty if the server evicts nothing.
[[nodiscard]] QMap<qint32, quint64> evictableKeysOf(const ServerFacts& facts);

/// Some of the keys that one server may evict. A value.
struct EvictableSample {
    struct Key {
        QByteArray name;
        qint64 bytes = 0; ///< 0 for a lock
    };
    QMap<qint32, std::vector<Key>> databases {};
    bool hasFailed = false; ///< a connection was lost or timed out, so another attempt may find more

    /// Stops counting the keys that have turned out to be locks.
    void leaveOut(const LockKeyTest& isLock);
    /// Extrapolates the sample to the present numbers of keys, in bytes. A database without a sample counts as 0.
    [[nodiscard]] qint64 estimateBytes(const ServerFacts& facts) const;
};

/// Takes one EvictableSample of the largest databases, on connections of its own. It reads no values, and does not
/// change the eviction order. Keys whose names suggest a lock count as locks. Lives in the thread that made it.
class EvictableSampler final : public QObject {
public:
    /// Starts at once, with the address, gate and timeout of `like`. `done` is called once from the event loop, unless
    /// this object is destroyed first, and may destroy it. After an error, `done` gets what was measured until then.
    EvictableSampler(const Connection& like, ServerFacts facts, UniqueFunction<void(EvictableSample)> done);
    ~EvictableSampler() override;

private:
    void beginDatabase();
    void scan();
    void selectEvictable(QByteArrayList names);
    void measure();
    void takeSize(const QByteArray& name, const Result<ReplyView>& reply);
    void endDatabase();
    /// `handler` gets the reply or a refusal. Any other error ends the sample of the present database.
    void send(const Command& command, UniqueFunction<void(const Result<ReplyView>&)> handler);
    [[nodiscard]] qint64 presumedKeyBytes() const;

    ConnectionSpec m_spec; ///< with the database that is being sampled
    const std::shared_ptr<const CommandGate> m_gate;
    const Milliseconds m_timeout;
    const ServerFacts m_facts;
    UniqueFunction<void(EvictableSample)> m_done;
    QList<qint32> m_databasesLeft;
    EvictableSample m_sample;
    QByteArray m_cursor;
    QByteArrayList m_unmeasured;
    int m_pages = 0;
    qsizetype m_pending = 0;
    std::optional<bool> m_canMeasure; ///< whether MEMORY USAGE is permitted; empty until its first reply
    std::optional<bool> m_canReadTtl; ///< the same for PTTL
    std::unique_ptr<Connection> m_connection;
};

} // namespace lockscope
