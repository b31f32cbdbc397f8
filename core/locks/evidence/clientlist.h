// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QByteArrayList>
#include <QHash>

#include <optional>
#include <vector>

namespace lockscope {

/// One client connection of a server, as CLIENT LIST tells it.
struct ServerClient {
    QByteArray address; ///< `10.0.0.5:40312`, or the socket's path
    QByteArray name; ///< CLIENT SETNAME; empty: none
    qint64 id = 0;
    QByteArray command {}; ///< the last one
    qint64 ageSeconds = -1;
    qint64 idleSeconds = -1;
    bool isBlocked = false;

    /// Whether CLIENT PAUSE holds up a command that can renew a lock. Few servers report a pause in INFO.
    [[nodiscard]] bool isPaused() const;

    friend bool operator==(const ServerClient&, const ServerClient&) = default;
};
/// Before the processName() in the name of a connection by which Lockscope takes locks of its own.
inline constexpr QByteArrayView ownClientPrefix = "lockscope-operations/";
/// Whether a connection with this name only observes. The stress lab and the demo act as applications.
[[nodiscard]] bool isLockscopeClientName(const QByteArray& name);
/// One line a client, `key=value` words; what cannot be read is left out.
[[nodiscard]] std::vector<ServerClient> parseClientList(QByteArrayView list);

/// What a token reveals about its holder. Unknown parts are empty.
struct HolderTraits {
    QByteArray token;
    QByteArray host {};
    QByteArray pid {};
    QByteArrayList ids {}; ///< UUIDs and worker IDs in the token
};
/// What ties a connection to a holder, from the weakest evidence to the strongest.
enum class ClientTie : quint8 {
    None,
    Address, ///< the connection comes from the holder's host address
    Host, ///< the client name contains the holder's host, and no other process ID
    Name, ///< the token contains the client's name or address
    Process, ///< the client name contains the holder's host and process ID
    Id, ///< the client name contains the token or one of its IDs
};
/// Only whole names match: `web-1` is not part of `web-12` or `web-1-canary`. A connection of Lockscope matches only
/// the locks that its process holds.
[[nodiscard]] ClientTie clientTie(const ServerClient& client, const HolderTraits& holder);

/// Which connections could be meant by a token: by name or by address. Names of Lockscope's own connections (but for
/// those that hold locks), and those that say too little (shorter than three characters, or only digits), are no
/// evidence.
class ClientIndex {
public:
    explicit ClientIndex(const std::vector<ServerClient>& clients);

    struct Match {
        QByteArray identity; ///< name or address, as it stands in the token
        QByteArray address; ///< of one such connection
    };
    /// The connection that a token names: by an address, else by the longest name. This is ClientTie::Name, indexed.
    [[nodiscard]] std::optional<Match> find(const QByteArray& token) const;
    /// The address of a connection of this name or address; none if there is none.
    [[nodiscard]] std::optional<QByteArray> addressOf(const QByteArray& identity) const;
    /// The idle time of the most recently used connection of this name or address; -1 if it is unknown.
    [[nodiscard]] qint64 idleSecondsOf(const QByteArray& identity) const { return m_idleSeconds.value(identity, -1); }
    [[nodiscard]] bool isEmpty() const { return m_addresses.isEmpty(); }

private:
    QHash<QByteArray, QByteArray> m_addresses; // by name and by address
    QHash<QByteArray, qint64> m_idleSeconds; // likewise
    qsizetype m_longest = 0;
};

/// Whether the server's idle timeout can have closed a connection that had been idle for `idleSeconds` in one listing,
/// and was missing `gapSeconds` later. `timeoutSeconds` is 0 if the server has none, and -1 if it does not tell.
[[nodiscard]] bool mayBeIdleTimeout(qint64 idleSeconds, qint64 gapSeconds, qint64 timeoutSeconds);

} // namespace lockscope
