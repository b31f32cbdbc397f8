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

    void finish(OldValueState state)
    {
        value.state = state;
        handler(std::move(value));
    }
    /// A refusal says something of the value, silence does not.
    void leave(const Error& why)
    {
        if (isNoAnswer(why))
            handler(fail(why));
        else
            finish(OldValueState::Unreadable);
    }
};

void takeDump(Reading& reading, const Result<ReplyView>& reply)
{
    if (!reply)
        return reading.leave(reply.error());
    if (reply->isNil())
        return reading.finish(OldValueState::None);
    if (reply->isTooLong() || reply->bytes().size() > maximumOldValueBytes)
        return reading.finish(OldValueState::TooLarge);
    reading.value.payload = reply->toByteArray();
    reading.finish(OldValueState::Kept);
}

void dumpIfSmall(Connection& connection, const QByteArray& key, const std::shared_ptr<Reading>& reading,
    const Result<ReplyView>& size, qint64 limit)
{
    if (!size)
        return reading->leave(size.error());
    if (size->toInteger() > limit)
        return reading->finish(OldValueState::TooLarge);

    if (reading->value.type == "string") {
        connection.send(
            { "GETRANGE", key, "0", QByteArray::number(maximumTokenBytes) }, [reading](const Result<ReplyView>& token) {
                if (token)
                    reading->value.tokens = { token->toByteArray() };
            });
    }
    connection.send({ "DUMP", key }, [reading](const Result<ReplyView>& dump) { takeDump(*reading, dump); });
}

/// For servers that block MEMORY, such as ElastiCache Serverless.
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
        dumpIfSmall(connection, key, reading, length, limit);
    });
}

} // namespace

void readOldValue(
    Connection& connection, const Clock& clock, const QByteArray& key, UniqueFunction<void(Result<OldValue>)> handler)
{
    auto reading = std::make_shared<Reading>();
    reading->handler = std::move(handler);
    connection.send({ "TYPE", key }, [reading](const Result<ReplyView>& reply) {
        if (reply)
            reading->value.type = displayText(reply->bytes()).toUtf8();
        else
            reading->error = reply.error();
    });
    connection.send({ "PTTL", key }, [reading, &clock](const Result<ReplyView>& reply) {
        if (reply)
            reading->value.ttlMs = reply->toInteger();
        reading->value.readAtMs = clock.wallNow().toMSecsSinceEpoch();
    });
    // The size decides whether it is asked for at all: a lock is small, and a dump blocks the server.
    connection.send({ "MEMORY", "USAGE", key }, [reading, &connection, key](const Result<ReplyView>& reply) {
        if (reading->error)
            return reading->handler(fail(*reading->error));
        if (reading->value.type == "none")
            return reading->finish(OldValueState::None);
        if (!reply && !isNoAnswer(reply.error()))
            return dumpIfShort(connection, key, reading);
        constexpr qint64 overhead = 4; // a structure takes several times its serialised size
        dumpIfSmall(connection, key, reading, reply, overhead * maximumOldValueBytes);
    });
}

} // namespace lockscope
