// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/notouchmode.h"

#include "redis/notouch.h"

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

void NoTouchMode::noteGreeting(ReplyView reply)
{
    if (std::exchange(m_isGreeted, true))
        return;
    ServerFacts facts;
    for (qsizetype i = 0; reply.isArray() && i + 1 < reply.size(); i += 2) {
        const QByteArrayView field = reply.at(i).bytes();
        if (field == "server")
            facts.flavour = reply.at(i + 1).toByteArray();
        else if (field == "version")
            facts.version = reply.at(i + 1).toByteArray();
        else if (field == "mode")
            facts.mode = reply.at(i + 1).toByteArray();
    }
    m_isSupported = isNoTouchSafe(facts);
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
