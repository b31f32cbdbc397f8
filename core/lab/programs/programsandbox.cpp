// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programsandbox.h"

#include "lab/model/stresstext.h"

#include <QPointer>

namespace lockscope {

namespace {

constexpr char skipTimeScript[] = R"(for db = 0, 15 do
    redis.call('SELECT', db)
    for _, name in ipairs(redis.call('KEYS', '*')) do
        if redis.call('PTTL', name) >= 0 then redis.call('DEL', name) end
    end
end)";
constexpr char inDatabaseScript[] = "redis.call('SELECT', ARGV[1]) return redis.call(unpack(ARGV, 2))";

/// GCC 12 cannot compile some initializer lists inside a coroutine.
template <typename... Words> QByteArrayList sandboxWords(const Words&... words) { return { QByteArray(words)... }; }

Result<QByteArrayList> sandboxReplyTexts(const Result<ReplyView>& reply)
{
    if (!reply)
        return fail(reply.error());

    QByteArrayList texts;
    if (reply->kind() == ReplyKind::Bulk) {
        texts.append(reply->toByteArray());
    } else if (reply->kind() == ReplyKind::Array) {
        for (const ReplyView element : *reply)
            texts.append(element.toByteArray());
    }
    return texts;
}

} // namespace

Trial::End ProgramSandbox::abandon(const Error& error)
{
    return m_trial.notTested(StressText::tr("The sandbox failed: %1").arg(error.detail));
}

Task<QByteArrayList> ProgramSandbox::ask(QByteArrayList words)
{
    const auto texts = std::make_shared<std::optional<Result<QByteArrayList>>>();
    m_servers.control().send(Command(words), [trial = QPointer(&m_trial), texts](const Result<ReplyView>& reply) {
        *texts = sandboxReplyTexts(reply);
        if (trial)
            trial->wake();
    });
    const auto hasArrived = [&texts] { return texts->has_value(); };
    co_await m_trial.waitUntil(hasArrived, SteadyTime::max());

    const Result<QByteArrayList>& result = **texts;
    if (!result)
        co_await abandon(result.error());
    co_return *result;
}

Task<QByteArrayList> ProgramSandbox::askIn(int database, QByteArrayList words)
{
    const QByteArrayList call = sandboxWords("EVAL", inDatabaseScript, "0", QByteArray::number(database)) + words;
    const QByteArrayList reply = co_await ask(call);
    co_return reply;
}

Task<> ProgramSandbox::prepare(int memoryMiB)
{
    const QByteArrayList limit
        = sandboxWords("CONFIG", "SET", "maxmemory", QByteArray::number(memoryMiB * 1024 * 1024));
    co_await ask(limit);

    const QByteArrayList listing = sandboxWords("ACL", "CAT", "write");
    const QByteArrayList names = co_await ask(listing);
    for (const QByteArray& name : names)
        m_writeCommands.insert(name.toUpper());
    m_writeCommands.insert("PUBLISH");

    // Valkey also reports the Redis version with which it is compatible, before its own.
    const QByteArrayList question = sandboxWords("INFO", "server");
    const QByteArrayList info = co_await ask(question);
    const QByteArrayList lines = info.value(0).split('\n');
    for (const QByteArray& line : lines) {
        const QString number = QString::fromLatin1(line.mid(line.indexOf(':') + 1).trimmed());
        if (line.startsWith("redis_version:"))
            m_version = QStringLiteral("Redis ") + number;
        else if (line.startsWith("valkey_version:"))
            m_version = QStringLiteral("Valkey ") + number;
    }
}

Task<KeySnapshot> ProgramSandbox::read(int database, QByteArrayList names)
{
    const auto keys = std::make_shared<std::optional<Result<KeySnapshot>>>();
    m_servers.readNamedKeys(database, names, [trial = QPointer(&m_trial), keys](const Result<KeySnapshot>& snapshot) {
        *keys = snapshot;
        if (trial)
            trial->wake();
    });
    const auto hasArrived = [&keys] { return keys->has_value(); };
    co_await m_trial.waitUntil(hasArrived, SteadyTime::max());

    const Result<KeySnapshot>& result = **keys;
    if (!result)
        co_await abandon(result.error());
    co_return *result;
}

Task<> ProgramSandbox::restore(SnapshotKey key)
{
    const qint64 ttlMs = key.ttlMs + 1; // RESTORE takes 0 for no TTL
    const QByteArrayList words = sandboxWords("RESTORE", key.name, QByteArray::number(ttlMs), key.dump, "REPLACE");
    co_await askIn(key.database, words);
}

Task<> ProgramSandbox::changeValues(ProgramKey key, ValueChange change)
{
    const QByteArrayList names(1, key.name);
    const KeySnapshot snapshot = co_await read(key.database, names);
    const SnapshotKey held = snapshot.keys.value(0);

    QByteArrayList write;
    if (held.type == "string") {
        write = sandboxWords("SET", key.name, change(held.parts.value(0)), "KEEPTTL");
    } else if (held.type == "hash") {
        const QByteArrayList question = sandboxWords("HGETALL", key.name);
        QByteArrayList fields = co_await askIn(key.database, question);
        for (qsizetype value = 1; value < fields.size(); value += 2)
            fields[value] = change(fields[value]);
        write = sandboxWords("HSET", key.name) + fields;
    } else if (held.type == "zset") {
        write = sandboxWords("ZADD", key.name);
        for (const QByteArray& member : held.parts)
            write << change(member.mid(member.lastIndexOf(' ') + 1)) << member.left(member.lastIndexOf(' '));
    }

    if (!write.isEmpty())
        co_await askIn(key.database, write);
}

Task<> ProgramSandbox::remove(QList<ProgramKey> keys)
{
    for (const ProgramKey& key : std::as_const(keys)) {
        const QByteArrayList words = sandboxWords("DEL", key.name);
        co_await askIn(key.database, words);
    }
}

Task<> ProgramSandbox::removeAll()
{
    const QByteArrayList words = sandboxWords("FLUSHALL");
    co_await askIn(0, words);
}

Task<> ProgramSandbox::skipTime()
{
    const QByteArrayList words = sandboxWords("EVAL", skipTimeScript, "0");
    co_await ask(words);
}

Task<QByteArray> ProgramSandbox::clockReadings()
{
    const QByteArrayList words = sandboxWords("INFO", "commandstats");
    const QByteArrayList reply = co_await ask(words);

    const QByteArrayList lines = reply.value(0).split('\n');
    for (const QByteArray& line : lines) {
        if (line.startsWith("cmdstat_time:"))
            co_return line;
    }
    co_return QByteArray();
}

} // namespace lockscope
