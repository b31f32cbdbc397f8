// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programsandbox.h"

#include "redis/serverfacts.h"

#include <ranges>

namespace lockscope {

namespace {

constexpr char skipTimeScript[] = R"(for db = 0, 15 do
    redis.call('SELECT', db)
    for _, name in ipairs(redis.call('KEYS', '*')) do
        if redis.call('PTTL', name) >= 0 then redis.call('DEL', name) end
    end
end)";
constexpr char inDatabaseScript[] = "redis.call('SELECT', ARGV[1]) return redis.call(unpack(ARGV, 2))";

Result<QByteArrayList> sandboxReplyTexts(const Result<ReplyView>& reply)
{
    if (!reply)
        return fail(reply.error());
    if (!reply->isArray())
        return QByteArrayList { reply->toByteArray() };

    QByteArrayList texts;
    for (const ReplyView element : *reply)
        texts += element.toByteArray();
    return texts;
}

} // namespace

Task<QByteArrayList> ProgramSandbox::send(QByteArrayList words)
{
    return m_trial.askSandbox<QByteArrayList>([this, words = std::move(words)](const auto& handler) {
        m_servers.control().send(
            Command(words), [handler](const Result<ReplyView>& reply) { handler(sandboxReplyTexts(reply)); });
    });
}

Task<KeySnapshot> ProgramSandbox::read(int database, const ProgramKeys& keys)
{
    const auto names = keys | std::views::transform(&ProgramKey::name) | std::ranges::to<QByteArrayList>();
    return m_trial.askSandbox<KeySnapshot>(
        [this, database, names](const auto& handler) { m_servers.readNamedKeys(database, names, handler); });
}

Task<QByteArrayList> ProgramSandbox::askIn(int database, const QByteArrayList& words)
{
    return send(QByteArrayList { "EVAL", inDatabaseScript, "0", QByteArray::number(database) } + words);
}

Task<> ProgramSandbox::prepare(int memoryMiB)
{
    co_await ask("CONFIG", "SET", "maxmemory", QByteArray::number(memoryMiB * 1024 * 1024));
    const QByteArrayList names = co_await ask("ACL", "CAT", "write");
    for (const QByteArray& name : names)
        m_writeCommands.insert(name.toUpper());
    m_writeCommands.insert("PUBLISH");

    // Valkey also reports the Redis version with which it is compatible.
    const QByteArrayList info = co_await ask("INFO", "server");
    const QByteArray valkey = infoField(info.value(0), "valkey_version");
    m_version = valkey.isEmpty() ? QStringLiteral("Redis ") : QStringLiteral("Valkey ");
    m_version += QString::fromUtf8(valkey.isEmpty() ? infoField(info.value(0), "redis_version") : valkey);
}

// RESTORE takes 0 for no TTL.
Task<QByteArrayList> ProgramSandbox::restore(const SnapshotKey& key)
{
    return askIn(key.database, { "RESTORE", key.name, QByteArray::number(key.ttlMs + 1), key.dump, "REPLACE" });
}

Task<> ProgramSandbox::changeValues(ProgramKey key, ValueChange change)
{
    const KeySnapshot snapshot = co_await read(key);
    const SnapshotKey held = snapshot.keys.value(0);

    QByteArrayList write;
    if (held.type == "string") {
        write << "SET" << key.name << change(held.parts.value(0)) << "KEEPTTL";
    } else if (held.type == "hash") {
        QByteArrayList fields = co_await askIn(key.database, QByteArrayList() << "HGETALL" << key.name);
        for (qsizetype value = 1; value < fields.size(); value += 2)
            fields[value] = change(fields[value]);
        write << "HSET" << key.name << fields;
    } else if (held.type == "zset") {
        write << "ZADD" << key.name;
        for (const QByteArray& member : held.parts)
            write << change(member.mid(member.lastIndexOf(' ') + 1)) << member.left(member.lastIndexOf(' '));
    }

    if (!write.isEmpty())
        co_await askIn(key.database, write);
}

Task<QByteArrayList> ProgramSandbox::expire(const ProgramKey& key, Milliseconds ttl)
{
    return askIn(key.database, { "PEXPIRE", key.name, QByteArray::number(ttl.count()) });
}

Task<QByteArrayList> ProgramSandbox::skipTime() { return ask("EVAL", skipTimeScript, "0"); }

} // namespace lockscope
