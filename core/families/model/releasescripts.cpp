// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/releasescripts.h"

#include "families/model/bytetests.h"
#include "families/model/countednumber.h"
#include "families/model/wakeups.h"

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

// After the deletion, so that a server with strict key checks never makes the release depend on the lists.
constexpr const char* deleteAndWakeSleepers = R"(redis.call('DEL', KEYS[1])
wake_up(ARGV[5], shown, may_have_sleepers())
return {'released', shown}
)";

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
    return releaseLook + countGuard(3) + releaseCompare + sleepersFunction() + wakeUpFunction() + deleteAndWakeSleepers;
}

QByteArray sharedFormActScript(LockAct act) { return stringActScript(act, {}, {}, countGuard(4)); }

QList<QByteArray> sharedFormArguments(const QByteArray& key)
{
    return countArguments(key) << packedWakeUps(sharedFormWakeUps(key));
}

} // namespace lockscope
