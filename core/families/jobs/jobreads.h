// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "redis/command.h"

#include <QHash>

#include <optional>

namespace lockscope {

class Connection;

/// The replies that a reader of job records has asked for. A reader is a plain function without callbacks:
/// readRepeatedly() runs it, sends the commands whose replies it lacked, and runs it again. Each method therefore
/// returns no value while its reply is pending, and also if the command has failed. One thread.
class JobReads {
public:
    /// For one call of readRepeatedly(). Further commands are not sent.
    static constexpr int mostCommands = 600;
    using Fields = QHash<QByteArray, QByteArray>;
    struct Scored {
        QByteArray member;
        double score = 0;
    };

    /// PTTL: -1 without a TTL, and -2 if the key does not exist.
    [[nodiscard]] std::optional<qint64> ttlMs(const QByteArray& key);
    /// The first 256 bytes of a string; empty if the key is no string.
    [[nodiscard]] std::optional<QByteArray> beginningOf(const QByteArray& key);
    /// The fields of a small hash that match the glob.
    [[nodiscard]] std::optional<Fields> fields(const QByteArray& key, const QByteArray& glob);
    /// LRANGE; empty if the key is no list. `isRepeated` reads the list a second time.
    [[nodiscard]] std::optional<QByteArrayList> list(
        const QByteArray& key, int first, int last, bool isRepeated = false);
    /// ZRANGE; empty if the key is no sorted set, and while the reply is pending.
    [[nodiscard]] QList<Scored> sortedSet(const QByteArray& key, int first, int last);
    /// The server's clock, in ms since the epoch.
    [[nodiscard]] std::optional<qint64> serverMs();

    [[nodiscard]] int commands() const { return int(m_replies.size()); } ///< that were asked for
    [[nodiscard]] bool wasDenied() const { return m_wasDenied; } ///< the user lacks a permission

private:
    friend class JobReadLoop;

    /// The reply's strings and numbers, without its nesting.
    [[nodiscard]] std::optional<QByteArrayList> ask(const Command& command, bool isRepeated = false);
    /// Empty if the key has another type. An error would count in the server's statistics.
    [[nodiscard]] std::optional<QByteArrayList> askOfType(
        const QByteArray& key, QByteArrayView type, const Command& command, bool isRepeated = false);

    QHash<QByteArray, std::optional<QByteArrayList>> m_replies; // by the command's bytes
    QList<std::pair<QByteArray, Command>> m_unsent;
    bool m_wasDenied = false;
};

/// Runs `reader` until it has all replies, and then calls `handler` exactly once, possibly before returning. Only the
/// result of the reader's last run counts. Both are called in the connection's thread.
void readRepeatedly(
    Connection& connection, UniqueFunction<void(JobReads&)> reader, UniqueFunction<void(const JobReads&)> handler);

} // namespace lockscope
