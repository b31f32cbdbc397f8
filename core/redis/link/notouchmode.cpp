// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/notouchmode.h"

#include "redis/commandgate.h"

#include <QSet>

namespace lockscope {

bool NoTouchMode::isTouchingRead(const QByteArray& command)
{
    // Listing the exceptions makes a new read command safe by default. A name with a subcommand reads no value.
    static const QSet<QByteArray> untouching { "AUTH", "HELLO", "PING", "ECHO", "SELECT", "QUIT", "RESET", "READONLY",
        "READWRITE", "EXISTS", "TYPE", "TTL", "PTTL", "EXPIRETIME", "PEXPIRETIME", "SCAN", "RANDOMKEY", "CLUSTERSCAN",
        "DBSIZE", "INFO", "TIME", "ROLE", "LASTSAVE", "COMMAND" };
    return CommandGate::isKnownRead(command) && !untouching.contains(command)
        && (!command.contains(' ') || command.startsWith("XINFO"));
}

std::optional<bool> NoTouchMode::switchFor(const QByteArray& command)
{
    const bool isRead = isTouchingRead(command);
    if (!m_isSupported || m_isOn == isRead || (!isRead && CommandGate::isKnownRead(command)))
        return std::nullopt;
    return m_isOn = isRead;
}

void NoTouchMode::noteFailure(bool isPermanent)
{
    m_isSupported = m_isSupported && !isPermanent;
    m_isOn.reset();
}

} // namespace lockscope
