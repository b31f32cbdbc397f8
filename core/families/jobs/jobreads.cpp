// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/jobs/jobreads.h"

#include "redis/link/connection.h"

#include <memory>

namespace lockscope {

namespace {

void flattenJobReply(const ReplyView& reply, QByteArrayList& items)
{
    if (!reply.isArray())
        items += reply.kind() == ReplyKind::Integer ? QByteArray::number(reply.toInteger()) : reply.toByteArray();
    for (const ReplyView element : reply.isArray() ? reply : ReplyView())
        flattenJobReply(element, items);
}

} // namespace

/// Keeps itself alive until the last reply has arrived.
class JobReadLoop final : public std::enable_shared_from_this<JobReadLoop> {
public:
    JobReadLoop(
        Connection& connection, UniqueFunction<void(JobReads&)> reader, UniqueFunction<void(const JobReads&)> handler)
        : m_connection(connection)
        , m_reader(std::move(reader))
        , m_handler(std::move(handler))
    {
    }

    void run()
    {
        m_reader(m_reads);
        const QList<std::pair<QByteArray, Command>> unsent = std::exchange(m_reads.m_unsent, {});
        if (unsent.isEmpty() || m_hasLostConnection)
            return m_handler(m_reads);
        m_awaited = unsent.size();
        for (const std::pair<QByteArray, Command>& next : unsent) {
            m_connection.send(
                next.second, [self = shared_from_this(), id = next.first](const Result<ReplyView>& reply) {
                    self->take(id, reply);
                });
        }
    }

private:
    void take(const QByteArray& id, const Result<ReplyView>& reply)
    {
        if (reply && !reply->isError() && !reply->isTooLong())
            flattenJobReply(*reply, m_reads.m_replies[id].emplace());
        if (!reply) {
            m_reads.m_wasDenied = m_reads.m_wasDenied || reply.error().kind == ErrorKind::Permission;
            m_hasLostConnection = m_hasLostConnection || reply.error().serverCode.isEmpty();
        }
        if (--m_awaited == 0)
            run();
    }

    Connection& m_connection;
    UniqueFunction<void(JobReads&)> m_reader;
    UniqueFunction<void(const JobReads&)> m_handler;
    JobReads m_reads;
    qsizetype m_awaited = 0;
    bool m_hasLostConnection = false; // it may already be in its destructor
};

std::optional<QByteArrayList> JobReads::ask(const Command& command, bool isRepeated)
{
    const QByteArray id = isRepeated ? QByteArray(command.wire() + '2') : command.wire();
    if (const auto known = m_replies.constFind(id); known != m_replies.cend())
        return *known;
    if (commands() < mostCommands) {
        m_replies.insert(id, {});
        m_unsent.append({ id, command });
    }
    return {};
}

std::optional<QByteArrayList> JobReads::askOfType(
    const QByteArray& key, QByteArrayView type, const Command& command, bool isRepeated)
{
    const std::optional<QByteArrayList> actual = ask({ "TYPE", key });
    if (!actual)
        return {};
    return QByteArrayView(actual->value(0)) == type ? ask(command, isRepeated) : QByteArrayList();
}

std::optional<qint64> JobReads::ttlMs(const QByteArray& key)
{
    const std::optional<QByteArrayList> reply = ask({ "PTTL", key });
    return reply ? std::optional(reply->value(0).toLongLong()) : std::nullopt;
}

std::optional<QByteArray> JobReads::beginningOf(const QByteArray& key)
{
    const std::optional<QByteArrayList> reply = askOfType(key, "string", { "GETRANGE", key, "0", "255" });
    return reply ? std::optional(reply->value(0)) : std::nullopt;
}

std::optional<JobReads::Fields> JobReads::fields(const QByteArray& key, const QByteArray& glob)
{
    // Unlike HMGET, HSCAN is among the permissions that watching already requires.
    const std::optional<QByteArrayList> reply = ask({ "HSCAN", key, "0", "MATCH", glob, "COUNT", "100" });
    if (!reply || reply->value(0) != "0")
        return {};
    Fields found;
    for (qsizetype i = 1; i + 1 < reply->size(); i += 2)
        found.insert(reply->at(i), reply->at(i + 1));
    return found;
}

std::optional<QByteArrayList> JobReads::list(const QByteArray& key, int first, int last, bool isRepeated)
{
    return askOfType(key, "list", { "LRANGE", key, QByteArray::number(first), QByteArray::number(last) }, isRepeated);
}

QList<JobReads::Scored> JobReads::sortedSet(const QByteArray& key, int first, int last)
{
    const Command range { "ZRANGE", key, QByteArray::number(first), QByteArray::number(last), "WITHSCORES" };
    const QByteArrayList reply = askOfType(key, "zset", range).value_or(QByteArrayList());
    // Scores can be infinite, and readers convert them to times.
    constexpr double largestScore = 1e15;
    QList<Scored> members;
    for (qsizetype i = 0; i + 1 < reply.size(); i += 2)
        members.append({ reply.at(i), std::clamp(reply.at(i + 1).toDouble(), -largestScore, largestScore) });
    return members;
}

std::optional<qint64> JobReads::serverMs()
{
    const std::optional<QByteArrayList> reply = ask({ "TIME" });
    return reply ? std::optional(qint64(reply->value(0).toUInt()) * 1000) : std::nullopt;
}

void readRepeatedly(
    Connection& connection, UniqueFunction<void(JobReads&)> reader, UniqueFunction<void(const JobReads&)> handler)
{
    std::make_shared<JobReadLoop>(connection, std::move(reader), std::move(handler))->run();
}

} // namespace lockscope
