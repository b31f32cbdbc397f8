// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/connectionuri.h"

#include <QHash>
#include <QObject>
#include <QStringList>
#include <QTcpServer>

#include <memory>
#include <vector>

namespace lockscope {

/// Stands between a client and servers as a proxy, a balancer or a stand-in for Redis does: a TCP port whose links lead
/// to the servers in turn, and which refuses some commands, or closes the connection at them. Lives in the test's own
/// event loop.
///
///     CommandProxy proxy({ server.socketPath() });
///     proxy.closeAt("EVALSHA");
///     proxy.refuse("SCAN", "ERR unsupported command 'SCAN'");
class CommandProxy final : public QObject {
    Q_OBJECT
public:
    /// Unix sockets of the servers: the first link leads to the first one, the next to the second…
    explicit CommandProxy(QStringList socketPaths);
    ~CommandProxy() override;

    /// `command`: a name as Command::name() has it (`CLIENT SETNAME`), or its first word for all of them.
    void closeAt(const QByteArray& command) { m_rules.insert(command, QByteArray()); }
    void refuse(const QByteArray& command, const QByteArray& error) { m_rules.insert(command, error); }
    /// Puts this Lua before the text of every EVAL, which can imitate another server's rules for scripts.
    void prefixScripts(const QByteArray& lua) { m_scriptPrefix = lua; }
    /// Replies to each PTTL of this key itself, as if the server's clock stood still.
    void freezeTtl(const QByteArray& key, qint64 ttlMs) { m_frozenTtlsMs.insert(key, ttlMs); }
    void allow(const QByteArray& command) { m_rules.remove(command); }

    [[nodiscard]] ConnectionSpec spec() const;
    [[nodiscard]] QString uri() const;
    [[nodiscard]] int connectionsSeen() const { return m_connectionsSeen; }
    /// How often a command of this name came, whatever became of it.
    [[nodiscard]] int seen(const QByteArray& command) const { return m_seen.value(command); }

private:
    class Link;
    void accept();

    const QStringList m_paths;
    QTcpServer m_server;
    std::vector<std::unique_ptr<Link>> m_links;
    QHash<QByteArray, QByteArray> m_rules; ///< an empty error: the connection is closed
    QHash<QByteArray, int> m_seen;
    QHash<QByteArray, qint64> m_frozenTtlsMs;
    QByteArray m_scriptPrefix;
    int m_connectionsSeen = 0;
};

} // namespace lockscope
