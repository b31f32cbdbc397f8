// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/oldvaluereader.h"

#include "base/text/bytetext.h"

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
    if (reply->bytes().size() > maximumOldValueBytes)
        return reading.finish(OldValueState::TooLarge);
    reading.value.payload = reply->toByteArray();
    reading.finish(OldValueState::Kept);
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
        if (!reply)
            return reading->leave(reply.error());
        constexpr qint64 overhead = 4; // a structure takes several times its serialised size
        if (reply->toInteger() > overhead * maximumOldValueBytes)
            return reading->finish(OldValueState::TooLarge);
        connection.send({ "DUMP", key }, [reading](const Result<ReplyView>& dump) { takeDump(*reading, dump); });
    });
}

} // namespace lockscope
