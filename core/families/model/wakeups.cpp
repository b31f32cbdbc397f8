// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/wakeups.h"

#include "base/randomtoken.h"
#include "families/model/shippednames.h"

#include <QRegularExpression>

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
// (Redis 7). LREM of a missing key changes nothing, and shows on any server that the element can be removed again.
constexpr const char* wakeUpSource = R"(local function wake_up(packed, token, with_lists)
    local function is_allowed(...)
        local known, allowed = pcall(redis.acl_check_cmd, ...)
        return allowed or not known
    end
    local function push(name, element)
        local is_free = is_allowed('LREM', name, '1', element) and redis.pcall('TYPE', name).ok == 'none'
        if is_free and redis.pcall('LREM', name, '1', element) == 0
            and type(redis.pcall('LPUSH', name, element)) == 'number' then
            redis.defer('LREM', name, '1', element)
        end
    end
    local is_uuid = #token == 36 and string.gsub(token, '%x', '0') == '00000000-0000-0000-0000-000000000000'
    local at = 1
    while at <= #packed do
        local command, needs_uuid, name_size, size, from = string.match(packed, '^(%u+) (%d) (%d+) (%d+) ()', at)
        local name = string.sub(packed, from, from + name_size - 1)
        local message = string.sub(packed, from + name_size + 1, from + name_size + size)
        at = from + name_size + size + 2
        if command == 'LPUSH' then
            if with_lists and redis.defer and is_allowed(command, name, message) then push(name, message) end
        elseif (is_uuid or needs_uuid == '0') and is_allowed(command, name, message) then
            redis.pcall(command, name, message)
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

QByteArray wakeUpListOf(QByteArrayView prefix, const QByteArray& key)
{
    return prefix.toByteArray() + key.mid(listLockPrefix.size());
}

/// The same throughout the process, because the gate recognizes the release of a kept lease by its bytes.
const QByteArray& guessedElement()
{
    static const QByteArray element = "lockscope-wake-up:" + randomToken();
    return element;
}

} // namespace

const char* WakeUp::command() const { return isPush() ? "LPUSH" : kind == Kind::ShardPublish ? "SPUBLISH" : "PUBLISH"; }

bool WakeUp::appliesTo(const QByteArray& releasedToken) const
{
    static const QRegularExpression uuid(QStringLiteral("\\A[[:xdigit:]]{8}(-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}\\z"));
    return !needsUuidToken || QString::fromLatin1(releasedToken).contains(uuid);
}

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

WakeUp pythonWakeUp(const QByteArray& key)
{
    return { WakeUp::Kind::Push, wakeUpListOf(pythonSignalPrefix, key), "1", wakeUpListTtlMs };
}

WakeUps sharedFormWakeUps(const QByteArray& key)
{
    WakeUps lists;
    if (key.startsWith(listLockPrefix)) {
        for (const QByteArrayView prefix : { pythonSignalPrefix, walrusEventPrefix })
            lists.append({ WakeUp::Kind::GuessedPush, wakeUpListOf(prefix, key), guessedElement() });
    }

    WakeUps channels = springWakeUps(key);
    for (qsizetype i = channels.size() / 2; i < channels.size(); ++i)
        channels[i].needsUuidToken = true;
    if (hasIoredfourName(key))
        channels += prefixWakeUps(key, "-release");
    return lists + channels;
}

QByteArrayList pushRemoval(const WakeUp& guess) { return { "LREM", guess.name, "1", guess.message }; }

QByteArray packedWakeUps(const WakeUps& wakeUps)
{
    QByteArray packed;
    for (const WakeUp& wakeUp : wakeUps) {
        packed += QByteArrayList { wakeUp.command(), QByteArray(wakeUp.needsUuidToken ? "1" : "0"),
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
