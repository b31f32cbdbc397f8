// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/jobs/jobreads.h"

#include "redis/link/connection.h"

#include <algorithm>
#include <memory>

namespace lockscope {

namespace {

/// Readers have a fallback for these commands, which the permissions of older setups do not include.
constexpr QByteArrayView optionalJobCommands[] = { "XREVRANGE" };
constexpr qsizetype longestStreamValue = 256;

qint64 bytesOfJobReply(const ReplyView& reply)
{
    constexpr qint64 assumedSkippedBytes = 16'000'000;
    qint64 bytes = reply.isTooLong() ? assumedSkippedBytes : reply.bytes().size();
    for (const ReplyView element : reply.isArray() ? reply : ReplyView())
        bytes += bytesOfJobReply(element);
    return bytes;
}

void flattenJobReply(const ReplyView& reply, QByteArrayList& items)
{
    if (!reply.isArray())
        items += reply.kind() == ReplyKind::Integer ? QByteArray::number(reply.toInteger()) : reply.toByteArray();
    for (const ReplyView element : reply.isArray() ? reply : ReplyView())
        flattenJobReply(element, items);
}

QList<QByteArrayList> streamEntriesIn(const ReplyView& reply)
{
    QList<QByteArrayList> entries;
    for (const ReplyView entry : reply.isArray() ? reply : ReplyView()) {
        QByteArrayList& items = entries.emplace_back();
        flattenJobReply(entry, items);
        for (QByteArray& item : items)
            item = item.left(longestStreamValue);
    }
    return entries;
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
        for (const QByteArrayView name : optionalJobCommands) {
            if (connection.hasRefused(name.toByteArray()))
                m_reads.m_refused += name.toByteArray();
        }
    }

    void run()
    {
        m_reads.m_hasMissed = false;
        m_reader(m_reads);
        const QList<std::pair<QByteArray, Command>> unsent = std::exchange(m_reads.m_unsent, {});
        if (unsent.isEmpty() || m_hasLostConnection)
            return m_handler(m_reads);
        m_awaited = unsent.size();
        for (const std::pair<QByteArray, Command>& next : unsent) {
            m_connection.send(next.second, [self = shared_from_this(), next](const Result<ReplyView>& reply) {
                if (reply)
                    self->takeReply(next.first, next.second.name(), *reply);
                else
                    self->takeError(next.first, next.second.name(), reply.error());
                if (--self->m_awaited == 0)
                    self->run();
            });
        }
    }

private:
    void takeReply(const QByteArray& id, const QByteArray& name, const ReplyView& reply)
    {
        const qint64 bytes = bytesOfJobReply(reply);
        m_reads.m_bytes += bytes;
        if (reply.isError() || reply.isTooLong())
            return;

        JobReads::Reply kept;
        if (name == "XREVRANGE")
            kept.page = { streamEntriesIn(reply), bytes };
        else
            flattenJobReply(reply, kept.items);
        m_reads.m_replies.insert(id, kept);
    }

    void takeError(const QByteArray& id, const QByteArray& name, const Error& error)
    {
        const bool isOptional = std::ranges::count(optionalJobCommands, QByteArrayView(name)) > 0;
        if (error.serverCode == "WRONGTYPE") {
            m_reads.m_replies.insert(id, JobReads::Reply());
        } else if (isOptional && isRefusal(error)) {
            m_reads.m_refused += name;
        } else {
            m_reads.m_wasDenied = m_reads.m_wasDenied || error.kind == ErrorKind::Permission;
            m_hasLostConnection = m_hasLostConnection || error.serverCode.isEmpty();
        }
    }

    Connection& m_connection;
    UniqueFunction<void(JobReads&)> m_reader;
    UniqueFunction<void(const JobReads&)> m_handler;
    JobReads m_reads;
    qsizetype m_awaited = 0;
    bool m_hasLostConnection = false; // it may already be in its destructor
};

const JobReads::Reply* JobReads::replyTo(const Command& command, bool isRepeated)
{
    const QByteArray id = isRepeated ? QByteArray(command.wire() + '2') : command.wire();
    const auto known = m_replies.constFind(id);
    if (known != m_replies.cend()) {
        if (const std::optional<Reply>& reply = *known)
            return &*reply;
    } else if (commands() < mostCommands) {
        m_replies.insert(id, {});
        m_unsent.append({ id, command });
    }
    m_hasMissed = true;
    return nullptr;
}

std::optional<QByteArrayList> JobReads::ask(const Command& command, bool isRepeated)
{
    const Reply* reply = replyTo(command, isRepeated);
    return reply ? std::optional(reply->items) : std::nullopt;
}

std::optional<bool> JobReads::hasType(const QByteArray& key, QByteArrayView type)
{
    const std::optional<QByteArrayList> actual = ask({ "TYPE", key });
    return actual ? std::optional(QByteArrayView(actual->value(0)) == type) : std::nullopt;
}

std::optional<QByteArrayList> JobReads::askOfType(
    const QByteArray& key, QByteArrayView type, const Command& command, bool isRepeated)
{
    const std::optional<bool> fits = hasType(key, type);
    if (!fits)
        return {};
    return *fits ? ask(command, isRepeated) : QByteArrayList();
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

std::optional<JobReads::Fields> JobReads::fields(
    const QByteArray& key, const QByteArrayList& names, const QByteArray& glob)
{
    // Unlike HMGET, HSCAN is among the permissions that watching already requires.
    const std::optional<QByteArrayList> page = ask({ "HSCAN", key, "0", "MATCH", glob, "COUNT", "100" });
    if (!page)
        return {};
    Fields found;
    if (page->value(0, "0") == "0") {
        for (qsizetype i = 1; i + 1 < page->size(); i += 2)
            found.insert(page->at(i), page->at(i + 1));
        return found;
    }

    // The hash is too large for one page.
    const std::optional<QByteArrayList> values = ask(Command(QByteArrayList { "HMGET", key } + names));
    if (!values)
        return {};
    for (qsizetype i = 0; i < names.size(); ++i) {
        if (!values->value(i).isEmpty())
            found.insert(names.at(i), values->at(i));
    }
    return found;
}

std::optional<QByteArray> JobReads::field(const QByteArray& key, const QByteArray& name)
{
    const std::optional<Fields> found = fields(key, { name }, name);
    return found ? std::optional(found->value(name)) : std::nullopt;
}

std::optional<QByteArrayList> JobReads::setPage(const QByteArray& key, const QByteArray& cursor)
{
    return askOfType(key, "set", { "SSCAN", key, cursor, "COUNT", "500" });
}

std::optional<JobReads::StreamPage> JobReads::streamPage(
    const QByteArray& key, const QByteArray& newest, qint64 oldestMs, qint64 count)
{
    if (refusesStreams())
        return {};
    const Reply* reply
        = replyTo({ "XREVRANGE", key, newest, QByteArray::number(oldestMs), "COUNT", QByteArray::number(count) });
    return reply ? std::optional(reply->page) : std::nullopt;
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
