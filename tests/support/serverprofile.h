// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/serverfacts.h"
#include "support/tracefixture.h"

#include <QTimer>

namespace lockscope {

/// Kinds of production server. Each is a small managed cache: no CONFIG, no notifications, and volatile-lru.
enum class ServerProfile : quint8 {
    Managed,
    NoMonitor, ///< also without ACL and COMMAND
    Serverless, ///< also without MONITOR, OBJECT, MEMORY, pattern subscriptions and most of CLIENT
    Full, ///< at its memory limit, with light traffic that keeps evicting
    Busy, ///< half full, with more traffic than its free memory could buffer for a minute
};

/// The commands that the profile's server does not know.
inline QStringList blockedCommandsOf(ServerProfile profile)
{
    QString names = QStringLiteral("CONFIG DEBUG SAVE BGSAVE BGREWRITEAOF MIGRATE SHUTDOWN");
    if (profile == ServerProfile::NoMonitor)
        names += u" MONITOR ACL COMMAND";
    if (profile == ServerProfile::Serverless)
        names += u" MONITOR OBJECT MEMORY SLOWLOG LATENCY KEYS PSUBSCRIBE PUNSUBSCRIBE SWAPDB WAIT FUNCTION FCALL";
    return names.split(u' ');
}

/// A server of one profile, and the CLI directed at it. Its traffic flows while the test's event loop runs, and never
/// catches up after a pause. Large values keep the number of commands, and so the CPU time, small.
class ProfileFixture : public TraceFixture {
public:
    static constexpr qint64 memoryLimit = qint64(64) * 1024 * 1024;

    /// `more`: further options of the server, separated by spaces.
    ProfileFixture(const QString& program, ServerProfile profile, const QString& more = {})
        : TraceFixture(program, serverArguments(profile) + more.split(u' ', Qt::SkipEmptyParts))
    {
        if (profile != ServerProfile::Full && profile != ServerProfile::Busy)
            return;

        const bool isFull = profile == ServerProfile::Full;
        constexpr qint64 entryBytes = 30'000;
        client.run({ "SET", "settings:theme", "dark" }); // not every key can be evicted
        const QByteArray fill = "for n = 1, ARGV[1] do redis.call('SETRANGE', 'cache:image:' .. n, ARGV[2], 'i') "
                                "redis.call('EXPIRE', 'cache:image:' .. n, 86400) end";
        const qint64 entries = memoryLimit / entryBytes / (isFull ? 1 : 2);
        client.run({ "EVAL", fill, "0", QByteArray::number(entries), QByteArray::number(entryBytes) });

        QObject::connect(&m_traffic, &QTimer::timeout, &m_traffic, [this, isFull] {
            if (isFull)
                write("cache:page:" + QByteArray::number(++m_pages), 2000);
            else
                write("cache:page:home", 50'000);
        });
        m_traffic.start(100);
    }

    [[nodiscard]] qint64 infoValue(const char* field) { return infoNumber(client.run({ "INFO" }).text, field); }
    /// The MONITOR output for the traffic so far, rounded up.
    [[nodiscard]] qint64 trafficBytes() const { return m_trafficBytes; }
    [[nodiscard]] int rejectedWrites() const { return m_rejectedWrites; }

private:
    static QStringList serverArguments(ServerProfile profile)
    {
        QStringList arguments = QStringLiteral("--maxmemory %1 --maxmemory-policy volatile-lru --timeout 300")
                                    .arg(memoryLimit)
                                    .split(u' ');
        arguments += { QStringLiteral("--notify-keyspace-events"), QString() };
        for (const QStringList blocked = blockedCommandsOf(profile); const QString& command : blocked)
            arguments += { QStringLiteral("--rename-command"), command, QString() };
        if (profile == ServerProfile::Serverless) {
            arguments += QStringLiteral("--user default on nopass ~* &* +@all -client|id -client|info -client|kill "
                                        "-client|list -client|no-evict -client|pause -client|tracking -pubsub|numpat")
                             .split(u' ');
        }
        return arguments;
    }

    void write(const QByteArray& key, qsizetype size)
    {
        constexpr qint64 lineBytes = 120;
        m_trafficBytes += size + lineBytes;
        m_rejectedWrites += client.run({ "SET", key, QByteArray(size, 'p'), "EX", "86400" }).text == "OK" ? 0 : 1;
    }

    QTimer m_traffic;
    qint64 m_pages = 0;
    qint64 m_trafficBytes = 0;
    int m_rejectedWrites = 0;
};

} // namespace lockscope
