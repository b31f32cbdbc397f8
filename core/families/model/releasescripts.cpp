// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/releasescripts.h"

#include "families/model/bytetests.h"
#include "families/model/countednumber.h"

namespace lockscope {

namespace {

// TYPE first, so that a key of another type is no script error; STRLEN before GET, so that a huge value is never
// copied.
constexpr const char* releaseLook = R"(local kind = redis.call('TYPE', KEYS[1]).ok
if kind == 'none' then return {'gone'} end
if kind ~= 'string' then return {'type', kind} end
local shown = redis.call('GETRANGE', KEYS[1], 0, 1024)
)";
constexpr const char* releaseCompare = R"(if ARGV[2] ~= '1' then
    local same = redis.call('STRLEN', KEYS[1]) == #ARGV[1] and redis.call('GET', KEYS[1]) == ARGV[1]
    if not same then return {'changed', shown} end
end
)";

constexpr const char* listSleepersTest = R"(local function may_have_sleepers()
    if string.sub(KEYS[1], 1, 5) ~= 'lock:' then return false end
    local clients = redis.pcall('INFO', 'clients')
    return type(clients) ~= 'string' or not string.find(clients, 'blocked_clients:0', 1, true)
end
)";

// python-redis-lock with an id of the program's own leaves any text under lock:NAME, and its waiters sleep on a list
// until a release puts something there. So do those of walrus, on another list. Where no client is blocked at all,
// nobody does. pcall: who may not wake may still release.
constexpr const char* signalToPython = R"(local function push(list)
    local known, allowed = pcall(redis.acl_check_cmd, 'LPUSH', list, '1')
    if known and not allowed then return end
    local kind = redis.pcall('TYPE', list).ok
    if kind and kind ~= 'none' and kind ~= 'list' then return end
    redis.pcall('DEL', list)
    redis.pcall('LPUSH', list, '1')
    redis.pcall('PEXPIRE', list, 1000)
end
local function signal()
    if not may_have_sleepers() then return end
    push('lock-signal:' .. string.sub(KEYS[1], 6))
    push('lock.event:' .. string.sub(KEYS[1], 6))
end
)";

// After the deletion, so that a server with strict key checks never makes the release depend on the lists.
constexpr const char* deleteAndWakeSleepers = R"(redis.call('DEL', KEYS[1])
if not string.match(shown, '^%d+$') then
    signal()
    for i = 5, #ARGV do announce(ARGV[i]) end
end
return {'released', shown}
)";

// Spring's waiters sleep behind any token. Most users have no Spring channels, so denials stay out of the ACL log where
// the server can predict them (Redis 7).
constexpr const char* announceToSpring = R"(local function announce(channel)
    local known, allowed = pcall(redis.acl_check_cmd, 'PUBLISH', channel, KEYS[1])
    if allowed or not known then redis.pcall('PUBLISH', channel, KEYS[1]) end
end
)";

constexpr qsizetype mostChannels = 8;

QList<QByteArrayList> pythonWakeUps(const QByteArray& key)
{
    constexpr QByteArrayView prefix = "lock:";
    if (!key.startsWith(prefix))
        return {};
    const QByteArray name = key.sliced(prefix.size());
    return listWakeUps("lock-signal:" + name, "1", 1000) + listWakeUps("lock.event:" + name, "1", 1000);
}

} // namespace

QByteArray compareAndDeleteScript(QByteArrayView wakeUp, QByteArrayView guard)
{
    return releaseLook + guard.toByteArray() + releaseCompare + wakeUp.toByteArray()
        + "redis.call('DEL', KEYS[1])\nreturn {'released', shown}\n";
}

// bsm/redislock: base64url of 16 random bytes, perhaps with text behind; redlock for Node: 32 hexadecimal digits. A
// UUID on many keys is that of a program which holds them one by one.
bool isTokenOfSeveralKeys(QByteArrayView token)
{
    constexpr qsizetype base64Length = 22;
    const bool isHex = token.size() == 32 && isLowerHex(token) && !isUuidHex(token, '1') && !isUuidHex(token, '4');
    return isHex
        || (token.size() == base64Length && isBase64Url(token) && QByteArrayView("AQgw").contains(token.back()));
}

QByteArray sharedFormReleaseScript()
{
    return releaseLook + countGuard(3) + releaseCompare + announceToSpring + listSleepersTest + signalToPython
        + deleteAndWakeSleepers;
}

QByteArray sharedFormWakeUpScript()
{
    return QByteArray(listSleepersTest) + signalToPython + "signal()\n" + channelWakeUpScript();
}

QByteArray unlessListsAreNeeded(const QByteArray& script)
{
    return listSleepersTest + QByteArray("if not may_have_sleepers() then\n") + script + "\nend\n";
}

QByteArray channelWakeUpScript()
{
    return QByteArray(announceToSpring) + "local most = " + QByteArray::number(mostChannels) + R"(
for colon in string.gmatch(KEYS[1], '():') do
    if colon == 1 or most == 0 then break end
    local prefix = string.sub(KEYS[1], 1, colon - 1)
    announce(prefix .. '-channel:' .. KEYS[1])
    announce(prefix .. '-channel')
    announce(prefix .. '-release')
    most = most - 1
end
)";
}

QByteArray sharedFormActScript(LockAct act) { return stringActScript(act, {}, {}, countGuard(4)); }

QList<QByteArray> sharedFormArguments(const QByteArray& key) { return countArguments(key) + springChannels(key); }

QList<QByteArray> springChannels(const QByteArray& key)
{
    QList<QByteArray> perKey;
    QList<QByteArray> perRegistry;
    for (qsizetype at = key.indexOf(':'); at > 0 && perKey.size() < mostChannels; at = key.indexOf(':', at + 1)) {
        perRegistry.append(key.first(at) + "-channel");
        perKey.append(perRegistry.last() + ':' + key);
    }
    return perKey + perRegistry;
}

QList<QByteArrayList> springWakeUps(const QByteArray& key)
{
    QList<QByteArrayList> commands;
    for (const QByteArray& channel : springChannels(key))
        commands.append({ "PUBLISH", channel, key });
    return commands;
}

QList<QByteArrayList> listWakeUps(const QByteArray& list, const QByteArray& value, qint64 ttlMs)
{
    QList<QByteArrayList> commands { { "DEL", list }, { "LPUSH", list, value } };
    if (ttlMs > 0)
        commands.append({ "PEXPIRE", list, QByteArray::number(ttlMs) });
    return commands;
}

QList<QByteArrayList> sharedFormWakeUps(const QByteArray& key, const QByteArray& token, bool mayBeBlocked)
{
    if (isDecimal(token))
        return {};
    return (mayBeBlocked ? pythonWakeUps(key) : QList<QByteArrayList>()) + springWakeUps(key);
}

} // namespace lockscope
