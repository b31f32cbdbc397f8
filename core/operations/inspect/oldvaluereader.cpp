// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/oldvaluereader.h"

#include "base/text/bytetext.h"
#include "locks/keysample.h"

#include <QHash>

namespace lockscope {

namespace {

struct Reading {
    OldValue value;
    std::optional<Error> error;
    UniqueFunction<void(Result<OldValue>)> handler;
    Result<qint64> memoryBytes;
    /// TYPE, PTTL and MEMORY. A command at which a proxy is known to close fails at once, ahead of earlier replies.
    int awaited = 3;

    void finish(OldValueState state)
    {
        value.state = state;
        handler(std::move(value));
    }
    /// For a read that the value can do without if the server refuses it.
    void noteFailure(const Error& why)
    {
        if (!error && interruptsSaving(why))
            error = why;
    }
    void leave(const Error& why)
    {
        if (interruptsSaving(why))
            handler(fail(why));
        else
            finish(OldValueState::Unreadable);
    }
};

Result<qint64> sizeInReply(const Result<ReplyView>& reply)
{
    return reply ? Result<qint64>(reply->toInteger()) : fail(reply.error());
}

void takeDump(Reading& reading, const Result<ReplyView>& reply)
{
    if (reading.error || !reply)
        return reading.leave(reading.error ? *reading.error : reply.error());
    if (reply->isNil())
        return reading.finish(OldValueState::None);
    if (reply->isTooLong() || reply->bytes().size() > maximumOldValueBytes)
        return reading.finish(OldValueState::TooLarge);
    reading.value.payload = reply->toByteArray();
    reading.finish(OldValueState::Kept);
}

void dumpIfSmall(Connection& connection, const QByteArray& key, const std::shared_ptr<Reading>& reading,
    const Result<qint64>& size, qint64 limit)
{
    if (!size)
        return reading->leave(size.error());
    if (*size > limit)
        return reading->finish(OldValueState::TooLarge);

    if (reading->value.type == "string") {
        connection.send(
            { "GETRANGE", key, "0", QByteArray::number(maximumTokenBytes) }, [reading](const Result<ReplyView>& token) {
                if (token)
                    reading->value.tokens = { token->toByteArray() };
                else
                    reading->noteFailure(token.error());
            });
    }
    connection.send({ "DUMP", key }, [reading](const Result<ReplyView>& dump) { takeDump(*reading, dump); });
}

/// For servers that block MEMORY, such as ElastiCache Serverless and twemproxy.
void dumpIfShort(Connection& connection, const QByteArray& key, const std::shared_ptr<Reading>& reading)
{
    constexpr qint64 usualHolderBytes = 32;
    static const QHash<QByteArray, QByteArray> lengthCommands
        = { { "string", "STRLEN" }, { "hash", "HLEN" }, { "set", "SCARD" }, { "zset", "ZCARD" }, { "list", "LLEN" } };
    const QByteArray command = lengthCommands.value(reading->value.type);
    if (command.isEmpty())
        return reading->finish(OldValueState::Unreadable);

    const qint64 limit = command == "STRLEN" ? maximumOldValueBytes : maximumOldValueBytes / usualHolderBytes;
    connection.send({ command, key }, [reading, &connection, key, limit](const Result<ReplyView>& length) {
        dumpIfSmall(connection, key, reading, sizeInReply(length), limit);
    });
}

/// The size decides whether the value is asked for at all: a lock is small, and a dump blocks the server.
void dumpBySize(Connection& connection, const QByteArray& key, const std::shared_ptr<Reading>& reading)
{
    if (reading->error)
        return reading->handler(fail(*reading->error));
    if (reading->value.type == "none")
        return reading->finish(OldValueState::None);
    if (!reading->memoryBytes && !interruptsSaving(reading->memoryBytes.error()))
        return dumpIfShort(connection, key, reading);

    constexpr qint64 overhead = 4; // a structure takes several times its serialised size
    dumpIfSmall(connection, key, reading, reading->memoryBytes, overhead * maximumOldValueBytes);
}

} // namespace

bool interruptsSaving(const Error& error)
{
    return isNoAnswer(error) || error.kind == ErrorKind::Loading || error.kind == ErrorKind::Busy
        || error.serverCode == "MOVED" || error.serverCode == "ASK";
}

void readOldValue(
    Connection& connection, const Clock& clock, const QByteArray& key, UniqueFunction<void(Result<OldValue>)> handler)
{
    auto reading = std::make_shared<Reading>();
    reading->handler = std::move(handler);
    const auto finishOne = [reading, &connection, key] {
        if (--reading->awaited == 0)
            dumpBySize(connection, key, reading);
    };

    connection.send({ "TYPE", key }, [reading, finishOne](const Result<ReplyView>& reply) {
        if (reply)
            reading->value.type = displayText(reply->bytes()).toUtf8();
        else
            reading->error = reply.error();
        finishOne();
    });
    connection.send({ "PTTL", key }, [reading, &clock, finishOne](const Result<ReplyView>& reply) {
        if (reply)
            reading->value.ttlMs = reply->toInteger();
        else
            reading->noteFailure(reply.error());
        reading->value.readAtMs = clock.wallNow().toMSecsSinceEpoch();
        finishOne();
    });
    connection.send({ "MEMORY", "USAGE", key }, [reading, finishOne](const Result<ReplyView>& reply) {
        reading->memoryBytes = sizeInReply(reply);
        finishOne();
    });
}

} // namespace lockscope
