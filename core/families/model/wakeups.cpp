// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/wakeups.h"

namespace lockscope {

namespace {

constexpr qsizetype mostNamespaces = 8;
constexpr QByteArrayView listLockPrefix = "lock:";
constexpr QByteArrayView pythonSignalPrefix = "lock-signal:";
constexpr QByteArrayView walrusEventPrefix = "lock.event:";
constexpr qint64 wakeUpListTtlMs = 1000;

constexpr const char* sleepersSource = R"(local function may_have_sleepers()
    if string.sub(KEYS[1], 1, 5) ~= 'lock:' then return false end
    local clients = redis.pcall('INFO', 'clients')
    return type(clients) ~= 'string' or not string.find(clients, 'blocked_clients:0', 1, true)
end
)";

// Most users lack most of these permissions, so denials stay out of the ACL log where the server can predict them
// (Redis 7).
constexpr const char* wakeUpSource = R"(local function wake_up(packed, with_lists)
    local at = 1
    while at <= #packed do
        local command, ttl, name_size, message_size, from = string.match(packed, '^(%u+) (%d+) (%d+) (%d+) ()', at)
        local name = string.sub(packed, from, from + name_size - 1)
        local message = string.sub(packed, from + name_size + 1, from + name_size + message_size)
        at = from + name_size + message_size + 2
        if with_lists or command ~= 'LPUSH' then
            local known, allowed = pcall(redis.acl_check_cmd, command, name, message)
            if (allowed or not known) and (command ~= 'LPUSH' or redis.pcall('TYPE', name).ok == 'none') then
                local reply = redis.pcall(command, name, message)
                if ttl ~= '0' and type(reply) == 'number' then redis.pcall('PEXPIRE', name, ttl) end
            end
        end
    end
end
)";

/// The parts of the key before each of its first colons.
QByteArrayList namespacesOf(const QByteArray& key)
{
    QByteArrayList prefixes;
    for (qsizetype at = key.indexOf(':'); at > 0 && prefixes.size() < mostNamespaces; at = key.indexOf(':', at + 1))
        prefixes += key.first(at);
    return prefixes;
}

WakeUp listWakeUp(WakeUp::Kind kind, QByteArrayView prefix, const QByteArray& key)
{
    return { kind, prefix.toByteArray() + key.mid(listLockPrefix.size()), "1", wakeUpListTtlMs };
}

} // namespace

const char* WakeUp::command() const { return isPush() ? "LPUSH" : kind == Kind::ShardPublish ? "SPUBLISH" : "PUBLISH"; }

WakeUps springWakeUps(const QByteArray& key)
{
    WakeUps perKey;
    WakeUps perRegistry;
    for (const QByteArrayList registries = namespacesOf(key); const QByteArray& registry : registries) {
        perKey.append({ WakeUp::Kind::Publish, registry + "-channel:" + key, key });
        perRegistry.append({ WakeUp::Kind::Publish, registry + "-channel", key });
    }
    return perKey + perRegistry;
}

WakeUps prefixWakeUps(const QByteArray& key, const QByteArray& suffix)
{
    WakeUps wakeUps;
    for (const QByteArrayList prefixes = namespacesOf(key); const QByteArray& prefix : prefixes) {
        wakeUps.append({ WakeUp::Kind::Publish, prefix + suffix, key });
        // In a cluster, a library puts a hash tag into its namespace, so that the channel is in the lock's slot.
        if (prefix.endsWith('}'))
            wakeUps.append({ WakeUp::Kind::ShardPublish, prefix + suffix, key });
    }
    return wakeUps;
}

WakeUp pythonWakeUp(const QByteArray& key) { return listWakeUp(WakeUp::Kind::Push, pythonSignalPrefix, key); }

WakeUps sharedFormWakeUps(const QByteArray& key)
{
    WakeUps lists;
    if (key.startsWith(listLockPrefix)) {
        for (const QByteArrayView prefix : { pythonSignalPrefix, walrusEventPrefix })
            lists += listWakeUp(WakeUp::Kind::GuessedPush, prefix, key);
    }
    return lists + springWakeUps(key) + prefixWakeUps(key, "-release");
}

QByteArray packedWakeUps(const WakeUps& wakeUps)
{
    QByteArray packed;
    for (const WakeUp& wakeUp : wakeUps) {
        packed += QByteArrayList { wakeUp.command(), QByteArray::number(wakeUp.ttlMs),
            QByteArray::number(wakeUp.name.size()), QByteArray::number(wakeUp.message.size()), wakeUp.name,
            wakeUp.message }
                      .join(' ');
        packed += ' ';
    }
    return packed;
}

QByteArray sleepersFunction() { return sleepersSource; }

QByteArray wakeUpFunction() { return wakeUpSource; }

} // namespace lockscope
