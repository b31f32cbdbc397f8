// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/ownlocks.h"

#include "families/model/operatortoken.h"
#include "families/model/redissonnames.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

struct OwnLockText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::OwnLocks)
};

constexpr QByteArrayView ownWriterSuffix = ":write";

constexpr const char* ownHashAcquire = R"(if redis.call('EXISTS', KEYS[1]) == 1 then return false end
redis.call('HSET', KEYS[1], ARGV[1], 1)
if isWriter then redis.call('HSET', KEYS[1], 'mode', 'write') end
redis.call('PEXPIRE', KEYS[1], ARGV[2])
return redis.status_reply('OK'))";

// A reader that was taken over has such a token too, but shares the key and its TTL with other holders.
constexpr const char* ownHashHeld = R"(local kind = redis.call('TYPE', KEYS[1]).ok
if kind == 'none' then return 0 end
if kind ~= 'hash' or redis.call('HEXISTS', KEYS[1], ARGV[1]) == 0 then return -1 end
if redis.call('HLEN', KEYS[1]) ~= (isWriter and 2 or 1) then return -1 end
)";

// pcall, because a missing permission must not make an operator keep a lock. The first waiters of a fair lock are all
// woken: they remove those ahead of them that have timed out.
constexpr const char* ownHashRelease = R"(local function wake(channel, payload)
    redis.pcall('PUBLISH', channel, payload)
    redis.pcall('SPUBLISH', channel, payload)
end
local name = string.find(KEYS[1], '{', 1, true) and KEYS[1] or '{' .. KEYS[1] .. '}'
if isWriter then
    wake('redisson_rwlock:' .. name, '1')
else
    wake('redisson_lock__channel:' .. name, '0')
    for _, waiter in ipairs(redis.pcall('LRANGE', 'redisson_lock_queue:' .. name, 0, 99)) do
        wake('redisson_lock__channel:' .. name .. ':' .. waiter, '0')
    end
end
return redis.call('DEL', KEYS[1]))";

LuaScript ownHashScript(const char* guard, const char* body)
{
    return LuaScript("local isWriter = string.sub(ARGV[1], -6) == ':write'\n" + QByteArray(guard) + body);
}

} // namespace

QByteArrayList ownLockFamilies() { return { "plain", "redisson", "redisson-rwlock" }; }

QByteArray newOwnHashToken(const QByteArray& family)
{
    if (family == "redisson-rwlock")
        return redissonOperatorToken() + ownWriterSuffix.toByteArray();
    return family == "redisson" ? redissonOperatorToken() : QByteArray();
}

const OwnHashScripts* ownHashScripts(QByteArrayView token)
{
    const QByteArrayView holder = token.endsWith(ownWriterSuffix) ? token.chopped(ownWriterSuffix.size()) : token;
    if (!isRedissonHolder(holder) || !isOperatorToken(holder))
        return nullptr;
    static const OwnHashScripts scripts { ownHashScript("", ownHashAcquire),
        ownHashScript(ownHashHeld, "return redis.call('PEXPIRE', KEYS[1], ARGV[2])"),
        ownHashScript(ownHashHeld, ownHashRelease) };
    return &scripts;
}

QString ownLockObstacle(const QByteArray& key)
{
    constexpr QByteArrayView permitsSuffix = ":timeout";
    if (key.startsWith("huey.results."))
        return OwnLockText::tr("Huey keeps its locks and task results in a hash of this name, so a string would make "
                               "its tasks fail with WRONGTYPE");
    if ((key.startsWith("bull:") || key.startsWith("{bull}:")) && key.endsWith(":lock") && key.count(':') >= 3)
        return OwnLockText::tr("Bull and BullMQ overwrite a job's lock when they start the job, so this lock would not "
                               "keep a worker out. Pause the queue instead");
    if (key.endsWith(permitsSuffix) && redissonTagAdded(key.chopped(permitsSuffix.size())))
        return OwnLockText::tr("Redisson keeps a semaphore's permits in a sorted set of this name, so a string would "
                               "make its clients fail with WRONGTYPE");
    return {};
}

QString ownStringCaution(const QByteArrayList& served)
{
    if (std::ranges::none_of(served, [](const QByteArray& family) { return family.startsWith("redisson"); }))
        return {};
    return OwnLockText::tr("Redisson uses this server. If this is one of its locks, a string makes its clients fail "
                           "with WRONGTYPE instead of waiting");
}

} // namespace lockscope
