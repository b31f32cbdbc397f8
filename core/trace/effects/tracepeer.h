// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/clientlist.h"

#include <QByteArray>
#include <QString>

#include <array>
#include <memory>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace lockscope {

inline constexpr qint64 traceMillisecond = 1000; ///< the analysis measures time in microseconds of the server's clock
inline constexpr qint64 traceSecond = 1'000'000;

[[nodiscard]] inline quint64 traceHash(std::string_view bytes) { return std::hash<std::string_view>()(bytes); }
[[nodiscard]] inline std::string_view traceView(QByteArrayView bytes) { return { bytes.data(), size_t(bytes.size()) }; }
[[nodiscard]] inline QByteArrayView traceBytes(std::string_view view)
{
    return { view.data(), qsizetype(view.size()) };
}
/// Identifies a key within one server.
[[nodiscard]] inline quint64 traceKeyId(qint32 database, std::string_view key)
{
    return traceHash(key) + quint64(database) * 0x9e3779b97f4a7c15U;
}

/// One client connection, as the MONITOR stream shows it. Key fields hold a traceKeyId(), or 0.
struct TracePeer {
    QByteArray address;
    quint64 host = 0; ///< hash of the address without its port
    bool isAnonymous = false; ///< all clients share this address, as on a Unix socket
    bool isShared = false; ///< several threads were seen to use this connection at the same time
    bool isInTransaction = false;
    bool looksFirst = false; ///< it has read a lock just before it asked for that lock
    QByteArray name;
    QByteArray library;
    QByteArray knownName; ///< `name`, or else the one that CLIENT LIST has shown
    quint64 knownNameId = 0; ///< its hash; 0 without a name
    qint64 namedUs = -1; ///< the time of the CLIENT LIST that `knownName` reflects; -1 if it is outdated
    quint64 process = 0; ///< identifies the process that its latest token names; 0 if the token names none
    QString processName; ///< see TracedClient::process; of the latest token that named one
    bool hasSeveralProcesses = false; ///< its tokens have named different processes, as those from a proxy do
    qint64 lastSeenUs = 0;
    qint64 listedUs = 0; ///< the latest CLIENT LIST that had it
    qint64 closedUs = 0; ///< the first CLIENT LIST that lacked it after its last command; 0 if there was none
    qint64 lastWorkUs = 0; ///< the last command other than a retry, a renewal or housekeeping
    quint64 workCount = 0; ///< how many such commands there were
    qint64 burstUs = 0; ///< when its latest group of such commands began
    qint64 previousBurstUs = 0;
    qint64 lastHandoverUs = 0; ///< when it last acquired or released a lock
    std::vector<quint64> watchedKeys;
    std::array<quint64, 4> recentKeys {}; ///< for RetryLoops; the latest first
    std::array<quint64, 4> cycledKeys {}; ///< of its commands of any kind; the newest first
    qint64 lastNewKeyUs = 0; ///< when a further key last displaced one of `cycledKeys`
    quint64 lastPolledKey = 0; ///< of its last GET, EXISTS or similar read
    qint64 lastPolledUs = 0; ///< of that read
    quint64 lastReadKey = 0; ///< of its last GET outside a script
    quint64 lastRefusedKey = 0;
    quint64 lastRequestedKey = 0; ///< of its last attempt to acquire a lock
    quint64 keyWithoutTtl = 0; ///< of its last command, if that was a conditional SET without a TTL

    /// Identifies its process if a token or a client name does, and else its host. It is a label, and no evidence.
    [[nodiscard]] quint64 clientId() const { return clientId(process != 0 ? process : knownNameId); }
    [[nodiscard]] quint64 clientId(quint64 identity) const { return host * 31 + identity; }
    void noteWork(qint64 timeUs);
    void noteKey(quint64 keyId, qint64 timeUs);
};
using PeerRef = std::shared_ptr<TracePeer>;

/// The TracePeer::host of `IP:PORT`.
[[nodiscard]] inline quint64 traceHostId(std::string_view address)
{
    return traceHash(address.substr(0, address.rfind(':')));
}
/// Several processes can share a host, and a proxy or sidecar gives all clients the same one. A common host therefore
/// only fails to tell two clients apart.
[[nodiscard]] inline bool isSameHost(const PeerRef& a, const PeerRef& b) { return a && b && a->host == b->host; }
[[nodiscard]] inline bool isSameConnection(const PeerRef& a, const PeerRef& b)
{
    return a && a == b && !a->isAnonymous;
}

/// The connections that used one token: a pool spreads one thread's commands over several. Keeps the latest few.
class PeerSet {
public:
    void add(const PeerRef& peer);
    [[nodiscard]] bool contains(const PeerRef& peer) const;
    [[nodiscard]] const PeerRef& latest() const; ///< null if the set is empty
    [[nodiscard]] const std::vector<PeerRef>& all() const { return m_peers; }
    [[nodiscard]] bool isSample() const { return m_isSample; } ///< earlier connections were dropped

private:
    std::vector<PeerRef> m_peers;
    bool m_isSample = false;
};

/// The connections of one server. Drops those that nothing refers to when there are too many.
class PeerTable {
public:
    /// The reference is valid until the next call.
    [[nodiscard]] const PeerRef& peer(std::string_view address);
    [[nodiscard]] const TracePeer* find(std::string_view address) const;
    [[nodiscard]] const std::unordered_map<quint64, PeerRef>& all() const { return m_peers; }

private:
    static constexpr size_t spareCapacity = 10'000;

    std::unordered_map<quint64, PeerRef> m_peers;
    size_t m_capacity = spareCapacity;
};

/// A line of CLIENT LIST.
struct ListedClient {
    QByteArray address;
    QByteArray name;
    QByteArray library;
    QByteArray lastCommand;
    qint32 database = -1; ///< -1 if unknown
    qint64 ageSeconds = -1; ///< -1 if unknown
    qint64 idleSeconds = 0;
    qint64 outputBytes = 0; ///< `omem`
    bool isBlocked = false;
    bool hasPatterns = false; ///< it has subscribed with PSUBSCRIBE
};
[[nodiscard]] std::vector<ListedClient> parseListedClients(QByteArrayView list);

} // namespace lockscope
