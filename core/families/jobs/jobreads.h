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
    struct StreamPage {
        /// For each entry, its ID and then its field names and values, each cut to 256 bytes. The newest comes first.
        QList<QByteArrayList> entries {};
        qint64 bytes = 0; ///< before they were cut
    };

    /// PTTL: -1 without a TTL, and -2 if the key does not exist.
    [[nodiscard]] std::optional<qint64> ttlMs(const QByteArray& key);
    /// TYPE: whether the key exists and has this type.
    [[nodiscard]] std::optional<bool> hasType(const QByteArray& key, QByteArrayView type);
    /// The first 256 bytes of a string; empty if the key is no string.
    [[nodiscard]] std::optional<QByteArray> beginningOf(const QByteArray& key);
    /// Those of the named fields that exist; empty if the key is no hash. `glob` must match all of `names`, and no
    /// field that contains the job's arguments.
    [[nodiscard]] std::optional<Fields> fields(
        const QByteArray& key, const QByteArrayList& names, const QByteArray& glob);
    /// Empty if the field does not exist. `name` has no wildcards.
    [[nodiscard]] std::optional<QByteArray> field(const QByteArray& key, const QByteArray& name);
    /// LRANGE; empty if the key is no list. `isRepeated` reads the list a second time.
    [[nodiscard]] std::optional<QByteArrayList> list(
        const QByteArray& key, int first, int last, bool isRepeated = false);
    /// One page of SSCAN: the next cursor, and then members. Empty if the key is no set.
    [[nodiscard]] std::optional<QByteArrayList> setPage(const QByteArray& key, const QByteArray& cursor);
    /// ZRANGE; empty if the key is no sorted set, and while the reply is pending.
    [[nodiscard]] QList<Scored> sortedSet(const QByteArray& key, int first, int last);
    /// XREVRANGE, from the ID `newest` back to the time `oldestMs`. A refusal does not count as a miss, because the
    /// permission is optional; refusesStreams() then returns true.
    [[nodiscard]] std::optional<StreamPage> streamPage(
        const QByteArray& key, const QByteArray& newest, qint64 oldestMs, qint64 count);
    [[nodiscard]] bool refusesStreams() const { return m_refused.contains("XREVRANGE"); }
    /// The server's clock, in ms since the epoch, rounded down to a second.
    [[nodiscard]] std::optional<qint64> serverMs();

    [[nodiscard]] int commands() const { return int(m_replies.size()); } ///< that were asked for
    [[nodiscard]] qint64 bytes() const { return m_bytes; } ///< of the strings in all replies
    [[nodiscard]] bool wasDenied() const { return m_wasDenied; } ///< the user lacks a required permission
    /// Whether the reader's latest run lacked a reply, so that its result may be incomplete.
    [[nodiscard]] bool hasMissed() const { return m_hasMissed; }

private:
    friend class JobReadLoop;

    struct Reply {
        QByteArrayList items {}; ///< its strings and numbers, without their nesting
        StreamPage page {}; ///< instead of `items`, for XREVRANGE
    };

    /// Null if there is no reply. The pointer is valid until the next call.
    [[nodiscard]] const Reply* replyTo(const Command& command, bool isRepeated = false);
    [[nodiscard]] std::optional<QByteArrayList> ask(const Command& command, bool isRepeated = false);
    /// Empty if the key has another type. An error would count in the server's statistics.
    [[nodiscard]] std::optional<QByteArrayList> askOfType(
        const QByteArray& key, QByteArrayView type, const Command& command, bool isRepeated = false);

    QHash<QByteArray, std::optional<Reply>> m_replies; // by the command's bytes
    QList<std::pair<QByteArray, Command>> m_unsent;
    QByteArrayList m_refused; // names of optional commands
    qint64 m_bytes = 0;
    bool m_wasDenied = false;
    bool m_hasMissed = false;
};

/// Runs `reader` until it has all replies, and then calls `handler` exactly once, possibly before returning. Only the
/// result of the reader's last run counts. Both are called in the connection's thread.
void readRepeatedly(
    Connection& connection, UniqueFunction<void(JobReads&)> reader, UniqueFunction<void(const JobReads&)> handler);

} // namespace lockscope
