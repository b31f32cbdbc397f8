// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/familyregistry.h"
#include "locks/tracerequest.h"
#include "trace/effectreader.h"
#include "trace/keytrace.h"

#include <deque>

namespace lockscope {

/// A key that is, or may turn out to be, a lock.
struct TracedKey {
    KeyTrace trace;
    QByteArray key;
    qint32 database = 0;
    KeyType type = KeyType::String;
    FamilyId family = FamilyId::None;
    bool isRecognised = false; ///< a scan would list it
    bool isNamedLock = false; ///< by its name, or because the operator named it
    bool isPinned = false; ///< never evicted
    bool wasWritten = false; ///< a client tried to acquire it, or a reading found it
    bool isQueuedForReading = false;
    quint64 epoch = 0;
    qint64 touchedUs = 0;
    qint64 readUs = 0;
    qint64 idleSeconds = -1; ///< at the first reading
    qint64 idleSinceUs = 0; ///< the last access before that reading; 0 if unknown
    qint64 queued = -1;
    QByteArray token {}; ///< the latest that was written or read, for recognition only
    qint64 leaseMs = -1; ///< of that token
    mutable bool wasExamined = false; ///< `guess` is up to date
    mutable FamilyMatch guess {}; ///< from the commands, for a key that was not read

    [[nodiscard]] bool isLock() const { return isRecognised || (isNamedLock && wasWritten) || trace.isUsedAsLock(); }
};

/// A lock that was known before the trace.
struct TraceSeed {
    QByteArray key;
    qint32 database = 0;
    KeyType type = KeyType::String;
    FamilyId family = FamilyId::None; ///< None: not known to be a lock
    quint64 tokenId = 0;
    qint64 heldMs = 0; ///< a lower bound for that token
    qint64 idleMs = -1; ///< since the last access before Lockscope read the key; -1 if unknown
};

/// A key to read on a second connection.
struct TraceReadRequest {
    QByteArray key;
    qint32 database = 0;
    KeyType type = KeyType::String;
};

struct TraceReading {
    qint32 database = 0;
    KeySample sample;
    bool exists = false;
    bool hasContent = false; ///< false if the key had another type than expected, or its content is not readable
    qint64 idleSeconds = -1;
};

/// Analyses the MONITOR output of one server. Memory use is bounded: when there are too many keys, the least relevant
/// ones are dropped. No I/O. Not thread-safe.
class NodeTrace final : private EffectSink {
public:
    /// `scope` and `registry` outlive this object. `name` is empty for a saved capture.
    NodeTrace(QString name, const TraceScope& scope, const FamilyRegistry& registry);
    ~NodeTrace() = default;
    Q_DISABLE_COPY_MOVE(NodeTrace)

    void feed(QByteArrayView bytes);
    /// Ends the input. Returns false if it stops inside a line.
    bool finish();

    // Live traces add what a second connection reads.
    void addSeed(const TraceSeed& seed);
    /// Called with the argument and the server time of each PING that has one.
    void setPingHandler(std::function<void(std::string_view, qint64)> handler) { m_onPing = std::move(handler); }
    /// Sets the clock when there is no stream to take it from.
    void setTime(qint64 nowUs);
    [[nodiscard]] std::vector<TraceReadRequest> takeReadRequests(size_t most);
    /// `readUs`: a server time just before the key was read.
    void applyReading(const TraceReading& reading, qint64 readUs);
    void setClients(std::vector<ListedClient> clients);
    void setQueued(qint32 database, const QByteArray& key, qint64 count);

    /// Brings all keys up to the current time and returns them.
    [[nodiscard]] const std::unordered_map<quint64, TracedKey>& settledKeys();
    /// Whether the key is a library's bookkeeping beside a lock, such as a waiter queue.
    [[nodiscard]] bool isAuxiliary(const TracedKey& key) const;
    [[nodiscard]] const QString& name() const { return m_name; }
    [[nodiscard]] const PeerTable& peers() const { return m_peers; }
    [[nodiscard]] const std::optional<std::vector<ListedClient>>& clients() const { return m_clients; }
    [[nodiscard]] qint64 clientsListedUs() const { return m_clientsListedUs; }
    [[nodiscard]] qint64 firstUs() const { return m_firstUs; }
    [[nodiscard]] qint64 nowUs() const { return m_nowUs; }
    [[nodiscard]] qint64 lines() const { return m_lines; }
    [[nodiscard]] qint64 malformedLines() const { return m_malformedLines; }
    [[nodiscard]] qint64 bytes() const { return m_bytes; }
    [[nodiscard]] qint64 evictedLocks() const { return m_evictedLocks; }

private:
    bool onEffect(const LockEffect& effect) override;
    bool onPark(const PeerRef& peer, std::string_view name, bool isSubscription, qint64 untilUs) override;
    void onUnsubscribe(const PeerRef& peer, std::string_view channel) override;
    void onFlush() override;
    void onPing(std::string_view message) override;
    void onLine(const MonitorLine& line);
    [[nodiscard]] bool isNamedLock(QByteArrayView key) const;
    [[nodiscard]] TracedKey* admit(const LockEffect& effect);
    TracedKey& addKey(qint32 database, QByteArrayView key, KeyType type, bool isNamed);
    void catchUp(TracedKey& key) const;
    void requestReading(TracedKey& key, quint64 id);
    [[nodiscard]] KeyState stateOf(TracedKey& key, const TraceReading& reading, qint64 readUs) const;
    void evict();

    const QString m_name;
    const TraceScope& m_scope;
    const FamilyRegistry& m_registry;
    PeerTable m_peers;
    EffectReader m_reader;
    MonitorParser m_parser;
    std::function<void(std::string_view, qint64)> m_onPing;
    std::unordered_map<quint64, TracedKey> m_keys;
    std::unordered_map<quint64, TraceSeed> m_seeds; // until the first reading
    std::deque<quint64> m_toRead;
    std::array<quint64, 32> m_recentlyRefused {}; // a ring of keys
    size_t m_refusals = 0;
    std::unordered_map<quint64, quint64> m_keyOfChannel;
    std::optional<std::vector<ListedClient>> m_clients;
    qint64 m_clientsListedUs = 0;
    quint64 m_epoch = 0; // advances whenever the state of every key becomes unknown
    qint64 m_epochUs = 0;
    qint64 m_keyBytes = 0; // an estimate, recomputed at each eviction
    qint64 m_firstUs = 0;
    qint64 m_nowUs = 0;
    qint64 m_lines = 0;
    qint64 m_malformedLines = 0;
    qint64 m_bytes = 0;
    qint64 m_evictedLocks = 0;
    qint64 m_evictedUs = 0; // when keys were last dropped
};

} // namespace lockscope
