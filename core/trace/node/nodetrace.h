// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/effects/effectreader.h"
#include "trace/effects/polledkeys.h"
#include "trace/effects/retryloops.h"
#include "trace/keys/tracedkeys.h"
#include "trace/node/fairwaiters.h"
#include "trace/node/silentscripts.h"

#include <deque>
#include <unordered_set>

namespace lockscope {

class CommandRecorder;
struct NodeActivity;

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
    QByteArray member {}; ///< if set, only this field or member is read
    bool hasFieldTtl = false; ///< clients give that field a TTL of its own
    bool isPolled = false; ///< for PolledKeys, which needs little content, and none if `type` is Other
};

struct TraceReading {
    qint32 database = 0;
    KeySample sample;
    bool exists = false;
    bool hasContent = false; ///< false if the key had another type than expected, or its content is not readable
    qint64 idleSeconds = -1;
    QByteArray member {}; ///< of the request; `exists` and the sample's value and TTL are then the member's
    bool isPartial = false; ///< the key may have more elements than the sample
    bool isRefused = false; ///< the user may not read the key
    bool isPolled = false; ///< of the request
};

/// Analyzes the MONITOR output of one server. Memory use is bounded. No I/O. Not thread-safe.
class NodeTrace final : private EffectSink {
public:
    /// `scope` and `registry` outlive this object. `name` is empty for a saved capture.
    NodeTrace(QString name, const TraceScope& scope, const FamilyRegistry& registry);
    ~NodeTrace();
    Q_DISABLE_COPY_MOVE(NodeTrace)

    void feed(QByteArrayView bytes);
    /// Ends the input. Returns false if it stops inside a line.
    bool finish();
    /// Counts lines that a filter removed from the input because they are not MONITOR output.
    void noteSkippedLines(qint64 count) { m_malformedLines += count; }
    /// Commands may be missing before the next line, so the state of every key becomes unknown.
    void noteGap();

    // Live traces add what a second connection reads.
    void addSeed(const TraceSeed& seed);
    /// Called with the argument and the server time of each PING that has one.
    void setPingHandler(std::function<void(std::string_view, qint64)> handler) { m_onPing = std::move(handler); }
    /// Sets the clock when there is no stream to take it from.
    void setTime(qint64 nowUs);
    [[nodiscard]] std::vector<TraceReadRequest> takeReadRequests(size_t most);
    /// The further keys that polledKeys() wants to have read; a few.
    [[nodiscard]] std::vector<TraceReadRequest> takePolledRequests();
    /// `readUs`: a server time just before the key was read.
    void applyReading(const TraceReading& reading, qint64 readUs);
    /// `listedUs`: a server time before CLIENT LIST ran; 0 for the current time.
    void setClients(std::vector<ListedClient> clients, qint64 listedUs = 0);
    /// Makes the state of the matching keys unknown, for example because they have moved to another node.
    void forgetKeys(const std::function<bool(const QByteArray&)>& matches);
    void setQueued(qint32 database, const QByteArray& key, qint64 count);
    /// Follows the subscriber of an isRedissonFairChannel() and its lock.
    void addFairWaiter(qint32 database, const QByteArray& channel);
    [[nodiscard]] FairWaiters& fairWaiters() { return m_fairWaiters; }
    void setErrorCounts(const ScriptErrorCounts& counts) { m_silentScripts.take(counts); }
    void setReached(TraceLimit limit, bool isReached = true) { m_keys.setReached(limit, isReached); }

    /// Brings all keys up to the current time and returns them.
    [[nodiscard]] const std::unordered_map<quint64, TracedKey>& settledKeys();
    /// The commands on the followed keys so far. `clockOffsetMs` is added to server times.
    [[nodiscard]] NodeActivity activity(bool isFinal, qint64 clockOffsetMs);
    /// Whether the key is a library's bookkeeping beside a lock, such as a waiter queue.
    [[nodiscard]] bool isAuxiliary(const TracedKey& key) const;
    [[nodiscard]] const FamilyRegistry& registry() const { return m_registry; }
    [[nodiscard]] const TracedKeys& keys() const { return m_keys; }
    [[nodiscard]] const RetryLoops& loops() const { return m_loops; }
    [[nodiscard]] const PolledKeys& polledKeys() const { return m_polled; }
    [[nodiscard]] const QString& name() const { return m_name; }
    [[nodiscard]] bool isLive() const { return !m_name.isEmpty(); }
    /// False if locks that nobody accesses are unknown, except for the traced key. Initially true.
    [[nodiscard]] bool knowsOtherLocks() const { return m_knowsOtherLocks; }
    void setKnowsOtherLocks(bool knows) { m_knowsOtherLocks = knows; }
    [[nodiscard]] const PeerTable& peers() const { return m_peers; }
    [[nodiscard]] const std::optional<std::vector<ListedClient>>& clients() const { return m_clients; }
    /// Null if CLIENT LIST is unavailable or does not contain the address.
    [[nodiscard]] const ListedClient* listedClient(const QByteArray& address) const;
    /// Whether the connection is one by which Lockscope observes. False if it cannot be told from others.
    [[nodiscard]] bool isOfLockscope(const TracePeer& peer) const;
    /// Empty if CLIENT LIST is unavailable, or older than the connection.
    [[nodiscard]] std::optional<bool> isConnected(const TracePeer& peer) const;
    /// The hosts on which an application has subscribed to a pattern of channels.
    [[nodiscard]] const std::unordered_set<quint64>& patternSubscribers() const { return m_patternSubscribers; }
    /// Whether time runs backward. One step back among steps forward is a change of the clock, or a second capture.
    [[nodiscard]] bool isNewestFirst() const
    {
        return m_earlierLines > m_laterLines || (m_earlierLines > 1 && m_nowUs < m_firstUs);
    }
    /// What the input did not show, or what could not be followed.
    [[nodiscard]] Coverage coverage() const;
    /// The server's `timeout` in seconds: 0 if it has none, and -1 if it does not tell.
    void setIdleTimeout(qint64 seconds) { m_idleTimeoutSeconds = seconds; }
    [[nodiscard]] qint64 idleTimeoutSeconds() const { return m_idleTimeoutSeconds; }
    [[nodiscard]] qint64 clientsListedUs() const { return m_clientsListedUs; }
    [[nodiscard]] qint64 firstUs() const { return m_firstUs; }
    [[nodiscard]] qint64 nowUs() const { return m_nowUs; }
    [[nodiscard]] qint64 lines() const { return m_lines; }
    [[nodiscard]] qint64 malformedLines() const { return m_malformedLines; }
    [[nodiscard]] qint64 bytes() const { return m_bytes; }
    [[nodiscard]] qint64 evictedLocks() const { return m_keys.evictedLocks(); }

private:
    bool onEffect(const LockEffect& effect) override;
    bool onPark(
        const PeerRef& peer, std::string_view name, std::optional<qint32> listDatabase, qint64 untilUs) override;
    void onCommand(const MonitorLine& line, const PeerRef& peer) override;
    void onUnsubscribe(const PeerRef& peer, std::string_view channel) override;
    void onFlush(std::optional<qint32> flushed) override;
    void onPing(std::string_view message) override;
    [[nodiscard]] TracedLock::State stateOf(quint64 keyId) override;
    void onLine(const MonitorLine& line);
    void onAnnouncement(std::string_view message);
    void onMalformed(const MonitorLine* line);
    [[nodiscard]] TracedKey* admit(const LockEffect& effect);
    [[nodiscard]] bool isAcquiringScript(const LockEffect& effect) const;
    bool onKeyEffect(const LockEffect& effect);
    [[nodiscard]] bool onMemberEffect(const LockEffect& effect);
    [[nodiscard]] TracedKey* heldPartOf(const LockEffect& effect);
    void noteChannel(std::string_view channel, const TracedKey& key);
    void adoptMember(TracedKey& member, const LockEffect& effect);
    bool applyToMember(TracedKey& member, const LockEffect& effect);
    bool apply(TracedKey& key, const LockEffect& effect, std::string_view value);
    [[nodiscard]] KeyChange applyToTrace(TracedKey& key, const LockEffect& effect);
    void noteTtlRead(TracedKey& key, const LockEffect& effect) const;
    [[nodiscard]] PolledKeys::Sender senderOf(const TracePeer& peer) const;
    void applyPolledReading(const TraceReading& reading, qint64 readUs);
    void updateName(TracePeer& peer) const;
    void requestReading(TracedKey& key);
    [[nodiscard]] KeyState stateIn(TracedKey& key, const TraceReading& reading, qint64 readUs) const;

    const QString m_name;
    const FamilyRegistry& m_registry;
    PeerTable m_peers;
    EffectReader m_reader;
    MonitorParser m_parser;
    std::function<void(std::string_view, qint64)> m_onPing;
    TracedKeys m_keys;
    RetryLoops m_loops;
    PolledKeys m_polled;
    FairWaiters m_fairWaiters { m_keys };
    SilentScripts m_silentScripts;
    const std::unique_ptr<CommandRecorder> m_commands;
    std::unordered_map<quint64, TraceSeed> m_seeds; // until the first reading
    std::unordered_map<quint64, bool> m_acquiringScripts; // by LockEffect::scriptId; false if it has other uses too
    std::deque<quint64> m_toRead;
    std::array<quint64, 32> m_recentlyRefused {}; // a ring of keys
    size_t m_refusals = 0;
    std::unordered_multimap<quint64, quint64> m_keysOfChannel; // a channel is common to all databases
    std::unordered_set<quint64> m_patternSubscribers;
    std::optional<std::vector<ListedClient>> m_clients;
    qint64 m_clientsListedUs = 0;
    qint64 m_idleTimeoutSeconds = -1;
    qint64 m_firstUs = 0;
    qint64 m_nowUs = 0;
    qint64 m_lines = 0;
    qint64 m_earlierLines = 0;
    qint64 m_laterLines = 0;
    qint64 m_malformedLines = 0;
    qint64 m_bytes = 0;
    qint64 m_gaps = 0;
    qint32 m_database = 0; // of the latest command
    bool m_isTtlInSeconds = false; // the latest command that read a TTL has got a rounded one
    bool m_listsOwnNames = false; // CLIENT LIST shows which connections are Lockscope's
    bool m_isAtGap = false;
    bool m_hasLostChannels = false;
    bool m_hasLongKeys = false;
    bool m_knowsOtherLocks = true;
};

} // namespace lockscope
