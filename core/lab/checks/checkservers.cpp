// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/checkservers.h"

#include "base/randomtoken.h"
#include "lab/checks/stepproxy.h"

#include <ranges>

namespace lockscope {

namespace {

constexpr Milliseconds checkServerTimeout { 60'000 };

// Adds the fields of a SnapshotKey to `keys`. A hash's value may be the token.
// Numbers are kept apart, because they count reentries or waiters.
constexpr char describeKeyScript[] = R"(local keys = {}
local function describe(db, name, shortens, dump)
    local kind, parts, numbers = redis.call('TYPE', name).ok, {}, ''
    if kind == 'string' then parts = { redis.call('GET', name) }
    elseif kind == 'hash' then
        local flat = redis.call('HGETALL', name)
        for i = 1, #flat, 2 do parts[#parts + 1] = flat[i] .. ' ' .. (tonumber(flat[i + 1]) and '' or flat[i + 1]) end
        for i = 2, #flat, 2 do numbers = numbers .. ' ' .. (tonumber(flat[i]) and flat[i] or '') end
    elseif kind == 'set' then parts = redis.call('SMEMBERS', name)
    elseif kind == 'zset' then
        local flat = redis.call('ZRANGE', name, 0, -1, 'WITHSCORES')
        for i = 1, #flat, 2 do parts[#parts + 1] = flat[i] .. ' ' .. flat[i + 1] end
    end
    local ttl = redis.call('PTTL', name)
    if shortens and ttl >= 100 then
        ttl = ttl - math.floor(ttl / 10)
        redis.call('PEXPIRE', name, ttl)
    end
    local expiry = redis.pcall('PEXPIRETIME', name)
    if type(expiry) ~= 'number' then
        local time = redis.call('TIME')
        expiry = ttl < 0 and -1 or time[1] * 1000 + math.floor(time[2] / 1000) + ttl
    end
    if kind ~= 'none' and ttl ~= -2 then keys[#keys + 1] = { name, kind, ttl, expiry, parts, db, dump, numbers } end
end
)";

// ARGV: the tag, whether to shorten TTLs, the longest TTL to end, and the fallback keys. An adapter may select any
// database.
constexpr char readLockKeysScript[] = R"(for _, isFallback in ipairs({ false, true }) do
    for db = 0, 15 do
        redis.call('SELECT', db)
        local names = isFallback and { unpack(ARGV, 4) } or redis.call('KEYS', '*' .. ARGV[1] .. '*')
        table.sort(names)
        for _, name in ipairs(names) do
            describe(db, name, ARGV[2] == '1', '')
            local ttl = redis.call('PTTL', name)
            if ttl > 0 and ttl <= tonumber(ARGV[3]) then redis.call('DEL', name) end
        end
    end
    if #keys > 0 then break end
end
return keys)";

// ARGV: the database and the keys. A large key is no lock, so its size stands for its content.
constexpr char readNamedKeysScript[] = R"(local db = tonumber(ARGV[1])
redis.call('SELECT', db)
for i = 2, #ARGV do
    local size = redis.call('MEMORY', 'USAGE', ARGV[i])
    if size and size > 16384 then keys[#keys + 1] = { ARGV[i], 'large', -1, -1, { tostring(size) }, db, '', '' }
    elseif size then describe(db, ARGV[i], false, redis.call('DUMP', ARGV[i]) or '') end
end
return keys)";

SnapshotKey snapshotKeyFrom(ReplyView reply, int server)
{
    SnapshotKey key { server, reply.at(0).toByteArray(), reply.at(1).toByteArray(), reply.at(2).toInteger(),
        reply.at(3).toInteger(), {}, int(reply.at(5).toInteger()), reply.at(6).toByteArray(),
        reply.at(7).toByteArray() };
    for (const ReplyView part : reply.at(4))
        key.parts.append(part.toByteArray());
    return key;
}

} // namespace

CheckServers::CheckServers()
    : m_prefix("lockscope-lab:" + randomToken().left(8) + ':')
{
}

void CheckServers::open(int count, UniqueFunction<void(const Status&)> handler)
{
    m_onOpened = std::move(handler);
    ConnectionSpec sandbox;
    sandbox.topology = Topology::Sandbox;
    for (int i = 0; i < count; ++i) {
        Result<std::unique_ptr<LabServer>> server = LabServer::make(sandbox, {}, checkServerTimeout);
        if (!server)
            return finishOpening(fail(server.error()));
        m_servers.push_back(std::move(*server));
    }

    for (const auto& server : m_servers) {
        server->probe([this, probed = server.get()](const Status& status) {
            if (!status)
                finishOpening(status);
            else if (!m_isClosing)
                prepare(*probed);
        });
    }
}

// Before Redis 6.2 the user cannot be created, and only the errors that the proxy fakes are tested.
void CheckServers::prepare(LabServer& server)
{
    server.control().send({ "ACL", "SETUSER", writelessUser, "on", "nopass", "~*", "&*", "+@all", "-@write" },
        [](const Result<ReplyView>&) {});
    watchWrites(server);
}

// Notifications also reveal keys that exist only for a moment, such as a library's feature probe.
void CheckServers::watchWrites(LabServer& server)
{
    m_subscribers.push_back(
        std::make_unique<Subscriber>(server.clientSpec(), std::make_shared<const CommandGate>(false)));
    Subscriber* const subscriber = m_subscribers.back().get();
    subscriber->setMessageHandler([this](const PubSubMessage& message) {
        m_writes.hasAny = true;
        if (!m_writes.strayKey && !message.payload.startsWith(m_prefix))
            m_writes.strayKey = message.payload.toByteArray();
    });
    connect(subscriber, &Subscriber::lost, this, [this](const Error& error) { finishOpening(fail(error)); });
    connect(subscriber, &Subscriber::subscribed, this, [this] {
        if (++m_watched == m_servers.size())
            finishOpening({});
    });

    server.control().send(
        { "CONFIG", "SET", "notify-keyspace-events", "EA" }, [this, subscriber](const Result<ReplyView>& reply) {
            if (!reply)
                finishOpening(fail(reply.error()));
            else if (!m_isClosing)
                subscriber->open({ "__keyevent@*" });
        });
}

void CheckServers::finishOpening(const Status& status)
{
    if (m_onOpened && !m_isClosing)
        std::exchange(m_onOpened, {})(status);
}

QList<ConnectionSpec> CheckServers::specs() const
{
    return m_servers | std::views::transform([](const auto& server) { return server->clientSpec(); })
        | std::ranges::to<QList<ConnectionSpec>>();
}

QByteArray CheckServers::newTag() { return "lock:{" + QByteArray::number(m_tags++) + '}'; }

void CheckServers::readKeys(const Selection& selection, SnapshotHandler handler)
{
    const QByteArrayList options { selection.tag, selection.shortensTtls ? "1" : "0",
        QByteArray::number(qint64(selection.expiresWithin.count())) };
    takeSnapshot(readLockKeysScript, options + selection.fallback, std::move(handler));
}

void CheckServers::readNamedKeys(int database, const QByteArrayList& names, SnapshotHandler handler)
{
    takeSnapshot(readNamedKeysScript, QByteArrayList { QByteArray::number(database) } + names, std::move(handler));
}

void CheckServers::takeSnapshot(const char* script, const QByteArrayList& arguments, SnapshotHandler handler)
{
    struct Reading {
        Result<KeySnapshot> snapshot;
        size_t missing = 0;
        SnapshotHandler handler;
    };
    const auto reading = std::make_shared<Reading>(
        Reading { KeySnapshot { {}, steadyNow(), {} }, m_servers.size(), std::move(handler) });
    const QByteArray source = QByteArray(describeKeyScript) + script;
    const Command command(QByteArrayList { "EVAL", source, "0" } + arguments);

    for (size_t server = 0; server < m_servers.size(); ++server) {
        m_servers[server]->control().send(command, [this, reading, server](const Result<ReplyView>& reply) {
            if (!reply) {
                reading->snapshot = fail(reply.error());
            } else if (reading->snapshot) {
                for (const ReplyView key : *reply)
                    reading->snapshot->keys.append(snapshotKeyFrom(key, int(server)));
                reading->snapshot->receivedAt = steadyNow();
            }
            if (--reading->missing == 0 && !m_isClosing)
                reading->handler(reading->snapshot);
        });
    }
}

void CheckServers::collectWrites(std::function<void(const Result<Writes>&)> handler)
{
    const auto onMarked = [this, handler = std::move(handler),
                              missing = std::make_shared<size_t>(m_subscribers.size())](const Status& status) {
        if (*missing == 0 || m_isClosing)
            return;
        *missing = status ? *missing - 1 : 0;
        if (*missing == 0)
            handler(status ? Result<Writes>(m_writes) : fail(status.error()));
    };
    for (const auto& subscriber : m_subscribers)
        subscriber->mark(onMarked);
}

} // namespace lockscope
