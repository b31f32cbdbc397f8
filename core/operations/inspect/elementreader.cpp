// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/elementreader.h"

namespace lockscope {

namespace {

struct ContextRead {
    Connection* connection = nullptr;
    QByteArray key;
    HolderStorage storage;
    UniqueFunction<void(Result<HolderContext>)> handler;
    HolderContext context {};
    std::optional<Error> error {};
    qsizetype awaited = 0;
};

const char* commandByType(KeyType type, const char* hash, const char* set, const char* sortedSet, const char* list)
{
    if (type == KeyType::Hash)
        return hash;
    if (type == KeyType::Set)
        return set;
    return type == KeyType::SortedSet ? sortedSet : list;
}

void takeNamedElement(ContextRead& read, const QByteArray& name, const Result<ReplyView>& reply)
{
    if (!reply)
        read.error = reply.error();
    else if (reply->hasBytes() || reply->toInteger() > 0)
        read.context.elements.push_back({ name, reply->toByteArray(), reply->toByteArray().toDouble() });
    if (--read.awaited > 0)
        return;
    read.context.isComplete = true;
    read.handler(read.error ? Result<HolderContext>(fail(*read.error)) : std::move(read.context));
}

void readNamedElements(const std::shared_ptr<ContextRead>& read)
{
    QByteArrayList names = read->storage.names;
    if (!read->storage.blocker.isEmpty())
        names.append(read->storage.blocker);
    read->awaited = names.size();
    for (const QByteArray& name : std::as_const(names)) {
        read->connection->send(
            { commandByType(read->context.type, "HGET", "SISMEMBER", "ZSCORE", "LPOS"), read->key, name },
            [read, name](const Result<ReplyView>& reply) { takeNamedElement(*read, name, reply); });
    }
}

void readContextElements(const std::shared_ptr<ContextRead>& read)
{
    if (read->storage.sharing == HolderStorage::Sharing::Independent && !read->storage.names.isEmpty()) {
        readNamedElements(read);
    } else if (read->context.size > quint64(maximumComparedElements)) {
        read->handler(std::move(read->context));
    } else {
        readAllElements(*read->connection, read->key, read->context.type, maximumComparedElements,
            [read](Result<std::vector<KeyElement>> elements) {
                if (elements) {
                    read->context.elements = std::move(*elements);
                    read->context.isComplete = true;
                }
                read->handler(elements ? Result<HolderContext>(std::move(read->context)) : fail(elements.error()));
            });
    }
}

void readContextSize(const std::shared_ptr<ContextRead>& read)
{
    read->connection->send({ commandByType(read->context.type, "HLEN", "SCARD", "ZCARD", "LLEN"), read->key },
        [read](const Result<ReplyView>& reply) {
            read->context.size = reply ? quint64(reply->toInteger()) : 0;
            if (reply)
                readContextElements(read);
            else
                read->handler(fail(reply.error()));
        });
}

} // namespace

void readAllElements(Connection& connection, const QByteArray& key, KeyType type, int limit,
    UniqueFunction<void(Result<std::vector<KeyElement>>)> handler)
{
    // The same commands as in a scan, so that no further permission is needed. COUNT is high enough for one call.
    const bool isScanned = type == KeyType::Hash || type == KeyType::Set;
    QByteArrayList words { commandByType(type, "HSCAN", "SSCAN", "ZRANGE", "LRANGE"), key, "0" };
    words += isScanned ? QByteArrayList { "COUNT", QByteArray::number(2 * limit) }
                       : QByteArrayList { QByteArray::number(limit) };
    if (type == KeyType::SortedSet)
        words.append("WITHSCORES");
    connection.send(
        Command(words), [type, isScanned, handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
            if (!reply) {
                handler(fail(reply.error()));
                return;
            }
            const bool hasValues = type == KeyType::Hash || type == KeyType::SortedSet;
            std::vector<KeyElement> elements;
            bool isName = true;
            for (const ReplyView item : isScanned ? reply->at(1) : *reply) {
                if (isName) {
                    elements.push_back({ item.toByteArray() });
                } else {
                    elements.back().value = item.toByteArray();
                    elements.back().score = type == KeyType::SortedSet ? elements.back().value.toDouble() : 0;
                }
                isName = !hasValues || !isName;
            }
            handler(std::move(elements));
        });
}

void readHolderContext(Connection& connection, const QByteArray& key, const HolderStorage& storage,
    UniqueFunction<void(Result<HolderContext>)> handler)
{
    auto read = std::make_shared<ContextRead>(ContextRead { &connection, key, storage, std::move(handler) });
    connection.send({ "TYPE", key }, [read](const Result<ReplyView>& reply) {
        if (!reply) {
            read->handler(fail(reply.error()));
            return;
        }
        read->context.exists = reply->bytes() != "none";
        read->context.type = keyTypeByName(reply->bytes());
        if (read->context.type == KeyType::String || read->context.type == KeyType::Other)
            read->handler(std::move(read->context));
        else
            readContextSize(read);
    });
}

} // namespace lockscope
